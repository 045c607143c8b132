package io.hamstring.stage.internal.storage;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * Reads and builds the leaves of an {@link ImmutableTree}. A leaf is one array that never changes.
 * It contains the number of entries (one byte), their earliest expiry time (eight bytes), the
 * position of each entry (two bytes each), and then the {@linkplain StateEntry entries} in key
 * order.
 */
public final class Leaf {

  /**
   * The maximum size of a leaf with several entries. Each change copies a leaf, so larger leaves
   * would make writes slower. An entry takes at least four bytes, so the count fits in one byte.
   */
  public static final int MAX_BYTES = 1024;

  /** A smaller leaf is joined with a neighbour, unless all its neighbours are large. */
  private static final int MIN_BYTES = MAX_BYTES / 3;

  /** A leaf of this size may have no room for a small one. */
  private static final int LARGE_BYTES = MAX_BYTES - MIN_BYTES;

  /** Entries that require several leaves leave some room in each. */
  private static final int FILLED_BYTES = MAX_BYTES - MAX_BYTES / 8;

  private static final int EXPIRY = 1;
  private static final int POSITIONS = EXPIRY + Long.BYTES;

  private static final VarHandle CHAR =
      MethodHandles.byteArrayViewVarHandle(char[].class, ByteOrder.LITTLE_ENDIAN);
  private static final VarHandle LONG =
      MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.LITTLE_ENDIAN);

  static final byte[] EMPTY = allocate(0, POSITIONS, StateEntry.NEVER);

  private Leaf() {}

  private static byte[] allocate(int count, int bytes, long earliestExpiry) {
    var leaf = new byte[bytes];
    leaf[0] = (byte) count;
    LONG.set(leaf, EXPIRY, earliestExpiry);
    return leaf;
  }

  /** A leaf whose last {@code entryBytes} bytes the caller fills with one entry. */
  static byte[] forOneEntry(int entryBytes, long expiresAt) {
    var leaf = allocate(1, slot(1) + entryBytes, expiresAt);
    setStart(leaf, 0, slot(1));
    return leaf;
  }

  static int count(byte[] leaf) {
    return Byte.toUnsignedInt(leaf[0]);
  }

  static long earliestExpiry(byte[] leaf) {
    return (long) LONG.get(leaf, EXPIRY);
  }

  /** Where the position of an entry is stored. The entries follow the last slot. */
  private static int slot(int index) {
    return POSITIONS + Character.BYTES * index;
  }

  /** The position of an entry, or the leaf's end for the index after the last entry. */
  private static int start(byte[] leaf, int index) {
    return index == count(leaf) ? leaf.length : (char) CHAR.get(leaf, slot(index));
  }

  private static void setStart(byte[] leaf, int index, int position) {
    CHAR.set(leaf, slot(index), (char) position);
  }

  static StateEntry entry(byte[] leaf, int index) {
    return new StateEntry(leaf, start(leaf, index), start(leaf, index + 1));
  }

  /** The number of bytes that the entry adds to a leaf. */
  static int sizeOf(StateEntry entry) {
    return Character.BYTES + entry.packedSize();
  }

  /** The index of the key, or the complement of the index at which it would be inserted. */
  static int search(byte[] leaf, byte[] key) {
    int low = 0;
    int high = count(leaf) - 1;
    while (low <= high) {
      int middle = (low + high) >>> 1;
      int order = entry(leaf, middle).compareKey(key);
      if (order == 0) {
        return middle;
      }
      if (order < 0) {
        low = middle + 1;
      } else {
        high = middle - 1;
      }
    }
    return ~low;
  }

  /** The index of the first entry that is not below the key, or the number of entries. */
  static int ceiling(byte[] leaf, byte[] key) {
    int index = search(leaf, key);
    return index < 0 ? ~index : index;
  }

  /** The number of consecutive entries from both indexes on that are equal in both leaves. */
  static int countEqual(byte[] left, int leftIndex, byte[] right, int rightIndex) {
    int leftStart = start(left, leftIndex);
    int rightStart = start(right, rightIndex);
    int mismatch = Arrays.mismatch(left, leftStart, left.length, right, rightStart, right.length);
    int equalBytes = mismatch < 0 ? left.length - leftStart : mismatch;
    int most = Math.min(count(left) - leftIndex, count(right) - rightIndex);
    for (int equal = 0; equal < most; equal++) {
      int length = start(left, leftIndex + equal + 1) - leftStart;
      if (length > equalBytes || length != start(right, rightIndex + equal + 1) - rightStart) {
        return equal;
      }
    }
    return most;
  }

  /**
   * Returns a copy with the change applied, or null if the copy would be too large.
   *
   * @param key the key of the change
   */
  static byte[] with(byte[] leaf, byte[] key, StateEntry change) {
    int found = search(leaf, key);
    int from = found < 0 ? ~found : found;
    int to = found < 0 ? from : from + 1;
    int added = change.isTombstone() ? 0 : 1;
    int count = count(leaf) + added - (to - from);
    int slotShift = slot(count) - slot(count(leaf));
    int shift = slotShift + added * change.packedSize() - (start(leaf, to) - start(leaf, from));
    if (leaf.length + shift > MAX_BYTES) {
      return null;
    }
    var copy = shift == 0 && slotShift == 0 ? leaf.clone() : withGap(leaf, from, to, count, shift);
    if (added > 0) {
      change.copyTo(copy, start(copy, from));
    }
    long earliest = earliestExpiry(leaf);
    boolean losesEarliest =
        found >= 0 && earliest != StateEntry.NEVER && entry(leaf, found).expiresAt() == earliest;
    LONG.set(
        copy, EXPIRY, losesEarliest ? scanExpiry(copy) : Math.min(earliest, change.expiresAt()));
    return copy;
  }

  /**
   * Copies all entries except those from {@code from} until {@code to}, and leaves a gap for an
   * entry in their place if {@code count} includes one.
   *
   * @param growth how much larger the copy is
   */
  private static byte[] withGap(byte[] leaf, int from, int to, int count, int growth) {
    var copy = allocate(count, leaf.length + growth, StateEntry.NEVER);
    int added = count - count(leaf);
    int slotShift = slot(count) - slot(count(leaf));
    int first = start(leaf, 0);
    int rest = start(leaf, to);
    System.arraycopy(leaf, first, copy, first + slotShift, start(leaf, from) - first);
    System.arraycopy(leaf, rest, copy, rest + growth, leaf.length - rest);
    for (int i = 0; i < to + added; i++) {
      setStart(copy, i, start(leaf, i) + slotShift);
    }
    for (int i = to + added; i < count; i++) {
      setStart(copy, i, start(leaf, i - added) + growth);
    }
    return copy;
  }

  private static long scanExpiry(byte[] leaf) {
    long earliest = StateEntry.NEVER;
    for (int i = 0; i < count(leaf); i++) {
      earliest = Math.min(earliest, entry(leaf, i).expiresAt());
    }
    return earliest;
  }

  /** Whether these neighbours take too little memory to be worth two arrays. They fit in one. */
  static boolean mustJoin(byte[] left, byte[] right) {
    return Math.min(left.length, right.length) < MIN_BYTES
        && Math.max(left.length, right.length) < LARGE_BYTES;
  }

  /** Whether a change has emptied a leaf, or shrunk it so far that {@link #mustJoin} can apply. */
  static boolean hasShrunk(byte[] before, byte[] after) {
    return after.length < before.length
        && (count(after) == 0
            || (after.length < MIN_BYTES && before.length >= MIN_BYTES)
            || (after.length < LARGE_BYTES && before.length >= LARGE_BYTES));
  }

  static byte[] joined(byte[] left, byte[] right) {
    var entries = new ArrayList<StateEntry>(count(left) + count(right));
    for (var leaf : List.of(left, right)) {
      for (int i = 0; i < count(leaf); i++) {
        entries.add(entry(leaf, i));
      }
    }
    return of(entries, left.length + right.length - POSITIONS);
  }

  /**
   * Distributes sorted entries evenly over leaves. A large entry gets a leaf of its own.
   *
   * @param totalBytes the sum of {@link #sizeOf} over the entries
   */
  static List<byte[]> pack(List<StateEntry> entries, long totalBytes) {
    long target =
        POSITIONS + totalBytes <= MAX_BYTES
            ? MAX_BYTES
            : POSITIONS + totalBytes / (totalBytes / FILLED_BYTES + 1);
    var leaves = new ArrayList<byte[]>();
    int from = 0;
    int bytes = POSITIONS;
    for (int i = 0; i < entries.size(); i++) {
      int size = sizeOf(entries.get(i));
      if (i > from && (bytes > target || size > MAX_BYTES - bytes)) {
        leaves.add(of(entries.subList(from, i), bytes));
        from = i;
        bytes = POSITIONS;
      }
      bytes += size;
    }
    if (from < entries.size()) {
      leaves.add(of(entries.subList(from, entries.size()), bytes));
    }
    return leaves;
  }

  private static byte[] of(List<StateEntry> entries, int bytes) {
    if (entries.size() == 1 && count(entries.getFirst().leaf()) == 1) {
      return entries.getFirst().leaf();
    }
    var leaf = allocate(entries.size(), bytes, StateEntry.NEVER);
    int position = slot(entries.size());
    for (int i = 0; i < entries.size(); i++) {
      setStart(leaf, i, position);
      entries.get(i).copyTo(leaf, position);
      position += entries.get(i).packedSize();
    }
    LONG.set(leaf, EXPIRY, scanExpiry(leaf));
    return leaf;
  }
}
