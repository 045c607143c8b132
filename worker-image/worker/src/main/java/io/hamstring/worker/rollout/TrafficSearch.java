package io.hamstring.worker.rollout;

import io.hamstring.contract.report.WorkerReport;
import io.hamstring.kafka.membership.PartitionHandover.Offsets;
import io.hamstring.stage.Partition;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * Finds a partition with traffic for a worker that has no records during its canary trial. It
 * samples the offsets of the whole group. Either the stage has no traffic at all, or the worker
 * must take over a busy partition from another member.
 *
 * <p>A partition is busy if its offsets change. A slow stage's offsets rarely change. If no
 * partition is busy, a partition with a backlog therefore counts as busy until the commit timeout
 * has passed. If the worker's own records are paced, only the partition that they wait for counts,
 * because the version may be the fix for that partition.
 */
final class TrafficSearch {

  /**
   * The interval between samples of the group's offsets. If nothing changes for this long, the
   * partitions without a backlog count as quiet. It is longer than the heartbeat interval, within
   * which a new member receives its partitions.
   */
  private static final Duration QUIET_TIME = Duration.ofSeconds(7);

  /**
   * How many times the worker takes over a partition before it slows down to one handover per
   * {@link #SLOW_HANDOVER_DELAY}. Several handovers can be required, because the assignor may give
   * the partition to another member.
   */
  private static final int QUICK_HANDOVERS = 4;

  private static final Duration SLOW_HANDOVER_DELAY = Duration.ofMinutes(10);

  private final Supplier<Optional<Map<Partition, Offsets>>> activity;

  private Map<Partition, Offsets> earlier;
  private Duration earlierAt = Duration.ZERO;
  private Duration busySince;
  private Duration stalledSince;
  private boolean awaitsCommit;
  private int handovers;
  private boolean hasNoAnswer;
  private boolean hasGivenUp;

  TrafficSearch(Supplier<Optional<Map<Partition, Offsets>>> activity) {
    this.activity = activity;
  }

  /**
   * Whether the stage has no traffic, or the assignor keeps all busy partitions away from this
   * worker.
   */
  boolean hasGivenUp() {
    return hasGivenUp;
  }

  /** Pauses the search, for example because the worker has records or is not in its group. */
  void interrupt() {
    earlier = null;
    busySince = null;
  }

  void startAgain() {
    interrupt();
    handovers = 0;
    awaitsCommit = false;
  }

  /**
   * Returns the partition that the worker should take from its owner now.
   *
   * @param hasOwnTraffic whether the worker's own partitions have had records recently
   * @param commitTimeout how long a backlog counts as traffic while no offset changes
   */
  Optional<Partition> update(
      WorkerReport report, boolean hasOwnTraffic, Duration commitTimeout, Duration now) {
    if (now.minus(earlierAt).compareTo(QUIET_TIME) < 0 && (earlier != null || hasNoAnswer)) {
      return Optional.empty();
    }
    var before = earlier;
    var since = earlierAt;
    earlier = activity.get().orElse(null);
    earlierAt = now;
    hasNoAnswer = earlier == null;
    if (before == null || earlier == null) {
      stalledSince = now;
      return Optional.empty();
    }
    var awaited = Pacing.awaitedPartition(report);
    var busy =
        unblocked(
            report,
            partition ->
                awaited
                    .map(partition::equals)
                    .orElseGet(() -> !earlier.get(partition).equals(before.get(partition))));
    if (!busy.isEmpty()) {
      stalledSince = now;
      awaitsCommit = false;
    } else if (now.minus(stalledSince).compareTo(commitTimeout) < 0) {
      busy = unblocked(report, partition -> earlier.get(partition).hasBacklog());
    }
    if (busy.isEmpty()) {
      hasGivenUp = true;
      busySince = null;
      return Optional.empty();
    }
    busySince = busySince == null ? since : busySince;
    var own = partitionsOf(report.partitions());
    // Request no handover if this worker already has traffic. Also request none until an offset has
    // changed since the last handover, because each handover aborts the owner's transaction.
    if (awaitsCommit || hasOwnTraffic || busy.stream().anyMatch(own::contains)) {
      return Optional.empty();
    }
    return handover(busy.getFirst(), own.isEmpty(), now);
  }

  /**
   * Returns the busy partition if a handover is due. A worker that already has partitions waits
   * longer, because they may still receive records.
   */
  private Optional<Partition> handover(Partition busy, boolean hasNoPartitions, Duration now) {
    var delay = hasNoPartitions && handovers == 0 ? QUIET_TIME : QUIET_TIME.multipliedBy(2);
    if (handovers >= QUICK_HANDOVERS) {
      hasGivenUp = true;
      delay = SLOW_HANDOVER_DELAY;
    }
    if (now.minus(busySince).compareTo(delay) < 0) {
      return Optional.empty();
    }
    handovers++;
    busySince = now;
    stalledSince = now;
    awaitsCommit = true;
    return Optional.of(busy);
  }

  /**
   * The group's partitions that match the predicate, except those that are blocked in this worker.
   */
  private List<Partition> unblocked(WorkerReport report, Predicate<Partition> matches) {
    var waiting =
        partitionsOf(
            report.partitions().stream().filter(partition -> partition.waiting() != null).toList());
    return earlier.keySet().stream()
        .filter(matches)
        .filter(partition -> !waiting.contains(partition))
        .sorted()
        .toList();
  }

  private static List<Partition> partitionsOf(List<WorkerReport.PartitionReport> reports) {
    return reports.stream()
        .map(partition -> new Partition(partition.topic(), partition.partition()))
        .toList();
  }
}
