package io.hamstring.cli.audit;

import io.hamstring.cli.watch.RunStart;
import java.util.Map;
import org.apache.kafka.common.TopicPartition;

/**
 * Selects the records that an audit checks.
 *
 * <p>On the user's own Kafka cluster, other programs may write to the same topics. The audit then
 * checks only the offsets that each stage has consumed during the run. Output records without
 * Hamstring's headers are ignored. Every consumed input record must still have a result, or it
 * counts as lost.
 *
 * @param start the offsets at which the run began
 * @param committed the committed offsets of each stage after its workers have stopped; null if only
 *     this run uses the topics, in which case all records are checked
 */
public record AuditScope(RunStart start, Map<String, Map<TopicPartition, Long>> committed) {

  /** All records of all topics. */
  public static final AuditScope EVERYTHING = new AuditScope(RunStart.EMPTY, null);

  /** Whether other programs may have written to the topics too. */
  boolean isShared() {
    return committed != null;
  }

  /** Whether the stage has consumed this offset during the run. */
  boolean wasConsumed(String stage, TopicPartition partition, long offset) {
    return !isShared()
        || offset >= start.position(stage, partition)
            && offset < committed.getOrDefault(stage, Map.of()).getOrDefault(partition, 0L);
  }
}
