package io.hamstring.operator.polling;

import io.hamstring.contract.names.MonitoringTopics;
import io.hamstring.operator.kafka.ChangelogProvisioner;
import io.hamstring.operator.kafka.PartitionIncrease;
import io.hamstring.operator.kafka.PipelinePollConfig;
import io.hamstring.operator.kafka.TopicWarning;
import io.hamstring.operator.message.ReportedText;
import io.hamstring.operator.polling.TelemetryPoller.PollListener;
import io.hamstring.operator.telemetry.PipelineKey;
import io.hamstring.operator.telemetry.StageKey;
import io.hamstring.operator.telemetry.TelemetryStore;
import java.time.Duration;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Notifies each pipeline of what happened to its topics and offsets. Used by one poll at a time.
 */
final class TopicChangeNotifier {

  private static final int MAX_NAMES = 3;

  /**
   * How long after a change the operator still emits an Event for it. This limit keeps a restarted
   * operator from repeating old Events.
   */
  private static final Duration RECENT = Duration.ofMinutes(10);

  private record Notification(PipelineKey pipeline, String reason, String message) {}

  private final PollListener listener;
  private final TelemetryStore store;
  private final Set<Notification> previous = new HashSet<>();

  TopicChangeNotifier(PollListener listener, TelemetryStore store) {
    this.listener = listener;
    this.store = store;
  }

  void partitionsAdded(Collection<PipelinePollConfig> pipelines, PartitionIncrease increase) {
    listener.onPartitionsAdded(
        pipelines.stream()
            .filter(
                pipeline ->
                    pipeline.managedTopics().stream()
                        .anyMatch(topic -> topic.name().equals(increase.topic())))
            .map(PipelinePollConfig::key)
            .collect(Collectors.toSet()),
        increase);
  }

  /**
   * Reports each input topic that the operator created and that no stage writes to. Its name may be
   * misspelled, and the stage would then wait for records without any error. Monitoring topics are
   * not reported.
   */
  void topicsCreated(Collection<PipelinePollConfig> pipelines, Set<String> created) {
    for (var pipeline : pipelines) {
      pipeline.stages().stream()
          .flatMap(stage -> stage.inputs().stream())
          .filter(created::contains)
          .filter(topic -> MonitoringTopics.tableOf(topic).isEmpty())
          .filter(
              topic ->
                  pipeline.stages().stream().noneMatch(stage -> stage.outputs().contains(topic)))
          .distinct()
          .forEach(topic -> listener.onInputCreated(pipeline.key(), topic));
    }
  }

  /**
   * Reports topic warnings. Identical warnings within a pipeline are combined, and those from the
   * previous poll are omitted.
   */
  void warn(
      Collection<PipelinePollConfig> pipelines,
      List<TopicWarning> warnings,
      ChangelogProvisioner changelogs,
      RetentionPoller retentions,
      ClusterPoll.Scope scope) {
    var current = new HashSet<Notification>();
    for (var pipeline : pipelines) {
      pipeline.stageKeys().stream().flatMap(this::emptyStores).forEach(current::add);
      pipeline.stageKeys().stream().flatMap(this::copiedOffsets).forEach(current::add);
      expiringTables(pipeline, retentions).forEach(current::add);
      var ownChangelogs =
          pipeline.stageKeys().stream()
              .flatMap(stage -> changelogs.namesOf(stage).stream())
              .toList();
      warnings.stream()
          .filter(
              warning ->
                  pipeline.managedTopics().contains(warning.topic())
                      || ownChangelogs.contains(warning.topic().name()))
          .distinct()
          .collect(Collectors.groupingBy(TopicWarning::text))
          .forEach(
              (text, equal) ->
                  current.add(
                      new Notification(
                          pipeline.key(), equal.getFirst().reason(), names(equal) + ": " + text)));
    }
    current.stream()
        .filter(notification -> !previous.contains(notification))
        .forEach(
            notification ->
                listener.onTopicWarning(
                    notification.pipeline(), notification.reason(), notification.message()));
    if (scope == ClusterPoll.Scope.ALL) {
      previous.clear();
    }
    previous.addAll(current);
  }

  /**
   * Reports lookup tables whose rows Kafka can delete. Some tables are meant to contain only recent
   * rows, so this results in an Event instead of a condition.
   */
  private static Stream<Notification> expiringTables(
      PipelinePollConfig pipeline, RetentionPoller retentions) {
    var message =
        "topic %s: it is a lookup table, but Kafka can delete its rows because of %s, and a"
            + " worker that starts later would miss them; set cleanup.policy=compact with"
            + " kafka-configs.sh";
    return pipeline.lookupTopics().stream()
        .flatMap(
            topic ->
                retentions
                    .deletionLimitOf(topic)
                    .map(limit -> message.formatted(topic, limit))
                    .stream())
        .map(text -> new Notification(pipeline.key(), "LookupTableNotCompacted", text));
  }

  /**
   * Reports partitions that started with an empty state store because no state was stored for their
   * offset, for example after an upgrade from a worker without state stores or after somebody set
   * the offset. That is expected, so it results in an Event instead of a condition.
   */
  private Stream<Notification> emptyStores(StageKey stage) {
    return store.of(stage).stream()
        .flatMap(window -> window.latest().stateLossesWithin(RECENT))
        .filter(loss -> !loss.wasStored())
        .map(
            loss ->
                new Notification(
                    stage.pipeline(),
                    "StateStartedEmpty",
                    "stage %s: %s-%s started without stored state at %s: %s"
                        .formatted(
                            stage.stage(),
                            loss.topic(),
                            loss.partition(),
                            loss.at(),
                            loss.detail())));
  }

  /**
   * Reports offsets that were copied from another Kafka cluster. An exact migration and a failover
   * look the same, so this results in an Event instead of a condition.
   */
  private Stream<Notification> copiedOffsets(StageKey stage) {
    return store.of(stage).stream()
        .flatMap(
            window ->
                window.group().copy().stream()
                    .filter(copy -> copy.seenAt().plus(RECENT).isAfter(window.latest().at())))
        .map(
            copy ->
                new Notification(
                    stage.pipeline(),
                    "OffsetsFromAnotherCluster",
                    ("stage %s: its offsets in the Kafka cluster %s come from the cluster %s,"
                            + " so records are reprocessed unless the copy was complete; after a"
                            + " failover, check its results for duplicates")
                        .formatted(stage.stage(), copy.clusterId(), copy.formerClusterId())));
  }

  private static String names(List<TopicWarning> warnings) {
    var names = warnings.stream().map(warning -> warning.topic().name()).toList();
    return (names.size() == 1 ? "topic " : "topics ") + ReportedText.listed(names, MAX_NAMES);
  }
}
