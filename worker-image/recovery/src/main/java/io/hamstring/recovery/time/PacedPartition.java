package io.hamstring.recovery.time;

import static io.hamstring.stage.internal.DueQueue.NO_TIME;

import io.hamstring.recovery.partition.PartitionProgress;
import io.hamstring.recovery.partition.PartitionState;
import java.time.Instant;

/** What one input partition has written ahead of its stage's time. Used by the loop thread only. */
final class PacedPartition {

  /** The estimate of {@link #growth} falls by at most this factor with each batch. */
  private static final double GROWTH_DECAY = 0.75;

  /** Keeps a call's size bounded after batches whose records were almost all filtered. */
  private static final double MIN_GROWTH = 0.1;

  final PartitionState state;
  final MedianBlock block = new MedianBlock();
  private final BytesAhead ahead = new BytesAhead();

  /** The bytes of output per byte of queued input. */
  private double growth = 1;

  /** The bytes that the partition can have ahead. */
  private long limit;

  private boolean hasInherited;
  private Instant pacedSince;

  PacedPartition(PartitionState state) {
    this.state = state;
  }

  /**
   * Assumes once that the previous owner has written these bytes up to the committed time. An empty
   * partition has written nothing.
   */
  void inherit(long bytes) {
    if (!hasInherited && !state.isNew()) {
      hasInherited = true;
      if (state.progress.committedTime() != NO_TIME && state.offset.stateOffset() > 0) {
        ahead.add(state.progress.committedTime(), bytes);
      }
    }
  }

  /** Counts a batch's outputs at the time that its commit publishes. */
  void written(long time, long outputBytes, long inputBytes) {
    ahead.add(time, outputBytes);
    if (inputBytes > 0) {
      double least = Math.max(MIN_GROWTH, growth * GROWTH_DECAY);
      growth = Math.max(least, (double) outputBytes / inputBytes);
    }
  }

  /** The bytes ahead of {@code others}, which is the lowest time of the other partitions. */
  long bytesAhead(long progress, long others) {
    ahead.release(others);
    // The partition that holds time back always continues, or the stage would deadlock.
    return progress <= others ? 0 : ahead.total();
  }

  /** Sets the limit, and tells the partition how much input fits into the rest of it. */
  void limitTo(long bytes, long used, Instant now) {
    limit = bytes;
    long rest = limit - used;
    state.progress.admit(
        bytes == PartitionProgress.UNLIMITED || rest <= 0 ? rest : 1 + (long) (rest / growth));
    boolean isWaiting =
        state.progress.isPaced()
            && (state.load().queued() > 0 || state.calls.due.isDue())
            && state.load().runningCalls() == 0;
    pacedSince = !isWaiting ? null : pacedSince == null ? now : pacedSince;
  }

  long limit() {
    return limit;
  }

  /** Since when records or timers have been waiting for the other partitions, or null. */
  Instant pacedSince() {
    return pacedSince;
  }
}
