package io.hamstring.operator.telemetry;

import java.time.Instant;
import java.util.List;

/**
 * Kafka has lost a part of what a stage had done.
 *
 * @param falls empty if the former offsets are unknown
 * @param formerClusterId the cluster that had those offsets
 * @param isUntouched whether no worker has run since, and nobody has set the offsets
 */
public record HistoryLoss(
    Kind kind,
    List<Fall> falls,
    String formerClusterId,
    String clusterId,
    Instant at,
    boolean isUntouched) {

  /** What has shown the loss. */
  public enum Kind {
    /** Another cluster answers at the same address, and lacks the group's offsets. */
    CLUSTER_REPLACED,
    /** A log ends before the offset that the stage had reached in it. */
    LOG_TRUNCATED,
    /** An offset that a worker has committed is lower than before. */
    OFFSETS_WENT_BACK
  }

  /**
   * @param place a partition, or the words for all partitions together
   * @param found the end of the log, or the committed offset; negative if there is none
   */
  public record Fall(String place, long former, long found) {}

  HistoryLoss touched() {
    return new HistoryLoss(kind, falls, formerClusterId, clusterId, at, false);
  }
}
