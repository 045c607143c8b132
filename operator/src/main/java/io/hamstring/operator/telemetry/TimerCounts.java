package io.hamstring.operator.telemetry;

import io.hamstring.contract.report.TimeReport;
import java.util.Optional;

/**
 * The timers of all partitions of a stage.
 *
 * @param overdue the pending timers that are due in event time
 */
public record TimerCounts(long pending, long overdue) {

  /** Empty if the stage has no timers, or if no worker reports the timers of some partition. */
  public static Optional<TimerCounts> in(StageObservation stage) {
    var reported = TimeReports.in(stage).byPartition();
    var timers =
        stage.partitions().keySet().stream()
            .map(reported::get)
            .filter(report -> report != null && report.timers() != null)
            .map(TimeReport.PartitionTime::timers)
            .toList();
    return timers.isEmpty() || timers.size() < stage.partitions().size()
        ? Optional.empty()
        : Optional.of(
            new TimerCounts(
                timers.stream().mapToLong(TimeReport.Timers::pending).sum(),
                timers.stream().mapToLong(TimeReport.Timers::overdue).sum()));
  }
}
