package io.hamstring.stage;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Comparator;
import java.util.Objects;
import java.util.zip.CRC32;
import java.util.zip.CRC32C;

/**
 * A state store entry in changelog format.
 *
 * @param key one byte for the entry type, followed by the stage's key
 * @param value one byte for the format version, eight for the expiry time, then the stage's value
 * @param written null if the entry does not expire or was written by an earlier release
 */
record StateEntry(byte[] key, byte[] value, Written written) {

  /**
   * The write times of an expiring entry, stored separately to keep other entries small.
   *
   * @param at the timestamp of the newest record that wrote the entry
   * @param heldSince the {@link StateClock} time at which this worker wrote or restored the entry
   */
  record Written(long at, long heldSince) {}

  /** The first byte of every key that the stage writes, as opposed to the store's internal keys. */
  static final byte OF_STAGE = 'k';

  static final long NEVER = Long.MAX_VALUE;
  static final TreeOrder<StateEntry> BY_KEY = TreeOrder.byBytes(StateEntry::key);
  static final TreeOrder<StateEntry> BY_EXPIRY =
      TreeOrder.byRank(
          Comparator.comparingLong(StateEntry::expiresAt).thenComparing(BY_KEY.comparator()),
          StateEntry::expiresAt);

  private static final byte VERSION = 1;
  private static final int HEADER = 1 + Long.BYTES;

  static StateEntry lasting(byte[] key, byte[] content) {
    return expiring(key, content, NEVER, null);
  }

  static StateEntry expiring(byte[] key, byte[] content, long expiresAt, Written written) {
    var value = ByteBuffer.allocate(HEADER + content.length);
    return new StateEntry(key, value.put(VERSION).putLong(expiresAt).put(content).array(), written);
  }

  static StateEntry restored(StateSnapshot.Change change) {
    var written = change.writtenAt() < 0 ? null : new Written(change.writtenAt(), 0);
    return new StateEntry(change.key(), change.value(), written);
  }

  StateSnapshot.Change asChange() {
    return new StateSnapshot.Change(key, value, written == null ? -1 : written.at);
  }

  /** Creates an entry for key lookups only. */
  static StateEntry probe(byte[] key) {
    return new StateEntry(key, null, null);
  }

  /** Returns a copy that uses {@code equalKey}, an array with the same content, as its key. */
  StateEntry withKey(byte[] equalKey) {
    return new StateEntry(equalKey, value, written);
  }

  static byte[] keyOfStage(byte[] stageKey) {
    Objects.requireNonNull(
        stageKey, "the key of a state entry is null; does the record have a key?");
    var key = new byte[1 + stageKey.length];
    key[0] = OF_STAGE;
    System.arraycopy(stageKey, 0, key, 1, stageKey.length);
    return key;
  }

  boolean hasKnownFormat() {
    return value.length >= HEADER && value[0] == VERSION;
  }

  boolean isOfStage() {
    return key.length > 0 && key[0] == OF_STAGE;
  }

  boolean startsWith(byte[] prefix) {
    return key.length >= prefix.length
        && Arrays.equals(key, 0, prefix.length, prefix, 0, prefix.length);
  }

  byte[] stageKey() {
    return Arrays.copyOfRange(key, 1, key.length);
  }

  byte[] content() {
    return Arrays.copyOfRange(value, HEADER, value.length);
  }

  long expiresAt() {
    return hasKnownFormat() ? ByteBuffer.wrap(value).getLong(1) : NEVER;
  }

  boolean expires() {
    return expiresAt() != NEVER;
  }

  long bytes() {
    return (long) key.length + value.length + StateSnapshot.ENTRY_OVERHEAD;
  }

  /**
   * The entry's checksum. The algorithm must not change, because committed offsets contain the sum
   * over all entries.
   */
  long checksum() {
    var ofKey = new CRC32();
    ofKey.update(key);
    var ofValue = new CRC32C();
    ofValue.update(value);
    // Without mixing, the sum would stay the same if two keys exchanged their values.
    long mixed = (ofKey.getValue() << Integer.SIZE | ofValue.getValue()) * 0x9e3779b97f4a7c15L;
    return (mixed ^ mixed >>> Integer.SIZE) * 0x9e3779b97f4a7c15L;
  }
}
