package io.hamstring.operator.replay;

import io.hamstring.contract.report.ProblemCode;
import io.hamstring.contract.report.ReportedProblem;
import io.hamstring.contract.report.WorkerProblem;
import io.hamstring.contract.report.WorkerReport;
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
    problems()
        .filter(wait -> wait.partition() != null && wait.partition().waiting().offset() >= 0)
        .forEach(
            wait -> {
              var partition = Partition.of(wait.partition());
              var waiting = wait.partition().waiting();
              boolean isDecided =
                  wait.is(ProblemCode.PARTITIONS_ADDED)
                      ? action == Action.KEEP_STATE
                      : wait.is(ProblemCode.STATE_MISMATCH, ProblemCode.UNPROVEN_STATE);
              boolean isCommitted = waiting.offset() < wait.partition().committed();
              if (isDecided && !isCommitted) {
                forDecision.put(partition, waiting.offset());
              }
              if (!wait.is(ProblemCode.STATE_MISMATCH) && !isCommitted) {
                atRecord.put(partition, waiting.offset());
              }
              if (isCommitted && wait.blocksAtRecord()) {
                inLookBack.put(partition, waiting.offset());
              }
              if (waiting.endOffset() != null) {
                batchEnds.put(partition, waiting.endOffset());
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
        || problems().anyMatch(problem -> problem.is(ProblemCode.DEAD_LETTERS_REFUSED));
  }

  /** The dead letters that the workers have skipped, because they have no body. */
  Stream<WorkerProblem.DeadLetter> deadLettersWithoutBody() {
    return reports.stream()
        .flatMap(report -> report.diagnostics().problems().stream())
        .flatMap(problem -> problem.deadLetters().stream());
  }

  private Stream<ReportedProblem> problems() {
    return reports.stream().flatMap(report -> ReportedProblem.in(report).stream());
  }

  private Stream<WorkerReport.PartitionReport> partitions() {
    return reports.stream().flatMap(report -> report.partitions().stream());
  }
}
