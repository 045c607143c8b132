package io.hamstring.recovery.lookup;

import io.hamstring.recovery.client.PollResult;
import io.hamstring.recovery.context.LoopContext;
import io.hamstring.recovery.partition.AssignedPartitions;
import io.hamstring.recovery.partition.PartitionState;
import io.hamstring.recovery.plan.Moment;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/**
 * Holds input records back from the stage until the lookup tables are up to date for the poll that
 * returned them. Records are released by poll number rather than by offset, because after a log
 * truncation the same offset can belong to a newer record. Used by the loop thread only.
 */
final class HeldInput {

  private final AssignedPartitions partitions;
  private final LoopContext context;

  /** The unreleased polls of each partition, oldest first. Their offsets increase. */
  private final Map<PartitionState, ArrayDeque<Fetch>> held = new LinkedHashMap<>();

  private long latestPoll;

  private record Fetch(long poll, long firstOffset, Moment at) {}

  HeldInput(AssignedPartitions partitions, LoopContext context) {
    this.partitions = partitions;
    this.context = context;
  }

  /** The number of the latest poll that returned records; 0 before the first one. */
  long latestPoll() {
    return latestPoll;
  }

  void polled(PollResult result) {
    if (result.records().values().stream().allMatch(records -> records.isEmpty())) {
      return;
    }
    latestPoll++;
    var now = context.moment();
    result
        .records()
        .forEach(
            (name, records) ->
                partitions
                    .find(name)
                    .filter(_ -> !records.isEmpty())
                    .ifPresent(partition -> hold(partition, records.getFirst().offset(), now)));
  }

  private void hold(PartitionState partition, long firstOffset, Moment now) {
    var fetches = held.computeIfAbsent(partition, _ -> new ArrayDeque<>());
    while (!fetches.isEmpty() && fetches.getLast().firstOffset() >= firstOffset) {
      fetches.removeLast();
    }
    fetches.add(new Fetch(latestPoll, firstOffset, now));
    partition.tableHold.holdFrom(firstOffset);
  }

  /** Holds back all unprocessed records, as if a new poll had just returned them. */
  void holdAgain() {
    latestPoll++;
    var now = context.moment();
    partitions.all().stream()
        .filter(partition -> partition.load().queued() > 0)
        .forEach(partition -> hold(partition, Long.MIN_VALUE, now));
  }

  boolean hasUnprocessedRecords() {
    return partitions.all().stream().anyMatch(partition -> partition.load().queued() > 0);
  }

  /**
   * Releases the records of all polls up to and including the number {@code poll}. A negative
   * number holds all records back.
   */
  void release(long poll) {
    held.keySet().removeIf(state -> partitions.find(state.partition, state.epoch).isEmpty());
    held.forEach(
        (partition, fetches) -> {
          while (!fetches.isEmpty() && fetches.getFirst().poll() <= poll) {
            fetches.removeFirst();
          }
          long end = fetches.isEmpty() ? Long.MAX_VALUE : fetches.getFirst().firstOffset();
          partition.tableHold.admitBefore(poll < 0 ? Long.MIN_VALUE : end);
        });
  }

  /**
   * When the oldest held record from a poll with a number above {@code poll} was fetched. Empty if
   * there is no such record.
   */
  Optional<Moment> oldestAfter(long poll) {
    return firstFetchAfter(poll).map(Fetch::at);
  }

  /** The number of the oldest poll above {@code poll} that has held records. */
  Optional<Long> oldestPollAfter(long poll) {
    return firstFetchAfter(poll).map(Fetch::poll);
  }

  private Optional<Fetch> firstFetchAfter(long poll) {
    return held.values().stream()
        .flatMap(fetches -> fetches.stream().filter(fetch -> fetch.poll() > poll).limit(1))
        .min(Comparator.comparingLong(Fetch::poll));
  }
}
