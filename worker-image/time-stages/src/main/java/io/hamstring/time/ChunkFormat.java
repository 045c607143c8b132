package io.hamstring.time;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.hamstring.stage.InputRecord;
import io.hamstring.stage.Partition;
import io.hamstring.stage.RecordHeader;
import io.hamstring.stage.internal.DueRecord;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

/**
 * The stored form of buffered records. A record consists of its timestamp, offset, key, value and
 * number of headers, followed by each header's name and value. Numbers are unsigned varints. An
 * array is its length plus one, or 0 for null, followed by its bytes.
 *
 * <p>Changelogs contain this format, so a change requires a new version in {@link SortBuffer}.
 */
final class ChunkFormat {

  private static final int BITS = 7;
  private static final int MASK = 0x7f;
  private static final int MAX_NUMBER_BYTES = 10;

  /** The most that UTF-8 requires for one {@code char}. */
  private static final int MAX_CHAR_BYTES = 3;

  private ChunkFormat() {}

  /** An upper bound of the bytes that {@link #write} requires. */
  static int maxSize(InputRecord record) {
    int size = record.size() + 5 * MAX_NUMBER_BYTES;
    for (var header : record.headers()) {
      size += 2 * MAX_NUMBER_BYTES + MAX_CHAR_BYTES * header.name().length();
    }
    return size;
  }

  static void write(ByteBuffer chunk, InputRecord record) {
    writeNumber(chunk, record.timestamp());
    writeNumber(chunk, record.offset());
    writeBytes(chunk, record.key());
    writeBytes(chunk, record.value());
    var headers = record.headers();
    writeNumber(chunk, headers.size());
    for (var header : headers) {
      writeBytes(chunk, header.name().getBytes(UTF_8));
      writeBytes(chunk, header.value());
    }
  }

  static DueRecord read(ByteBuffer chunk, Partition partition) {
    long timestamp = readNumber(chunk);
    long offset = readNumber(chunk);
    var key = readBytes(chunk);
    var value = readBytes(chunk);
    int count = (int) readNumber(chunk);
    List<RecordHeader> headers = new ArrayList<>(count);
    for (int i = 0; i < count; i++) {
      headers.add(new RecordHeader(new String(readBytes(chunk), UTF_8), readBytes(chunk)));
    }
    return new DueRecord(partition, offset, timestamp, key, value, headers);
  }

  private static void writeBytes(ByteBuffer chunk, byte[] bytes) {
    writeNumber(chunk, bytes == null ? 0 : bytes.length + 1L);
    if (bytes != null) {
      chunk.put(bytes);
    }
  }

  private static byte[] readBytes(ByteBuffer chunk) {
    int length = (int) readNumber(chunk) - 1;
    if (length < 0) {
      return null;
    }
    var bytes = new byte[length];
    chunk.get(bytes);
    return bytes;
  }

  private static void writeNumber(ByteBuffer chunk, long number) {
    long rest = number;
    for (; rest >>> BITS != 0; rest >>>= BITS) {
      chunk.put((byte) (rest | ~MASK));
    }
    chunk.put((byte) rest);
  }

  private static long readNumber(ByteBuffer chunk) {
    long number = 0;
    for (int shift = 0; ; shift += BITS) {
      byte next = chunk.get();
      number |= (long) (next & MASK) << shift;
      if (next >= 0) {
        return number;
      }
    }
  }
}
