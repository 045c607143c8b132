package io.hamstring.recovery.loop;

import io.hamstring.recovery.commit.AuditTrail;
import io.hamstring.recovery.commit.ProcessedBatch;
import io.hamstring.recovery.commit.TransactionBuilder;
import io.hamstring.recovery.partition.AssignedPartitions;
import io.hamstring.recovery.partition.Call;
import io.hamstring.recovery.partition.CallOutcome;
import io.hamstring.recovery.partition.InFlightBatch;
import io.hamstring.recovery.partition.PartitionState;
import io.hamstring.recovery.poison.FailureCause;
import io.hamstring.recovery.poison.FailurePolicy;
import io.hamstring.recovery.poison.PoisonRecordHandler;
import io.hamstring.recovery.state.StateManager;
import io.hamstring.stage.Result;
import io.hamstring.stage.StateLimitException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/**
 * Handles the outcomes of calls. Records leave their queue only in order, as ordinary batches, so
 * commits and poison records need not know of lanes. Used by the loop thread only.
 */
final class CallResults {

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
    policy.evidence().callEnded(partition, call, outcome);
    boolean isOutage = isOutage(outcome);
    if (isOutage || call.isProbe()) {
      partition.failures().forgive();
    }
    if (!isOutage && call.isProbe()) {
      outage.resume(partition);
    }
    boolean isSettled = !isOutage && count(partition, call, outcome);
    if (!partitions.settings.hasKeyLanes()) {
      partition.lanes.finish(call, outcome, 0);
      accept(partition, call, outcome, call.startedAt(), now);
      partition.lanes.removeFirst(1);
    } else if (isOutage) {
      partition.lanes.makeReady(call);
    } else if (isSettled || partition.lanes.isFirst(call)) {
      partition.lanes.finish(call, outcome, memory.measure(outcome));
    } else {
      partition.lanes.retry(call, now);
    }
    // The calls that were running when the outage began count as one attempt.
    if (isOutage && (call.isProbe() || !partition.waitsForService())) {
      policy.postpone(partition);
      outage.postpone(partition, outcome);
    }
  }

  /** A grown batch may only have been too large for a service, so a smaller one comes first. */
  private boolean isOutage(CallOutcome outcome) {
    return outcome.failure() != null
        && FailureCause.of(outcome.failure()) == FailureCause.OUTAGE
        && (outcome.failedRecords() <= partitions.settings.batchSize()
            || !outcome.processorReady());
  }

  /** Counts the failure of a single record. Returns false if another attempt may help it. */
  private boolean count(PartitionState partition, Call call, CallOutcome outcome) {
    if (outcome.failedRecords() != 1 || outcome.failure() instanceof StateLimitException) {
      return true;
    }
    var record = call.records.get(outcome.finishedRecords());
    return policy.count(partition, call, record, outcome.failure());
  }

  /** Whether {@link #collect} has something to do. */
  boolean hasFinishedCalls() {
    return partitions.settings.hasKeyLanes()
        && partitions.all().stream()
            .anyMatch(partition -> partition.admission.acceptableRecords() > 0);
  }

  /**
   * Turns finished parallel records into batches, between transactions only. They finish one by
   * one, and would otherwise keep each transaction open and make a batch each.
   */
  void collect(long now) {
    if (!partitions.settings.hasKeyLanes() || transactions.hasOpenTransaction()) {
      return;
    }
    var inTurn = new ArrayList<>(partitions.all());
    Collections.rotate(inTurn, rotation);
    boolean hasCollected = false;
    for (var partition : inTurn) {
      while (!transactions.isFull() && partition.admission.acceptableRecords() > 0) {
        collectBatch(partition, now);
        hasCollected = true;
      }
    }
    rotation += hasCollected ? 1 : 0;
  }

  private void collectBatch(PartitionState partition, long now) {
    var calls =
        partition.lanes.finished(
            Math.min(
                partition.admission.acceptableRecords(), transactions.sizeLimit().batchRecords()));
    var first = calls.get(0);
    int queued = partition.queued();
    accept(
        partition,
        first,
        calls.size() == 1 ? first.outcome() : joined(calls),
        earliestStart(calls),
        now);
    if (partition.queued() < queued) {
      partition.lanes.removeFirst(calls.size());
    } else if (calls.size() == 1) {
      partition.lanes.repeatFirst(now);
    }
  }

  private static CallOutcome joined(List<Call> calls) {
    var joined = new JoinedResult(calls.size());
    calls.forEach(call -> joined.add(call.outcome().parts().get(0).result()));
    return new CallOutcome(
        List.of(new CallOutcome.Part(calls.size(), joined.build())), null, 0, true, false, 0);
  }

  private static long earliestStart(List<Call> calls) {
    long earliest = calls.get(0).startedAt();
    for (var call : calls) {
      earliest = call.startedAt() - earliest < 0 ? call.startedAt() : earliest;
    }
    return earliest;
  }

  /** Passes on the outcome of the first records, as far as the partition can go. */
  private void accept(
      PartitionState partition, Call first, CallOutcome outcome, long startedAt, long now) {
    InFlightBatch batch = null;
    for (var part : outcome.parts()) {
      int queued = partition.queued();
      batch = partition.firstBatch(first, part.records(), startedAt);
      succeeded(partition, batch, part.result(), outcome.isQuick());
      if (partition.queued() == queued) {
        return;
      }
    }
    if (outcome.failure() == null) {
      partition.widen(
          outcome.finishedRecords(),
          batch.lastOffset(),
          outcome.lastBatchNanos(),
          memoryShare(outcome),
          now);
    } else if (batch == null || !partition.isWaiting()) {
      failed(
          partition, partition.firstBatch(first, outcome.failedRecords(), startedAt), outcome, now);
    }
  }

  private void succeeded(
      PartitionState partition, InFlightBatch batch, Result<?> result, boolean isQuick) {
    if (result.rejectedRecords().isEmpty() || batch.isReplay()) {
      var audit = auditTrail.auditRecords(result.recordsWithoutOutput());
      var processed = new ProcessedBatch(batch, result, audit, false);
      transactions.add(partition, isQuick ? processed.asQuick() : processed);
    } else {
      poisonRecords.rejected(partition, batch, result);
    }
  }

  private void failed(
      PartitionState partition, InFlightBatch batch, CallOutcome outcome, long now) {
    if (outcome.failure() instanceof StateLimitException) {
      stateManager.limitReached(partition, outcome.failedRecords());
    } else if (!isOutage(outcome)) {
      int queued = partition.queued();
      policy.decide(partition, batch, outcome.failure(), outcome.lastBatchNanos());
      if (partition.queued() < queued) {
        partition.widen(1, batch.lastOffset(), 0, 0, now);
      }
    }
  }

  /** The part of a call's memory that its outputs have used. Only growing batches need it. */
  private double memoryShare(CallOutcome outcome) {
    if (!partitions.settings.growsBatches()) {
      return 0;
    }
    long bytes = 0;
    for (var part : outcome.parts()) {
      bytes += ProcessedBatch.outputBytesOf(part.result());
    }
    long limit = memory.maxOutputBytesOfCall(transactions.sizeLimit().groupCommit());
    return (double) bytes / Math.max(1, limit);
  }
}
