package io.hamstring.recovery.loop;

import io.hamstring.recovery.commit.AuditTrail;
import io.hamstring.recovery.commit.ProcessedBatch;
import io.hamstring.recovery.commit.TransactionBuilder;
import io.hamstring.recovery.failure.FailureCause;
import io.hamstring.recovery.failure.FailurePolicy;
import io.hamstring.recovery.failure.PoisonRecordHandler;
import io.hamstring.recovery.partition.AssignedPartitions;
import io.hamstring.recovery.partition.Call;
import io.hamstring.recovery.partition.CallOutcome;
import io.hamstring.recovery.partition.InFlightBatch;
import io.hamstring.recovery.partition.OutcomeHandler;
import io.hamstring.recovery.partition.PartitionState;
import io.hamstring.recovery.state.StateManager;
import io.hamstring.stage.Result;
import io.hamstring.stage.StateLimitException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/**
 * Sends results to the next transaction, and failures to the {@link FailurePolicy}. Used by the
 * loop thread only.
 */
final class CallResults implements OutcomeHandler {

  private final AssignedPartitions partitions;
  private final TransactionBuilder transactions;
  private final AuditTrail auditTrail;
  private final PoisonRecordHandler poisonRecords;
  private final FailurePolicy policy;
  private final ProcessorOutage outage;
  private final StateManager stateManager;
  private final ResultMemory memory;
  private int rotation;

  CallResults(
      AssignedPartitions partitions,
      TransactionBuilder transactions,
      AuditTrail auditTrail,
      PoisonRecordHandler poisonRecords,
      FailurePolicy policy,
      ProcessorOutage outage,
      StateManager stateManager,
      ResultMemory memory) {
    this.partitions = partitions;
    this.transactions = transactions;
    this.auditTrail = auditTrail;
    this.poisonRecords = poisonRecords;
    this.policy = policy;
    this.outage = outage;
    this.stateManager = stateManager;
    this.memory = memory;
  }

  /** Handles a call that has returned. */
  void callEnded(PartitionState partition, Call call, CallOutcome outcome, long now) {
    if (call.isProbe() && !policy.isOutage(outcome)) {
      outage.resume(partition);
    }
    var next = policy.callEnded(partition, call, outcome);
    partition.calls.callEnded(call, outcome, next, this, now);
    if (next == Next.AWAIT_SERVICE && policy.postpone(partition, call, outcome)) {
      outage.postpone(partition, outcome);
    }
  }

  /** Handles a call without records that has returned. */
  void dueCallEnded(PartitionState partition, Call call, CallOutcome outcome) {
    var batch = partition.calls.dueCallEnded(call, outcome);
    var failure = outcome.failure();
    if (policy.isOutage(outcome)) {
      // A service that limits its rate may never accept that many timers at once.
      partition.calls.due.narrow();
      if (policy.postpone(partition, call, outcome)) {
        outage.postpone(partition, outcome);
      }
      return;
    }
    if (call.isProbe()) {
      outage.resume(partition);
      partition.waits.serviceIsBack();
      partition.failures().endBackoff();
    }
    if (failure == null) {
      succeeded(partition, batch, outcome.parts().getFirst().result(), false);
    } else if (failure instanceof StateLimitException && partition.timers.areEnabled()) {
      if (!partition.calls.due.narrow()) {
        stateManager.limitReached(partition, 1);
      }
    } else {
      poisonRecords.dueWorkFailed(partition, FailureCause.describe(failure), failure);
    }
  }

  /** Whether {@link #collect} has something to do. */
  boolean hasFinishedCalls() {
    return partitions.settings.hasKeyLanes()
        && partitions.all().stream().anyMatch(each -> each.calls.hasOutcomes());
  }

  /**
   * With {@code parallelRecords}, combines the finished records into batches. Does nothing while a
   * transaction is open: the records finish one by one, so each would form its own batch and keep
   * the transaction open.
   */
  void collect(long now) {
    if (!partitions.settings.hasKeyLanes() || transactions.hasOpenTransaction()) {
      return;
    }
    var inTurn = new ArrayList<>(partitions.all());
    Collections.rotate(inTurn, rotation);
    boolean hasCollected = false;
    for (var partition : inTurn) {
      while (!transactions.isFull() && partition.calls.hasOutcomes()) {
        partition.calls.collect(transactions.sizeLimit().batchRecords(), this, now);
        hasCollected = true;
      }
    }
    rotation += hasCollected ? 1 : 0;
  }

  @Override
  public void succeeded(
      PartitionState partition, InFlightBatch batch, Result<?> returned, boolean isQuick) {
    var result = partition.progress.accept(batch, returned);
    if (result.rejectedRecords().isEmpty() || batch.isReplay()) {
      var audit = auditTrail.auditRecords(result.recordsWithoutOutput());
      var processed = new ProcessedBatch(batch, result, audit, List.of());
      transactions.add(partition, isQuick ? processed.asQuick() : processed);
    } else {
      poisonRecords.rejected(partition, batch, result, isQuick);
    }
  }

  @Override
  public void failed(PartitionState partition, InFlightBatch batch, CallOutcome outcome) {
    if (outcome.failure() instanceof StateLimitException) {
      stateManager.limitReached(partition, outcome.failedRecords());
    } else if (!policy.isOutage(outcome)) {
      policy.decide(partition, batch, outcome.failure(), outcome.lastBatchNanos());
    }
  }

  @Override
  public long waitingBytes(CallOutcome outcome) {
    return memory.measure(outcome);
  }

  @Override
  public double memoryShare(CallOutcome outcome) {
    long bytes = 0;
    for (var part : outcome.parts()) {
      bytes += ProcessedBatch.outputBytesOf(part.result());
    }
    long limit = memory.maxOutputBytesOfCall(transactions.sizeLimit().groupCommit());
    return (double) bytes / Math.max(1, limit);
  }
}
