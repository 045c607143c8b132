package io.hamstring.contract.report;

import io.hamstring.contract.DurationFormat;
import io.hamstring.contract.report.WorkerReport.PartitionReport;
import java.time.Duration;
import java.util.Optional;

/**
 * The record on which a canary trial failed.
 *
 * @param partition in the form {@code <topic>-<number>}
 */
public record FailedRecord(String partition, long offset) {

  /** The record that blocks the partition, or else its first uncommitted record. */
  public static FailedRecord nextIn(PartitionReport partition) {
    return new FailedRecord(
        nameOf(partition),
        partition.waiting() == null ? partition.committed() : partition.waiting().offset());
  }

  /**
   * Formats the failure message of a canary trial in which this record was rejected or caused
   * {@code error}.
   */
  public String describeError(String error) {
    return "fails at offset %s of %s: %s".formatted(offset, partition, error);
  }

  /**
   * Formats the failure message of a canary trial that committed no record within {@code limit}.
   * The message names the record that the stage is {@code stuck} on, if any.
   */
  public static String describeTimeout(Duration limit, Optional<FailedRecord> stuck) {
    return "has committed no record within "
        + DurationFormat.format(limit)
        + stuck
            .map(record -> " at offset %s of %s".formatted(record.offset, record.partition))
            .orElse("");
  }

  /** Whether the report shows a committed offset past this record. */
  public boolean isCommittedIn(PartitionReport report) {
    return nameOf(report).equals(partition) && report.committed() > offset;
  }

  private static String nameOf(PartitionReport partition) {
    return partition.topic() + "-" + partition.partition();
  }
}
