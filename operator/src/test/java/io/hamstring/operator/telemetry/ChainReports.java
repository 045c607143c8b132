package io.hamstring.operator.telemetry;

import static io.hamstring.operator.telemetry.StageObservations.T0;

import io.hamstring.contract.report.TimeReport;
import io.hamstring.contract.report.TimeReport.Awaited;
import io.hamstring.contract.report.TimeReport.PartitionTime;
import io.hamstring.contract.report.TimeReport.StageTime;
import io.hamstring.contract.report.WorkerReport;
import io.hamstring.operator.telemetry.StageObservations.Report;
import java.util.List;

/** Adds the event time of partitions of the topic {@code in} to a worker's report. */
public final class ChainReports {

  private ChainReports() {}

  /** A worker upstream of a sort, which reports these partitions as paced. */
  public static WorkerReport paced(Report worker, Integer... partitions) {
    var times =
        List.of(partitions).stream()
            .map(
                n ->
                    new PartitionTime(
                        "in", n, T0, T0, T0, false, Awaited.OTHER_PARTITIONS, 0, null))
            .toList();
    return with(worker, new TimeReport(times, new StageTime(null, T0, "in", 0, null), null, 0));
  }

  /** A worker of a sort, which buffers records of partition 0. */
  public static WorkerReport buffering(Report worker, boolean areDue) {
    var time = new PartitionTime("in", 0, T0, T0, null, areDue, Awaited.UPSTREAM, 9, null);
    return with(worker, new TimeReport(List.of(time), null, null, 0));
  }

  public static WorkerReport with(Report worker, TimeReport time) {
    var report = worker.report();
    return report.with(report.extensions().withTime(time));
  }
}
