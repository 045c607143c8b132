package io.hamstring.recovery.time;

import static io.hamstring.stage.internal.DueQueue.NO_TIME;

import java.util.Arrays;

/**
 * Estimates how far the backlog of a source partition has come, from the median timestamp of each
 * block of consecutive inputs. Unlike the maximum, the median ignores a few wrong clocks.
 */
final class MedianBlock {

  private static final int INPUTS = 1_001;

  /** Even a block of very large records is long enough to outvote one wrong clock. */
  private static final int MIN_INPUTS = 3;

  private final long[] timestamps = new long[INPUTS];
  private int size;
  private long bytes;
  private long lastOffset = -1;

  /**
   * Counts an output. Only the first output of an input supplies a timestamp, also if the input is
   * processed again after an abort.
   *
   * @param maxBytes the size of the outputs at which a block ends early
   * @return the median if this output has completed a block, or else {@code NO_TIME}
   */
  long add(long inputOffset, long timestamp, long outputBytes, long maxBytes) {
    if (inputOffset > lastOffset) {
      lastOffset = inputOffset;
      timestamps[size++] = timestamp;
    }
    bytes += outputBytes;
    // The median applies to the records after this input, so it must not stem from later inputs.
    if (inputOffset < lastOffset || (size < INPUTS && (bytes < maxBytes || size < MIN_INPUTS))) {
      return NO_TIME;
    }
    Arrays.sort(timestamps, 0, size);
    long median = timestamps[(size - 1) / 2];
    size = 0;
    bytes = 0;
    return median;
  }
}
