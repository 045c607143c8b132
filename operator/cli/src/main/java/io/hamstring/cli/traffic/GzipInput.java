package io.hamstring.cli.traffic;

import com.google.common.io.CountingInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.util.zip.GZIPInputStream;

/** Unpacks gzip data whose end may be missing, as after a broken transfer. */
final class GzipInput extends GZIPInputStream {

  private static final int TRAILER_BYTES = 8;

  private final CountingInputStream packed;
  private final long size;
  private long buffered;
  private long trailingBytes;
  private boolean isCut;

  /**
   * Wraps a gzip stream.
   *
   * @param size the number of bytes in {@code packed}
   */
  GzipInput(CountingInputStream packed, long size, int bufferSize) throws IOException {
    super(packed, bufferSize);
    this.packed = packed;
    this.size = size;
  }

  @Override
  protected void fill() throws IOException {
    super.fill();
    buffered = packed.getCount();
  }

  /**
   * The number of bytes in the file after the end of the gzip data, which {@link GZIPInputStream}
   * silently ignores. Returns 0 until that end is reached.
   */
  long trailingBytes() {
    return trailingBytes;
  }

  @Override
  public int read(byte[] target, int offset, int length) throws IOException {
    try {
      int count = isCut ? -1 : super.read(target, offset, length);
      if (eos) {
        trailingBytes = size - (buffered - inf.getRemaining() + TRAILER_BYTES);
      }
      return count;
    } catch (EOFException cut) {
      isCut = true;
      return -1;
    }
  }

  /** Whether reading reached a premature end of the data. */
  boolean isCut() {
    return isCut;
  }
}
