package io.hamstring.recovery.loop;

import io.hamstring.recovery.commit.ProcessedBatch;
import io.hamstring.recovery.loop.WindowSlot.Phase;
import io.hamstring.recovery.partition.PartitionState;
import io.hamstring.stage.Result;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.Set;

/**
 * The first records of a partition's queue, while they are processed in parallel. It decides which
 * one starts next: the oldest that no earlier record with the same key holds back. The records stay
 * in the queue until all earlier ones are finished. Used by the loop thread only.
 */
final class RecordWindow {

  /** Approximate size of the objects that hold a result, besides its output records' content. */
  private static final int RESULT_OVERHEAD = 300;

  /** The same for each output record. */
  private static final int OUTPUT_OVERHEAD = 100;

  /** Approximate size of an exception with its stack trace. */
  private static final int FAILURE_BYTES = 2 << 10;

  private final ArrayDeque<WindowSlot> slots = new ArrayDeque<>();
  private final PriorityQueue<WindowSlot> ready =
      new PriorityQueue<>(Comparator.comparingLong(slot -> slot.number));
  private final PriorityQueue<WindowSlot> backingOff =
      new PriorityQueue<>((one, other) -> Long.signum(one.retryAt - other.retryAt));
  private final Map<String, WindowSlot> lastOfKey = new HashMap<>();

  /** Includes dropped slots, which hold back their keys until their calls end. */
  private final Set<WindowSlot> running = new HashSet<>();

  private final int maxFailing;
  private PartitionState partition;
  private long resultBytes;

  /** The records that fail as in an outage: they have no result, and are not known to be bad. */
  private final Set<WindowSlot> failing = new HashSet<>();

  /** Whether the records behind the first were dropped for their memory. */
  private boolean isCut;

  /** Whether the processor was unavailable, so that only {@link #probe} may run. */
  boolean isPostponed;

  WindowSlot probe;

  /** When it last got a thread, as a count of all starts. */
  long lastTurn;

  /**
   * @param maxFailing no new record starts while this many fail, as they do in an outage
   */
  RecordWindow(int maxFailing) {
    this.maxFailing = maxFailing;
  }

  /** Null if the partition is not assigned. */
  PartitionState partition() {
    return partition;
  }

  int size() {
    return slots.size();
  }

  int running() {
    return running.size();
  }

  long resultBytes() {
    return resultBytes;
  }

  boolean isFirst(WindowSlot slot) {
    return slots.peekFirst() == slot;
  }

  /**
   * Drops the records that are no longer at the front of the queue. If the partition has gone back,
   * these are all: each key has to see its later records again after the repeated ones.
   *
   * @param current null if the partition is not assigned
   * @return whether any were dropped
   */
  boolean follow(PartitionState current) {
    if (current != partition) {
      partition = current;
      isPostponed = false;
      truncate(0);
      return true;
    }
    if (slots.isEmpty()) {
      return false;
    }
    if (partition.queuedRecord(0) != slots.getFirst().record) {
      truncate(0);
      return true;
    }
    if (partition.queuedRecord(slots.size() - 1) != slots.getLast().record) {
      truncate(1);
      return true;
    }
    return false;
  }

  private void truncate(int size) {
    while (slots.size() > size) {
      forget(slots.removeLast());
    }
    isCut = size > 0;
    ready.removeIf(slot -> slot.isDropped);
    backingOff.removeIf(slot -> slot.isDropped);
    lastOfKey.clear();
    running.forEach(this::endKeyWith);
    slots.stream().filter(WindowSlot::holdsKey).forEach(this::endKeyWith);
  }

  private void endKeyWith(WindowSlot slot) {
    if (slot.nextOfKey != null && slot.nextOfKey.isDropped) {
      slot.nextOfKey = null;
    }
    if (slot.key != null) {
      lastOfKey.put(slot.key, slot);
    }
  }

  private void forget(WindowSlot slot) {
    slot.isDropped = true;
    resultBytes -= slot.bytes;
    failing.remove(slot);
  }

  /** The record that can start now, among the first {@code limit} of the queue, or null. */
  WindowSlot next(int limit, long now) {
    int reach = isCut ? Math.min(1, limit) : limit;
    while (!backingOff.isEmpty() && now - backingOff.peek().retryAt >= 0) {
      makeReady(backingOff.poll());
    }
    while (ready.isEmpty()
        && slots.size() < Math.min(reach, partition.queued())
        && failing.size() < maxFailing) {
      admit();
    }
    var oldest = ready.peek();
    return oldest != null && oldest.number - slots.getFirst().number < reach ? oldest : null;
  }

  private void admit() {
    long number = slots.isEmpty() ? 0 : slots.getLast().number + 1;
    var slot = new WindowSlot(partition.queuedRecord(slots.size()), number);
    slots.addLast(slot);
    var previous = slot.key == null ? null : lastOfKey.put(slot.key, slot);
    if (previous == null) {
      ready.add(slot);
    } else {
      previous.nextOfKey = slot;
    }
  }

  /** Starts the slot that {@link #next} has returned. */
  void started(WindowSlot slot, long now) {
    ready.remove();
    slot.phase = Phase.RUNNING;
    slot.startedAt = now;
    running.add(slot);
  }

  /** Notes the end of a call. Returns whether its outcome is still of use. */
  boolean ended(WindowSlot slot) {
    running.remove(slot);
    if (slot.isDropped) {
      releaseKey(slot);
    }
    return !slot.isDropped;
  }

  void makeReady(WindowSlot slot) {
    slot.phase = Phase.WAITING;
    ready.add(slot);
  }

  void countFailure(WindowSlot slot, long now) {
    if (slot.failures++ == 0) {
      slot.firstFailedAt = now;
    }
    failing.add(slot);
  }

  void retryAt(WindowSlot slot, long at) {
    slot.phase = Phase.BACKING_OFF;
    slot.retryAt = at;
    backingOff.add(slot);
  }

  void finish(WindowSlot slot, StageCaller.Outcome outcome) {
    slot.phase = Phase.FINISHED;
    slot.outcome = outcome;
    slot.bytes = slot.hasResult() ? bytesOf(outcome.partial().result()) : FAILURE_BYTES;
    resultBytes += slot.bytes;
    // Behind the first record, only one that is known to be bad finishes with a failure.
    if (slot.hasResult() || !isFirst(slot)) {
      failing.remove(slot);
    }
    if (!slot.holdsKey()) {
      releaseKey(slot);
    }
  }

  private static long bytesOf(Result<?> result) {
    return RESULT_OVERHEAD
        + (long) OUTPUT_OVERHEAD * result.outputs().size()
        + ProcessedBatch.outputBytesOf(result);
  }

  private void releaseKey(WindowSlot slot) {
    if (slot.nextOfKey != null) {
      ready.add(slot.nextOfKey);
      slot.nextOfKey = null;
    } else if (slot.key != null) {
      lastOfKey.remove(slot.key, slot);
    }
  }

  boolean startsFinished() {
    return !slots.isEmpty() && slots.getFirst().phase == Phase.FINISHED;
  }

  /** Up to {@code limit} first records that all have a result, or a failed first one, or none. */
  List<WindowSlot> finished(int limit) {
    var finished = new ArrayList<WindowSlot>();
    for (var slot : slots) {
      if (finished.size() == limit || !slot.hasResult()) {
        break;
      }
      finished.add(slot);
    }
    return finished.isEmpty() && startsFinished() ? List.of(slots.getFirst()) : finished;
  }

  /** Removes finished records that have left the queue. */
  void removeFirst(int count, int maxAttempts) {
    for (int i = 0; i < count; i++) {
      var slot = slots.removeFirst();
      if (slot.holdsKey()) {
        releaseKey(slot);
      }
      forget(slot);
    }
    isCut = false;
    var first = slots.peekFirst();
    // Its failures may be those of an outage that is over, so only a new attempt can decide.
    if (first != null && first.failures >= maxAttempts && backingOff.remove(first)) {
      makeReady(first);
    }
  }

  /** Discards the outcome of the first record, which is tried again. */
  void repeatFirst(long at) {
    var first = slots.getFirst();
    if (!first.holdsKey()) {
      truncate(0);
      return;
    }
    if (first.failures > 0) {
      failing.add(first);
    }
    resultBytes -= first.bytes;
    first.bytes = 0;
    retryAt(first, at);
  }
}
