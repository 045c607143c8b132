package io.hamstring.recovery.lookup;

import io.hamstring.recovery.client.ConsumerClient;
import io.hamstring.recovery.client.PollResult;
import io.hamstring.recovery.client.Position;
import io.hamstring.recovery.context.LoopContext;
import io.hamstring.recovery.partition.AssignedPartitions;
import io.hamstring.recovery.partition.PartitionState;
import io.hamstring.recovery.plan.Moment;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/**
 * Holds input records back from the stage until the lookup tables are up to date for the poll that
 * returned them. Records are released by poll number rather than by offset, because after a log
 * truncation the same offset can belong to a newer record. Used by the loop thread only.
 *
 * <p>Input that does not fit in memory can wait in Kafka instead, see {@link #holdUnfetched}.
 */
final class HeldInput {

  private final AssignedPartitions partitions;
  private final LoopContext context;

  /** The unreleased polls of each partition, oldest first. Their offsets increase. */
  private final Map<PartitionState, ArrayDeque<Fetch>> held = new LinkedHashMap<>();

  private final Map<PartitionState, Unfetched> unfetched = new HashMap<>();

  private long latestPoll;
  private long releasedPoll = -1;

  private record Fetch(long poll, long firstOffset, Moment at) {}

  /** The records from {@code next} until {@code end}, which were written before {@code poll}. */
  private record Unfetched(long poll, Position next, long end) {

    /**
     * Returns the rest after some records were fetched, or null if any of them can be newer. After
     * a truncation, newer records have another leader epoch, or begin before {@code next}.
     */
    Unfetched after(long firstOffset, Position position) {
      boolean containsAll =
          position != null
              && firstOffset >= next.offset()
              && position.offset() <= end
              && position.leaderEpoch() == next.leaderEpoch();
      return containsAll ? new Unfetched(poll, position, end) : null;
    }
  }

  HeldInput(AssignedPartitions partitions, LoopContext context) {
    this.partitions = partitions;
    this.context = context;
  }

  /** The number of the latest poll that returned records; 0 before the first one. */
  long latestPoll() {
    return latestPoll;
  }

  /** The argument of the latest {@link #release}; negative before the first one. */
  long releasedPoll() {
    return releasedPoll;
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
                    .ifPresent(partition -> fetched(partition, records.getFirst().offset(), now)));
  }

  private void fetched(PartitionState partition, long firstOffset, Moment now) {
    var known =
        unfetched.computeIfPresent(
            partition, (_, rest) -> rest.after(firstOffset, partition.input.position()));
    if (known == null) {
      hold(partition, latestPoll, firstOffset, now);
    } else if (known.poll() > releasedPoll) {
      hold(partition, known.poll(), firstOffset, now);
    }
  }

  /**
   * Treats the records that follow a partition's held records in Kafka as if a new poll had just
   * returned them. They then wait together with the held ones, instead of starting a wait of their
   * own when they are fetched, which would limit the throughput to one queue per wait.
   */
  void holdUnfetched(PartitionState partition, ConsumerClient consumer) {
    var next = partition.input.position();
    var fetches = held.get(partition);
    var known = unfetched.get(partition);
    if (fetches == null
        || fetches.isEmpty()
        || next == null
        || next.leaderEpoch() < 0
        || (known != null && known.end() > next.offset())) {
      return;
    }
    long end = consumer.knownEnd(partition.partition).orElse(0);
    if (end > next.offset()) {
      unfetched.put(partition, new Unfetched(++latestPoll, next, end));
    }
  }

  /** Makes all records that are not fetched yet wait for a check that follows their poll. */
  void forgetUnfetched() {
    unfetched.clear();
  }

  private void hold(PartitionState partition, long poll, long firstOffset, Moment now) {
    var fetches = held.computeIfAbsent(partition, _ -> new ArrayDeque<>());
    while (!fetches.isEmpty() && fetches.getLast().firstOffset() >= firstOffset) {
      fetches.removeLast();
    }
    fetches.add(new Fetch(poll, firstOffset, now));
    partition.tableHold.holdFrom(firstOffset);
  }

  /** Holds back all unprocessed records, as if a new poll had just returned them. */
  void holdAgain() {
    forgetUnfetched();
    latestPoll++;
    var now = context.moment();
    partitions.all().stream()
        .filter(partition -> partition.load().queued() > 0)
        .forEach(partition -> hold(partition, latestPoll, Long.MIN_VALUE, now));
  }

  boolean hasUnprocessedRecords() {
    return partitions.all().stream().anyMatch(partition -> partition.load().queued() > 0);
  }

  /**
   * Releases the records of all polls up to and including the number {@code poll}. A negative
   * number holds all records back.
   */
  void release(long poll) {
    releasedPoll = poll;
    held.keySet().removeIf(state -> partitions.find(state.partition, state.epoch).isEmpty());
    unfetched.keySet().retainAll(held.keySet());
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
