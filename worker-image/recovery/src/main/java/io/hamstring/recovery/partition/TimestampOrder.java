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
 * Orders the stage calls of a worker's partitions by record timestamp, so that a backlog is
 * processed in about the order in which it was produced. Used by the loop thread only.
 *
 * <p>If one partition may have older records that are not ready yet, the other partitions wait for
 * it. They wait for at most 500 ms, and not again until that partition has caught up. A blocked
 * partition or wrong timestamps therefore cannot stall the stage. Only the wait for records that
 * are held back for a lookup table has no time limit.
 */
final class TimestampOrder {

  private static final long MAX_WAIT = Duration.ofMillis(500).toNanos();

  /**
   * The longest time in nanoseconds that a ready partition has to wait. It then processes one
   * record, even if other partitions have older records.
   */
  private static final long MAX_WITHOUT_TURN = Duration.ofSeconds(5).toNanos();

  /**
   * A poll that returns at least this many records indicates a backlog. The partitions' lag is
   * queried only after such a poll.
   */
  private static final int RECORDS_OF_BACKLOG = 200;

  /**
   * How far a batch can deviate from timestamp order: it can overtake this many older records of
   * each other partition. Strict order would make the batches tiny.
   */
  private static final int MAX_PASSED_RECORDS = 50;

  private final Map<Partition, Progress> progress = new HashMap<>();

  /**
   * The partition to process next, and the number of records that its batch can contain while
   * staying in approximate timestamp order.
   */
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
      if (each.input.position() != null && !hasMoreToFetch(each)) {
        // The lag is unknown until the first fetch response for the partition arrives. Until then,
        // assume that there is one more record to fetch.
        progressOf(each).end = each.input.position().offset() + lag.apply(each.partition).orElse(1);
      }
    }
  }

  /**
   * Chooses the partition with the oldest queued record, among those that pass {@code isDue}. Empty
   * if no partition passes, or while the worker waits for a partition that may have older records.
   *
   * @param size the maximum number of records in the batch
   */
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
        // This partition may have older records, but they are held back for a lookup table. Wait
        // without a time limit, because a lookup table delays all partitions alike.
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
    if (partition.waits.waiting() != null
        || partition.failures().isRetrying()
        || partition.progress.isPaced()) {
      return false;
    }
    return partition.load().queued() > 0
        ? timeOf(partition) < time
        : !partition.input.isPaused() && hasMoreToFetch(partition);
  }

  private boolean hasMoreToFetch(PartitionState partition) {
    return partition.input.position() != null
        && partition.input.position().offset() < progressOf(partition).end;
  }

  private Turn turnOf(PartitionState chosen, Collection<PartitionState> partitions, int maxSize) {
    progressOf(chosen).passedOverSince = OptionalLong.empty();
    long limit = Long.MAX_VALUE;
    for (var each : partitions) {
      boolean isLong = each.load().queued() >= MAX_PASSED_RECORDS;
      // End the batch before it overtakes too many records of another partition. Ignore partitions
      // with an older first record than the chosen partition's. The chosen partition goes ahead of
      // them only after a time limit has expired.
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
    return progress.computeIfAbsent(partition.partition, _ -> new Progress());
  }

  private static long timeOf(PartitionState partition) {
    return partition.load().queuedRecord(0).timestamp();
  }
}
