package io.hamstring.recovery.membership;

import io.hamstring.recovery.context.RecoveryTracker;
import io.hamstring.recovery.partition.Intake;
import io.hamstring.recovery.plan.Moment;
import io.hamstring.recovery.plan.RecoveryEvent;
import java.time.Duration;

/**
 * Stops the worker on request, or because a batch hangs. The worker leaves its group after its
 * batches are committed, or after a timeout. {@link #requestStop} is safe to call from any thread,
 * everything else is for the loop thread.
 */
public final class ShutdownController {

  private final Duration leaveTimeout;
  private final UncommittedWork work;
  private final RecoveryTracker recoveryTracker;
  private final RecoveryRunner recoveryRunner;
  private volatile boolean stopRequested;
  private volatile boolean abandonRequested;
  private boolean stopping;
  private boolean batchAbandoned;
  private long leaveDeadline;

  public ShutdownController(
      Duration leaveTimeout,
      UncommittedWork work,
      RecoveryTracker recoveryTracker,
      RecoveryRunner recoveryRunner) {
    this.leaveTimeout = leaveTimeout;
    this.work = work;
    this.recoveryTracker = recoveryTracker;
    this.recoveryRunner = recoveryRunner;
  }

  public void requestStop() {
    stopRequested = true;
  }

  /**
   * Stops without committing, so that the next owner sees a crash. Safe to call from any thread.
   */
  public void requestAbandon() {
    abandonRequested = true;
  }

  /** Safe to call from any thread. */
  public boolean isStopRequested() {
    return stopRequested;
  }

  /** Which records may still start while the worker is stopping. */
  public Intake intake(long now) {
    return Intake.whileLeaving(leaveTimeout, leaveDeadline, now);
  }

  /** Whether the worker is stopping, so that no new batches start. */
  public boolean isStopping() {
    return stopping;
  }

  /** Whether the worker is stopping because a batch hangs. */
  public boolean hasAbandonedBatch() {
    return batchAbandoned;
  }

  /** Advances the shutdown, and starts the stop plan once the worker can leave its group. */
  public void update(Moment moment) {
    long now = moment.nanos();
    if ((abandonRequested || work.batches().nanosOverdue(now) > leaveTimeout.toNanos())
        && !batchAbandoned) {
      batchAbandoned = true;
      stopping = true;
      leaveDeadline = now;
      work.partitions().clear();
    }
    if (stopRequested && !stopping) {
      stopping = true;
      leaveDeadline = now + leaveTimeout.toNanos();
    }
    if (stopping && !recoveryTracker.state().isStopping() && mayLeave(now)) {
      recoveryTracker.handle(new RecoveryEvent.Stopping(moment));
    }
  }

  private boolean mayLeave(long now) {
    boolean isReady = recoveryTracker.isStable() || !recoveryTracker.openClients().consumer();
    return ((isReady && work.isFinished(intake(now), now)) || now - leaveDeadline >= 0)
        && !recoveryRunner.isStepRunning();
  }
}
