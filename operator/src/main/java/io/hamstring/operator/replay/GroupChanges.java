package io.hamstring.operator.replay;

import io.hamstring.contract.names.ChangelogTopics;
import io.hamstring.operator.spec.ExclusiveResources;
import io.hamstring.operator.spec.Pipeline;
import io.hamstring.operator.spec.PipelineAnnotations;
import io.hamstring.operator.spec.PipelineStage;
import io.hamstring.operator.telemetry.KnownStageState;
import io.hamstring.operator.telemetry.Partition;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Validates edits that change a stage's consumer group or Kafka address. An edit is rejected unless
 * the stage would resume at the same position and with its state, or the user confirms the change
 * with an annotation. Used by one thread at a time.
 *
 * <p>Only these edits cause requests to Kafka. The requests block the reconciliation, because the
 * edit must not be applied before the result is known.
 */
public final class GroupChanges {

  /**
   * How often a rejected edit is checked again. It is accepted automatically once the offsets have
   * been copied or Kafka responds again.
   */
  private static final Duration RECHECK_INTERVAL = Duration.ofSeconds(10);

  private final PipelineReplays.Environment environment;

  private Map<Change, Verdict> verdicts = Map.of();

  public GroupChanges(PipelineReplays.Environment environment) {
    this.environment = environment;
  }

  private record Change(String formerGroup, String group, List<String> topics, String servers) {}

  private record Verdict(Optional<String> refusal, Instant at) {}

  /**
   * Returns the validation errors for the spec's changes of consumer group or Kafka address.
   *
   * @param predecessors for each stage name, the running stages whose work that stage takes over
   */
  public List<String> problemsOf(
      Pipeline pipeline,
      Map<String, List<PipelineStage>> predecessors,
      Function<PipelineStage, KnownStageState> knownStates,
      PipelineAnnotations annotations) {
    var problems = new ArrayList<String>();
    var current = new HashMap<Change, Verdict>();
    var moved = new LinkedHashMap<PipelineStage, PipelineStage>();
    for (int i = 0; i < pipeline.stages().size(); i++) {
      var stage = pipeline.stages().get(i);
      if (annotations.confirmsGroup(stage.group())) {
        continue;
      }
      var formers = predecessors.getOrDefault(stage.name(), List.of());
      var keepsGroup = formers.stream().anyMatch(former -> former.group().equals(stage.group()));
      for (var former : formers) {
        if (!keepsGroup && !former.name().equals(stage.name())) {
          problems.add(renamedWithOtherGroup(i, pipeline, former, stage));
        } else if (hasOtherAddress(pipeline, former)) {
          moved.put(stage, former);
        } else if (!keepsGroup) {
          int index = i;
          cached(
                  changeOf(pipeline, former, stage),
                  current,
                  () -> refusalOf(pipeline, former, stage))
              .ifPresent(refusal -> problems.add(otherGroup(index, refusal, former, stage)));
        }
      }
    }
    // Each check may block on an unresponsive cluster, so stop at the first rejection.
    for (var move : moved.entrySet()) {
      var stage = move.getKey();
      var refusal =
          cached(
              changeOf(pipeline, move.getValue(), stage),
              current,
              () ->
                  refusalOfAddress(
                      pipeline, move.getValue(), knownStates.apply(move.getValue()), stage));
      if (refusal.isPresent()) {
        problems.add(otherAddress(refusal.get(), moved.keySet()));
        break;
      }
    }
    verdicts = current;
    return problems;
  }

  private static Change changeOf(Pipeline pipeline, PipelineStage former, PipelineStage stage) {
    return new Change(
        former.group(), stage.group(), stage.inputTopics(), pipeline.kafka().bootstrapServers());
  }

  private Optional<String> cached(
      Change change, Map<Change, Verdict> current, Supplier<Optional<String>> refusal) {
    var verdict = verdicts.get(change);
    if (verdict == null || isOutdated(verdict)) {
      verdict = new Verdict(refusal.get(), environment.now());
    }
    current.put(change, verdict);
    return verdict.refusal();
  }

  private static boolean hasOtherAddress(Pipeline pipeline, PipelineStage former) {
    return Collections.disjoint(
        ExclusiveResources.brokersOf(pipeline.kafka(), pipeline.namespace()),
        ExclusiveResources.brokersOf(former.settings().kafka(), pipeline.namespace()));
  }

  private static String otherGroup(
      int index, String refusal, PipelineStage former, PipelineStage stage) {
    return ("spec.stages[%d].group: %s; set it to %s again. The annotation %s=%s confirms the new"
            + " group, but it can repeat or skip records, and starts without state. To copy the offsets"
            + " first, follow operator/docs/rename.md")
        .formatted(index, refusal, former.group(), PipelineAnnotations.NEW_GROUP, stage.group());
  }

  private static String otherAddress(String refusal, Set<PipelineStage> stages) {
    return "spec.kafka.bootstrapServers: at the new address, %s, unless the address is wrong. With the annotation %s=%s the stages start anyway, but they can repeat or skip records, and partitions without an offset or changelog start with an empty state"
        .formatted(
            refusal,
            PipelineAnnotations.NEW_GROUP,
            stages.stream().map(PipelineStage::group).collect(Collectors.joining(",")));
  }

  /** Copied offsets do not help here, because the removed stage runs beside the new one. */
  private static String renamedWithOtherGroup(
      int index, Pipeline pipeline, PipelineStage former, PipelineStage stage) {
    var shared =
        stage.inputTopics().stream().filter(former.inputTopics()::contains).sorted().toList();
    return ("spec.stages[%d].group: the new stage '%s' reads %s like the removed stage '%s', but in"
            + " another group; set it to %s to continue where that stage stopped. Use the annotation"
            + " %s=%s only to start from spec.kafka.autoOffsetReset (%s) or that group's offsets,"
            + " which can repeat or skip records")
        .formatted(
            index,
            stage.name(),
            String.join(", ", shared),
            former.name(),
            former.group(),
            PipelineAnnotations.NEW_GROUP,
            stage.group(),
            resetOf(pipeline));
  }

  private static String resetOf(Pipeline pipeline) {
    return pipeline.kafka().offsetReset().name().toLowerCase(Locale.ROOT);
  }

  /**
   * Whether the last check rejected a change of group or address. The caller must check again
   * later, because no Kubernetes watch event signals that the offsets in Kafka have changed.
   */
  public boolean hasRefused() {
    return verdicts.values().stream().anyMatch(verdict -> verdict.refusal().isPresent());
  }

  private boolean isOutdated(Verdict verdict) {
    return verdict.refusal().isPresent()
        && !environment.now().isBefore(verdict.at().plus(RECHECK_INTERVAL));
  }

  private Optional<String> refusalOf(Pipeline pipeline, PipelineStage former, PipelineStage stage) {
    try {
      var before = offsetsOf(pipeline, former);
      before.keySet().removeIf(partition -> !stage.inputTopics().contains(partition.topic()));
      return before.isEmpty()
          ? Optional.empty()
          : gapBetween(before, offsetsOf(pipeline, stage), stage.group(), resetOf(pipeline));
    } catch (ReplayException unknown) {
      return Optional.of(unknown(stage, unknown));
    }
  }

  /**
   * Describes what the new Kafka cluster is missing, and the remedy. The former cluster is not
   * queried, because it may be gone.
   */
  private Optional<String> refusalOfAddress(
      Pipeline pipeline, PipelineStage former, KnownStageState known, PipelineStage stage) {
    if (!known.hasHadWorkers() && known.withOffsets().isEmpty() && !known.needsChangelog()) {
      return Optional.empty();
    }
    try (var group = environment.groupOf(pipeline, stage)) {
      return missingOffset(group.committed().keySet(), known, stage)
          .map(
              where ->
                  noOffset(stage.group(), where, resetOf(pipeline))
                      + "; move the offsets there as operator/docs/backup.md describes")
          .or(
              () ->
                  continuedChangelogs(former, known, stage)
                      .filter(topic -> !group.hasTopic(topic))
                      .findFirst()
                      .map(
                          "the topic %s with the stage's state is missing; copy it there"
                              ::formatted));
    } catch (ReplayException unknown) {
      return Optional.of(unknown(stage, unknown) + "; grant the operator access there");
    }
  }

  /**
   * Describes where the new Kafka cluster lacks a committed offset, for an error message. The text
   * is the first such input partition, or all input topics if the cluster has no offset for any of
   * them. Offset values are not compared, because they differ between clusters.
   */
  private static Optional<String> missingOffset(
      Set<Partition> found, KnownStageState known, PipelineStage stage) {
    if (found.stream().noneMatch(partition -> stage.inputTopics().contains(partition.topic()))) {
      return Optional.of(String.join(", ", stage.inputTopics()));
    }
    return known.withOffsets().stream()
        .filter(
            partition ->
                stage.inputTopics().contains(partition.topic()) && !found.contains(partition))
        .sorted()
        .map(Partition::toString)
        .findFirst();
  }

  /**
   * The changelog topics that the stage continues to use. State belongs to a consumer group and an
   * input topic, so a new group or input has none.
   */
  private static Stream<String> continuedChangelogs(
      PipelineStage former, KnownStageState known, PipelineStage stage) {
    return known.needsChangelog() && former.group().equals(stage.group())
        ? stage.inputTopics().stream()
            .filter(former.inputTopics()::contains)
            .map(input -> ChangelogTopics.name(stage.group(), input))
        : Stream.empty();
  }

  private static String unknown(PipelineStage stage, ReplayException cause) {
    return "it is unknown whether %s continues where the stage stopped (%s)"
        .formatted(stage.group(), cause.getMessage());
  }

  private static String noOffset(String group, String where, String reset) {
    return ("%s has no offset in %s, so the stage would start from spec.kafka.autoOffsetReset (%s)"
            + " instead of where it stopped")
        .formatted(group, where, reset);
  }

  private static Optional<String> gapBetween(
      Map<Partition, Long> before, Map<Partition, Long> after, String group, String reset) {
    var missing =
        before.keySet().stream()
            .filter(partition -> !after.containsKey(partition))
            .sorted()
            .findFirst();
    if (missing.isPresent()) {
      return Optional.of(noOffset(group, missing.get().toString(), reset));
    }
    return before.keySet().stream()
            .anyMatch(partition -> after.get(partition) < before.get(partition))
        ? Optional.of(group + " is behind the stage's group, so records would be reprocessed")
        : Optional.empty();
  }

  private Map<Partition, Long> offsetsOf(Pipeline pipeline, PipelineStage stage) {
    try (var group = environment.groupOf(pipeline, stage)) {
      var offsets = new HashMap<Partition, Long>();
      group.committed().forEach((partition, stored) -> offsets.put(partition, stored.offset()));
      return offsets;
    }
  }
}
