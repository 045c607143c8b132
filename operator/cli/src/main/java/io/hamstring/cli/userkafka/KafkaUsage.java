package io.hamstring.cli.userkafka;

import io.hamstring.cli.userkafka.KafkaContents.Group;
import io.hamstring.contract.PrintableText;
import io.hamstring.contract.StageType;
import io.hamstring.contract.names.ChangelogTopics;
import io.hamstring.contract.settings.WorkerSettings.OffsetReset;
import io.hamstring.operator.continuity.Continuity;
import io.hamstring.operator.continuity.Edit;
import io.hamstring.operator.spec.NewGroupEntries;
import io.hamstring.operator.spec.Pipeline;
import io.hamstring.operator.spec.PipelineStage;
import io.hamstring.operator.spec.RequiredTopic;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.common.TopicPartition;

/**
 * Describes which groups and topics of the user's Kafka a run would use, and any objections to the
 * run.
 *
 * @param fedTopics the topics to which the run writes the records of input files
 * @param confirmedGroups the consumer groups from {@code --confirm-group}, which the run is allowed
 *     to use even if other applications use them
 */
record KafkaUsage(
    Pipeline pipeline,
    KafkaContents contents,
    OwnOffsets ownOffsets,
    Collection<String> fedTopics,
    Collection<String> confirmedGroups) {

  /** A line for each group and topic. */
  List<String> lines() {
    var lines = new ArrayList<String>();
    for (var stage : pipeline.stages()) {
      lines.add("group       %s: %s".formatted(stage.group(), describe(stage)));
    }
    for (var topic : pipeline.topics()) {
      lines.add("topic       %s: %s; %s".formatted(topic.name(), roles(topic), describe(topic)));
    }
    for (var topic : externalTables()) {
      lines.add(
          "topic       %s: read as a lookup table%s; %s"
              .formatted(
                  topic,
                  fedTopics.contains(topic) ? " and written by --input" : "",
                  describeTable(topic)));
    }
    for (var stage : pipeline.stages()) {
      for (var input : stage.inputTopics()) {
        var changelog = ChangelogTopics.name(stage.group(), input);
        lines.add(
            "topic       %s: %s"
                .formatted(
                    changelog,
                    contents.hasRecords(changelog)
                        ? "contains the state of stage " + stage.name()
                        : "used only if stage " + stage.name() + " is stateful"));
      }
    }
    return lines.stream().map(PrintableText::of).toList();
  }

  /** The topics of the lookup tables that no stage writes. The operator does not create them. */
  private List<String> externalTables() {
    return pipeline.stages().stream()
        .flatMap(stage -> stage.lookupTopics().stream())
        .filter(name -> pipeline.topics().stream().noneMatch(topic -> topic.name().equals(name)))
        .distinct()
        .toList();
  }

  private String describeTable(String topic) {
    if (contents.partitions(topic) == 0) {
      return willBeCreated(topic) ? "will be created" : "does not exist";
    }
    if (!contents.hasRecords(topic)) {
      return "is empty";
    }
    return fedTopics.contains(topic)
        ? "already has records, and the input file will overwrite rows with the same keys"
        : "has records";
  }

  private boolean willBeCreated(String table) {
    return pipeline.createTopics() && fedTopics.contains(table);
  }

  private String describe(PipelineStage stage) {
    var otherUse = otherUse(stage);
    if (otherUse.isPresent()) {
      return otherUse.get() + (confirmedGroups.contains(stage.group()) ? "; confirmed" : "");
    }
    if (!group(stage).offsets().isEmpty()) {
      return "resumes from the previous run";
    }
    return pipeline.kafka().offsetReset() == OffsetReset.LATEST
        ? "new; skips existing records"
        : "new; starts from the earliest offset";
  }

  private String roles(RequiredTopic topic) {
    var roles = new ArrayList<String>();
    var name = topic.name();
    if (pipeline.stages().stream().anyMatch(stage -> stage.inputTopics().contains(name))) {
      roles.add("read");
    }
    if (isAudit(topic)) {
      roles.add("written for the audit");
    } else if (roles.isEmpty()
        || pipeline.stages().stream().anyMatch(stage -> stage.outputTopics().contains(name))) {
      roles.add("written");
    }
    if (fedTopics.contains(name)) {
      roles.add("written by --input");
    }
    return String.join(" and ", roles);
  }

  private String describe(RequiredTopic topic) {
    long partitions = contents.partitions(topic.name());
    if (partitions == 0) {
      return pipeline.createTopics() ? "will be created" : "does not exist";
    }
    var growth =
        pipeline.createTopics() && topic.mayGrow() && partitions < topic.partitions()
            ? "; may grow from %d to %d partitions".formatted(partitions, topic.partitions())
            : "";
    if (!contents.hasRecords(topic.name())) {
      return "is empty" + growth;
    }
    return (fedTopics.contains(topic.name())
            ? "already has records, and the input file will be appended"
            : "has records")
        + growth;
  }

  Objections objections() {
    var held = heldByOperator();
    var warnings = new ArrayList<String>();
    var groups = new ArrayList<String>();
    for (var stage : pipeline.stages()) {
      warnings.addAll(usedOutputs(stage));
      if (needsConfirmation(stage)) {
        groups.add(stage.group());
      } else if (held.contains(stage.group())) {
        groups.add(stage.group());
        warnings.add(
            ("stage %s has no offsets for its input, but topics of its chain already have records."
                    + " Consumers may receive each result twice.")
                .formatted(stage.name()));
      }
    }
    return new Objections(refusals(), warnings, groups);
  }

  /** The groups that the run's operator would not start. It judges the whole chain of stages. */
  private List<String> heldByOperator() {
    var entries = Stream.concat(confirmedGroups.stream(), pipeline.confirmations().stream());
    var confirmations = new NewGroupEntries(entries.toList(), List.of());
    return new Continuity(new Edit(pipeline, List.of(), confirmations, Stream::empty))
        .heldNewGroups(contents.asFacts());
  }

  private boolean needsConfirmation(PipelineStage stage) {
    return !confirmedGroups.contains(stage.group())
        && !lacksItsDatabase(stage)
        && (otherUse(stage).isPresent()
            || !oldRecordsBetweenStages(stage).isEmpty()
            || !usedOutputs(stage).isEmpty());
  }

  private boolean lacksItsDatabase(PipelineStage stage) {
    return stage.type() == StageType.SQL && !group(stage).offsets().isEmpty();
  }

  /**
   * Warns about each output or dead-letter topic of a new stage that already contains records. A
   * stage is new if its group has no committed offsets, so another application must have written
   * those records.
   */
  private List<String> usedOutputs(PipelineStage stage) {
    if (!group(stage).offsets().isEmpty()) {
      return List.of();
    }
    var deadLetters = stage.settings().stage().onPoison().deadLetterTopic();
    return Stream.concat(stage.outputTopics().stream(), Stream.ofNullable(deadLetters))
        .filter(contents::hasRecords)
        .map(
            topic ->
                ("the topic %s already has records, and stage %s would write to it with a"
                        + " new consumer group. Consumers of the topic may receive each result"
                        + " twice.")
                    .formatted(topic, stage.name()))
        .toList();
  }

  private List<String> refusals() {
    var refusals = new ArrayList<String>();
    for (var stage : pipeline.stages()) {
      if (lacksItsDatabase(stage)) {
        refusals.add(
            ("the group %s has offsets, but the --postgres database starts empty; configure a"
                    + " different group for stage %s")
                .formatted(stage.group(), stage.name()));
      } else if (!confirmedGroups.contains(stage.group())) {
        otherUse(stage).map(use -> refusal(stage, use)).ifPresent(refusals::add);
        refusals.addAll(oldRecordsBetweenStages(stage));
      }
    }
    for (var topic : pipeline.topics()) {
      if (!pipeline.createTopics() && contents.partitions(topic.name()) == 0) {
        refusals.add(
            "the topic %s does not exist; create it, or set spec.kafka.topics.create to true%s"
                .formatted(
                    topic.name(),
                    isAudit(topic) ? ", or specify another topic in spec.audit.topic" : ""));
      }
    }
    for (var topic : externalTables()) {
      if (contents.partitions(topic) == 0 && !willBeCreated(topic)) {
        refusals.add(
            "the topic %s of a lookup table does not exist; correct its name, or create it and write its rows"
                .formatted(topic));
      }
    }
    return refusals.stream().map(PrintableText::of).toList();
  }

  /**
   * Returns a reason to refuse the run for each intermediate topic that the stage reads, if the
   * topic contains records but the stage's group has no offsets for it. The names of intermediate
   * topics do not include the pipeline name, so the records may belong to another pipeline.
   */
  private List<String> oldRecordsBetweenStages(PipelineStage stage) {
    var known = group(stage).offsets().keySet().stream().map(TopicPartition::topic).toList();
    return stage.inputTopics().stream()
        .filter(topic -> contents.hasRecords(topic) && !known.contains(topic))
        .filter(
            topic ->
                pipeline.stages().stream()
                    .anyMatch(writer -> writer.outputTopics().contains(topic)))
        .map(
            topic ->
                ("the intermediate topic %s contains records from an earlier run or another"
                        + " pipeline, which stage %s would process as part of this run.")
                    .formatted(topic, stage.name()))
        .toList();
  }

  private String refusal(PipelineStage stage, String use) {
    var consequence =
        group(stage).members().isEmpty()
            ? "The application that owns these offsets would miss the records that this run"
                + " processes."
            : "This run would take records from these members. Members left by a killed run"
                + " expire within a minute.";
    return "the group %s %s. %s".formatted(stage.group(), use, consequence);
  }

  private Optional<String> otherUse(PipelineStage stage) {
    var group = group(stage);
    if (!group.members().isEmpty()) {
      return Optional.of(
          group.members().stream()
              .limit(3)
              .collect(
                  Collectors.joining(
                      ", ", "has members (", group.members().size() > 3 ? ", …)" : ")")));
    }
    return group.offsets().isEmpty() || ownOffsets.contains(stage.group(), group.offsets())
        ? Optional.empty()
        : Optional.of("has offsets that do not match the last run on this machine");
  }

  private Group group(PipelineStage stage) {
    return contents.groups().get(stage.group());
  }

  private boolean isAudit(RequiredTopic topic) {
    return topic.name().equals(pipeline.stages().getFirst().settings().audit().topic());
  }
}
