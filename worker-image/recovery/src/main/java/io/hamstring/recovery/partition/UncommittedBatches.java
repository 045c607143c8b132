package io.hamstring.recovery.partition;

import io.hamstring.stage.InputRecord;
import java.util.ArrayDeque;

/**
 * Counts the batches of a partition that are processed but not committed. Used by the loop thread
 * only.
 */
final class UncommittedBatches {

  private final ArrayDeque<InputRecord> firstRecords = new ArrayDeque<>();
  private int batches;
  private long bytes;
  private int records;

  boolean isEmpty() {
    return batches == 0;
  }

  int records() {
    return records;
  }

  long bytes() {
    return bytes;
  }

  /** The oldest record, or null. */
  InputRecord first() {
    return firstRecords.peekFirst();
  }

  void add(InFlightBatch batch) {
    if (!batch.isDueWork()) {
      firstRecords.addLast(batch.firstRecord());
    }
    batches++;
    bytes += batch.bytes();
    records += batch.recordsAndTimers();
  }

  void removeFirst(InFlightBatch batch) {
    if (!batch.isDueWork()) {
      firstRecords.pollFirst();
    }
    batches--;
    bytes -= batch.bytes();
    records -= batch.recordsAndTimers();
  }

  void clear() {
    firstRecords.clear();
    batches = 0;
    bytes = 0;
    records = 0;
  }
}
