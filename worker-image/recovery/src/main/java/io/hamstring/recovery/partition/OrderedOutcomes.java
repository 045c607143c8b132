package io.hamstring.recovery.partition;

import java.util.List;

/**
 * Delivers the outcomes of a partition's calls in record order, as ordinary batches, so that commit
 * and poison record handling are independent of parallel processing. Used by the loop thread only.
 */
final class OrderedOutcomes {

  private final PartitionState partition;
  private final PartitionSettings settings;
  private final RecordQueue queue;
  private final Lanes lanes;
  private final CallSize callSize;

  OrderedOutcomes(PartitionState partition, PartitionSettings settings, CallSize callSize) {
    this.partition = partition;
    this.settings = settings;
    this.queue = partition.queue();
    this.lanes = partition.lanes;
    this.callSize = callSize;
  }

  void callEnded(
      Call call, CallOutcome outcome, OutcomeHandler.Next next, OutcomeHandler handler, long now) {
    if (!settings.hasKeyLanes()) {
      lanes.finish(call, outcome, 0);
      accept(call, outcome, call.startedAt, handler, now);
      lanes.removeFirst(1);
    } else if (next == OutcomeHandler.Next.AWAIT_SERVICE) {
      lanes.makeReady(call);
    } else if (next == OutcomeHandler.Next.KEEP_OUTCOME || lanes.isFirst(call)) {
      lanes.finish(call, outcome, handler.waitingBytes(outcome));
    } else {
      lanes.retry(call, now);
    }
  }

  /** Delivers up to {@code limit} parallel records that have a result, or one that has failed. */
  void collect(int limit, OutcomeHandler handler, long now) {
    var calls = lanes.finished(limit);
    var first = calls.getFirst();
    int queued = queue.size();
    accept(
        first,
        calls.size() == 1 ? first.outcome : joined(calls),
        earliestStart(calls),
        handler,
        now);
    if (queue.size() < queued) {
      lanes.removeFirst(calls.size());
    } else if (!partition.series.hasRoomFor(1)
        && partition.waits.isBlockedAt(first.firstRecord())) {
      // The partition is blocked at onPoison.maxConsecutive. Drop the outcomes of the later
      // records: their rejections have the same cause, and must not be applied after that cause is
      // fixed.
      partition.calls.dropCalls();
    } else if (calls.size() == 1) {
      lanes.repeatFirst(now);
    }
  }

  private static CallOutcome joined(List<Call> calls) {
    var joined = new JoinedResult(calls.size());
    calls.forEach(call -> joined.add(call.outcome.parts().getFirst().result()));
    return new CallOutcome(
        List.of(new CallOutcome.Part(calls.size(), joined.build(), false)), null, 0, true, 0);
  }

  private static long earliestStart(List<Call> calls) {
    long earliest = calls.getFirst().startedAt;
    for (var call : calls) {
      earliest = call.startedAt - earliest < 0 ? call.startedAt : earliest;
    }
    return earliest;
  }

  /**
   * Passes the outcome of the first queued records to {@code handler}, one {@link CallOutcome.Part}
   * at a time, followed by the failure if there is one. Stops if the handler does not remove a
   * part's records from the queue.
   */
  private void accept(
      Call first, CallOutcome outcome, long startedAt, OutcomeHandler handler, long now) {
    InFlightBatch batch = null;
    for (var part : outcome.parts()) {
      int queued = queue.size();
      batch = partition.firstBatch(first, part.records(), startedAt);
      handler.succeeded(partition, batch, part.result(), part.isQuick());
      if (queue.size() == queued) {
        return;
      }
    }
    if (outcome.failure() == null) {
      callSize.succeeded(
          outcome.finishedRecords(),
          batch.lastOffset(),
          outcome.lastBatchNanos(),
          settings.growsBatches() ? handler.memoryShare(outcome) : 0,
          now);
    } else if (batch == null || !partition.waits.isWaiting()) {
      int queued = queue.size();
      var failed = partition.firstBatch(first, outcome.failedRecords(), startedAt);
      handler.failed(partition, failed, outcome);
      if (queue.size() < queued) {
        callSize.endSearch();
        callSize.succeeded(1, failed.lastOffset(), 0, 0, now);
      }
    }
  }
}
