package io.hamstring.operator.fencing;

import io.hamstring.contract.report.TimeReport;
import io.hamstring.contract.report.WorkerReport;
import io.hamstring.operator.telemetry.Partition;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Decides in which partitions a suspected worker would commit if it were running.
 *
 * <p>In a sorted chain, the lag does not tell: a paced partition has lag but must not commit, and
 * one without lag must still publish its time and write the records that fall due. The published
 * times show both, whereas the worker's last report is outdated.
 *
 * @param own the worker's partitions
 */
record PendingWork(StageSnapshot snapshot, String pod, Set<Partition> own, GroupProgress progress) {

  Set<Partition> partitions() {
    return own.stream()
        .filter(partition -> hasLag(partition) || hadDueWork(partition) || holdsTimeBack(partition))
        .filter(partition -> !wasBlocked(partition) && !mayBePaced(partition))
        .collect(Collectors.toSet());
  }

  private boolean hasLag(Partition partition) {
    var offsets = progress.offsets().get(partition);
    return offsets.lastStable() > Math.max(offsets.committed(), snapshot.logStartOf(partition));
  }

  private boolean wasBlocked(Partition partition) {
    return snapshot.lastReportOf(pod).stream()
        .flatMap(report -> report.partitions().stream())
        .anyMatch(report -> report.waiting() != null && Partition.of(report).equals(partition));
  }

  private boolean hadDueWork(Partition partition) {
    return lastTimeReport().stream()
        .flatMap(report -> report.partitions().stream())
        .filter(TimeReport.PartitionTime::hasDueWork)
        .anyMatch(time -> new Partition(time.topic(), time.partition()).equals(partition));
  }

  /** Whether all other workers have published a later time. An open transaction explains that. */
  private boolean holdsTimeBack(Partition partition) {
    var time = progress.times().get(partition);
    var others = lowestTimeOf(other -> !own.contains(other));
    return time != null
        && others.isPresent()
        && time < others.getAsLong()
        && Stream.ofNullable(snapshot.observation().partitions().get(partition))
            .allMatch(polled -> polled.blockedByTransaction().toOptional().orElse(0) == 0);
  }

  private boolean mayBePaced(Partition partition) {
    var time = progress.times().get(partition);
    return time != null
        && lastTimeReport().filter(report -> report.own() != null).isPresent()
        && time > lowestTimeOf(other -> !other.equals(partition)).orElse(Long.MAX_VALUE);
  }

  /** A partition without a published time counts as the lowest. */
  private OptionalLong lowestTimeOf(Predicate<Partition> included) {
    return snapshot.observation().partitions().keySet().stream()
        .filter(included)
        .mapToLong(partition -> progress.times().getOrDefault(partition, Long.MIN_VALUE))
        .min();
  }

  private Optional<TimeReport> lastTimeReport() {
    return snapshot.lastReportOf(pod).map(WorkerReport::extensions).map(parts -> parts.time());
  }
}
