package io.hamstring.recovery.partition;

import io.hamstring.stage.InputRecord;
import java.util.Optional;

/** A read-only view of the records and calls that a partition has. Used by the loop thread only. */
public final class PartitionLoad {

  private final RecordQueue queue;
  private final Lanes lanes;
  private final UncommittedBatches uncommitted;
  private final boolean hasKeyLanes;

  PartitionLoad(
      RecordQueue queue, Lanes lanes, UncommittedBatches uncommitted, boolean hasKeyLanes) {
    this.queue = queue;
    this.lanes = lanes;
    this.uncommitted = uncommitted;
    this.hasKeyLanes = hasKeyLanes;
  }

  /** The number of queued records, including those assigned to calls. */
  public int queued() {
    return queue.size();
  }

  /** The record at this index in the queue, or null if the queue is shorter. */
  public InputRecord queuedRecord(int index) {
    return queue.get(index);
  }

  /** How many queued records belong to calls. */
  public int inCalls() {
    return lanes.records();
  }

  /** How many calls have not returned, including dropped calls. */
  public int runningCalls() {
    return lanes.running();
  }

  /**
   * The number of queued records that are not in the running batch. With {@code parallelRecords},
   * all queued records count.
   */
  public int backlog() {
    return queue.size() - (hasKeyLanes ? 0 : lanes.records());
  }

  public long backlogBytes() {
    return queue.bytes(queue.size() - backlog(), backlog());
  }

  /** The memory used by outcomes that are waiting for earlier records. */
  public long outcomeBytes() {
    return lanes.outcomeBytes();
  }

  /** The memory that the fetched records and waiting outcomes use until they are committed. */
  public long uncommittedBytes() {
    return queue.bytes() + uncommitted.bytes() + lanes.outcomeBytes();
  }

  public boolean hasUncommittedBatches() {
    return !uncommitted.isEmpty();
  }

  /** The number of records and fired timers in uncommitted batches. */
  int processedRecords() {
    return uncommitted.records();
  }

  /** The oldest record in memory that is not committed. */
  public Optional<InputRecord> oldestUncommitted() {
    return Optional.ofNullable(uncommitted.first() == null ? queue.peek() : uncommitted.first());
  }
}
