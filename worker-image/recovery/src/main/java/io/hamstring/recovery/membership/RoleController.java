package io.hamstring.recovery.membership;

import io.hamstring.contract.report.RoleRequest;
import io.hamstring.contract.report.WorkerRole;
import io.hamstring.contract.settings.WorkerSettings;
import io.hamstring.recovery.context.LoopContext;
import io.hamstring.recovery.context.RecoveryTracker;
import io.hamstring.recovery.context.WorkerEvent;
import io.hamstring.recovery.partition.Intake;
import io.hamstring.recovery.partition.StartOffsetResolver;
import io.hamstring.recovery.plan.RecoveryEvent;
import java.time.Duration;
import java.util.function.Consumer;

/**
 * Decides when the worker joins its group, or leaves it to become a standby or to replace its
 * consumer. A worker leaves after its batches are finished and committed, or after a timeout. Used
 * by the loop thread only.
 *
 * <p>An active worker stays active. A worker that waits becomes active when the operator has not
 * assigned a role for a while, so that records are still processed if the operator is down.
 */
public final class RoleController {

  private final LoopContext context;
  private final RecoveryTracker recoveryTracker;
  private final RecoveryRunner recoveryRunner;
  private final UncommittedWork work;
  private final StartOffsetResolver startOffsets;
  private final Consumer<WorkerEvent> events;

  /** How long running batches may take before the worker leaves. */
  private final Duration leaveTimeout;

  private WorkerRole role;
  private long roleExpiresAt;
  private boolean isLeaving;
  private long leaveDeadline;

  public RoleController(
      WorkerSettings settings,
      LoopContext context,
      RecoveryTracker recoveryTracker,
      RecoveryRunner recoveryRunner,
      UncommittedWork work,
      StartOffsetResolver startOffsets,
      Consumer<WorkerEvent> events) {
    this.context = context;
    this.recoveryTracker = recoveryTracker;
    this.recoveryRunner = recoveryRunner;
    this.work = work;
    this.startOffsets = startOffsets;
    this.events = events;
    this.leaveTimeout = settings.timeouts().shutdown();
    this.role = settings.stage().startsAsStandby() ? WorkerRole.NONE : WorkerRole.ACTIVE;
    this.roleExpiresAt = context.nanos() + RoleRequest.LEASE.toNanos();
  }

  public WorkerRole role() {
    return role;
  }

  public void assignRole(WorkerRole newRole) {
    if (newRole != WorkerRole.NONE) {
      role = newRole;
      roleExpiresAt = context.nanos() + RoleRequest.LEASE.toNanos();
    }
  }

  public boolean isLeaving() {
    return isLeaving;
  }

  /** Which records may still start while the worker is leaving. */
  public Intake intake(long now) {
    return Intake.whileLeaving(leaveTimeout, leaveDeadline, now);
  }

  public void followRole(long now) {
    if (now - roleExpiresAt >= 0) {
      role = WorkerRole.ACTIVE;
    }
    boolean joins = role == WorkerRole.ACTIVE;
    boolean isMember = recoveryTracker.openClients().consumer();
    boolean replacesConsumer = joins && isMember && startOffsets.mustReplaceConsumer();
    boolean isDone = !recoveryTracker.isStable() || (isMember == joins && !replacesConsumer);
    if (recoveryTracker.state().joinsGroup() == joins && isDone) {
      isLeaving = false;
      return;
    }
    boolean leaves = (!joins && isMember) || replacesConsumer;
    if (leaves && !isLeaving) {
      isLeaving = true;
      leaveDeadline = now + leaveTimeout.toNanos();
    }
    if (leaves && !mayLeave(now)) {
      return;
    }
    isLeaving = false;
    if (replacesConsumer && recoveryTracker.isStable()) {
      events.accept(new WorkerEvent.ConsumerReplaced());
      recoveryTracker.handle(new RecoveryEvent.ConsumerOutdated(context.moment()));
    } else {
      recoveryTracker.handle(new RecoveryEvent.RoleChanged(joins, context.moment()));
    }
  }

  private boolean mayLeave(long now) {
    boolean isFinished = recoveryTracker.isStable() && work.isFinished(intake(now), now);
    return (isFinished || now - leaveDeadline >= 0) && !recoveryRunner.isStepRunning();
  }
}
