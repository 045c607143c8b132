package io.hamstring.stage.internal.storage;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * An immutable log of the keys of a lookup table's latest changes, one per version, for readers
 * that cache rows. It has two segments, and drops the older one when the newer one is full.
 *
 * <p>Comparing two trees cannot replace this log. A reader can cache a row that was added after the
 * first tree and deleted before the second, and an old tree can retain as much memory as the table.
 */
public final class ChangedKeys {

  /** The memory of a full segment, which is enough for 4,000 keys of 16 bytes. */
  private static final int SEGMENT_BYTES = 256 << 10;

  private static final int OVERHEAD_BYTES = 48;

  /** A key and the earlier keys of its segment, with their total memory. */
  @SuppressWarnings("ArrayRecordComponent")
  private record Entry(byte[] key, Entry earlier, int bytes) {}

  private final long version;
  private final Entry newer;
  private final Entry older;

  /** Creates a log that knows no changes before this version. */
  ChangedKeys(long version) {
    this(version, null, null);
  }

  private ChangedKeys(long version, Entry newer, Entry older) {
    this.version = version;
    this.newer = newer;
    this.older = older;
  }

  /** A number that is higher after each change of the table. */
  public long version() {
    return version;
  }

  /** Returns the log of the next version, in which the row with this key has changed. */
  ChangedKeys with(byte[] key) {
    int bytes = key.length + OVERHEAD_BYTES + (newer == null ? 0 : newer.bytes());
    var entry = new Entry(key, newer, bytes);
    return bytes < SEGMENT_BYTES
        ? new ChangedKeys(version + 1, entry, older)
        : new ChangedKeys(version + 1, null, entry);
  }

  /**
   * Returns the keys of all changes after a version, newest first, or nothing if the log does not
   * reach back that far. Keys can repeat, and must not be modified.
   */
  public Optional<List<byte[]>> since(long earlier) {
    long count = version - earlier;
    var keys = new ArrayList<byte[]>();
    for (var segment : new Entry[] {newer, older}) {
      for (var entry = segment; entry != null && keys.size() < count; entry = entry.earlier()) {
        keys.add(entry.key());
      }
    }
    return keys.size() == count ? Optional.of(keys) : Optional.empty();
  }
}
