package io.hamstring.recovery.simulation;

import io.hamstring.contract.report.ProblemCode;
import io.hamstring.recovery.client.OffsetSnapshot;
import io.hamstring.recovery.client.Position;
import io.hamstring.recovery.client.UnreadableRecords;
import io.hamstring.stage.InputRecord;
import io.hamstring.stage.Partition;
import io.hamstring.stage.RecordHeader;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;

/** The log of a partition: records, and offsets without a record, such as transaction markers. */
final class SimulatedPartitionLog {

  private final Partition partition;

  /** Indexed by offset; null if there is no committed record. */
  private final List<InputRecord> entries = new ArrayList<>();

  /** First and last offset of each open transaction. */
  private final TreeMap<Long, Long> open = new TreeMap<>();

  /** Offsets of the first and after the last record of each corrupt batch. */
  private final TreeMap<Long, Long> corrupt = new TreeMap<>();

  /** The leader epoch of each offset. */
  private final List<Integer> epochs = new ArrayList<>();

  private long start;
  private int leaderEpoch;

  SimulatedPartitionLog(Partition partition) {
    this.partition = partition;
  }

  void append(byte[] value) {
    entries.add(new SimulatedRecord(partition, end(), leaderEpoch, value));
    epochs.add(leaderEpoch);
  }

  void append(long timestamp, byte[] key, byte[] value, List<RecordHeader> headers) {
    entries.add(new WrittenRecord(partition, end(), leaderEpoch, timestamp, key, value, headers));
    epochs.add(leaderEpoch);
  }

  /** Appends one record of an open transaction, and returns its offset. */
  long appendUncommitted(long timestamp, byte[] key, byte[] value, List<RecordHeader> headers) {
    long offset = end();
    append(timestamp, key, value, headers);
    open.put(offset, offset);
    return offset;
  }

  /** Ends the transaction of these records with a marker. */
  void end(List<Long> offsets, boolean committed) {
    for (long offset : offsets) {
      open.remove(offset);
      if (!committed) {
        entries.set((int) offset, null);
      }
    }
    appendGap();
  }

  void appendGap() {
    entries.add(null);
    epochs.add(leaderEpoch);
  }

  void electLeader() {
    leaderEpoch++;
  }

  int leaderEpoch() {
    return leaderEpoch;
  }

  /** The position after the record before this offset. */
  Position positionAt(long offset) {
    return new Position(offset, epochs.get((int) offset - 1));
  }

  /** Up to where a reader has seen this log. Only a later leader can say that it has not. */
  long unchangedUpTo(Position position) {
    if (position.leaderEpoch() < 0 || position.leaderEpoch() >= leaderEpoch) {
      return position.offset();
    }
    int offset = (int) Math.min(position.offset(), end());
    while (offset > 0 && epochs.get(offset - 1) > position.leaderEpoch()) {
      offset--;
    }
    return offset;
  }

  /** Appends records in an open transaction and returns its ID. */
  long begin(List<byte[]> values) {
    long first = end();
    values.forEach(this::append);
    open.put(first, end() - 1);
    return first;
  }

  /** Ends a transaction with a marker. */
  void end(long transaction, boolean committed) {
    long last = open.remove(transaction);
    for (long offset = transaction; !committed && offset <= last; offset++) {
      entries.set((int) offset, null);
    }
    appendGap();
  }

  void deleteBelow(long offset) {
    start = offset;
  }

  /** Deletes all records from {@code offset} on. */
  void truncate(long offset) {
    entries.subList((int) offset, entries.size()).clear();
    epochs.subList((int) offset, epochs.size()).clear();
    start = Math.min(start, offset);
  }

  void restore(long offset) {
    truncate(offset);
    leaderEpoch = positionAt(offset).leaderEpoch();
  }

  void corrupt(long offset, long endOffset) {
    corrupt.put(offset, endOffset);
  }

  /** The end of the corrupt batch with this offset, or the offset itself. */
  long endOfCorruptBatch(long offset) {
    var batch = corrupt.floorEntry(offset);
    return batch == null ? offset : Math.max(offset, batch.getValue());
  }

  boolean isGap(long offset) {
    return entries.get((int) offset) == null;
  }

  /** The range that a {@code read_committed} consumer can read. */
  OffsetSnapshot.Range range() {
    return new OffsetSnapshot.Range(start, open.isEmpty() ? end() : open.firstKey(), end());
  }

  boolean contains(long position) {
    return position >= start && position <= end();
  }

  List<InputRecord> read(long from, long to) {
    var records = new ArrayList<InputRecord>();
    for (long offset = from; offset < to; offset++) {
      long next = endOfCorruptBatch(offset);
      if (next > offset) {
        records.add(
            new UnreadableRecords(
                partition,
                offset,
                next,
                offset,
                ProblemCode.CORRUPT_BATCH,
                "the batch is corrupt"));
        offset = next - 1;
      } else if (!isGap(offset)) {
        records.add(entries.get((int) offset));
      }
    }
    return records;
  }

  private long end() {
    return entries.size();
  }
}
