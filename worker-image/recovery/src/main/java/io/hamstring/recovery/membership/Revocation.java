package io.hamstring.recovery.membership;

import io.hamstring.contract.settings.WorkerSettings.Timeouts;
import io.hamstring.recovery.client.ConsumerClient;
import io.hamstring.recovery.commit.Committer;
import io.hamstring.recovery.commit.TransactionBuilder;
import io.hamstring.recovery.context.ConsumerHolder;
import io.hamstring.recovery.context.LoopContext;
import io.hamstring.recovery.context.RecoveryTracker;
import io.hamstring.recovery.partition.AssignedPartitions;
import io.hamstring.recovery.partition.Intake;
import io.hamstring.recovery.partition.PartitionState;
import io.hamstring.stage.Partition;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Set;

/**
 * Hands revoked partitions over cleanly, so that the next owner's calls start after this worker's.
 * It waits for the running calls, commits the finished results, and then commits the final offsets.
 * It runs inside the consumer's rebalance callback, the last point at which those partitions can be
 * committed. Used by the loop thread only.
 *
 * <p>With {@code parallelRecords}, records finish out of order, so the worker first processes the
 * unfinished records that precede finished ones. Lost partitions are never committed. With an eager
 * assignor, all partitions count as revoked.
 */
public final class Revocation {

  private static final Duration MAX_CALL_WAIT = Duration.ofSeconds(10);

  /**
   * Limits each wait for stage calls to a fraction of {@code max.poll.interval.ms}, because the
   * group removes a member whose rebalance takes the whole interval.
   */
  private static final int POLL_INTERVAL_DIVISOR = 4;

  private static final Duration STEP = Duration.ofMillis(10);

  private final Duration callWait;
  private final Duration leaveTimeout;
  private final Duration commitWait;
  private final LoopContext context;
  private final AssignedPartitions partitions;
  private final TransactionBuilder transactions;
  private final RecoveryTracker recoveryTracker;
  private final ConsumerHolder consumerHolder;
  private final Committer committer;
  private final RecoveryRunner recoveryRunner;
  private final Processing processing;
  private final Runnable signalLiveness;

  /**
   * @param signalLiveness called periodically to signal liveness during a handover
   */
  public Revocation(
      Timeouts timeouts,
      LoopContext context,
      AssignedPartitions partitions,
      TransactionBuilder transactions,
      RecoveryTracker recoveryTracker,
      ConsumerHolder consumerHolder,
      Committer committer,
      RecoveryRunner recoveryRunner,
      Processing processing,
      Runnable signalLiveness) {
    var limit = timeouts.maxPollInterval().dividedBy(POLL_INTERVAL_DIVISOR);
    this.callWait = Collections.min(List.of(MAX_CALL_WAIT, limit));
    this.leaveTimeout = Collections.min(List.of(timeouts.shutdown(), limit));
    this.commitWait = timeouts.transactionApi();
    this.context = context;
    this.partitions = partitions;
    this.transactions = transactions;
    this.recoveryTracker = recoveryTracker;
    this.consumerHolder = consumerHolder;
    this.committer = committer;
    this.recoveryRunner = recoveryRunner;
    this.processing = processing;
    this.signalLiveness = signalLiveness;
  }

  void handOver(Set<Partition> revoked) {
    var leaving =
        revoked.stream().flatMap(partition -> partitions.find(partition).stream()).toList();
    // Do not wait for calls if the worker is closing its consumer. It has then either waited for
    // them already, or has failed and must not delay the group.
    boolean isOrderly = !consumerHolder.isClosingConsumer();
    if (isOrderly) {
      fillGaps(leaving);
    }
    leaving.forEach(each -> each.calls.revoke());
    if (isOrderly) {
      awaitCalls(leaving);
    }
    long deadline = context.nanos() + commitWait.toNanos();
    if (isOrderly) {
      commitFinished(revoked, leaving, deadline);
    }
    awaitTransaction(deadline);
    commitFinalOffsets(revoked);
  }

  /**
   * Processes the records that later records have overtaken, for at most the shutdown timeout. With
   * {@code parallelRecords}, a hot key can fall far behind the other keys, whose results cannot be
   * committed until all earlier records have finished.
   */
  private void fillGaps(List<PartitionState> leaving) {
    long deadline = context.nanos() + leaveTimeout.toNanos();
    while (true) {
      long now = context.nanos();
      boolean hasGaps = false;
      for (var partition : leaving) {
        hasGaps |= partition.calls.fillGaps(now);
      }
      if (!hasGaps
          || !recoveryTracker.isStable()
          || Intake.whileLeaving(leaveTimeout, deadline, now) == Intake.NONE) {
        return;
      }
      advance();
    }
  }

  private void awaitCalls(List<PartitionState> leaving) {
    long deadline = context.nanos() + callWait.toNanos();
    while (leaving.stream().anyMatch(partition -> partition.load().runningCalls() > 0)
        && context.nanos() - deadline < 0) {
      advance();
    }
  }

  /**
   * Runs one processing step, so that the retained partitions keep processing their fetched
   * records.
   */
  private void advance() {
    recoveryRunner.runStepsInGroup();
    processing.advance();
    awaitEvent();
  }

  private void commitFinished(Set<Partition> revoked, List<PartitionState> leaving, long deadline) {
    while (hasResults(revoked, leaving) && context.nanos() - deadline < 0) {
      recoveryRunner.runStepsInGroup();
      var membership =
          consumerHolder
              .consumer()
              .map(ConsumerClient::membership)
              .filter(known -> known.isKnown() && recoveryTracker.isStable());
      if (membership.isEmpty() && !isWriting()) {
        return;
      }
      membership.ifPresent(processing::commitFinished);
      transactions.stopLingering();
      awaitEvent();
    }
  }

  private boolean hasResults(Set<Partition> revoked, List<PartitionState> leaving) {
    return transactions.hasBatchesOf(revoked)
        || leaving.stream().anyMatch(partition -> partition.calls.hasOutcomes());
  }

  private void commitFinalOffsets(Set<Partition> revoked) {
    if (committer.canCommitBeforeRevocation()) {
      consumerHolder
          .consumer()
          .flatMap(
              consumer ->
                  transactions.revocationTransaction(
                      revoked,
                      consumerHolder.isClosingConsumer(),
                      consumer.membership(),
                      context.nanos()))
          .ifPresent(
              transaction -> {
                committer.writeTransaction(transaction);
                awaitTransaction(context.nanos() + commitWait.toNanos());
              });
    }
  }

  // Waits for the open transaction, which may still commit. If it fails, it must be aborted before
  // the next owner can resume.
  private void awaitTransaction(long deadline) {
    transactions.stopLingering();
    while (isWriting() && context.nanos() - deadline < 0) {
      recoveryRunner.startPendingAbort();
      awaitEvent();
    }
  }

  private boolean isWriting() {
    return transactions.hasOpenTransaction() || recoveryRunner.isAborting();
  }

  private void awaitEvent() {
    context.awaitEvent(STEP).ifPresent(Runnable::run);
    signalLiveness.run();
  }
}
