package io.hamstring.operator.polling;

import io.hamstring.operator.kafka.PipelinePollConfig;
import io.hamstring.operator.kafka.PipelinePollConfig.StagePollConfig;
import io.hamstring.operator.runtime.NameIndex;
import io.hamstring.operator.telemetry.PipelineKey;
import io.hamstring.operator.telemetry.SharedName;
import io.hamstring.operator.telemetry.TelemetryStore;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Finds running pipelines that share a consumer group or an intermediate topic because they refer
 * to the same Kafka cluster by different addresses. Used by all polling threads.
 *
 * @param running looks up a pipeline's poll configuration; returns null if the pipeline is not
 *     polled
 */
record SharedNameFinder(
    TelemetryStore store, NameIndex index, Function<PipelineKey, PipelinePollConfig> running) {

  void add(PipelinePollConfig pipeline) {
    pipeline.stages().forEach(stage -> index.add(pipeline.key(), stage.exclusiveNames()));
  }

  private boolean uses(PipelineKey pipeline, String name) {
    return Stream.ofNullable(running.apply(pipeline))
        .flatMap(config -> config.stages().stream())
        .anyMatch(stage -> stage.exclusiveNames().contains(name));
  }

  /**
   * The names that the stage shares with other pipelines; empty while its Kafka cluster ID is
   * unknown.
   */
  List<SharedName> sharedBy(StagePollConfig stage) {
    var own = stage.key().pipeline();
    var clusterId = store.clusterIdOf(own);
    return stage.exclusiveNames().stream()
        .sorted()
        .flatMap(
            name ->
                index.candidatesFor(Set.of(name)).stream()
                    .filter(user -> !user.equals(own) && clusterId.isPresent())
                    .filter(other -> store.clusterIdOf(other).equals(clusterId))
                    .filter(other -> uses(other, name))
                    .map(other -> new SharedName(name, other)))
        .toList();
  }
}
