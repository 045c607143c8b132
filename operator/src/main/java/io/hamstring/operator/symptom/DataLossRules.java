package io.hamstring.operator.symptom;

import io.hamstring.contract.report.ProblemCode;
import io.hamstring.operator.telemetry.HistoryLoss;
import io.hamstring.operator.telemetry.WorkerRecovery;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.Optional;

/**
 * Chooses the cause of {@code DataLoss}, and describes the records or offsets that Kafka has lost.
 */
final class DataLossRules {

  /**
   * How much earlier than the operator a worker can notice the same loss. An even earlier worker
   * report describes a different loss.
   */
  private static final Duration SAME_LOSS = Duration.ofMinutes(1);

  private DataLossRules() {}

  /**
   * The {@code DataLoss} condition of a running stage. Both the operator and the workers can detect
   * a loss.
   *
   * <p>For a replaced cluster, the operator's finding is reported unless a worker is waiting,
   * because workers mistake an empty cluster for recreated topics. For a truncated log, the
   * workers' reports are preferred, because they are more detailed. Worker reports from more than
   * {@link #SAME_LOSS} before the operator's finding are ignored, so that an old loss does not hide
   * a later Kafka restore.
   */
  static ObservedCondition dataLoss(StageEvidence evidence) {
    var recent = evidence.window().group().loss().filter(loss -> isRecent(evidence, loss));
    return DatabaseRules.lostDeliveries(evidence)
        .or(() -> evidence.alertOf(ProblemCode.CLUSTER_REPLACED, "stage %s: %s is waiting: %s"))
        .or(
            () ->
                recent
                    .filter(loss -> loss.kind() == HistoryLoss.Kind.CLUSTER_REPLACED)
                    .map(loss -> alertOf(evidence, loss)))
        .or(
            () ->
                reportedByWorkers(
                    evidence, recent.map(loss -> loss.at().minus(SAME_LOSS)).orElse(Instant.MIN)))
        .or(() -> recent.map(loss -> alertOf(evidence, loss)))
        .or(() -> OffsetRules.vanishedOffsets(evidence))
        .or(() -> OffsetRules.deletedBeforeFirstRead(evidence))
        .orElseGet(() -> evidence.healthyIfAllReported(SymptomType.DATA_LOSS));
  }

  /**
   * The data loss of a stopped stage, if any. A {@link HistoryLoss} stays reported at least until a
   * worker runs or someone sets the offsets. Until then, a user can still choose where the stage
   * resumes.
   */
  static Optional<ObservedCondition> whileStopped(StageEvidence evidence) {
    return evidence
        .window()
        .group()
        .loss()
        .filter(loss -> loss.isUntouched() || isRecent(evidence, loss))
        .map(loss -> alertOf(evidence, loss))
        .or(() -> OffsetRules.vanishedOffsets(evidence))
        .or(() -> OffsetRules.deletedWhileStopped(evidence));
  }

  private static boolean isRecent(StageEvidence evidence, HistoryLoss loss) {
    return !evidence.hasLasted(loss.at(), evidence.thresholds().recordWindow());
  }

  private static ObservedCondition alertOf(StageEvidence evidence, HistoryLoss loss) {
    return switch (loss.kind()) {
      case CLUSTER_REPLACED ->
          evidence.alert(
              ProblemReason.CLUSTER_REPLACED,
              1,
              "stage %s: the Kafka cluster at its address has the ID %s instead of %s, and"
                  + " lacks the group's offsets%s%s",
              loss.clusterId(),
              loss.formerClusterId(),
              loss.falls().isEmpty() ? "" : " (" + formerOffsets(loss) + ")",
              Message.of(
                  evidence.window().group().lost().isEmpty()
                      ? ". Its state and its unread records may be gone too; set spec.suspend until you have checked that the address points to the right cluster"
                      : ", so the operator starts no worker; fix the address, or set the offsets with the runbook's steps"));
      case LOG_TRUNCATED ->
          evidence.alert(
              ProblemReason.LOG_TRUNCATED,
              loss.falls().size(),
              "stage %s: the log ends before the offset that the stage had reached (%s), so"
                  + " Kafka was restored or has lost records; start the workers before the"
                  + " producers, so that no new records are skipped",
              falls(loss));
      case OFFSETS_WENT_BACK ->
          evidence.alert(
              ProblemReason.OFFSETS_WENT_BACK,
              loss.falls().size(),
              "stage %s: the committed offsets moved backward while it had no workers (%s),"
                  + " so Kafka was restored or has lost commits%s",
              falls(loss),
              Message.of(riskAndActionOfFall(evidence)));
    };
  }

  private static String riskAndActionOfFall(StageEvidence evidence) {
    return evidence.stage().isSql()
        ? ". After a restore, the stage can skip new records; keep it stopped, and if Kafka was"
            + " restored, reset its rows in hamstring_offsets first"
        : ", and results may be duplicated; keep the stage stopped, and check whether its"
            + " output still contains the latest results";
  }

  private static String formerOffsets(HistoryLoss loss) {
    return StageEvidence.listed(
        loss.falls().stream().map(fall -> fall.former() + " in " + fall.place()).toList());
  }

  private static String falls(HistoryLoss loss) {
    return StageEvidence.listed(
        loss.falls().stream()
            .map(
                fall ->
                    "%s at %d instead of %d".formatted(fall.place(), fall.found(), fall.former()))
            .toList());
  }

  /**
   * The alert for lost offsets that workers report. If there are several losses, the message
   * prefers the latest one whose records can still be read.
   */
  private static Optional<ObservedCondition> reportedByWorkers(
      StageEvidence evidence, Instant since) {
    var losses =
        evidence.recoveriesWithin(evidence.thresholds().recordWindow(), ProblemCode.OFFSETS_LOST);
    return losses.stream()
        .filter(loss -> !loss.startedAt().isBefore(since))
        .max(
            Comparator.comparing((WorkerRecovery loss) -> loss.code() == ProblemCode.LOG_END)
                .thenComparing(WorkerRecovery::startedAt))
        .map(
            shown ->
                evidence.alert(
                    ProblemReason.OFFSETS_LOST,
                    losses.size(),
                    "stage %s: %s reported at %s that the log no longer contains the next records"
                        + " to read%s%s"
                        + effectAndAction(shown.code()),
                    shown.pod(),
                    shown.startedAt(),
                    shown.detail() == null ? "" : " (" + shown.detail() + ")",
                    losses.size() == 1 ? "" : ", " + losses.size() + " times in total"));
  }

  private static String effectAndAction(ProblemCode cause) {
    return switch (cause) {
      case LOG_END ->
          ". New records may have been skipped; to process them, add a fromTime"
              + " request with the time of the truncation, which repeats the stage's results"
              + " since then and clears its state";
      case LOG_DIVERGENCE ->
          ". The stage has skipped nothing there, but may have produced output for records"
              + " that Kafka no longer has; check for a restore or an unclean leader election";
      case TOPIC_REPLACED ->
          ". Unread records of the previous topic are lost to this stage; check who deleted"
              + " the topic, or whether Kafka was replaced";
      case RECORDS_DELETED ->
          ". These records are lost to this stage; if they exceeded the topic's retention,"
              + " increase its retention.ms";
      default -> "";
    };
  }
}
