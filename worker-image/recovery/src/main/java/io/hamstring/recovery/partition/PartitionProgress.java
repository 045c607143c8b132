package io.hamstring.recovery.partition;

import static io.hamstring.stage.internal.DueQueue.NO_TIME;

import io.hamstring.contract.offsets.FoundState;
import io.hamstring.contract.offsets.OffsetMetadata;
import io.hamstring.contract.offsets.TimeMark;
import io.hamstring.contract.records.StateDecision;
import io.hamstring.recovery.client.CommittedOffset;
import io.hamstring.stage.OutputRecord;
import io.hamstring.stage.Result;
import java.util.List;
import java.util.TreeMap;

/**
 * The event time of one input partition, and how much input its pacing admits. Used by the loop
 * thread only.
 *
 * <p>It stores facts about the log of the form "all records before this time are below this
 * offset". They stay true when a transaction is aborted, so nothing has to be rolled back.
 */
public final class PartitionProgress {

  /** The room of a partition that is not paced. */
  public static final long UNLIMITED = Long.MAX_VALUE;

  /** A partition that is far behind gains a mark with each high watermark, so some are dropped. */
  private static final int MAX_MARKS = 4_096;

  private final PartitionState partition;

  /** The progress that each offset proves. The times ascend with the offsets. */
  private final TreeMap<Long, Long> marks = new TreeMap<>();

  private long committedTime = NO_TIME;
  private boolean publishes;
  private boolean drains;
  private long room = UNLIMITED;

  /** Null unless the stage writes to a topic whose readers follow its time. */
  private TimedOutputs outputs;

  /** Adds the time headers to a batch's outputs, and counts them. */
  public interface TimedOutputs {
    List<OutputRecord> accept(InFlightBatch batch, List<OutputRecord> outputs);
  }

  PartitionProgress(PartitionState partition) {
    this.partition = partition;
  }

  /** Sets whether the partition is part of a sorted chain, and whether its stage is removed. */
  public void configure(boolean takesPart, boolean isRemoved) {
    publishes = takesPart;
    drains = isRemoved;
    room = UNLIMITED;
  }

  /** Sets what handles the outputs of each batch; null for nothing. */
  public void writeThrough(TimedOutputs timed) {
    outputs = timed;
  }

  /** Returns the result to write for a batch, which is still at the head of the queue. */
  public Result<?> accept(InFlightBatch batch, Result<?> result) {
    return outputs == null || batch.isReplay() || result.outputs().isEmpty()
        ? result
        : new Result<>(
            outputs.accept(batch, result.outputs()),
            result.recordsWithoutOutput(),
            result.rejectedRecords(),
            (Object) result.state());
  }

  /**
   * Notes that the progress is at least {@code time} once all records before the offset are done.
   */
  public void mark(long offset, long time) {
    if (time <= Math.max(0, at(offset))) {
      return;
    }
    marks.put(offset, time);
    var later = marks.tailMap(offset, false).values().iterator();
    while (later.hasNext() && later.next() <= time) {
      later.remove();
    }
    if (marks.size() > MAX_MARKS) {
      dropEverySecondMark();
    }
  }

  /** Keeps the marks that were reached, because the progress must not decrease. */
  private void dropEverySecondMark() {
    var ahead = marks.tailMap(nextOffset(), false).values().iterator();
    for (boolean drops = false; ahead.hasNext(); drops = !drops) {
      ahead.next();
      if (drops && ahead.hasNext()) {
        ahead.remove();
      }
    }
  }

  /** The progress once all records before this offset are processed. */
  public long at(long offset) {
    var mark = marks.floorEntry(offset);
    return mark == null ? committedTime : Math.max(committedTime, mark.getValue());
  }

  /**
   * The progress once all records before the first queued record are processed, in epoch
   * milliseconds, or {@code NO_TIME}. That record's time header counts.
   */
  public long progress() {
    return at(nextOffset());
  }

  /**
   * The time before which the stage writes no further output: the progress, or the time of a timer
   * that has not fired if that is lower.
   */
  public long outputTime() {
    return partition.timers.pending() == 0
        ? progress()
        : Math.min(progress(), partition.calls.due.earliest());
  }

  /** The offset before which all records are processed, or -1 if that is not known yet. */
  public long nextOffset() {
    if (!partition.hasState() || partition.input.position() == null) {
      return -1;
    }
    var next = partition.queue().peek();
    return next == null ? partition.input.position().offset() : next.offset();
  }

  /** The time in the metadata of the committed offset, or {@code NO_TIME}. */
  public long committedTime() {
    return committedTime;
  }

  /**
   * Whether the stage is being removed, so that it takes no more records and empties its buffer.
   */
  public boolean drains() {
    return drains;
  }

  boolean publishes() {
    return publishes;
  }

  /**
   * Starts from the previous owner's time, unless the offset was copied from another cluster or
   * belongs to a deleted topic. A stage with timers also starts over in time when its state is
   * discarded, so that it can follow a rewound {@code sort} stage. The offset can be null.
   */
  void found(CommittedOffset committed, String clusterId, String topicId) {
    if (committed != null) {
      var metadata = OffsetMetadata.parse(committed.metadata());
      var found = FoundState.of(committed.position().offset(), committed.metadata());
      boolean startsOver =
          partition.timers.areEnabled() && found.requested() == StateDecision.DISCARD;
      if (!startsOver
          && !metadata.isOfAnotherCluster(clusterId)
          && !metadata.isOfAnotherTopic(clusterId, topicId)) {
        committedTime = TimeMark.in(committed.metadata()).orElse(NO_TIME);
      }
    }
  }

  /** Adds {@code time} to an offset's metadata, or the committed time if that is later. */
  CommittedOffset describe(CommittedOffset next, long time) {
    long published = Math.max(committedTime, time);
    return published > 0
        ? new CommittedOffset(next.position(), new TimeMark(published).appendTo(next.metadata()))
        : next;
  }

  void offsetCommitted(CommittedOffset offset) {
    committedTime = publishes ? TimeMark.in(offset.metadata()).orElse(NO_TIME) : NO_TIME;
    var reached = marks.floorKey(offset.position().offset());
    if (reached != null) {
      marks.headMap(reached).clear();
    }
  }

  /** Sets how many bytes of the queue can be processed; with 0 or less, the partition is paced. */
  public void admit(long bytes) {
    room = bytes;
  }

  /**
   * Whether the partition starts no call, because it is ahead of its stage's time. Calls that other
   * partitions or a handover may be waiting for are not delayed.
   */
  public boolean isPaced() {
    return room <= 0
        && partition.hasState()
        && partition.calls.intake() != Intake.GAPS
        && !partition.commits.isAttempting()
        && !partition.failures().isRetrying();
  }

  /**
   * The first offset that the next call must not get. It is always after the first queued record.
   */
  long end() {
    return partition.timers.areEnabled()
        ? Math.min(pacedEnd(), partition.timers.input.end())
        : pacedEnd();
  }

  private long pacedEnd() {
    var queue = partition.queue();
    if (queue.size() <= 1 || queue.bytes() <= room || partition.isReplaying()) {
      return Long.MAX_VALUE;
    }
    int admitted = 1;
    int tooMany = queue.size();
    while (tooMany - admitted > 1) {
      int middle = (admitted + tooMany) >>> 1;
      if (queue.bytes(0, middle) <= room) {
        admitted = middle;
      } else {
        tooMany = middle;
      }
    }
    return queue.get(admitted).offset();
  }
}
