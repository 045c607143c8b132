package io.hamstring.recovery.membership;

import io.hamstring.contract.FailureKind;
import io.hamstring.recovery.client.RebalanceListener;
import io.hamstring.recovery.commit.TransactionBuilder;
import io.hamstring.recovery.context.ConsumerHolder;
import io.hamstring.recovery.context.LoopContext;
import io.hamstring.recovery.context.LoopMetrics;
import io.hamstring.recovery.context.LoopObserver.RebalanceReason;
import io.hamstring.recovery.context.RecoveryTracker;
import io.hamstring.recovery.context.WorkerEvent;
import io.hamstring.recovery.context.WorkerEvent.AssignmentChanged;
import io.hamstring.recovery.partition.AssignedPartitions;
import io.hamstring.recovery.partition.StartOffsetResolver;
import io.hamstring.recovery.plan.OngoingRecovery;
import io.hamstring.stage.Partition;
import java.time.Duration;
import java.util.Set;
import java.util.function.Consumer;

/**
 * Handles changes of the assignment while the consumer polls, joins again or closes. Revoked
 * partitions can still be committed until {@link #onPartitionsRevoked} returns, so they are handed
 * over in order; lost partitions cannot. Used by the loop thread only.
 */
public final class RebalanceHandler implements RebalanceListener {

  private static final Duration FIRST_FETCH_TIME = Duration.ofSeconds(1);

  private final LoopContext context;
  private final AssignedPartitions partitions;
  private final TransactionBuilder transactions;
  private final LoopMetrics metrics;
  private final RecoveryTracker recoveryTracker;
  private final ConsumerHolder consumerHolder;
  private final Revocation revocation;
  private final StartOffsetResolver startOffsetResolver;
  private final Consumer<WorkerEvent> events;
  private boolean hasAssignment;
  private long assignedAt;

  public RebalanceHandler(
      LoopContext context,
      AssignedPartitions partitions,
      TransactionBuilder transactions,
      LoopMetrics metrics,
      RecoveryTracker recoveryTracker,
      ConsumerHolder consumerHolder,
      Revocation revocation,
      StartOffsetResolver startOffsetResolver,
      Consumer<WorkerEvent> events) {

    this.context = context;
    this.partitions = partitions;
    this.transactions = transactions;
    this.metrics = metrics;
    this.recoveryTracker = recoveryTracker;
    this.consumerHolder = consumerHolder;
    this.revocation = revocation;
    this.startOffsetResolver = startOffsetResolver;
    this.events = events;
  }

  /** Whether the group has assigned partitions, possibly none. */
  public boolean hasAssignment() {
    return hasAssignment;
  }

  /**
   * Whether the worker waits for its assignment or the first records of new partitions. Each of
   * these steps needs a poll, so polls must be short.
   */
  public boolean isInProgress() {
    return !hasAssignment || context.nanos() - assignedAt < FIRST_FETCH_TIME.toNanos();
  }

  /** Drops everything that belongs to the old group membership. */
  void clearAssignment() {
    partitions.clear();
    startOffsetResolver.clear();
    metrics.recordStaleBatches(transactions.clear());
    hasAssignment = false;
    boolean hasFailed = recoveryTracker.state().ongoing().map(OngoingRecovery::cause).isPresent();
    metrics.expectRebalance(hasFailed ? RebalanceReason.RECOVERY : RebalanceReason.JOINED);
  }

  @Override
  public void onPartitionsAssigned(Set<Partition> added) {
    partitions.add(added, context.now());
    startOffsetResolver.partitionsAssigned();
    // The poll that assigned them may go on for some time.
    consumerHolder.useConsumer(
        consumer -> startOffsetResolver.requestIfNeeded(consumer, context.nanos()));
    hasAssignment = true;
    assignedAt = context.nanos();
    metrics.recordAssignment(context.now());
    logChange(AssignmentChanged.Kind.ASSIGNED, added);
    recoveryTracker.partitionsAssigned();
  }

  @Override
  public void onPartitionsRevoked(Set<Partition> revoked) {
    revocation.handOver(revoked);
    remove(revoked);
    logChange(AssignmentChanged.Kind.REVOKED, revoked);
    metrics.recordRebalance("revoked", !revoked.isEmpty(), false, context.now());
  }

  @Override
  public void onPartitionsLost(Set<Partition> lost) {
    remove(lost);
    logChange(AssignmentChanged.Kind.LOST, lost);
    metrics.recordRebalance("lost", false, true, context.now());
    if (!lost.isEmpty() && !consumerHolder.isClosingConsumer()) {
      recoveryTracker.fail(FailureKind.MEMBERSHIP_LOST, "the worker lost its partitions: " + lost);
    }
  }

  private void remove(Set<Partition> removed) {
    partitions.remove(removed);
    metrics.recordStaleBatches(transactions.dropStaleBatches());
  }

  private void logChange(AssignmentChanged.Kind kind, Set<Partition> changed) {
    if (!changed.isEmpty()) {
      events.accept(new AssignmentChanged(kind, Set.copyOf(changed)));
    }
  }
}
