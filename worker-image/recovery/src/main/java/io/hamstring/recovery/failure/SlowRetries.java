package io.hamstring.recovery.failure;

import io.hamstring.recovery.partition.AssignedPartitions;
import io.hamstring.recovery.partition.FailingRecord;
import io.hamstring.recovery.partition.PartitionState;
import java.util.Optional;

/**
 * Keeps the retries of blocking records from occupying all threads. A retry cannot be interrupted
 * early or moved to an extra thread, so the worker pauses after it in proportion to its duration.
 * Used by the loop thread only.
 */
record SlowRetries(AssignedPartitions partitions) {

  /** The retries then occupy the threads for about a quarter of the time. */
  private static final int PAUSE_FACTOR = 3;

  /**
   * Delays the blocking records of all partitions after one of them has failed again. A record
   * whose own attempts are quick is delayed less. There is no delay while a thread remains for the
   * other partitions, or if all partitions are blocked.
   */
  void retryFailed(PartitionState retried, long now) {
    var blocked = partitions.all().stream().filter(each -> each.waits.isBlocked()).toList();
    if (blocked.size() < partitions.settings.threads()
        || blocked.size() == partitions.all().size()) {
      return;
    }
    long nanos = blockingRecordOf(retried).map(FailingRecord::latestCallNanos).orElse(0L);
    blocked.forEach(one -> blockingRecordOf(one).ifPresent(failing -> pause(failing, nanos, now)));
  }

  private static Optional<FailingRecord> blockingRecordOf(PartitionState partition) {
    return partition.failures().of(partition.load().queuedRecord(0));
  }

  private static void pause(FailingRecord failing, long nanos, long now) {
    failing.delayUntil(now + PAUSE_FACTOR * Math.min(nanos, failing.latestCallNanos()));
  }
}
