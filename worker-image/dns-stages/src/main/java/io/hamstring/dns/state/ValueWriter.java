package io.hamstring.dns.state;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.function.BiConsumer;

/** Encodes the fields of a stored value for a {@link ValueReader}. */
public final class ValueWriter {

  private static final int FIRST_CAPACITY = 1_024;

  private ByteBuffer buffer = ByteBuffer.allocate(FIRST_CAPACITY);

  public ValueWriter putByte(int value) {
    room(1).put((byte) value);
    return this;
  }

  public ValueWriter putFlag(boolean value) {
    return putByte(value ? 1 : 0);
  }

  public ValueWriter putShort(int value) {
    room(Short.BYTES).putShort((short) value);
    return this;
  }

  /** Writes the first {@code count} values. */
  public ValueWriter putLongs(long[] values, int count) {
    room(Integer.BYTES + count * Long.BYTES).putInt(count).asLongBuffer().put(values, 0, count);
    buffer.position(buffer.position() + count * Long.BYTES);
    return this;
  }

  public ValueWriter putTexts(List<String> texts) {
    return putList(texts, (text, out) -> out.putText(text));
  }

  public ValueWriter putInt(int value) {
    room(Integer.BYTES).putInt(value);
    return this;
  }

  public ValueWriter putLong(long value) {
    room(Long.BYTES).putLong(value);
    return this;
  }

  public ValueWriter putDouble(double value) {
    room(Double.BYTES).putDouble(value);
    return this;
  }

  public ValueWriter putInstant(Instant value) {
    return putLong(value.getEpochSecond()).putInt(value.getNano());
  }

  public ValueWriter putBytes(byte[] value) {
    room(Integer.BYTES + value.length).putInt(value.length).put(value);
    return this;
  }

  /**
   * Writes ASCII as bytes, and other text as UTF-16 with a negative length. UTF-8 would change the
   * unpaired surrogates that JSON allows.
   */
  public ValueWriter putText(String value) {
    for (int i = 0; i < value.length(); i++) {
      if (value.charAt(i) > Byte.MAX_VALUE) {
        putInt(-value.length());
        value.chars().forEach(character -> room(Character.BYTES).putChar((char) character));
        return this;
      }
    }
    return putBytes(value.getBytes(StandardCharsets.ISO_8859_1));
  }

  /** Writes the number of items, and then lets {@code writer} write each. */
  public <T> ValueWriter putList(List<T> items, BiConsumer<T, ValueWriter> writer) {
    putInt(items.size());
    for (var item : items) {
      writer.accept(item, this);
    }
    return this;
  }

  byte[] toBytes() {
    return Arrays.copyOf(buffer.array(), buffer.position());
  }

  private ByteBuffer room(int bytes) {
    if (buffer.remaining() < bytes) {
      buffer = ByteBuffer.allocate(2 * buffer.capacity() + bytes).put(buffer.flip());
    }
    return buffer;
  }
}
