package io.hamstring.kafka.consumer;

import io.hamstring.kafka.common.KafkaErrorClassifier;
import io.hamstring.kafka.common.KafkaTypeConverter;
import io.hamstring.recovery.client.FetchFailure;
import io.hamstring.recovery.client.PollResult;
import io.hamstring.stage.Partition;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;

/**
 * Handles records that the Kafka consumer cannot read although they may be intact, for example
 * because a compression library fails to load. Not thread-safe.
 *
 * <p>The consumer fails on every poll until it drops the fetched records, and it drops them only
 * when it reads from another offset. This class therefore seeks the partition forward by one
 * offset, discards the partition's result in the next poll, and seeks back.
 */
final class FailedFetches {

  private final Consumer<byte[], byte[]> consumer;
  private final PausedPartitions pausedPartitions;
  private final Map<TopicPartition, FetchFailure> moved = new HashMap<>();
  private TopicPartition movedInThisPoll;

  FailedFetches(Consumer<byte[], byte[]> consumer, PausedPartitions pausedPartitions) {
    this.consumer = consumer;
    this.pausedPartitions = pausedPartitions;
  }

  /**
   * Whether the failure belongs to a partition that {@link #handle} has temporarily moved forward.
   * That partition's poll result is discarded.
   */
  boolean isMoved(RuntimeException failure) {
    return KafkaErrorClassifier.partitionOf(failure, moved.keySet()).isPresent();
  }

  /** Handles a failed poll. Returns whether the failure affects only one partition. */
  boolean handle(RuntimeException failure) {
    var failed = KafkaErrorClassifier.partitionOf(failure, consumer.assignment());
    if (failed.isPresent()) {
      var partition = failed.get();
      long position = consumer.position(partition);
      consumer.seek(partition, position + 1);
      // Do not report the failure if the partition is paused and its fetched records are being
      // discarded. The partition then resumes at an earlier offset anyway.
      if (!pausedPartitions.isDropped(partition)) {
        moved.put(partition, new FetchFailure(position, reason(failure)));
        movedInThisPoll = partition;
      }
    }
    return failed.isPresent();
  }

  /** The client's outer message recommends skipping the records, so only the cause is reported. */
  private static String reason(RuntimeException failure) {
    var causes = KafkaErrorClassifier.causeChain(failure);
    return "the Kafka client cannot read the records: "
        + causes.getLast()
        + "; zstd and snappy need their native library and a writable folder for temporary files, and then a restart";
  }

  /**
   * Cancels the pending seek back for partitions that the caller has repositioned, or that were
   * reassigned.
   */
  void forget(Collection<TopicPartition> partitions) {
    moved.keySet().removeAll(partitions);
  }

  /**
   * Must be called with the result of each poll. Seeks moved partitions back, and reports their
   * failures.
   */
  PollResult update(PollResult result) {
    if (moved.isEmpty()) {
      return result;
    }
    var records = new HashMap<>(result.records());
    var positions = new HashMap<>(result.positions());
    var outOfRange = new HashMap<>(result.outOfRange());
    var failures = new HashMap<Partition, FetchFailure>();
    for (var name : List.copyOf(moved.keySet())) {
      if (!name.equals(movedInThisPoll)) {
        var failure = moved.remove(name);
        pausedPartitions.seek(name, new OffsetAndMetadata(failure.offset()));
        var partition = KafkaTypeConverter.fromKafka(name);
        records.remove(partition);
        positions.remove(partition);
        outOfRange.remove(partition);
        failures.put(partition, failure);
      }
    }
    movedInThisPoll = null;
    return new PollResult(records, positions, outOfRange, failures);
  }
}
