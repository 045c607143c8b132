package io.hamstring.recovery.time;

import java.util.TreeMap;

/** The bytes that a partition has written at times that its stage has not reached yet. */
final class BytesAhead {

  private final TreeMap<Long, Long> byTime = new TreeMap<>();
  private long total;

  void add(long time, long bytes) {
    byTime.merge(time, bytes, Long::sum);
    total += bytes;
  }

  /** Forgets what was written up to this time, which the sort stage can now pass on. */
  void release(long time) {
    while (!byTime.isEmpty() && byTime.firstKey() <= time) {
      total -= byTime.pollFirstEntry().getValue();
    }
  }

  long total() {
    return total;
  }
}
