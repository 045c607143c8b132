package io.hamstring.operator.continuity;

import io.hamstring.contract.names.ChangelogTopics;
import io.hamstring.operator.spec.PipelineStage;
import io.hamstring.operator.telemetry.KafkaFacts;
import io.hamstring.operator.telemetry.Partition;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/** A stage that gets another consumer group or Kafka address must find its offsets there. */
record PositionRule(Edit edit) implements Rule {

  private static final String OTHER_POSITION = "To start anyway, which can repeat or skip records,";

  private enum Kind {
    /** Copied offsets do not help, because the removed stage runs beside the new one. */
    RENAME_WITH_OTHER_GROUP,
    OTHER_GROUP,
    OTHER_ADDRESS
  }

  private record Change(Kind kind, RunningStage former, PipelineStage stage) {

    String formerGroup() {
      return former.stage().group();
    }

    /** The changelogs that the stage keeps using. State belongs to a group and an input topic. */
    List<String> changelogs() {
      return stage.inputTopics().stream()
          .filter(_ -> former.known().needsChangelog() && formerGroup().equals(stage.group()))
          .filter(former.stage().inputTopics()::contains)
          .map(input -> ChangelogTopics.name(stage.group(), input))
          .toList();
    }
  }

  private Stream<Change> changes(Kind kind) {
    return edit.unconfirmed().flatMap(this::changesOf).filter(change -> change.kind == kind);
  }

  private Stream<Change> changesOf(PipelineStage stage) {
    var formers =
        edit.formersOf(stage)
            .filter(one -> !Collections.disjoint(one.stage().inputTopics(), stage.inputTopics()))
            .toList();
    var keepsGroup = formers.stream().anyMatch(one -> one.stage().group().equals(stage.group()));
    return formers.stream()
        .flatMap(
            former ->
                kindOf(former, stage, keepsGroup).stream()
                    .map(kind -> new Change(kind, former, stage)));
  }

  private Optional<Kind> kindOf(RunningStage former, PipelineStage stage, boolean keepsGroup) {
    if (!keepsGroup && !former.stage().name().equals(stage.name())) {
      return Optional.of(Kind.RENAME_WITH_OTHER_GROUP);
    }
    if (edit.isHere(former.stage())) {
      return keepsGroup ? Optional.empty() : Optional.of(Kind.OTHER_GROUP);
    }
    var known = former.known();
    return known.hasHadWorkers() || !known.withOffsets().isEmpty() || known.needsChangelog()
        ? Optional.of(Kind.OTHER_ADDRESS)
        : Optional.empty();
  }

  @Override
  public Stream<Objection> objections() {
    return changes(Kind.RENAME_WITH_OTHER_GROUP)
        .map(
            change ->
                new Objection(
                    change.stage.group(),
                    ("%s.group: the new stage '%s' reads the input of the removed stage '%s', but in"
                            + " another group; set it to %s to continue where that stage stopped")
                        .formatted(
                            edit.pathOf(change.stage),
                            change.stage.name(),
                            change.former.stage().name(),
                            change.formerGroup()),
                    ("To start from spec.kafka.autoOffsetReset (%s) or the new group's offsets,"
                            + " which can repeat or skip records, set")
                        .formatted(reset())));
  }

  /** The former cluster is not queried, because it may be gone. */
  @Override
  public KafkaFacts.Query query() {
    return Stream.concat(
            changes(Kind.OTHER_GROUP)
                .map(
                    one ->
                        KafkaFacts.Query.of(
                            List.of(one.formerGroup(), one.stage.group()), List.of())),
            changes(Kind.OTHER_ADDRESS)
                .map(one -> KafkaFacts.Query.of(List.of(one.stage.group()), one.changelogs())))
        .reduce(KafkaFacts.Query.NONE, KafkaFacts.Query::and);
  }

  @Override
  public Stream<Objection> objections(KafkaFacts facts) {
    var groups =
        changes(Kind.OTHER_GROUP)
            .flatMap(one -> gapIn(facts, one).map(gap -> otherGroup(one, gap)).stream());
    var missing = changes(Kind.OTHER_ADDRESS).flatMap(one -> missingIn(facts, one).stream());
    return Stream.concat(groups, missing.limit(1).map(this::otherAddress));
  }

  /** A mistyped address is a problem of the spec, so these changes do not wait for Kafka. */
  Stream<Objection> objections(Answer.Failed failed) {
    var unknown = "it is unknown whether %s continues where the stage stopped (%s)";
    return Stream.concat(
        changes(Kind.OTHER_GROUP)
            .map(one -> otherGroup(one, unknown.formatted(one.stage.group(), failed.cause()))),
        changes(Kind.OTHER_ADDRESS)
            .limit(1)
            .map(one -> unknown.formatted(one.stage.group(), failed.cause()))
            .map(text -> otherAddress(text + "; grant the operator access there")));
  }

  private Optional<String> gapIn(KafkaFacts facts, Change change) {
    var group = change.stage.group();
    var before = facts.offsets().get(change.formerGroup());
    var after = facts.offsets().get(group);
    var continued = inputsOf(change.stage, before.keySet().stream()).toList();
    return continued.stream()
        .filter(partition -> !after.containsKey(partition))
        .findFirst()
        .map(partition -> noOffset(group, partition.toString()))
        .or(
            () ->
                continued.stream()
                    .filter(partition -> after.get(partition) < before.get(partition))
                    .findFirst()
                    .map(
                        _ ->
                            group
                                + " is behind the stage's group, so records would be reprocessed"));
  }

  /** Offset values are not compared, because they differ between clusters. */
  private Optional<String> missingIn(KafkaFacts facts, Change change) {
    var stage = change.stage;
    var withoutOffset =
        facts.hasOffsets(stage.group(), stage.inputTopics())
            ? inputsOf(stage, change.former.known().withOffsets().stream())
                .filter(partition -> !facts.offsets().get(stage.group()).containsKey(partition))
                .map(Partition::toString)
                .findFirst()
            : Optional.of(String.join(", ", stage.inputTopics()));
    return withoutOffset
        .map(where -> noOffset(stage.group(), where))
        .map(text -> text + "; move the offsets there as operator/docs/backup.md describes")
        .or(
            () ->
                change.changelogs().stream()
                    .filter(topic -> !facts.topics().containsKey(topic))
                    .findFirst()
                    .map(
                        "the topic %s with the stage's state is missing; copy it there"
                            ::formatted));
  }

  private static Stream<Partition> inputsOf(PipelineStage stage, Stream<Partition> partitions) {
    return partitions.filter(partition -> stage.inputTopics().contains(partition.topic())).sorted();
  }

  private Objection otherGroup(Change change, String problem) {
    return new Objection(
        change.stage.group(),
        "%s.group: %s; set it to %s again, or copy the offsets as operator/docs/rename.md describes"
            .formatted(edit.pathOf(change.stage), problem, change.formerGroup()),
        OTHER_POSITION + " and starts without state, set");
  }

  private Objection otherAddress(String problem) {
    return new Objection(
        changes(Kind.OTHER_ADDRESS).map(change -> change.stage.group()).toList(),
        "spec.kafka.bootstrapServers: at the new address, %s, unless the address is wrong"
            .formatted(problem),
        OTHER_POSITION
            + " and lets partitions without an offset or changelog start with an empty state, set",
        false);
  }

  private String noOffset(String group, String where) {
    return ("%s has no offset in %s, so the stage would start from spec.kafka.autoOffsetReset (%s)"
            + " instead of where it stopped")
        .formatted(group, where, reset());
  }

  private String reset() {
    return edit.wanted().kafka().offsetReset().name().toLowerCase(Locale.ROOT);
  }
}
