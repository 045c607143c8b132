package io.hamstring.jdbc.offsets;

import io.hamstring.stage.InputPosition.Rewind;
import io.hamstring.stage.InputRecord;

/**
 * A partition's row in the offset table.
 *
 * <p>A rewind is a request to reprocess records, and moves the row back. Rewinds are numbered in
 * increasing order, and the row applies only a number higher than its own. A worker that was frozen
 * during a rewind therefore cannot move the row back again.
 *
 * <p>The row stores the leader epoch of its last record, because new records reuse offsets after an
 * unclean leader election.
 *
 * @param nextOffset every record before this offset was applied, dead-lettered or skipped
 * @param leaderEpoch the leader epoch of the last such record, or -1
 * @param rewindNumber the number of the latest rewind applied to the row
 * @param lastRejection an upper bound on the rejected offsets whose dead letters may not be
 *     committed to Kafka yet; -1 if there are none
 */
public record StoredOffset(
    long nextOffset, int leaderEpoch, long rewindNumber, long lastRejection) {

  /**
   * Creates a row that is new or was moved back to {@code offset}. The row is marked as reset, so
   * that a later transaction deletes any rejections that are still stored from that offset on.
   */
  public static StoredOffset resetTo(long offset, Rewind rewind) {
    return new StoredOffset(offset, -1, rewind.number(), Long.MAX_VALUE);
  }

  /**
   * Returns a copy that is {@linkplain #isReset marked as reset}. The mark makes a later
   * transaction delete the stale rejections from the row's offset on, including after a user has
   * moved the row back manually.
   */
  public StoredOffset reset() {
    return at(nextOffset, Long.MAX_VALUE);
  }

  public boolean isReset() {
    return lastRejection == Long.MAX_VALUE;
  }

  /**
   * Applies a rewind, once per rewind number. The row never moves forward, because that would hide
   * missing records.
   */
  public StoredOffset after(Rewind rewind) {
    return rewind.number() > rewindNumber
        ? resetTo(Math.min(nextOffset, rewind.offset()), rewind)
        : this;
  }

  /**
   * Whether this row's offset is past the record, meaning that the record was applied,
   * dead-lettered or skipped. Returns false for a record with a higher leader epoch than the row.
   * Such a record is new, and reuses an offset after an unclean leader election.
   */
  public boolean hasPassed(InputRecord record) {
    return record.offset() < nextOffset && (leaderEpoch < 0 || record.leaderEpoch() <= leaderEpoch);
  }

  public StoredOffset passing(InputRecord record, long newLastRejection) {
    return new StoredOffset(
        record.offset() + 1, record.leaderEpoch(), rewindNumber, newLastRejection);
  }

  public StoredOffset at(long offset, long newLastRejection) {
    return new StoredOffset(offset, leaderEpoch, rewindNumber, newLastRejection);
  }
}
