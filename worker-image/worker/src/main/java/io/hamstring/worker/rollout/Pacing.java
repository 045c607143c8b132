package io.hamstring.worker.rollout;

import io.hamstring.contract.report.TimeReport;
import io.hamstring.contract.report.WorkerReport;
import io.hamstring.contract.report.WorkerReport.PartitionReport;
import io.hamstring.stage.Partition;
import java.util.Optional;

/** What a trial has to know about the pacing of a stage upstream of a {@code sort}. */
final class Pacing {

  private Pacing() {}

  /** Whether the partition's records wait for the stage's other partitions, not for the version. */
  static boolean isPaced(WorkerReport report, PartitionReport partition) {
    var time = report.extensions().time();
    return time != null
        && partition.waiting() == null
        && time.partitions().stream()
            .filter(TimeReport.PartitionTime::paced)
            .anyMatch(
                one ->
                    one.topic().equals(partition.topic())
                        && one.partition() == partition.partition());
  }

  /** The partition that the worker's paced partitions wait for; empty if none is paced. */
  static Optional<Partition> awaitedPartition(WorkerReport report) {
    return Optional.ofNullable(report.extensions().time())
        .filter(time -> time.partitions().stream().anyMatch(TimeReport.PartitionTime::paced))
        .map(TimeReport::own)
        .filter(own -> own.topic() != null)
        .map(own -> new Partition(own.topic(), own.partition()));
  }
}
