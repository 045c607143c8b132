package io.hamstring.operator.replay;

import com.google.common.collect.Maps;
import io.hamstring.contract.report.BlockedTimer;
import io.hamstring.contract.report.ProblemCode;
import io.hamstring.contract.report.ReportedProblem;
import io.hamstring.contract.report.WorkerProblem;
import io.hamstring.contract.report.WorkerReport;
import io.hamstring.operator.spec.ReplayRequest.Action;
import io.hamstring.operator.telemetry.Partition;
import io.hamstring.operator.telemetry.TimeReports;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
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
   * each store still matches its offset, so it cannot be discarded. If the input has gone back in
   * time, the state cannot be kept.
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
                  switch (wait.code()) {
                    case PARTITIONS_ADDED -> action == Action.KEEP_STATE;
                    case TIME_WENT_BACK -> action == Action.DISCARD_STATE;
                    default -> wait.is(ProblemCode.STATE_MISMATCH, ProblemCode.UNPROVEN_STATE);
                  };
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
    var atTimer = Map.copyOf(Maps.transformValues(blockingTimers(), BlockedTimer::id));
    return new WaitingPartitions(atRecord, forDecision, batchEnds, inLookBack, atTimer);
  }

  Map<Partition, BlockedTimer> blockingTimers() {
    var timers = new HashMap<Partition, BlockedTimer>();
    problems()
        .forEach(
            wait ->
                TimeReports.blockedTimerOf(wait)
                    .ifPresent(timer -> timers.put(Partition.of(wait.partition()), timer)));
    return timers;
  }

  /** Whether the partition is blocked because of its timers, and not by its next record. */
  boolean isBlockedByTimers(Partition partition) {
    return problems()
        .filter(wait -> wait.is(ProblemCode.TIMER_FAILED, ProblemCode.TIMERS_UNSUPPORTED))
        .anyMatch(wait -> Partition.of(wait.partition()).equals(partition));
  }

  boolean hasTimers() {
    return reports.stream()
        .flatMap(report -> Stream.ofNullable(report.extensions().time()))
        .flatMap(time -> time.partitions().stream())
        .anyMatch(time -> time.timers() != null);
  }

  boolean hasCommitted(Partition partition, long offset) {
    return partitions()
        .anyMatch(report -> Partition.of(report).equals(partition) && report.committed() >= offset);
  }

  boolean hasState() {
    return reports.stream().anyMatch(report -> report.diagnostics().state() != null)
        || hasTimers()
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
