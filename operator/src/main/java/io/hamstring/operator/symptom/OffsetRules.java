package io.hamstring.operator.symptom;

import io.hamstring.contract.report.OffsetJump;
import io.hamstring.operator.telemetry.LastOffset.Fate;
import io.hamstring.operator.telemetry.Partition;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Symptoms of offsets and records that Kafka has deleted too early. */
final class OffsetRules {

  /** By how much the clock of a worker may be ahead of the operator's. */
  private static final Duration CLOCK_TOLERANCE = Duration.ofSeconds(30);

  /** How long the operator can take to restore expired offsets before they count as missing. */
  private static final Duration RESTORE_TIME = Duration.ofSeconds(45);

  private OffsetRules() {}

  static Optional<ObservedCondition> vanishedOffsets(StageEvidence evidence) {
    var jumps = recentJumps(evidence).filter(jump -> hadOffset(evidence, jump)).toList();
    if (!jumps.isEmpty()) {
      var jump =
          jumps.stream()
              .min(
                  Comparator.comparing(
                      candidate -> candidate.kind() == OffsetJump.Kind.OFFSET_VANISHED))
              .orElseThrow();
      return Optional.of(
          evidence.alert(
              ProblemReason.OFFSETS_VANISHED,
              jumps.size(),
              "stage %s: the committed offsets of %s expired or were deleted. A worker"
                  + " resumed %s at offset %s, %s",
              listed(jumps),
              partitionOf(jump),
              jump.to(),
              Message.of(
                  jump.kind() == OffsetJump.Kind.OFFSET_VANISHED
                      ? "which it remembered; find out what removed the offsets"
                      : "so records may be repeated or skipped; check the stage's output")));
    }
    var history = evidence.window().group();
    if (history.lostFate().isPresent()) {
      return Optional.of(lostOffsets(evidence, history.lostFate().get(), history.lost()));
    }
    var restorable = history.restorable();
    if (restorable.values().stream()
        .anyMatch(last -> evidence.hasLasted(last.missingAt(), RESTORE_TIME))) {
      return Optional.of(
          evidence.alert(
              ProblemReason.OFFSETS_MISSING,
              restorable.size(),
              "stage %s: the committed offsets of %s have expired, and the operator keeps failing"
                  + " to restore them, so it starts no worker; fix the cause in the operator's log",
              StageEvidence.listed(restorable.keySet())));
    }
    var vanished = history.deleted();
    return vanished.isEmpty()
        ? Optional.empty()
        : Optional.of(
            evidence.alert(
                ProblemReason.OFFSETS_MISSING,
                vanished.size(),
                "stage %s: the committed offsets of %s expired or were deleted, so new"
                    + " workers repeat or skip records; keep the stage stopped with"
                    + " spec.suspend until you have set the offsets with the runbook's steps",
                StageEvidence.listed(vanished)));
  }

  private static ObservedCondition lostOffsets(
      StageEvidence evidence, Fate fate, List<Partition> lost) {
    return evidence.alert(
        fate == Fate.CLUSTER_REPLACED
            ? ProblemReason.CLUSTER_REPLACED
            : ProblemReason.OFFSETS_MISSING,
        lost.size(),
        "stage %s: the committed offsets of %s %s, so it starts no worker; set the offsets with the"
            + " runbook's steps",
        StageEvidence.listed(lost),
        Message.of(
            switch (fate) {
              case CLUSTER_REPLACED ->
                  "are missing in the new Kafka cluster that the operator finds at the address";
              case UNEXPLAINED -> "expired or were deleted, and the operator cannot tell which";
              default -> "have expired, and the operator cannot restore them";
            }));
  }

  /**
   * Whether the partition had a committed offset before a worker had to resume at another position
   * (the {@code jump}). A new worker cannot tell a lost offset from one that never existed, so the
   * operator's offset history decides.
   */
  private static boolean hadOffset(StageEvidence evidence, OffsetJump jump) {
    var known = evidence.window().group().hasHadOffsetSince(partitionOf(jump));
    return switch (jump.kind()) {
      case OFFSET_VANISHED -> true;
      case NO_COMMITTED_OFFSET, DELETED_BEFORE_FIRST_READ ->
          known.filter(since -> since.plus(CLOCK_TOLERANCE).isBefore(jump.at())).isPresent();
      default -> false;
    };
  }

  /**
   * The alert for an upstream stage's output that Kafka deleted before this stage first read it.
   * External topics do not count, because it is normal for a new group to miss their old records.
   */
  static Optional<ObservedCondition> deletedBeforeFirstRead(StageEvidence evidence) {
    var jumps =
        recentJumps(evidence)
            .filter(jump -> jump.kind() == OffsetJump.Kind.DELETED_BEFORE_FIRST_READ)
            .filter(jump -> evidence.latest().retention().inputsFromStages().contains(jump.topic()))
            .toList();
    return deleted(evidence, jumps.stream().mapToLong(OffsetJump::to).sum(), listed(jumps));
  }

  /**
   * The alert for unread records that Kafka deleted while the stage had no workers. With no worker
   * to report the loss, the operator detects it from a log start offset beyond the committed
   * offset.
   */
  static Optional<ObservedCondition> deletedWhileStopped(StageEvidence evidence) {
    var gaps = new TreeMap<Partition, Long>();
    evidence
        .latest()
        .partitions()
        .forEach(
            (partition, offsets) -> {
              long gap =
                  offsets.logStart().distanceAbove(offsets.committed()).toOptional().orElse(0);
              // Ignore a gap of one offset, which may be only a transaction marker. If it was a
              // record, a worker reports the loss when it starts.
              if (offsets.committed().value() >= 0 && gap > 1) {
                gaps.put(partition, gap);
              }
            });
    return deleted(
        evidence,
        gaps.values().stream().mapToLong(Long::longValue).sum(),
        StageEvidence.listed(gaps.keySet()));
  }

  private static Optional<ObservedCondition> deleted(
      StageEvidence evidence, long records, String partitions) {
    return records == 0
        ? Optional.empty()
        : Optional.of(
            evidence.alert(
                ProblemReason.RECORDS_DELETED,
                records,
                "stage %s: up to %s records were deleted from %s before they were consumed;"
                    + " increase the topic's retention.ms to prevent further data loss",
                records,
                partitions));
  }

  private static Stream<OffsetJump> recentJumps(StageEvidence evidence) {
    return evidence
        .latest()
        .reports()
        .flatMap(report -> report.diagnostics().offsetJumps().stream())
        .filter(jump -> !evidence.hasLasted(jump.at(), evidence.thresholds().recordWindow()));
  }

  private static String listed(List<OffsetJump> jumps) {
    return StageEvidence.listed(
        jumps.stream().map(OffsetRules::partitionOf).distinct().sorted().toList());
  }

  private static Partition partitionOf(OffsetJump jump) {
    return new Partition(jump.topic(), jump.partition());
  }
}
