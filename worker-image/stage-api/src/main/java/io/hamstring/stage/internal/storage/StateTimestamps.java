package io.hamstring.stage.internal.storage;

import java.util.Arrays;

/** An immutable list of the timestamps of a partition's latest records, newest record first. */
public record StateTimestamps(long latest, StateTimestamps earlier, int count) {

  public static final StateTimestamps NONE = new StateTimestamps(-1, null, 0);

  /** The smallest sample whose median tolerates two incorrect timestamps. */
  public static final int RECENT_RECORDS = 5;

  public StateTimestamps plus(long timestamp) {
    return new StateTimestamps(timestamp, this, count + 1);
  }

  /** A timestamp that three quarters of the records have reached. */
  public long lowerQuartile() {
    return sorted(count)[count / 4];
  }

  /** The median timestamp of the last {@link #RECENT_RECORDS} records. */
  public long recentMedian() {
    return sorted(RECENT_RECORDS)[RECENT_RECORDS / 2];
  }

  private long[] sorted(int records) {
    var times = new long[records];
    var next = this;
    for (int i = 0; i < records; i++) {
      times[i] = next.latest;
      next = next.earlier;
    }
    Arrays.sort(times);
    return times;
  }
}
