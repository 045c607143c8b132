package io.hamstring.stage.internal.storage;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Objects;
import java.util.zip.CRC32;
import java.util.zip.CRC32C;

/**
 * A view of one entry in a {@link Leaf}. A new entry has a leaf of its own. A view keeps its whole
 * leaf in memory.
 *
 * <p>In a leaf, an entry consists of the key's length, the key, one byte of flags, the times that
 * the flags announce, and the content. Numbers are {@link Varints}.
 *
 * <p>In the changelog, the key is one byte for the entry type, followed by the stage's key. The
 * value is one byte for the format version, eight for the expiry time, and then the content.
 */
public final class StateEntry {

  /** What {@link #bytes} counts per entry, besides its changelog key and value. */
  public static final int OVERHEAD = 128;

  /**
   * The write times of an expiring entry.
   *
   * @param at the timestamp of the newest record that wrote the entry
   * @param heldSince the {@link StateClock} time at which this worker wrote or restored the entry
   */
  public record Written(long at, long heldSince) {}

  /** The first byte of every key that the stage writes, as opposed to the store's internal keys. */
  static final byte OF_STAGE = 'k';

  /** The first byte of the key of an entry that falls due with event time. */
  public static final byte DUE = 'd';

  /** The first byte of the key under which a timer is found by its key and name. */
  public static final byte TIMER = 'n';

  public static final long NEVER = Long.MAX_VALUE;

  private static final byte VERSION = 1;
  private static final int HEADER = 1 + Long.BYTES;

  /** The changelog value is a header and the content. Otherwise, it is only the content. */
  private static final int HAS_HEADER = 1;

  private static final int EXPIRES = 2;
  private static final int HAS_WRITE_TIMES = 4;
  private static final int IS_TOMBSTONE = 8;

  /** An entry's position in its leaf, the length of its key, and its flags. */
  private static final int FIXED_BYTES = 4;

  /** The usual size of an expiry time, a TTL and a {@link Written#heldSince}. */
  private static final int TIME_BYTES = 14;

  /** The tree's nodes and array headers take less than an eighth of a leaf's size. */
  private static final int TREE_SHARE_DIVISOR = 8;

  private final byte[] leaf;
  private final int keyStart;
  private final int keyEnd;
  private final int end;

  StateEntry(byte[] leaf, int start, int end) {
    this.leaf = leaf;
    this.keyStart = Varints.skip(leaf, start);
    this.keyEnd = keyStart + (int) Varints.read(leaf, start);
    this.end = end;
  }

  public static StateEntry lasting(byte[] key, byte[] content) {
    return expiring(key, content, NEVER, null);
  }

  public static StateEntry expiring(byte[] key, byte[] content, long expiresAt, Written written) {
    return encode(key, HAS_HEADER, expiresAt, written, content, 0);
  }

  /** A row of a lookup table, or a tombstone if the value is null. */
  static StateEntry row(byte[] key, byte[] value) {
    return value == null ? tombstone(key) : encode(key, 0, NEVER, null, value, 0);
  }

  /** A change that removes the key. A tree never contains it. */
  public static StateEntry tombstone(byte[] key) {
    return encode(key, IS_TOMBSTONE, NEVER, null, Keys.LOWEST, 0);
  }

  /** Parses a changelog record. {@code writtenAt} is negative if it is unknown. */
  public static StateEntry restored(byte[] key, byte[] value, long writtenAt) {
    if (value == null) {
      return tombstone(key);
    }
    var written = writtenAt < 0 ? null : new Written(writtenAt, 0);
    return value.length >= HEADER && value[0] == VERSION
        ? encode(key, HAS_HEADER, ByteBuffer.wrap(value).getLong(1), written, value, HEADER)
        : encode(key, 0, NEVER, written, value, 0);
  }

  private static StateEntry encode(
      byte[] key, int kind, long expiresAt, Written written, byte[] value, int contentStart) {
    int flags = kind;
    int size = Varints.size(key.length) + key.length + 1 + value.length - contentStart;
    if (expiresAt != NEVER) {
      flags |= EXPIRES;
      size += Varints.size(expiresAt);
    }
    if (written != null) {
      flags |= HAS_WRITE_TIMES;
      size += Varints.size(expiresAt - written.at) + Varints.size(written.heldSince);
    }
    var leaf = Leaf.forOneEntry(size, expiresAt);
    int at = Varints.write(leaf, leaf.length - size, key.length);
    System.arraycopy(key, 0, leaf, at, key.length);
    at += key.length;
    leaf[at++] = (byte) flags;
    if (expiresAt != NEVER) {
      at = Varints.write(leaf, at, expiresAt);
    }
    if (written != null) {
      at = Varints.write(leaf, Varints.write(leaf, at, expiresAt - written.at), written.heldSince);
    }
    System.arraycopy(value, contentStart, leaf, at, value.length - contentStart);
    return new StateEntry(leaf, leaf.length - size, leaf.length);
  }

  public static byte[] keyOfStage(byte[] stageKey) {
    Objects.requireNonNull(
        stageKey, "the key of a state entry is null; does the record have a key?");
    var key = new byte[1 + stageKey.length];
    key[0] = OF_STAGE;
    System.arraycopy(stageKey, 0, key, 1, stageKey.length);
    return key;
  }

  public byte[] changelogValue() {
    int from = contentStart();
    var value = ByteBuffer.allocate(headerBytes() + end - from);
    if (hasKnownFormat()) {
      value.put(VERSION).putLong(expiresAt());
    }
    return value.put(leaf, from, end - from).array();
  }

  private boolean has(int flag) {
    return (leaf[keyEnd] & flag) != 0;
  }

  public boolean isTombstone() {
    return has(IS_TOMBSTONE);
  }

  public boolean hasKnownFormat() {
    return has(HAS_HEADER);
  }

  private int headerBytes() {
    return hasKnownFormat() ? HEADER : 0;
  }

  /** Whether the entry is a key or due work of the stage, and not the store's own bookkeeping. */
  public boolean isOfStage() {
    return keyLength() > 0 && (leaf[keyStart] == OF_STAGE || leaf[keyStart] == DUE);
  }

  /** Whether the entry is the one by which a timer is found. Each timer has a due entry too. */
  public boolean isTimer() {
    return keyLength() > 0 && leaf[keyStart] == TIMER && hasKnownFormat();
  }

  public byte[] key() {
    return Arrays.copyOfRange(leaf, keyStart, keyEnd);
  }

  public byte[] stageKey() {
    return Arrays.copyOfRange(leaf, keyStart + 1, keyEnd);
  }

  int keyLength() {
    return keyEnd - keyStart;
  }

  public boolean startsWith(byte[] prefix) {
    return keyLength() >= prefix.length
        && Arrays.equals(leaf, keyStart, keyStart + prefix.length, prefix, 0, prefix.length);
  }

  int compareKey(byte[] key) {
    return Keys.compare(leaf, keyStart, keyEnd, key, 0, key.length);
  }

  int compareKey(StateEntry other) {
    return Keys.compare(leaf, keyStart, keyEnd, other.leaf, other.keyStart, other.keyEnd);
  }

  /** The number of leading bytes that both keys have in common. */
  int commonKeyLength(StateEntry other) {
    int mismatch =
        Arrays.mismatch(leaf, keyStart, keyEnd, other.leaf, other.keyStart, other.keyEnd);
    return mismatch < 0 ? keyLength() : mismatch;
  }

  /** The {@link Keys#rank} of the key without its first {@code skipped} bytes. */
  long rank(int skipped) {
    return Keys.rank(leaf, keyStart + skipped, keyEnd);
  }

  public byte[] content() {
    return Arrays.copyOfRange(leaf, contentStart(), end);
  }

  private int writeTimesStart() {
    return has(EXPIRES) ? Varints.skip(leaf, keyEnd + 1) : keyEnd + 1;
  }

  /** The position in the {@link #leaf} after the content. */
  int end() {
    return end;
  }

  int contentStart() {
    int at = writeTimesStart();
    return has(HAS_WRITE_TIMES) ? Varints.skip(leaf, Varints.skip(leaf, at)) : at;
  }

  public long expiresAt() {
    return has(EXPIRES) ? Varints.read(leaf, keyEnd + 1) : NEVER;
  }

  public boolean expires() {
    return has(EXPIRES);
  }

  /** Null if the entry does not expire, or if its changelog record has no write time. */
  public Written written() {
    if (!has(HAS_WRITE_TIMES)) {
      return null;
    }
    int at = writeTimesStart();
    return new Written(
        expiresAt() - Varints.read(leaf, at), Varints.read(leaf, Varints.skip(leaf, at)));
  }

  /** Whether both entries have the same changelog value. Their write times can differ. */
  public boolean hasSameValue(StateEntry other) {
    return hasKnownFormat() == other.hasKnownFormat()
        && expiresAt() == other.expiresAt()
        && Arrays.equals(leaf, contentStart(), end, other.leaf, other.contentStart(), other.end);
  }

  /** Whether both entries are equal in every respect. */
  boolean isSameAs(StateEntry other) {
    return Arrays.equals(leaf, start(), end, other.leaf, other.start(), other.end);
  }

  byte[] leaf() {
    return leaf;
  }

  private int start() {
    return keyStart - Varints.size(keyLength());
  }

  /** The number of bytes that {@link #copyTo} writes. */
  int packedSize() {
    return end - start();
  }

  void copyTo(byte[] target, int position) {
    System.arraycopy(leaf, start(), target, position, packedSize());
  }

  /**
   * The entry's size in the unit of {@code StateStore.bytes()}. Stages decide evictions by this
   * size, so it must not change.
   */
  public long bytes() {
    return (long) keyLength() + headerBytes() + end - contentStart() + OVERHEAD;
  }

  /**
   * The entry's share of a tree's memory. It does not depend on the entry's neighbours or on the
   * values of its times, so a full store can always replace a value by one of the same size.
   */
  public long memory() {
    long own =
        (long) FIXED_BYTES + keyLength() + end - contentStart() + (expires() ? TIME_BYTES : 0);
    return own + Math.min(own, Leaf.MAX_BYTES) / TREE_SHARE_DIVISOR;
  }

  /**
   * The checksum of the changelog key and value. The algorithm must not change, because committed
   * offsets contain the sum over all entries.
   */
  public long checksum() {
    var ofKey = new CRC32();
    ofKey.update(leaf, keyStart, keyLength());
    var ofValue = new CRC32C();
    if (hasKnownFormat()) {
      ofValue.update(ByteBuffer.allocate(HEADER).put(VERSION).putLong(expiresAt()).array());
    }
    int from = contentStart();
    ofValue.update(leaf, from, end - from);
    // Without mixing, the sum would stay the same if two keys exchanged their values.
    long mixed = (ofKey.getValue() << Integer.SIZE | ofValue.getValue()) * 0x9e3779b97f4a7c15L;
    return (mixed ^ mixed >>> Integer.SIZE) * 0x9e3779b97f4a7c15L;
  }
}
