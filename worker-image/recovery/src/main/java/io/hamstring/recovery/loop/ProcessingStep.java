package io.hamstring.recovery.loop;

import io.hamstring.recovery.client.ConsumerClient;
import io.hamstring.recovery.client.GroupMembership;
import io.hamstring.recovery.commit.Committer;
import io.hamstring.recovery.commit.TransactionBuilder;
import io.hamstring.recovery.context.ConsumerHolder;
import io.hamstring.recovery.context.LoopContext;
import io.hamstring.recovery.context.RecoveryTracker;
import io.hamstring.recovery.failure.PoisonRecordHandler;
import io.hamstring.recovery.lookup.LookupManager;
import io.hamstring.recovery.membership.Processing;
import io.hamstring.recovery.partition.AddedPartitionsCheck;
import io.hamstring.recovery.partition.AssignedPartitions;
import io.hamstring.recovery.partition.Intake;
import io.hamstring.recovery.partition.StartOffsetResolver;
import io.hamstring.recovery.state.StateManager;
import io.hamstring.recovery.time.TimeManager;

/**
 * The work between two polls: restoring state, starting stage calls and committing their results.
 * Used by the loop thread only.
 */
record ProcessingStep(
    LoopContext context,
    RecoveryTracker recoveryTracker,
    ConsumerHolder consumerHolder,
    AssignedPartitions partitions,
    StartOffsetResolver startOffsets,
    StateManager stateManager,
    AddedPartitionsCheck addedPartitions,
    LookupManager lookup,
    TimeManager time,
    LaneExecutor executor,
    ProcessorOutage outage,
    PoisonRecordHandler poisonRecords,
    DeliveryCheck deliveryCheck,
    TransactionBuilder transactions,
    Committer committer)
    implements Processing {

  @Override
  public void advance() {
    stateManager.followAssignment();
    outage.followAssignment();
    lookup.advance();
    executor.enforceLimits(context.nanos());
    if (recoveryTracker.isStable()) {
      consumerHolder.consumer().ifPresent(this::processAndCommit);
    }
  }

  private void processAndCommit(ConsumerClient consumer) {
    long now = context.nanos();
    time.advance(consumer);
    startOffsets.requestIfNeeded(consumer, now);
    if (startOffsets.mustCheckTopics()) {
      return;
    }
    consumerHolder.useConsumer(stateManager::advance);
    if (!recoveryTracker.isStable()) {
      return;
    }
    addedPartitions.advance(consumer);
    poisonRecords.checkDeadLetterTopic(now);
    poisonRecords.retryAfterTrial(now);
    for (var state : partitions.all()) {
      poisonRecords.reviewDueWork(state);
      state
          .input
          .dropCorruptBatch()
          .ifPresent(next -> startOffsets.readAgain(state.partition, next));
    }
    deliveryCheck.startIfDue(consumer, now);
    executor.collectResults(now);
    if (partitions.scheduler.intake() == Intake.ALL) {
      partitions.scheduler.chooseSuspect(executor.isIdle(), now);
    }
    // Submit the finished batches first, so that the producer thread writes them while new batches
    // are being processed.
    if (transactions.hasWaitingBatches()) {
      committer.commitIfDue(consumer.membership(), now);
    }
    executor.startCalls(now);
    committer.commitIfDue(consumer.membership(), now);
  }

  @Override
  public void commitFinished(GroupMembership membership) {
    long now = context.nanos();
    executor.collectResults(now);
    committer.commitIfDue(membership, now);
  }
}
