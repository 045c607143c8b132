package io.hamstring.recovery.loop;

import io.hamstring.recovery.client.MemoryBudget;
import io.hamstring.recovery.client.PollResult;
import io.hamstring.recovery.partition.AssignedPartitions;
import java.time.Duration;

/**
 * Decides how long a busy worker can delay its next poll. Polling later leaves records in the
 * consumer's unparsed fetch responses, where they cause less garbage collection than in the
 * worker's queues. Used by the loop thread only.
 */
final class ReadAhead {

  /**
   * The polls that drain one full fetch response are spread over this time. The consumer fetches
   * again only after the response is drained, so a new record in a low-traffic partition can wait
   * this long.
   */
  static final Duration TIME_PER_RESPONSE = Duration.ofMillis(100);

  /**
   * Polls are delayed only if at least this many bytes are queued. The value is approximately one
   * partition's share of a fetch response.
   */
  private static final long ENOUGH_BYTES = 256 << 10;

  private static final long PLENTY_BYTES_PER_THREAD = 512 << 10;

  /** The queued batches per thread that keep every thread busy until the next poll. */
  private static final int PLENTY_BATCHES_PER_THREAD = 4;

  /**
   * With this many queued bytes per thread, the stage has enough input until the next poll, even if
   * its batches are large or still growing.
   */
  private static final long MAX_BYTES_PER_THREAD = 2 << 20;

  private final AssignedPartitions partitions;
  private final long responseBytes;
  private long polledBytes;

  ReadAhead(AssignedPartitions partitions, MemoryBudget budget) {
    this.partitions = partitions;
    this.responseBytes = budget.response();
  }

  void polled(PollResult result) {
    polledBytes = 0;
    for (var records : result.records().values()) {
      for (var record : records) {
        polledBytes += record.size();
      }
    }
  }

  /** The time between two polls; zero if the stage could run out of records. */
  long pollIntervalNanos() {
    long queued = 0;
    long unpaused = 0;
    long batches = 0;
    for (var partition : partitions.all()) {
      long bytes = partition.canProcess() ? partition.load().backlogBytes() : 0;
      queued += bytes;
      if (bytes > 0 && !partition.input.isPaused()) {
        unpaused += bytes;
        batches += partition.load().backlog() / partitions.settings.batchSize();
      }
    }
    long shortest = queued < ENOUGH_BYTES ? 0 : Poller.BUSY_POLL.toNanos();
    var settings = partitions.settings;
    boolean hasPlentyBatches =
        !settings.growsBatches() && batches >= PLENTY_BATCHES_PER_THREAD * settings.threads();
    long plenty = hasPlentyBatches ? PLENTY_BYTES_PER_THREAD : MAX_BYTES_PER_THREAD;
    if (unpaused < plenty * settings.threads()) {
      return shortest;
    }
    long share = TIME_PER_RESPONSE.toNanos() * Math.min(polledBytes, responseBytes) / responseBytes;
    return Math.max(shortest, share);
  }
}
