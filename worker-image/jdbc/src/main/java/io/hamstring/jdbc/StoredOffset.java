package io.hamstring.jdbc;

import io.hamstring.stage.InputPosition.Rewind;
import io.hamstring.stage.InputRecord;

/**
 * The row of a partition in the table of offsets.
 *
 * <p>A rewind has a rising number, and only a higher one resets the row, so a frozen owner from
 * before the rewind cannot reset it again. The row has the leader epoch of its last record, because
 * new records reuse offsets after an unclean leader election.
 *
 * @param nextOffset each record before it was applied or given up
 * @param leaderEpoch that of the last such record, or -1
 * @param rewindNumber the latest rewind that has reset the row
 * @param lastRejection no rejection that Kafka may lack has a higher offset; -1 if there is none
 */
record StoredOffset(long nextOffset, int leaderEpoch, long rewindNumber, long lastRejection) {

  /** A row that is new or moved back. Rejections may be left of the offsets after it. */
  static StoredOffset resetTo(long offset, Rewind rewind) {
    return new StoredOffset(offset, -1, rewind.number(), Long.MAX_VALUE);
  }

  /** This row, prepared for a user who moves it back. */
  StoredOffset reset() {
    return at(nextOffset, Long.MAX_VALUE);
  }

  boolean isReset() {
    return lastRejection == Long.MAX_VALUE;
  }

  /** Each rewind resets the row once. It never moves it forward, which would hide a gap. */
  StoredOffset after(Rewind rewind) {
    return rewind.number() > rewindNumber
        ? resetTo(Math.min(nextOffset, rewind.offset()), rewind)
        : this;
  }

  /**
   * Whether the record was applied or given up. A lower offset with a higher epoch is a new record
   * in a log that an unclean leader election has truncated.
   */
  boolean hasPassed(InputRecord record) {
    return record.offset() < nextOffset && (leaderEpoch < 0 || record.leaderEpoch() <= leaderEpoch);
  }

  StoredOffset passing(InputRecord record, long newLastRejection) {
    return new StoredOffset(
        record.offset() + 1, record.leaderEpoch(), rewindNumber, newLastRejection);
  }

  StoredOffset at(long offset, long newLastRejection) {
    return new StoredOffset(offset, leaderEpoch, rewindNumber, newLastRejection);
  }
}
