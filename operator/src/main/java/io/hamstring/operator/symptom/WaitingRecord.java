package io.hamstring.operator.symptom;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.hamstring.contract.report.WorkerReport.PartitionReport;
import java.util.List;
import java.util.stream.Stream;

/** A record at which a partition waits. Its JSON is part of {@code status.memory}. */
public record WaitingRecord(
    @JsonProperty(required = true) String topic, int partition, long offset) {

  /**
   * The records at which these partitions wait. It leaves out those before the committed offset,
   * because no commit would show that they have passed.
   */
  static List<WaitingRecord> in(Stream<PartitionReport> waiting) {
    return waiting
        .filter(one -> one.waiting().offset() >= Math.max(0, one.committed()))
        .map(one -> new WaitingRecord(one.topic(), one.partition(), one.waiting().offset()))
        .toList();
  }

  boolean isIn(PartitionReport report) {
    return topic.equals(report.topic()) && partition == report.partition();
  }
}
