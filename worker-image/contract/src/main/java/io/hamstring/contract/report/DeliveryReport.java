package io.hamstring.contract.report;

import java.time.Instant;
import java.util.List;

/**
 * The latest comparison of a worker's committed offsets with those that its stage has stored in a
 * database.
 *
 * @param at when the comparison began
 */
public record DeliveryReport(Instant at, List<Checked> partitions) {

  /** Replaces a missing list with an empty one. */
  public DeliveryReport {
    partitions = partitions == null ? List.of() : List.copyOf(partitions);
  }

  /**
   * The result for one partition.
   *
   * @param isBehind whether the database lacks delivered records
   * @param resumeOffset the first missing offset; null if none is missing or the offset is unknown
   */
  public record Checked(String topic, int partition, boolean isBehind, Long resumeOffset) {}
}
