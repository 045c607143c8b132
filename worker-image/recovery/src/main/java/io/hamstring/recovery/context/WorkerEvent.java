package io.hamstring.recovery.context;

import io.hamstring.contract.report.OffsetJump;
import io.hamstring.contract.report.StateReport;
import io.hamstring.contract.report.WorkerReport.RecoveryReport;
import io.hamstring.contract.report.WorkerRole;
import io.hamstring.recovery.plan.OngoingRecovery;
import io.hamstring.stage.Partition;
import java.time.Duration;
import java.util.List;
import java.util.Set;

/** An event that the worker logs. */
public sealed interface WorkerEvent {

  record RecoveryStarted(OngoingRecovery recovery) implements WorkerEvent {}

  /**
   * A record could not be processed.
   *
   * @param reaction what the worker does about it
   * @param thrown null if nothing was thrown
   * @param omitted number of failures since the previous event that have none of their own
   */
  record RecordFailed(
      Partition partition,
      long offset,
      String reaction,
      String reason,
      Throwable thrown,
      long omitted)
      implements WorkerEvent {}

  /** A call with records from {@code offset} on is interrupted, because its time is over. */
  record CallCancelled(Partition partition, long offset, int records, Duration deadline)
      implements WorkerEvent {}

  /** A call of the stage takes long. It may be blocked on the same output that the log uses. */
  record CallIsLong(String description, List<StackTraceElement> stack) implements WorkerEvent {}

  /** The stage has sent a record or changed its state after its call had returned. */
  record ResultLost(String message) implements WorkerEvent {}

  record OffsetJumped(OffsetJump jump) implements WorkerEvent {}

  record StateLost(StateReport.Loss loss) implements WorkerEvent {}

  /**
   * A timer has failed.
   *
   * @param detail names the timer and the error
   * @param thrown null if Kafka has refused the timer's output
   */
  record TimerFailed(Partition partition, String detail, boolean blocks, Throwable thrown)
      implements WorkerEvent {}

  /** A timer is removed without firing, because a replay request skips it. */
  record TimerSkipped(Partition partition, String timer) implements WorkerEvent {}

  /** A state store cannot be restored, written or enlarged. */
  record StateProblem(Partition partition, String detail) implements WorkerEvent {}

  /** The stage has dropped keys or got late events. The numbers count since the worker started. */
  record StateIncomplete(long evictions, long lateEvents) implements WorkerEvent {}

  /** The results of a stage with state may be wrong. */
  record StateWarning(String detail) implements WorkerEvent {}

  /** The group has assigned or revoked these partitions, or the worker has lost them. */
  record AssignmentChanged(Kind kind, Set<Partition> partitions) implements WorkerEvent {
    /** The rebalance callback that reported the change. */
    public enum Kind {
      ASSIGNED,
      REVOKED,
      LOST
    }
  }

  /** The consumer has seen a leader epoch above the leader's, and is replaced. */
  record ConsumerReplaced() implements WorkerEvent {}

  record RoleChanged(WorkerRole role) implements WorkerEvent {}

  record RecoveryEnded(RecoveryReport report) implements WorkerEvent {}

  record TableLoaded(String table, long rows, long bytes, Duration took) implements WorkerEvent {}

  /** The worker drops the rows of a lookup table, and loads the table again. */
  record TableDropped(String table, String reason) implements WorkerEvent {}

  /** The worker waits for a lookup table. The detail names the table and the remedy. */
  record TableProblem(String detail) implements WorkerEvent {}
}
