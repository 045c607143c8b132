package io.hamstring.stage;

import java.util.List;

/**
 * Consecutive records of one partition that are processed together.
 *
 * @param records in order; a worker passes at least one to a stage
 * @param topicId ID of the topic, or empty if it is not known; a recreated topic has another ID
 * @param position what the group had committed when the batch was taken
 * @param mayReject whether the worker now passes each rejected record; otherwise one may block its
 *     partition, as without a dead-letter topic, in a version on trial, or if the batch could
 *     exceed {@code onPoison.maxConsecutive}
 */
public record Batch(
    Partition partition,
    List<? extends InputRecord> records,
    String topicId,
    InputPosition position,
    boolean mayReject) {

  /** A batch that no consumer group has read. */
  public Batch(Partition partition, List<? extends InputRecord> records, String topicId) {
    this(partition, records, topicId, InputPosition.unknown(partition, topicId), true);
  }

  /** A batch of a topic whose ID is not known. */
  public Batch(Partition partition, List<? extends InputRecord> records) {
    this(partition, records, "");
  }

  public int size() {
    return records.size();
  }
}
