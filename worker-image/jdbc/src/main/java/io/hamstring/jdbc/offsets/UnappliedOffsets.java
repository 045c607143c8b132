package io.hamstring.jdbc.offsets;

import io.hamstring.jdbc.dialect.DatabaseFailure;
import io.hamstring.stage.InputPosition;
import io.hamstring.stage.InputRecord;
import io.hamstring.stage.OriginalRecord;
import io.hamstring.stage.ProcessorUnavailableException;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Records the offsets that a partition's offset row passes without a record being written. They
 * belong to transaction markers, or to records that the worker has dead-lettered or skipped. They
 * are stored as ranges in the rejections table.
 *
 * <p>Until these offsets are committed to Kafka, the ranges keep the partition's next owner from
 * treating such a record as written. After the commit, a range is kept only if it may contain a
 * dead letter. Replaying the dead letter removes its offset.
 */
public final class UnappliedOffsets {

  private static final String NO_REASON =
      "a worker has passed this offset without applying a record; its log has the reason";

  private final SinkTables tables;
  private final PartitionKey key;

  /**
   * The failure reasons of individual records that the offset row has not passed yet, by offset.
   */
  private final NavigableMap<Long, String> reasons = new ConcurrentSkipListMap<>();

  /**
   * The first offset given to {@link #passOver} in this process, or -1. Ranges below it are always
   * kept, because they may contain dead letters. The metadata of the committed offset normally
   * tells where the dead letters end, but a replay request or a tool may have erased that metadata.
   */
  private final AtomicLong firstSeen = new AtomicLong(-1);

  public UnappliedOffsets(SinkTables tables, PartitionKey key) {
    this.tables = tables;
    this.key = key;
  }

  public void failed(long offset, String reason) {
    reasons.put(offset, reason);
  }

  public void passed(long nextOffset) {
    reasons.headMap(nextOffset).clear();
  }

  /** The rejections in this range whose dead letters were committed to Kafka. */
  public List<Rejection> committed(Connection connection, long first, long last)
      throws SQLException {
    return tables.rejections().find(connection, key.committed(), first, last);
  }

  /** The rejections in this range whose dead letters may not be committed to Kafka. */
  public List<Rejection> uncommitted(Connection connection, long first, long last)
      throws SQLException {
    return tables.rejections().find(connection, key, first, last);
  }

  /**
   * Stores the offsets from the locked row's offset up to {@code offset} as unapplied, and drops
   * the entries that are no longer needed.
   *
   * @return the row's new {@link StoredOffset#lastRejection}
   */
  public long passOver(Connection connection, InputPosition position, StoredOffset row, long offset)
      throws SQLException {
    firstSeen.compareAndSet(-1, offset);
    long repeatedFrom = Math.min(row.nextOffset(), offset);
    if (row.isReset() || offset < row.nextOffset()) {
      tables.rejections().remove(connection, key, repeatedFrom, Long.MAX_VALUE);
      tables.rejections().remove(connection, key.committed(), repeatedFrom, Long.MAX_VALUE);
      new TruncationMarks(tables, key).remove(connection);
    }
    long committed = position.committedOffset();
    var settled = new ArrayList<Rejection>();
    if (row.lastRejection() >= 0) {
      settled.addAll(tables.rejections().remove(connection, key, 0, committed - 1));
    }
    for (var rejection : between(row.nextOffset(), offset)) {
      if (rejection.firstOffset() < committed) {
        settled.add(rejection.within(0, committed - 1));
      }
      if (rejection.lastOffset() >= committed) {
        tables.rejections().add(connection, key, rejection.within(committed, Long.MAX_VALUE));
      }
    }
    keep(connection, settled, Math.max(position.givenUpOffset(), firstSeen.get()));
    return lastRejection(position, row, offset);
  }

  /** The value that {@link #passOver} will return for the same arguments. */
  public static long lastRejection(InputPosition position, StoredOffset row, long offset) {
    long last = row.nextOffset() < offset ? offset - 1 : Math.min(row.lastRejection(), offset - 1);
    return last < position.committedOffset() ? -1 : last;
  }

  /**
   * Splits the offsets from {@code first} to {@code end} (exclusive) into rejections. Each
   * rejection ends at a record with a known failure reason, and a last one covers any remaining
   * offsets.
   */
  private List<Rejection> between(long first, long end) {
    var rejections = new ArrayList<Rejection>();
    long next = first;
    for (var failure : reasons.subMap(Math.min(first, end), end).entrySet()) {
      rejections.add(new Rejection(next, failure.getKey(), failure.getValue()));
      next = failure.getKey() + 1;
    }
    if (next < end) {
      rejections.add(new Rejection(next, end - 1, NO_REASON));
    }
    return rejections;
  }

  private void keep(Connection connection, List<Rejection> settled, long onlyMarkersFrom)
      throws SQLException {
    for (var rejection : settled) {
      if (rejection.firstOffset() < onlyMarkersFrom) {
        tables
            .rejections()
            .remove(connection, key.committed(), rejection.firstOffset(), rejection.lastOffset());
        tables.rejections().add(connection, key.committed(), rejection);
      }
    }
  }

  /**
   * Returns whether a record may be written, which is always true for an ordinary record. A
   * replayed dead letter may be written only if its original offset is stored as unapplied. This
   * method then removes that entry, so that the record is written only once.
   */
  public boolean claim(Connection connection, InputRecord record)
      throws SQLException, ProcessorUnavailableException {
    var original = record.original();
    return original.isEmpty() || clear(connection, original.get(), record);
  }

  private boolean clear(Connection connection, OriginalRecord original, InputRecord deadLetter)
      throws SQLException, ProcessorUnavailableException {
    var source = PartitionKey.of(original);
    long offset = original.offset();
    if (tables
        .offsets()
        .lock(connection, source)
        .filter(row -> offset < row.nextOffset())
        .isEmpty()) {
      throw DatabaseFailure.BEHIND.exception(
          "the dead letter at offset %d of %s waits until the row of %s has passed offset %d"
              .formatted(deadLetter.offset(), deadLetter.partition(), source.lockName(), offset),
          null);
    }
    return tables.rejections().removeLatest(connection, source.committed(), offset)
        || tables.rejections().removeLatest(connection, source, offset);
  }
}
