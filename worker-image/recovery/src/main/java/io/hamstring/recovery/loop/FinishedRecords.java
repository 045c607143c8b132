package io.hamstring.recovery.loop;

import io.hamstring.recovery.partition.PartitionState;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;

/**
 * Turns the finished records at the front of each {@link RecordWindow} into batches, and has their
 * results handled. Used by the loop thread only.
 */
final class FinishedRecords {

  private final ExecutorParts parts;
  private final int maxAttempts;
  private int rotation;

  FinishedRecords(ExecutorParts parts, int maxAttempts) {
    this.parts = parts;
    this.maxAttempts = maxAttempts;
  }

  boolean canBeCollected(RecordWindow window) {
    return window.startsFinished() && window.partition().isBatchAllowed(parts.context().nanos());
  }

  /**
   * Collects between transactions only. Records finish one by one, and would otherwise keep each
   * transaction open and make a batch each.
   */
  void collect(Collection<RecordWindow> windows, long now) {
    if (parts.transactions().hasOpenTransaction()) {
      return;
    }
    var inTurn = new ArrayList<>(windows);
    Collections.rotate(inTurn, rotation);
    boolean hasCollected = false;
    for (var window : inTurn) {
      while (window.partition() != null && !isFull(window.partition()) && collect(window, now)) {
        hasCollected = true;
      }
    }
    rotation += hasCollected ? 1 : 0;
  }

  /** The attempt of a suspect record ends with its batch, so that must not wait. */
  private boolean isFull(PartitionState state) {
    return parts.transactions().isFull() && !state.isRecordByRecord();
  }

  /** Handles the next batch of a window. Returns whether another one may follow. */
  private boolean collect(RecordWindow window, long now) {
    var state = window.partition();
    window.follow(state);
    if (!state.isBatchAllowed(now)) {
      return false;
    }
    if (state.crashTracker.hasNoAttemptsLeft()) {
      state.takeBatch(1, now);
      parts.results().giveUpIfProven(state);
      return false;
    }
    int maxSize =
        Math.min(parts.partitions().batchSize, parts.transactions().sizeLimit().batchRecords());
    var finished = window.finished(maxSize);
    if (finished.isEmpty()) {
      return false;
    }
    int size = state.takeBatch(finished.size(), earliestStart(finished)).batch().size();
    if (!parts.results().giveUpIfProven(state)) {
      handle(state, finished.subList(0, size));
    }
    if (!state.continuesWith(finished.get(0).record)) {
      window.removeFirst(size, maxAttempts);
    } else if (size == 1) {
      window.repeatFirst(state.batchBisection.nextAttemptAt(now));
    }
    return true;
  }

  private static long earliestStart(List<WindowSlot> slots) {
    long earliest = slots.get(0).startedAt;
    for (var slot : slots) {
      earliest = slot.startedAt - earliest < 0 ? slot.startedAt : earliest;
    }
    return earliest;
  }

  private void handle(PartitionState state, List<WindowSlot> slots) {
    var first = slots.get(0);
    if (first.hasResult()) {
      var joined = new JoinedResult(slots.size());
      slots.forEach(slot -> joined.add(slot.outcome.partial().result()));
      parts.results().succeeded(state, joined.build());
    } else {
      state.batchBisection.failedEarlier(first.failures - 1);
      parts.results().failed(state, first.outcome.failure(), first.followsSuccess);
    }
  }
}
