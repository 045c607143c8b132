package io.hamstring.recovery.partition;

import io.hamstring.stage.Partition;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * Merges the partitions by the timestamps of their records, so that a backlog leaves the worker in
 * about the order in which it was produced. Used by the loop thread only.
 *
 * <p>Partitions wait for another partition that may have older records, but only briefly and only
 * once, so a blocked partition or wrong timestamps cannot stall the stage.
 */
final class TimestampOrder {

  private static final long MAX_WAIT = Duration.ofMillis(500).toNanos();

  /**
   * A partition whose records are always the newest still processes one record at this interval.
   */
  private static final long MAX_WITHOUT_TURN = Duration.ofSeconds(5).toNanos();

  /** A poll that returns fewer records indicates that there is no backlog. */
  private static final int RECORDS_OF_BACKLOG = 200;

  /**
   * A batch can overtake this many older records of each other partition, so that batches do not
   * become tiny.
   */
  private static final int MAX_PASSED_RECORDS = 50;

  private final Map<Partition, Progress> progress = new HashMap<>();

  /** A partition, and the largest batch that keeps the order. */
  record Turn(PartitionState partition, int size) {}

  private static final class Progress {

    /** The partition's end offset when its lag was last queried. */
    long end = -1;

    OptionalLong awaitedSince = OptionalLong.empty();
    OptionalLong passedOverSince = OptionalLong.empty();
  }

  void forget(Set<Partition> partitions) {
    progress.keySet().removeAll(partitions);
  }

  /**
   * Records which partitions have more to fetch. Querying the lag is costly, so it happens only
   * after a large poll.
   */
  void polled(
      int records, Collection<PartitionState> partitions, Function<Partition, OptionalLong> lag) {
    if (records < RECORDS_OF_BACKLOG || partitions.size() < 2) {
      return;
    }
    for (var each : partitions) {
      if (each.position() != null && !hasMoreToFetch(each)) {
        // The lag is unknown until the first response for the partition has arrived.
        progressOf(each).end = each.position().offset() + lag.apply(each.partition).orElse(1);
      }
    }
  }

  /** The partition with the oldest record; empty if none is due or an older record may follow. */
  Optional<Turn> next(
      Collection<PartitionState> partitions, Predicate<PartitionState> isDue, int size, long now) {
    PartitionState oldest = null;
    for (var each : partitions) {
      if (isDue.test(each)) {
        var known = progressOf(each);
        known.passedOverSince = OptionalLong.of(known.passedOverSince.orElse(now));
        if (now - known.passedOverSince.getAsLong() >= MAX_WITHOUT_TURN) {
          return Optional.of(turnOf(each, partitions, 1));
        }
        oldest = oldest == null || timeOf(each) < timeOf(oldest) ? each : oldest;
      }
    }
    return oldest == null || mustWait(timeOf(oldest), partitions, now)
        ? Optional.empty()
        : Optional.of(turnOf(oldest, partitions, size));
  }

  private boolean mustWait(long time, Collection<PartitionState> partitions, long now) {
    boolean mustWait = false;
    for (var each : partitions) {
      var known = progressOf(each);
      if (each.tableHold.holdsFirstRecord() && mayHaveOlder(each, time)) {
        // A lookup table delays all partitions alike, so this wait has no time limit.
        mustWait = true;
      } else if (mayHaveOlder(each, time)) {
        known.awaitedSince = OptionalLong.of(known.awaitedSince.orElse(now));
        mustWait |= now - known.awaitedSince.getAsLong() < MAX_WAIT;
      } else {
        known.awaitedSince = OptionalLong.empty();
      }
    }
    return mustWait;
  }

  private boolean mayHaveOlder(PartitionState partition, long time) {
    if (partition.waiting() != null || partition.failures().isRetrying()) {
      return false;
    }
    return partition.load().queued() > 0
        ? timeOf(partition) < time
        : !partition.isPaused() && hasMoreToFetch(partition);
  }

  private boolean hasMoreToFetch(PartitionState partition) {
    return partition.position() != null
        && partition.position().offset() < progressOf(partition).end;
  }

  private Turn turnOf(PartitionState chosen, Collection<PartitionState> partitions, int maxSize) {
    progressOf(chosen).passedOverSince = OptionalLong.empty();
    long limit = Long.MAX_VALUE;
    for (var each : partitions) {
      boolean isLong = each.load().queued() >= MAX_PASSED_RECORDS;
      // Ignore partitions with older records, because the wait for them has already expired.
      if (each != chosen
          && each.load().queued() > 0
          && (isLong || hasMoreToFetch(each))
          && each.canProcess()
          && timeOf(each) >= timeOf(chosen)) {
        int last = Math.min(each.load().queued(), MAX_PASSED_RECORDS) - 1;
        limit = Math.min(limit, each.load().queuedRecord(last).timestamp());
      }
    }
    int size = 1;
    while (size < Math.min(maxSize, chosen.load().queued())
        && chosen.load().queuedRecord(size).timestamp() <= limit) {
      size++;
    }
    return new Turn(chosen, size);
  }

  private Progress progressOf(PartitionState partition) {
    return progress.computeIfAbsent(partition.partition, absent -> new Progress());
  }

  private static long timeOf(PartitionState partition) {
    return partition.load().queuedRecord(0).timestamp();
  }
}
