package io.hamstring.recovery.partition;

import io.hamstring.contract.report.ProblemCode;
import io.hamstring.contract.report.WorkerReport.PartitionWait;
import io.hamstring.recovery.client.FetchFailure;
import java.time.Duration;
import java.time.Instant;

/**
 * Delays the next fetch of a partition whose records the client could not read. Earlier records are
 * still processed.
 */
public final class FetchRetry {

  private static final Duration DELAY = Duration.ofSeconds(2);

  private PartitionWait wait;
  private long retryAt;
  private boolean isDelayed;

  void failed(FetchFailure failure, Instant at, long now) {
    retryAt = now + DELAY.toNanos();
    isDelayed = true;
    if (wait == null) {
      wait =
          PartitionWait.of(ProblemCode.UNREADABLE_RECORDS, failure.offset(), failure.reason(), at);
    }
  }

  void timePassed(long now) {
    isDelayed &= now - retryAt < 0;
  }

  void positionChanged(long offset) {
    if (wait != null && offset != wait.offset()) {
      wait = null;
    }
  }

  /** Whether the partition has to be paused. */
  public boolean isDelayed() {
    return isDelayed;
  }

  /** Why the partition cannot be fetched, or null. */
  PartitionWait waiting() {
    return wait;
  }
}
