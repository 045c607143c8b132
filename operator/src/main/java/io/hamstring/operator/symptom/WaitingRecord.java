package io.hamstring.operator.symptom;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.hamstring.contract.report.WorkerReport.PartitionReport;
import java.util.List;
import java.util.stream.Stream;

/** A record that blocks a partition. It is stored as JSON in {@code status.memory}. */
public record WaitingRecord(
    @JsonProperty(required = true) String topic, int partition, long offset) {

  /**
   * The records that block these partitions. Records before the committed offset are omitted,
   * because no commit would show that the stage has moved past them.
   */
  static List<WaitingRecord> in(Stream<PartitionReport> waiting) {
    return waiting
        .filter(partition -> partition.waiting().offset() >= Math.max(0, partition.committed()))
        .map(
            partition ->
                new WaitingRecord(
                    partition.topic(), partition.partition(), partition.waiting().offset()))
        .toList();
  }

  boolean isIn(PartitionReport report) {
    return topic.equals(report.topic()) && partition == report.partition();
  }
}
