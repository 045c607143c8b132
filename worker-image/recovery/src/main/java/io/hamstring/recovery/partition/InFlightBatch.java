package io.hamstring.recovery.partition;

import io.hamstring.recovery.client.Position;
import io.hamstring.stage.Batch;
import io.hamstring.stage.InputRecord;
import io.hamstring.stage.Partition;

/**
 * A batch between the queue and the commit.
 *
 * @param epoch assignment epoch of the partition when the batch was created
 * @param isReplay whether it only rebuilds the state and its output is not written
 * @param bytes memory that its records use
 * @param createdAt monotonic time in nanoseconds
 */
public record InFlightBatch(
    Batch batch, long epoch, Position nextPosition, boolean isReplay, long bytes, long createdAt) {

  public InputRecord firstRecord() {
    return batch.records().get(0);
  }

  public long lastOffset() {
    return batch.records().get(batch.size() - 1).offset();
  }

  public Partition partition() {
    return batch.partition();
  }
}
