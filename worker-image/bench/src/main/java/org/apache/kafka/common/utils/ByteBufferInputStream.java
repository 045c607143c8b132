package org.apache.kafka.common.utils;

import java.io.InputStream;
import java.nio.ByteBuffer;

/**
 * Replaces a class that kafka-clients has moved, because parallel-consumer still requires it in
 * this package. See {@link CloseableIterator}.
 */
public final class ByteBufferInputStream extends InputStream {

  private final ByteBuffer source;

  public ByteBufferInputStream(ByteBuffer source) {
    this.source = source;
  }

  @Override
  public int read() {
    return source.hasRemaining() ? Byte.toUnsignedInt(source.get()) : -1;
  }
}
