package io.hamstring.operator.kafka;

import io.hamstring.contract.names.ChangelogTopics;
import io.hamstring.operator.spec.RequiredTopic;
import io.hamstring.operator.spec.RequiredTopic.Growth;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.TopicDescription;

/**
 * Keeps the operator from adding partitions to the input of a stateful custom stage, unless the
 * spec allows it. An existing changelog shows that a stage is stateful, even while it has no
 * workers. Partitions can be added to the inputs of built-in stages, because their state covers
 * only the recent past.
 *
 * @param reportedChangelogs the changelogs of the stages whose workers report state
 * @param areResponsesCurrent whether only brokers that are connected to the controller have
 *     responded; a stale broker might not know a changelog
 */
public record StatefulInputs(
    Admin admin,
    Set<String> reportedChangelogs,
    BooleanSupplier areResponsesCurrent,
    Consumer<TopicWarning> warnings) {

  /**
   * Returns the {@code managed} topics that can be provisioned now. A topic that lacks partitions
   * is left out if a stateful custom stage reads it, or if that is still unknown.
   */
  public List<RequiredTopic> topicsToProvision(
      List<RequiredTopic> managed,
      Collection<PipelinePollConfig> pipelines,
      Map<String, TopicDescription> described) {
    var growing =
        managed.stream()
            .filter(topic -> topic.growth() == Growth.UNLESS_READ_WITH_STATE)
            .filter(topic -> described.containsKey(topic.name()))
            .filter(topic -> described.get(topic.name()).partitions().size() < topic.partitions())
            .collect(Collectors.groupingBy(RequiredTopic::name));
    var inputs = inputsByChangelog(pipelines, growing.keySet());
    if (inputs.isEmpty()) {
      return managed;
    }
    var changelogs =
        PartialResults.awaitAll(admin.describeTopics(inputs.keySet()).topicNameValues());
    var mayBeStale = !changelogs.failed().isEmpty() && !areResponsesCurrent.getAsBoolean();
    var unchanged = new HashSet<RequiredTopic>();
    inputs.forEach(
        (changelog, input) -> {
          var failure = changelogs.failureOf(changelog);
          if (failure.isEmpty() || reportedChangelogs.contains(changelog)) {
            unchanged.addAll(growing.get(input));
            int partitions = described.get(input).partitions().size();
            growing.get(input).stream()
                .map(topic -> TopicWarning.readWithState(topic, partitions))
                .forEach(warnings);
          } else if (mayBeStale
              || !AdminErrorClassifier.isMissingTopic(failure.get())
                  && !AdminErrorClassifier.isNotAuthorized(failure.get())) {
            // It is unknown whether the changelog exists, so check again in the next poll.
            unchanged.addAll(growing.get(input));
          }
        });
    return managed.stream().filter(topic -> !unchanged.contains(topic)).toList();
  }

  /**
   * Maps changelog names to input topics, for each custom stage that reads one of {@code topics}.
   * The changelogs need not exist.
   */
  private static Map<String, String> inputsByChangelog(
      Collection<PipelinePollConfig> pipelines, Set<String> topics) {
    var inputs = new HashMap<String, String>();
    pipelines.stream()
        .flatMap(pipeline -> pipeline.stages().stream())
        .filter(stage -> !stage.stateful())
        .forEach(
            stage ->
                stage.inputs().stream()
                    .filter(topics::contains)
                    .forEach(
                        input -> inputs.put(ChangelogTopics.name(stage.group(), input), input)));
    return inputs;
  }
}
