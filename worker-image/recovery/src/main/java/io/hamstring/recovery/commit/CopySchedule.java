package io.hamstring.recovery.commit;

import io.hamstring.recovery.context.LoopContext;
import io.hamstring.recovery.partition.AssignedPartitions;
import io.hamstring.recovery.partition.PartitionState;
import io.hamstring.stage.Partition;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * Decides when state stores are copied to their changelogs. A copy is written in parts, called
 * slices, which are added to regular transactions. A copy only speeds up later restores, so it has
 * low priority: slices shrink under a quota and after a slow transaction, and pause after a failed
 * transaction. Used by the loop thread only.
 *
 * <p>The schedule is kept per worker rather than per partition, because most failures end the
 * partition assignment.
 */
final class CopySchedule {

  private static final long FIRST_DELAY = Duration.ofSeconds(10).toNanos();
  private static final long MAX_DELAY = Duration.ofHours(1).toNanos();
  private static final int DELAY_GROWTH = 4;
  private static final long SLOW_TRANSACTION = Duration.ofSeconds(1).toNanos();
  private static final int MAX_SLICE_DIVISOR = 32;

  private final LoopContext context;
  private final AssignedPartitions partitions;

  /** The backoff of each partition whose last slice was in a failed transaction. */
  private final Map<Partition, Pause> pauses = new HashMap<>();

  /** Whether a transaction with a slice has failed and nothing has been committed since. */
  private boolean isRetryingWithoutSlices;

  private int sliceDivisor = 1;

  private record Pause(long delay, long until) {}

  CopySchedule(LoopContext context, AssignedPartitions partitions) {
    this.context = context;
    this.partitions = partitions;
  }

  /**
   * Requests a commit for each partition with a slice due. A slice must be committed with its
   * partition's offset, because the offset commit fences a former owner.
   */
  void requestCommits(long now) {
    if (isSuspended()) {
      return;
    }
    for (var partition : partitions.all()) {
      if (nextKey(partition, now).isPresent()) {
        partition.requestCommit();
      }
    }
  }

  /**
   * Adds the slices that are due. Must be called before the producer thread receives the
   * transaction.
   */
  void addSlices(Transaction transaction, long now) {
    if (isSuspended()) {
      return;
    }
    transaction.changelogs.limitSlicesTo(context.copyLimits().sliceBytes() / sliceDivisor);
    for (var partition : partitions.all()) {
      if (transaction.offsets().containsKey(partition.partition)) {
        nextKey(partition, now).ifPresent(key -> transaction.addSlice(partition, key));
      }
    }
  }

  private boolean isSuspended() {
    for (var partition : partitions.all()) {
      if (partition.commits.isAttempting()) {
        return true;
      }
    }
    return isRetryingWithoutSlices;
  }

  private Optional<byte[]> nextKey(PartitionState partition, long now) {
    var pause = pauses.get(partition.partition);
    return pause != null && now - pause.until < 0
        ? Optional.empty()
        : partition.commits.nextKeyToCopy(context.copyLimits());
  }

  void transactionEnded(Transaction ended, boolean isCommitted, boolean isThrottled, long now) {
    var copied = ended.changelogs.copied();
    isRetryingWithoutSlices = !isCommitted && (isRetryingWithoutSlices || !copied.isEmpty());
    if (isThrottled) {
      sliceDivisor = MAX_SLICE_DIVISOR;
    } else if (!copied.isEmpty()) {
      boolean wasSlow = now - ended.startedAt() > SLOW_TRANSACTION;
      sliceDivisor = wasSlow ? MAX_SLICE_DIVISOR : Math.max(1, sliceDivisor - 1);
    }
    for (var partition : copied) {
      pauses.compute(partition, (_, last) -> isCommitted ? null : pauseAfter(last, now));
    }
  }

  /**
   * Returns the next backoff for a partition whose slice failed. The jitter moves the partitions'
   * retries into different transactions, so that a slice that always fails does not keep failing
   * the others.
   */
  private Pause pauseAfter(Pause last, long now) {
    long delay = last == null ? FIRST_DELAY : Math.min(MAX_DELAY, last.delay * DELAY_GROWTH);
    return new Pause(delay, now + (long) (delay * (1 + context.random())));
  }
}
