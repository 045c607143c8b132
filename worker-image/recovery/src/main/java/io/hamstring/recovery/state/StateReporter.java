package io.hamstring.recovery.state;

import io.hamstring.contract.report.StateReport;
import io.hamstring.contract.report.WaitCause;
import io.hamstring.contract.report.WorkerReport.PartitionWait;
import io.hamstring.recovery.context.LoopContext;
import io.hamstring.recovery.context.WorkerEvent;
import io.hamstring.recovery.partition.PartitionState;
import io.hamstring.stage.Partition;
import java.time.Duration;
import java.util.function.Consumer;

/** Counts and logs what happens to the state stores of a worker. Used by the loop thread only. */
final class StateReporter {

  private static final Duration WARNING_INTERVAL = Duration.ofMinutes(10);

  private final LoopContext context;
  private final Consumer<WorkerEvent> events;
  private long evictions;
  private long lateEvents;
  private long nextWarningAt;
  private Duration restoreTime = Duration.ZERO;
  private long losses;
  private StateReport.Loss lastLoss;

  StateReporter(LoopContext context, Consumer<WorkerEvent> events) {
    this.context = context;
    this.events = events;
    this.nextWarningAt = context.nanos();
  }

  /** Counts evicted keys and late events, and logs their totals from time to time. */
  void count(long evictedKeys, long late) {
    evictions += evictedKeys;
    lateEvents += late;
    if (evictedKeys + late > 0 && context.nanos() - nextWarningAt >= 0) {
      nextWarningAt = context.nanos() + WARNING_INTERVAL.toNanos();
      events.accept(new WorkerEvent.StateIncomplete(evictions, lateEvents));
    }
  }

  void restored(long assignedAt) {
    restoreTime = Duration.ofNanos(context.nanos() - assignedAt);
  }

  void lost(Partition partition, boolean wasStored, String detail) {
    losses++;
    lastLoss =
        new StateReport.Loss(
            partition.topic(), partition.number(), wasStored, detail, context.now());
    events.accept(new WorkerEvent.StateLost(lastLoss));
  }

  /** Logs a problem, unless it is the same as {@code previous}, which may be null. */
  PartitionWait problem(
      PartitionState partition, WaitCause cause, String detail, PartitionWait previous) {
    if (previous != null && previous.detail().equals(detail)) {
      return previous;
    }
    events.accept(new WorkerEvent.StateProblem(partition.partition, detail));
    var since = previous == null ? context.now() : previous.since();
    return PartitionWait.of(cause, partition.stateOffset(), detail, since);
  }

  StateReport report(long bytes, long entries, String changelogProblem) {
    return new StateReport(
        bytes,
        context.memoryBudget().state(),
        entries,
        evictions,
        lateEvents,
        restoreTime,
        changelogProblem,
        losses,
        lastLoss);
  }
}
