package io.hamstring.operator.polling;

import io.hamstring.operator.kafka.PipelinePollConfig;
import io.hamstring.operator.kafka.PipelinePollConfig.StagePollConfig;
import io.hamstring.operator.telemetry.PipelineKey;
import io.hamstring.operator.telemetry.SharedName;
import io.hamstring.operator.telemetry.TelemetryStore;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Finds running pipelines that use the same group or topic between stages, because they name one
 * Kafka cluster by different addresses. All polling threads use it.
 */
final class SharedNameFinder {

  private final TelemetryStore store;
  private final Map<String, SortedSet<PipelineKey>> usersByName = new HashMap<>();

  SharedNameFinder(TelemetryStore store) {
    this.store = store;
  }

  synchronized void add(PipelinePollConfig pipeline) {
    for (var name : namesOf(pipeline)) {
      usersByName.computeIfAbsent(name, first -> new TreeSet<>()).add(pipeline.key());
    }
  }

  synchronized void remove(PipelinePollConfig pipeline) {
    for (var name : namesOf(pipeline)) {
      usersByName.computeIfPresent(
          name, (any, users) -> users.remove(pipeline.key()) && users.isEmpty() ? null : users);
    }
  }

  private static List<String> namesOf(PipelinePollConfig pipeline) {
    return pipeline.stages().stream().flatMap(stage -> stage.exclusiveNames().stream()).toList();
  }

  /** None while the ID of the stage's cluster is unknown. */
  synchronized List<SharedName> sharedBy(StagePollConfig stage) {
    var own = stage.key().pipeline();
    var clusterId = store.clusterIdOf(own);
    return stage.exclusiveNames().stream()
        .sorted()
        .flatMap(
            name ->
                Stream.ofNullable(usersByName.get(name))
                    .flatMap(SortedSet::stream)
                    .filter(user -> !user.equals(own) && clusterId.isPresent())
                    .filter(other -> store.clusterIdOf(other).equals(clusterId))
                    .map(other -> new SharedName(name, other)))
        .toList();
  }
}
