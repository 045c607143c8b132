package io.hamstring.operator.replay;

import io.hamstring.contract.StageType;
import io.hamstring.contract.names.MonitoringTopics;
import io.hamstring.operator.spec.ExclusiveResources;
import io.hamstring.operator.spec.Pipeline;
import io.hamstring.operator.spec.PipelineAnnotations;
import io.hamstring.operator.spec.PipelineStage;
import io.hamstring.operator.telemetry.Partition;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The intermediate topics that a spec uses for the first time, including the monitoring topics
 * between its stages and its sink. Their names include neither the namespace nor the pipeline, so
 * they can contain the records of another pipeline.
 *
 * @param hasHistory whether an earlier spec of this resource has run at the same Kafka address. The
 *     offsets of a writer then prove nothing, because it has written to other topics so far.
 */
public record NewIntermediateTopics(List<Use> uses, boolean hasHistory) {

  /** A stage that reads an intermediate topic, and the stages that write to it. */
  public record Use(String topic, PipelineStage reader, List<PipelineStage> writers) {

    /** The topic, followed by the consumer groups of the reader and the writers. */
    public List<String> names() {
      return Stream.concat(
              Stream.of(topic, reader.group()), writers.stream().map(PipelineStage::group))
          .toList();
    }
  }

  /**
   * Finds the topics to check, except for those of groups that the user has confirmed.
   *
   * @param earlier the pipeline that is running; empty if no spec has been applied
   */
  public static NewIntermediateTopics of(
      Pipeline pipeline, Optional<Pipeline> earlier, PipelineAnnotations annotations) {
    var history =
        earlier.filter(running -> !Collections.disjoint(brokersOf(running), brokersOf(pipeline)));
    var used =
        history.stream()
            .flatMap(running -> running.stages().stream())
            .flatMap(stage -> Stream.concat(stage.inputTopics().stream(), writtenBy(stage)))
            .collect(Collectors.toSet());
    var uses = new ArrayList<Use>();
    for (var reader : pipeline.stages()) {
      for (var topic : reader.inputTopics()) {
        var writers =
            pipeline.stages().stream()
                .filter(one -> writtenBy(one).anyMatch(topic::equals))
                .toList();
        if (!writers.isEmpty()
            && !used.contains(topic)
            && !annotations.confirmsGroup(reader.group())) {
          uses.add(new Use(topic, reader, writers));
        }
      }
    }
    return new NewIntermediateTopics(List.copyOf(uses), history.isPresent());
  }

  private static Stream<String> writtenBy(PipelineStage stage) {
    var monitoring =
        Stream.ofNullable(stage.settings().monitoringTopicPrefix())
            .flatMap(prefix -> MonitoringTopics.all().stream().map(prefix::concat));
    return Stream.concat(stage.outputTopics().stream(), monitoring);
  }

  private static Set<String> brokersOf(Pipeline pipeline) {
    return ExclusiveResources.brokersOf(pipeline.kafka(), pipeline.namespace());
  }

  /**
   * Why the spec must not be applied; empty if each topic is empty or is the pipeline's own. Blocks
   * on Kafka.
   *
   * @throws ReplayException if Kafka does not respond or refuses a request
   */
  public Optional<String> refusal(Function<PipelineStage, StageGroup> groups) {
    List<Use> filled;
    try (var kafka = groups.apply(uses.get(0).reader())) {
      filled = uses.stream().filter(use -> hasRecords(kafka, use.topic())).toList();
    }
    var byGroup = new HashMap<String, Set<String>>();
    Function<PipelineStage, Set<String>> committed =
        stage -> byGroup.computeIfAbsent(stage.group(), _ -> committedTopics(groups, stage));
    var foreign = filled.stream().filter(use -> !isOwn(use, committed)).toList();
    return foreign.isEmpty() ? Optional.empty() : Optional.of(describe(foreign));
  }

  private static boolean hasRecords(StageGroup kafka, String topic) {
    return kafka.hasTopic(topic)
        && kafka.logs(List.of(topic)).values().stream().anyMatch(log -> log.end() > log.start());
  }

  private boolean isOwn(Use use, Function<PipelineStage, Set<String>> committed) {
    return committed.apply(use.reader()).contains(use.topic())
        || !hasHistory
            && use.writers().stream()
                .anyMatch(
                    writer -> !Collections.disjoint(committed.apply(writer), writer.inputTopics()));
  }

  private static Set<String> committedTopics(
      Function<PipelineStage, StageGroup> groups, PipelineStage stage) {
    try (var group = groups.apply(stage)) {
      return group.committed().keySet().stream().map(Partition::topic).collect(Collectors.toSet());
    }
  }

  private static String describe(List<Use> foreign) {
    var first = foreign.get(0);
    var isMonitoring = first.reader().type() == StageType.MONITORING;
    return ("the %s topic %s contains records that may belong to another pipeline, because the"
            + " group of stage %s has no offset there%s. This spec is not applied; set"
            + " spec.kafka.topics.prefix for a new pipeline, or %s. Only if the records are this"
            + " pipeline's own, confirm with the annotation %s=%s")
        .formatted(
            isMonitoring ? "monitoring" : "intermediate",
            first.topic(),
            first.reader().name(),
            foreign.size() == 1 ? "" : " (and %d more like it)".formatted(foreign.size() - 1),
            isMonitoring
                ? "remove spec.monitoring and any stage of type monitoring"
                : "the stage's topicName",
            PipelineAnnotations.NEW_GROUP,
            foreign.stream()
                .map(use -> use.reader().group())
                .distinct()
                .collect(Collectors.joining(",")));
  }
}
