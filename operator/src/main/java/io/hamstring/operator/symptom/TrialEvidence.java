package io.hamstring.operator.symptom;

import io.hamstring.contract.report.TrialPolicy;
import io.hamstring.contract.report.WaitKind;
import io.hamstring.contract.report.WorkerProblem;
import io.hamstring.contract.report.WorkerReport;
import io.hamstring.contract.report.WorkerReport.PartitionReport;
import io.hamstring.operator.telemetry.Partition;
import java.time.Duration;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Determines which of a stage's blocked partitions are explained by a canary trial. */
record TrialEvidence(StageEvidence evidence) {

  /** The longest time for which a healthy trial can block a partition. */
  private static final Duration MAX_HOLD = TrialPolicy.MAX_DURATION.plusMinutes(1);

  boolean isRunning() {
    return canaries().findAny().isPresent();
  }

  /**
   * The partitions that a canary leaves blocked until its trial ends, because of a bad record that
   * the trial tolerates. Any other failing record fails the trial within seconds.
   */
  Set<Partition> heldPartitions() {
    return canaries()
        .filter(report -> !hasFailed(report))
        .flatMap(report -> report.partitions().stream())
        .filter(
            partition ->
                partition.waiting() != null
                    && WaitKind.of(partition.waiting()) == WaitKind.BAD_RECORD
                    && !evidence.hasLasted(partition.waiting().since(), MAX_HOLD))
        .map(Partition::of)
        .collect(Collectors.toSet());
  }

  /** Whether all lag is in {@link #heldPartitions}. */
  boolean explainsLag() {
    var held = heldPartitions();
    var latest = evidence.latest();
    return !held.isEmpty()
        && latest.partitions().keySet().stream()
            .allMatch(
                partition ->
                    held.contains(partition)
                        || latest.lagOf(partition).toOptional().orElse(1) == 0);
  }

  /** Whether the partition's worker has failed its trial, so the blocking record may be valid. */
  boolean hasFailedIn(PartitionReport partition) {
    return canaries()
        .anyMatch(report -> hasFailed(report) && report.partitions().contains(partition));
  }

  private Stream<WorkerReport> canaries() {
    return evidence.freshReports().stream().filter(report -> report.diagnostics().awaitsProof());
  }

  private static boolean hasFailed(WorkerReport report) {
    return report.diagnostics().problem(WorkerProblem.Kind.TRIAL_FAILED).isPresent();
  }
}
