package io.hamstring.time;

import io.hamstring.stage.InputRecord;
import io.hamstring.stage.Partition;
import io.hamstring.stage.Result;
import io.hamstring.stage.StateSnapshot;
import io.hamstring.stage.UndecidedFailureException;
import io.hamstring.stage.internal.DueCall;
import io.hamstring.stage.internal.DueQueue;
import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

/**
 * The records that one partition of a {@code sort} stage holds back, during one call.
 *
 * <p>The records are stored in sorted <em>chunks</em>, because a changelog record and a tombstone
 * for each of them would triple the stage's writes. A chunk is an entry of the {@link DueQueue}
 * that sorts as its first record does. Chunks can overlap in time, so a release takes the first
 * chunks, merges them, and stores the records that it does not release as new chunks. The store
 * therefore holds no released record, overlaps shrink with each merge, and a release costs the same
 * in a buffer of any size.
 *
 * <p>The ID of an entry is the first record's {@linkplain BufferedRecord#tieBreaker tie-breaker},
 * the chunk's serial number, and the number of the part. Only a chunk with one large record has
 * several parts. The value is the format version, a byte that is 1 if another part follows, and the
 * records in the {@link ChunkFormat}. While there are records, one key of the store holds the
 * version, their number and the next serial number.
 */
public final class SortBuffer {

  private static final byte VERSION = 1;
  private static final int HEADER_BYTES = 2;
  private static final String COUNTERS = "buffer";

  /** A release stores partly released chunks again, so larger chunks would make it slower. */
  static final int CHUNK_BYTES = 8 << 10;

  private final DueQueue queue;
  private long size;

  /** Keeps chunks apart if the state was kept while the same offsets are read again. */
  private long serial;

  SortBuffer(StateSnapshot state) {
    queue = new DueQueue(state);
    var counters = state.open().get(COUNTERS);
    if (counters != null) {
      var fields = opened(counters);
      size = fields.getLong();
      serial = fields.getLong();
    }
  }

  /** Returns all records in the state of a {@code sort} stage, in the order of their release. */
  public static List<InputRecord> records(Partition partition, StateSnapshot state) {
    var all =
        new DueCall(partition, Long.MAX_VALUE, Integer.MAX_VALUE, Long.MAX_VALUE, () -> false);
    return new SortBuffer(state).release(all);
  }

  /** The input offsets of all records in the state of a {@code sort} stage. */
  public static long[] offsets(StateSnapshot state) {
    return Result.offsets(records(new Partition("", 0), state));
  }

  /** The number of records. */
  long size() {
    return size;
  }

  /** See {@link DueQueue#clock}. */
  long clock() {
    return queue.clock();
  }

  void countLate() {
    queue.countLate(1);
  }

  /** Adds records, whose timestamps are not negative. It sorts the list. */
  void add(List<BufferedRecord> records) {
    records.sort(null);
    store(records);
    size += records.size();
  }

  /** Removes and returns the first due records, within the limits of the call. */
  List<InputRecord> release(DueCall call) {
    var oneEntry = new DueCall(call.partition(), call.before(), 1, Long.MAX_VALUE, () -> false);
    var taken = new ArrayList<BufferedRecord>();
    BufferedRecord startOfLastChunk = null;
    for (long bytes = 0;
        bytes == 0 || bytes < call.maxBytes() && taken.size() < call.maxEntries(); ) {
      var chunk = takeChunk(oneEntry);
      if (!chunk.hasRemaining()) {
        break;
      }
      bytes += chunk.remaining();
      int first = taken.size();
      while (chunk.hasRemaining()) {
        taken.add(BufferedRecord.of(ChunkFormat.read(chunk, call.partition())));
      }
      startOfLastChunk = taken.get(first);
    }
    taken.sort(null);
    // No record of a remaining chunk is before that chunk's time, or before the start of the last
    // chunk that was taken.
    long before = Math.min(call.before(), DueQueue.earliest(queue.snapshot()));
    var released = new ArrayList<InputRecord>(taken.size());
    for (var next : taken) {
      boolean isSafe = next.timestamp() < before || next.compareTo(startOfLastChunk) <= 0;
      if (!isSafe || released.size() == call.maxEntries()) {
        break;
      }
      released.add(next.record());
    }
    store(taken.subList(released.size(), taken.size()));
    size -= released.size();
    if (!released.isEmpty()) {
      queue.reach(released.getLast().timestamp());
    }
    return released;
  }

  /** Removes all parts of the first chunk, and returns its records; empty if none is due. */
  private ByteBuffer takeChunk(DueCall oneEntry) {
    var chunk = new ByteArrayOutputStream(0);
    for (boolean hasMore = true; hasMore; ) {
      var entries = queue.take(oneEntry);
      if (entries.isEmpty()) {
        break;
      }
      var part = opened(entries.getFirst().value());
      hasMore = part.get() != 0;
      if (!hasMore && chunk.size() == 0) {
        return part;
      }
      chunk.write(part.array(), part.position(), part.remaining());
    }
    return ByteBuffer.wrap(chunk.toByteArray());
  }

  /** Stores sorted records as chunks. */
  private void store(List<BufferedRecord> records) {
    int capacity = 0;
    for (var next : records) {
      capacity += ChunkFormat.maxSize(next.record());
    }
    var encoded = ByteBuffer.allocate(capacity);
    BufferedRecord first = null;
    int start = 0;
    for (var next : records) {
      int end = encoded.position();
      ChunkFormat.write(encoded, next.record());
      if (first == null) {
        first = next;
      } else if (encoded.position() - start > CHUNK_BYTES) {
        storeChunk(first, encoded.slice(start, end - start));
        first = next;
        start = end;
      }
    }
    if (first != null) {
      storeChunk(first, encoded.slice(start, encoded.position() - start));
    }
  }

  private void storeChunk(BufferedRecord first, ByteBuffer chunk) {
    var tieBreaker = first.tieBreaker();
    for (int part = 0; chunk.hasRemaining(); part++) {
      var id = ByteBuffer.allocate(tieBreaker.length + Long.BYTES + Integer.BYTES);
      id.put(tieBreaker).putLong(serial).putInt(part);
      var value = new byte[HEADER_BYTES + Math.min(CHUNK_BYTES, chunk.remaining())];
      chunk.get(value, HEADER_BYTES, value.length - HEADER_BYTES);
      value[0] = VERSION;
      value[1] = (byte) (chunk.hasRemaining() ? 1 : 0);
      queue.add(first.timestamp(), id.array(), value);
    }
    serial++;
  }

  /** The state with all changes. */
  StateSnapshot snapshot() {
    var store = queue.snapshot().open();
    var counters =
        ByteBuffer.allocate(1 + 2 * Long.BYTES).put(VERSION).putLong(size).putLong(serial);
    store.put(COUNTERS, size == 0 ? null : counters.array());
    return store.snapshot();
  }

  /** Checks a stored value's version, and returns the bytes after it. */
  private static ByteBuffer opened(byte[] value) {
    if (value.length < HEADER_BYTES || value[0] != VERSION) {
      throw new UndecidedFailureException(
          "the buffer of the sort stage is in an unknown format; if a later release wrote it, use"
              + " that release",
          null);
    }
    return ByteBuffer.wrap(value).position(1);
  }
}
