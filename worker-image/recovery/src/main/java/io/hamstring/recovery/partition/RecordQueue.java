package io.hamstring.recovery.partition;

import io.hamstring.recovery.client.UnreadableRecords;
import io.hamstring.stage.InputRecord;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.Consumer;

/** The fetched records of a partition that are not in a batch yet. Used by the loop thread only. */
final class RecordQueue {

  /** Approximate size of the objects that hold a record, besides its key, value and headers. */
  private static final int OVERHEAD = 150;

  /** The queue is the part from {@link #first} on; the places before it are null. */
  private final List<InputRecord> records = new ArrayList<>();

  private int first;
  private long bytes;
  private long firstWaitsSince;
  private long latestArrival;

  boolean isEmpty() {
    return size() == 0;
  }

  int size() {
    return records.size() - first;
  }

  /** The approximate memory that the records use. */
  long bytes() {
    return bytes;
  }

  /** The first record, or null. */
  InputRecord peek() {
    return get(0);
  }

  /** Null if the queue is shorter. */
  InputRecord get(int index) {
    return index < size() ? records.get(first + index) : null;
  }

  private InputRecord removeFirst() {
    var removed = records.set(first++, null);
    bytes -= size(removed);
    return removed;
  }

  void add(List<InputRecord> fetched, long now) {
    if (first >= size()) {
      records.subList(0, first).clear();
      first = 0;
    }
    if (isEmpty() && !fetched.isEmpty()) {
      firstWaitsSince = now;
    }
    latestArrival = now;
    records.addAll(fetched);
    for (var record : fetched) {
      bytes += size(record);
    }
  }

  /** How long the first record may still wait for more records. */
  long nanosToWait(Duration timeout, long now) {
    return Math.max(0, timeout.toNanos() - (now - firstWaitsSince));
  }

  /**
   * Takes up to {@code limit} records with offsets below {@code end}. Unreadable records are taken
   * alone.
   */
  List<InputRecord> take(int limit, long end) {
    var batch = new ArrayList<InputRecord>(Math.min(limit, size()));
    while (batch.size() < limit && !isEmpty() && peek().offset() < end) {
      boolean isUnreadable = peek() instanceof UnreadableRecords;
      if (isUnreadable && !batch.isEmpty()) {
        break;
      }
      batch.add(removeFirst());
      if (isUnreadable) {
        break;
      }
    }
    firstWaitsSince = latestArrival;
    return batch;
  }

  void putBack(List<? extends InputRecord> returned) {
    if (first < returned.size()) {
      // With room for more, because batches come back one at a time.
      int room = returned.size() + size();
      records.addAll(0, Collections.nCopies(room, null));
      first += room;
    }
    for (int i = returned.size() - 1; i >= 0; i--) {
      records.set(--first, returned.get(i));
      bytes += size(returned.get(i));
    }
  }

  /** Drops all records but the first and returns the offset of the next one. */
  long dropAllButFirst() {
    var kept = removeFirst();
    long next = peek().offset();
    clear();
    putBack(List.of(kept));
    return next;
  }

  void forEach(Consumer<InputRecord> action) {
    records.subList(first, records.size()).forEach(action);
  }

  void dropBefore(long offset) {
    while (!isEmpty() && peek().offset() < offset) {
      removeFirst();
    }
  }

  void drop(List<Long> offsets) {
    for (var queued = records.listIterator(first); !offsets.isEmpty() && queued.hasNext(); ) {
      var record = queued.next();
      if (offsets.contains(record.offset())) {
        bytes -= size(record);
        queued.remove();
      }
    }
  }

  private static long size(InputRecord record) {
    return record.size() + OVERHEAD;
  }

  void clear() {
    records.clear();
    first = 0;
    bytes = 0;
  }
}
