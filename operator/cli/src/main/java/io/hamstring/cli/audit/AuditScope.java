package io.hamstring.cli.audit;

import io.hamstring.cli.watch.RunStart;
import java.util.Map;
import org.apache.kafka.common.TopicPartition;

/**
 * The records that an audit covers.
 *
 * <p>On the user's Kafka, these are the offsets that each stage has consumed during the run.
 * Outputs without our headers are ignored, but a missing result still counts as lost.
 *
 * @param committed the offsets of each stage after its workers have stopped; null if the run is the
 *     only user of its topics, so that all of their records count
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
