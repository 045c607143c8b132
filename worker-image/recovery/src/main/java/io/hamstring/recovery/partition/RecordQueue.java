package io.hamstring.recovery.partition;

import io.hamstring.recovery.client.UnreadableRecords;
import io.hamstring.stage.InputRecord;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/** The fetched records of a partition that are not in a batch yet. Used by the loop thread only. */
final class RecordQueue {

  /** Approximate size of the objects that hold a record, besides its key, value and headers. */
  private static final int OVERHEAD = 150;

  private final ArrayDeque<InputRecord> records = new ArrayDeque<>();
  private long bytes;
  private long firstWaitsSince;
  private long latestArrival;

  boolean isEmpty() {
    return records.isEmpty();
  }

  int size() {
    return records.size();
  }

  /** The approximate memory that the records use. */
  long bytes() {
    return bytes;
  }

  /** The first record, or null. */
  InputRecord peek() {
    return records.peekFirst();
  }

  void add(List<InputRecord> fetched, long now) {
    if (records.isEmpty() && !fetched.isEmpty()) {
      firstWaitsSince = now;
    }
    latestArrival = now;
    for (var record : fetched) {
      records.addLast(record);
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
    var batch = new ArrayList<InputRecord>(Math.min(limit, records.size()));
    while (batch.size() < limit && !records.isEmpty() && peek().offset() < end) {
      boolean isUnreadable = peek() instanceof UnreadableRecords;
      if (isUnreadable && !batch.isEmpty()) {
        break;
      }
      var next = records.pollFirst();
      batch.add(next);
      bytes -= size(next);
      if (isUnreadable) {
        break;
      }
    }
    firstWaitsSince = latestArrival;
    return batch;
  }

  void putBack(List<? extends InputRecord> returned) {
    for (int i = returned.size() - 1; i >= 0; i--) {
      records.addFirst(returned.get(i));
      bytes += size(returned.get(i));
    }
  }

  /** Drops all records but the first and returns the offset of the next one. */
  long dropAllButFirst() {
    var first = records.pollFirst();
    long next = peek().offset();
    clear();
    putBack(List.of(first));
    return next;
  }

  void forEach(Consumer<InputRecord> action) {
    records.forEach(action);
  }

  void dropBefore(long offset) {
    while (!records.isEmpty() && peek().offset() < offset) {
      bytes -= size(records.pollFirst());
    }
  }

  void drop(List<Long> offsets) {
    for (var queued = records.iterator(); !offsets.isEmpty() && queued.hasNext(); ) {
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
    bytes = 0;
  }
}
