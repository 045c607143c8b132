package io.hamstring.cli.traffic;

import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.Reader;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;

/** Converts a UTF-16 text to UTF-8 while it is read. */
final class Utf16Input extends InputStream {

  private static final int CHUNK = 4_096;

  private final Reader text;
  private ByteBuffer converted = ByteBuffer.allocate(0);

  Utf16Input(InputStream bytes, Charset encoding) {
    text = new InputStreamReader(bytes, encoding);
  }

  @Override
  public int read() throws IOException {
    return hasMore() ? Byte.toUnsignedInt(converted.get()) : -1;
  }

  @Override
  public int read(byte[] target, int offset, int length) throws IOException {
    if (!hasMore()) {
      return -1;
    }
    int count = Math.min(length, converted.remaining());
    converted.get(target, offset, count);
    return count;
  }

  private boolean hasMore() throws IOException {
    if (!converted.hasRemaining()) {
      // The decoder never ends a chunk inside a surrogate pair.
      var chunk = CharBuffer.allocate(CHUNK);
      text.read(chunk);
      converted = StandardCharsets.UTF_8.encode(chunk.flip());
    }
    return converted.hasRemaining();
  }

  @Override
  public void close() throws IOException {
    text.close();
  }
}
