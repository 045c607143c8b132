package io.hamstring.recovery.partition;

import io.hamstring.recovery.client.Position;
import io.hamstring.stage.Batch;
import io.hamstring.stage.InputRecord;
import io.hamstring.stage.Partition;
import java.util.Collections;

/**
 * A batch between the queue and the commit. The batch of a call for {@link DueWork} is empty.
 *
 * @param epoch assignment epoch of the partition when the batch was created
 * @param isReplay whether it only rebuilds the state and its output is not written
 * @param bytes memory that its records use
 * @param createdAt monotonic time in nanoseconds
 * @param hasRecords false for the copy {@link #withoutRecords}
 * @param timers the number of timers that the call has fired. It can be too low, but not 0, if the
 *     timers have set new ones.
 */
public record InFlightBatch(
    Batch batch,
    long epoch,
    Position nextPosition,
    boolean isReplay,
    long bytes,
    long createdAt,
    boolean hasRecords,
    int timers) {

  public InFlightBatch(
      Batch batch,
      long epoch,
      Position nextPosition,
      boolean isReplay,
      long bytes,
      long createdAt) {
    this(batch, epoch, nextPosition, isReplay, bytes, createdAt, true, 0);
  }

  public boolean isDueWork() {
    return batch.records().isEmpty();
  }

  /** The number of records or timers, any of which may crash the worker. */
  int recordsAndTimers() {
    return batch.size() + timers;
  }

  public InputRecord firstRecord() {
    return batch.records().get(0);
  }

  /** The offset of the last record, or -1 if there is none. */
  public long lastOffset() {
    return isDueWork() ? -1 : batch.records().get(batch.size() - 1).offset();
  }

  /** A copy that frees the memory of its records: the first one stands in for all others. */
  public InFlightBatch withoutRecords() {
    var standIns = Collections.nCopies(batch.size(), firstRecord());
    return new InFlightBatch(
        new Batch(partition(), standIns, batch.topicId()),
        epoch,
        nextPosition,
        isReplay,
        bytes,
        createdAt,
        false,
        timers);
  }

  /** Where the records after the first one begin. */
  public Position afterFirstRecord() {
    return batch.size() == 1 ? nextPosition : Position.at(firstRecord().offset() + 1);
  }

  public Partition partition() {
    return batch.partition();
  }
}
