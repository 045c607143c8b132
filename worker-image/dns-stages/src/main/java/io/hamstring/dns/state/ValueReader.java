package io.hamstring.dns.state;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;

/** Reads the fields of a stored value in the order in which a {@link ValueWriter} wrote them. */
public final class ValueReader {

  private final ByteBuffer buffer;

  ValueReader(byte[] value) {
    buffer = ByteBuffer.wrap(value);
  }

  /** The version of the value's layout, which is its first byte. */
  public int version() {
    return buffer.get(0);
  }

  /** Whether more fields follow. An earlier release may have written fewer. */
  public boolean hasMore() {
    return buffer.hasRemaining();
  }

  public boolean getFlag() {
    return buffer.get() != 0;
  }

  public int getShort() {
    return buffer.getShort();
  }

  public long[] getLongs() {
    var values = new long[getInt()];
    buffer.asLongBuffer().get(values);
    buffer.position(buffer.position() + values.length * Long.BYTES);
    return values;
  }

  public byte getByte() {
    return buffer.get();
  }

  public int getInt() {
    return buffer.getInt();
  }

  public long getLong() {
    return buffer.getLong();
  }

  public double getDouble() {
    return buffer.getDouble();
  }

  public Instant getInstant() {
    return Instant.ofEpochSecond(getLong(), getInt());
  }

  public byte[] getBytes() {
    var bytes = new byte[getInt()];
    buffer.get(bytes);
    return bytes;
  }

  public String getText() {
    int length = getInt();
    if (length < 0) {
      var characters = new char[-length];
      for (int i = 0; i < characters.length; i++) {
        characters[i] = buffer.getChar();
      }
      return new String(characters);
    }
    int start = buffer.position();
    buffer.position(start + length);
    return new String(buffer.array(), start, length, StandardCharsets.ISO_8859_1);
  }

  /** Reads a list, which the caller may change. */
  public <T> List<T> getList(Function<ValueReader, T> reader) {
    int size = getInt();
    var items = new ArrayList<T>(size + 1);
    for (int i = 0; i < size; i++) {
      items.add(reader.apply(this));
    }
    return items;
  }
}
