package io.hamstring.operator.symptom;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.hamstring.contract.report.ProblemCode;
import io.hamstring.contract.report.ReportedProblem;
import io.hamstring.contract.report.WorkerReport.PartitionReport;
import io.hamstring.operator.telemetry.Partition;
import java.util.List;
import java.util.stream.Stream;

/**
 * A record that blocks a partition. It is stored as JSON in {@code status.memory}.
 *
 * @param committed the committed offset while the record blocked the partition; 0 or less if
 *     unknown
 */
public record WaitingRecord(
    @JsonProperty(required = true) String topic, int partition, long offset, long committed) {

  /**
   * The records that block these partitions. A record counts as passed once the committed offset
   * moves beyond it. That test cannot work for a record that is already before the committed
   * offset, so such records are omitted. So are timers, and the due records in a sort's buffer.
   */
  static List<WaitingRecord> in(Stream<ReportedProblem> waits) {
    return waits
        .filter(
            wait ->
                !wait.is(
                    ProblemCode.DUE_WORK_FAILED,
                    ProblemCode.TIMER_FAILED,
                    ProblemCode.TIMERS_UNSUPPORTED))
        .map(ReportedProblem::partition)
        .filter(partition -> partition.waiting().offset() >= Math.max(0, partition.committed()))
        .map(
            partition ->
                new WaitingRecord(
                    partition.topic(),
                    partition.partition(),
                    partition.waiting().offset(),
                    partition.committed()))
        .toList();
  }

  Partition topicPartition() {
    return new Partition(topic, partition);
  }

  boolean isIn(PartitionReport report) {
    return topic.equals(report.topic()) && partition == report.partition();
  }
}
