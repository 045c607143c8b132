package io.hamstring.operator.symptom;

import io.hamstring.contract.report.TimeReport.PartitionTime;
import io.hamstring.operator.telemetry.Partition;
import io.hamstring.operator.telemetry.PublishedTime;
import io.hamstring.operator.telemetry.TimeReports;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * When each partition of a stage in a sorted chain last moved towards a later event time, and when
 * it was last paced. Immutable, and not persisted.
 *
 * @param stoppedAt the latest poll at which the stage was meant to have no workers
 */
public record TimeHistory(Map<Partition, Movement> partitions, Instant stoppedAt) {

  public static final TimeHistory EMPTY = new TimeHistory(Map.of(), Instant.MIN);

  /**
   * @param workLeft see {@link TimeReports#workLeft}
   * @param at the latest poll that showed a movement, or else the partition's first poll
   * @param wasSeen whether any poll has shown a movement
   */
  record Movement(
      Optional<Instant> time,
      long offset,
      long workLeft,
      Instant at,
      boolean wasSeen,
      Instant pacedAt) {}

  /** Adds a poll. Adding the same poll again changes nothing. */
  public TimeHistory plus(PublishedTime published, boolean isStopped) {
    var poll = published.poll();
    var stopped = isStopped ? poll.at() : stoppedAt;
    if (!published.isComplete()) {
      return new TimeHistory(partitions, stopped);
    }
    var reports = TimeReports.in(poll);
    var reported = reports.byPartition();
    var paced = reports.paced();
    var untimed = ownedWithoutTime(published);
    var next = new HashMap<Partition, Movement>();
    for (var partition : published.partitions()) {
      var before = partitions.get(partition);
      var report = Optional.ofNullable(reported.get(partition));
      var time = published.of(partition);
      long offset = poll.partitions().get(partition).committed().value();
      long workLeft = report.map(TimeReports::workLeft).orElse(Long.MIN_VALUE);
      // On a backlog, time advances only after a block of records, so each commit is a movement.
      // Commits do not help if the worker publishes no time, or if due records are not written.
      boolean hasMoved =
          before != null
              && (time.isPresent() && !time.equals(before.time)
                  || (report.filter(PartitionTime::hasDueWork).isPresent()
                      ? workLeft < before.workLeft
                      : offset != before.offset && !untimed.contains(partition)));
      next.put(
          partition,
          new Movement(
              time,
              offset,
              workLeft,
              before == null || hasMoved ? poll.at() : before.at,
              hasMoved || before != null && before.wasSeen,
              paced.contains(partition)
                  ? poll.at()
                  : before == null ? Instant.MIN : before.pacedAt));
    }
    return new TimeHistory(Map.copyOf(next), stopped);
  }

  private static Set<Partition> ownedWithoutTime(PublishedTime published) {
    return published.poll().workers().stream()
        .filter(worker -> worker.report() != null && worker.extensions().time() == null)
        .flatMap(worker -> worker.report().partitions().stream())
        .map(Partition::of)
        .collect(Collectors.toSet());
  }

  boolean wasPacedAfter(Partition partition, Instant moment) {
    return partitions.containsKey(partition) && partitions.get(partition).pacedAt.isAfter(moment);
  }
}
