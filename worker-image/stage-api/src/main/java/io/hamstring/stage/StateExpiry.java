package io.hamstring.stage;

import java.nio.ByteBuffer;

/**
 * Removes expired entries. After each block of records, it removes what had expired at the time of
 * the block's oldest record, so a few timestamps in the future remove nothing. Its progress is an
 * entry of the store, so the blocks are the same whatever the batches and restarts were.
 */
final class StateExpiry {

  static final int BLOCK = 64;

  /** Its value is the number of records in the current block, and their oldest timestamp. */
  private static final byte[] PROGRESS = {'e'};

  private StateExpiry() {}

  static StateSnapshot advance(StateSnapshot before, long timestamp) {
    if (before.byExpiry().isEmpty() || timestamp < 0) {
      return before;
    }
    int records = 1;
    long oldest = timestamp;
    var progress = before.find(PROGRESS);
    if (progress != null) {
      var stored = ByteBuffer.wrap(progress.content());
      records += stored.getInt();
      oldest = Math.min(oldest, stored.getLong());
    }
    if (records < BLOCK) {
      var next = ByteBuffer.allocate(Integer.BYTES + Long.BYTES).putInt(records).putLong(oldest);
      return before.with(StateEntry.of(PROGRESS, next.array(), StateEntry.NEVER));
    }
    var after = before.without(PROGRESS);
    while (!after.byExpiry().isEmpty() && after.byExpiry().first().expiresAt() <= oldest) {
      after = after.without(after.byExpiry().first().key());
    }
    return after;
  }
}
