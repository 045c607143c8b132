package io.hamstring.operator.telemetry.runtime;

import io.hamstring.operator.telemetry.PipelineKey;
import io.hamstring.operator.telemetry.runtime.TelemetryPoller.PollListener;
import io.hamstring.operator.telemetry.runtime.TelemetryPoller.PollListener.PartitionIncrease;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Notifies each pipeline of what happened to its topics. Used by the cluster's polling thread only.
 */
final class TopicChangeNotifier {

  private static final int MAX_NAMES = 3;

  private record Notification(PipelineKey pipeline, String reason, String message) {}

  private final PollListener listener;
  private Set<Notification> previous = Set.of();

  TopicChangeNotifier(PollListener listener) {
    this.listener = listener;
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

  /** Combines equal warnings of a pipeline, and leaves out those of the previous poll. */
  void warn(Collection<PipelinePollConfig> pipelines, List<TopicWarning> warnings) {
    var byTopic = warnings.stream().distinct().collect(Collectors.groupingBy(TopicWarning::topic));
    var current = new HashSet<Notification>();
    for (var pipeline : pipelines) {
      pipeline.managedTopics().stream()
          .flatMap(topic -> byTopic.getOrDefault(topic, List.of()).stream())
          .collect(Collectors.groupingBy(TopicWarning::text))
          .forEach(
              (text, equal) ->
                  current.add(
                      new Notification(
                          pipeline.key(), equal.get(0).reason(), names(equal) + ": " + text)));
    }
    current.stream()
        .filter(one -> !previous.contains(one))
        .forEach(one -> listener.onTopicWarning(one.pipeline(), one.reason(), one.message()));
    previous = current;
  }

  private static String names(List<TopicWarning> warnings) {
    int more = warnings.size() - MAX_NAMES;
    return warnings.stream()
        .limit(MAX_NAMES)
        .map(warning -> warning.topic().name())
        .collect(
            Collectors.joining(
                ", ",
                warnings.size() == 1 ? "topic " : "topics ",
                more > 0 ? " and " + more + " more" : ""));
  }
}
