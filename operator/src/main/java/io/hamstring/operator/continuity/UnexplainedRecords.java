package io.hamstring.operator.continuity;

import io.hamstring.contract.names.MonitoringTopics;
import io.hamstring.contract.names.TopicNames;
import io.hamstring.operator.continuity.Rule.Objection;
import io.hamstring.operator.spec.PipelineStage;
import io.hamstring.operator.telemetry.KafkaFacts;
import java.util.List;
import java.util.SortedSet;
import java.util.stream.Collectors;

/**
 * Explains why a chain does not start, and offers the exact remedies before the confirmation.
 *
 * @param stages the stages that have no offsets in an input with records
 * @param repeating those of them whose results may already exist
 * @param topics the topics whose records no known writer accounts for
 */
record UnexplainedRecords(
    Edit edit,
    List<PipelineStage> stages,
    List<PipelineStage> repeating,
    SortedSet<String> topics,
    KafkaFacts facts) {

  private static final int MAX_NAMED = 3;

  /** The last stage comes first, because a stage can start as soon as its position is set. */
  Objection objection(boolean isConflict) {
    var text =
        ("%s already contains records, but the group of %s has no offsets, so %s. If this pipeline"
                + " has run before, set each stage's group to its former group, which has its"
                + " offsets and state. If those offsets are gone, set a start position too: with the"
                + " TIME at which the former workers stopped without lag, run"
                + " kafka-consumer-groups.sh --bootstrap-server %s --reset-offsets --to-datetime TIME"
                + " --execute with each of these in turn: [%s]. Otherwise, %s")
            .formatted(
                listed("topic", List.copyOf(topics)),
                listed("stage", names(stages)),
                repeating.isEmpty()
                    ? "the records may belong to another pipeline"
                    : "results would be repeated",
                edit.wanted().kafka().bootstrapServers(),
                stages.reversed().stream()
                    .map(this::startPositionOf)
                    .collect(Collectors.joining("] [")),
                otherTopics());
    return new Objection(
        stages.stream().map(PipelineStage::group).toList(), text, risk(), isConflict);
  }

  private String startPositionOf(PipelineStage stage) {
    return stage.inputTopics().stream()
        .filter(facts.topics()::containsKey)
        .collect(Collectors.joining(" --topic ", "--group " + stage.group() + " --topic ", ""));
  }

  private String otherTopics() {
    return topics.stream().map(this::replacementOf).distinct().collect(Collectors.joining(" and "));
  }

  /** The prefix changes only generated names, and would move all topics of a running pipeline. */
  private String replacementOf(String topic) {
    var reader =
        edit.wanted().stages().stream().filter(one -> isBetweenStages(topic, one)).findFirst();
    if (reader.isPresent() && !edit.runningHere().isEmpty()) {
      return "set the topicName of stage %s to an unused name".formatted(reader.get().name());
    }
    return reader.isPresent()
            || topic.endsWith(TopicNames.alerts())
            || MonitoringTopics.tableOf(topic).isPresent()
        ? "set spec.kafka.topics.prefix to an unused prefix"
        : "replace %s in the spec with a new topic".formatted(topic);
  }

  private boolean isBetweenStages(String topic, PipelineStage reader) {
    var name = reader.settings().stage().topicName();
    return edit.wanted().stages().stream()
        .map(writer -> TopicNames.betweenStages(writer.type(), reader.type(), name))
        .anyMatch(topic::endsWith);
  }

  private String risk() {
    var readers =
        edit.wanted().stages().stream()
            .filter(stage -> stage.inputTopics().stream().anyMatch(topics::contains))
            .toList();
    if (repeating.isEmpty()) {
      return "To process the existing records, confirm with";
    }
    return "A confirmation lets %s process all input from the beginning%s. To accept that, set"
        .formatted(
            listed("stage", names(repeating)),
            readers.isEmpty()
                ? " and write all results, even those that exist"
                : (", and %s would process both the existing and the new results, so repeated ones"
                        + " count twice in its state and output")
                    .formatted(listed("stage", names(readers))));
  }

  private static List<String> names(List<PipelineStage> stages) {
    return stages.stream().map(PipelineStage::name).toList();
  }

  private static String listed(String kind, List<String> names) {
    var others = names.subList(1, Math.min(names.size(), MAX_NAMED));
    int more = names.size() - 1 - others.size();
    return kind
        + " "
        + names.getFirst()
        + (others.isEmpty()
            ? ""
            : " (like %s%s)"
                .formatted(String.join(", ", others), more > 0 ? " and " + more + " more" : ""));
  }
}
