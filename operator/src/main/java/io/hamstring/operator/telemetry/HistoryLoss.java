package io.hamstring.operator.telemetry;

import java.time.Instant;
import java.util.List;

/**
 * Evidence that Kafka has lost part of a stage's progress.
 *
 * @param falls the offsets that went back or are missing; empty if the former offsets are unknown
 * @param formerClusterId the cluster that had those offsets
 * @param isUntouched whether no worker has run and no one has set the offsets since the loss
 */
public record HistoryLoss(
    Kind kind,
    List<Fall> falls,
    String formerClusterId,
    String clusterId,
    Instant at,
    boolean isUntouched) {

  /** How the loss was detected. */
  public enum Kind {
    /** A different cluster responds at the same address, and lacks the group's offsets. */
    CLUSTER_REPLACED,
    /** A log ends before the offset that the stage had reached in it. */
    LOG_TRUNCATED,
    /** An offset that a worker has committed is lower than before. */
    OFFSETS_WENT_BACK
  }

  /**
   * An offset that is lower than before, or missing.
   *
   * @param place the partition name, or a phrase that stands for all partitions together
   * @param found the log end offset or the committed offset; negative if there is none
   */
  public record Fall(String place, long former, long found) {}

  HistoryLoss touched() {
    return new HistoryLoss(kind, falls, formerClusterId, clusterId, at, false);
  }
}
