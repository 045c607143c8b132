package io.hamstring.recovery.processing;

import java.util.List;

/**
 * Consecutive records of one partition.
 *
 * @deprecated Use {@code io.hamstring.stage.Batch}.
 */
@Deprecated
public record Batch(Partition partition, List<? extends InputRecord> records, String topicId) {

  public Batch(Partition partition, List<? extends InputRecord> records) {
    this(partition, records, "");
  }

  public Batch {
    if (records.isEmpty()) {
      throw new IllegalArgumentException("a batch of " + partition + " has at least one record");
    }
  }

  public int size() {
    return records.size();
  }
}
