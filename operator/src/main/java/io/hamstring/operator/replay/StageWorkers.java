package io.hamstring.operator.replay;

import io.hamstring.contract.report.ProblemCode;
import io.hamstring.contract.report.ReportedProblem;
import io.hamstring.contract.report.WaitCause;
import io.hamstring.contract.report.WorkerProblem;
import io.hamstring.contract.report.WorkerReport;
import io.hamstring.contract.report.WorkerReport.WaitReason;
import io.hamstring.operator.spec.ReplayRequest.Action;
import io.hamstring.operator.telemetry.Partition;
import java.util.HashMap;
import java.util.List;
import java.util.stream.Stream;

/**
 * A snapshot of a stage's workers.
 *
 * @param isScaledToZero whether the Deployment has zero replicas, and all remaining pods are
 *     terminating
 * @param hasPods whether any pod is still running or pending
 * @param reports the workers' latest reports
 */
public record StageWorkers(boolean isScaledToZero, boolean hasPods, List<WorkerReport> reports) {

  /**
   * The blocked partitions that a request with this action can resume. After partitions were added,
   * each store still matches its offset, so it cannot be discarded.
   */
  WaitingPartitions waiting(Action action) {
    var atRecord = new HashMap<Partition, Long>();
    var forDecision = new HashMap<Partition, Long>();
    var batchEnds = new HashMap<Partition, Long>();
    var inLookBack = new HashMap<Partition, Long>();
    partitions()
        .filter(partition -> partition.waiting() != null && partition.waiting().offset() >= 0)
        .forEach(
            partition -> {
              var cause = partition.waiting().cause();
              boolean isDecided =
                  partition.waiting().code() == ProblemCode.PARTITIONS_ADDED
                      ? action == Action.KEEP_STATE
                      : cause == WaitCause.STATE_MISMATCH || cause == WaitCause.UNPROVEN_STATE;
              boolean isCommitted = partition.waiting().offset() < partition.committed();
              if (isDecided && !isCommitted) {
                forDecision.put(Partition.of(partition), partition.waiting().offset());
              }
              if (cause != WaitCause.STATE_MISMATCH && !isCommitted) {
                atRecord.put(Partition.of(partition), partition.waiting().offset());
              }
              if (isCommitted && partition.waiting().reason() == WaitReason.POISON_RECORD) {
                inLookBack.put(Partition.of(partition), partition.waiting().offset());
              }
              if (partition.waiting().endOffset() != null) {
                batchEnds.put(Partition.of(partition), partition.waiting().endOffset());
              }
            });
    return new WaitingPartitions(atRecord, forDecision, batchEnds, inLookBack);
  }

  boolean hasCommitted(Partition partition, long offset) {
    return partitions()
        .anyMatch(report -> Partition.of(report).equals(partition) && report.committed() >= offset);
  }

  boolean hasState() {
    return reports.stream().anyMatch(report -> report.diagnostics().state() != null)
        || reports.stream()
            .anyMatch(
                report ->
                    ReportedProblem.find(report, ProblemCode.DEAD_LETTERS_REFUSED).isPresent());
  }

  /** The problems of the workers that have skipped dead letters without a body. */
  Stream<WorkerProblem> deadLettersWithoutBody() {
    return reports.stream()
        .flatMap(
            report ->
                report
                    .diagnostics()
                    .problem(WorkerProblem.Kind.DEAD_LETTERS_WITHOUT_BODY)
                    .stream());
  }

  private Stream<WorkerReport.PartitionReport> partitions() {
    return reports.stream().flatMap(report -> report.partitions().stream());
  }
}
