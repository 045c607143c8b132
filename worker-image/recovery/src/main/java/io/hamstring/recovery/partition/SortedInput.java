package io.hamstring.recovery.partition;

import static io.hamstring.stage.internal.DueQueue.NO_TIME;

import io.hamstring.contract.records.TimeHeader;
import io.hamstring.contract.report.ProblemCode;
import io.hamstring.contract.report.WorkerReport.PartitionWait;
import io.hamstring.stage.InputRecord;
import java.time.Instant;
import java.util.function.Predicate;

/**
 * Checks that a partition's records are in the time order that timers require. Only a record with
 * the time header of a {@code sort} stage has a place in that order, or one that has no room for
 * that header. Any other record is processed where it is, and moves no time. Used by the loop
 * thread only.
 */
public final class SortedInput {

  private final PartitionState partition;

  /** The reader of the input topic's headers; null unless a {@code sort} stage writes the topic. */
  private TimeHeader header;

  private Predicate<InputRecord> lacksRoomForHeader;

  /** The first fetched record that is older than an earlier one. */
  private long firstOutOfOrder = Long.MAX_VALUE;

  /** The record whose header has the time {@link #time}. */
  private InputRecord inspected;

  private long time = NO_TIME;

  SortedInput(PartitionState partition) {
    this.partition = partition;
  }

  /** Why a stage with timers cannot read this topic, with the stages to add. */
  public static String describeUnsorted(String topic) {
    return ("the stage has timers, which require sorted input, but no sort stage writes its input topic %1$s."
            + " Add the stages {name: by-key, type: repartition, inputs: {topics: [%1$s]}, config: {key: /id, timestamp: /time}}"
            + " and {name: sorted, type: sort, inputs: {stages: [by-key]}, config: {lateness: 30s, late: forward}}"
            + " with your own fields, and give this stage inputs: {stages: [sorted]}."
            + " If the stage already reads a sort, it continues once the operator has updated its rollout ConfigMap")
        .formatted(topic);
  }

  /** Sets whether a {@code sort} stage writes the input topic. */
  public void configure(boolean isSorted, Predicate<InputRecord> lacksRoomForHeader) {
    this.lacksRoomForHeader = lacksRoomForHeader;
    header = isSorted ? new TimeHeader(partition.partition.topic()) : null;
    inspected = null;
    time = NO_TIME;
  }

  /** Notes that the record at this offset is older than the progress in front of it. */
  public void outOfOrderAt(long offset) {
    boolean isPassed = firstOutOfOrder < partition.progress.nextOffset();
    firstOutOfOrder = isPassed ? offset : Math.min(firstOutOfOrder, offset);
  }

  /** The offset before which a call must end, so that it receives no record out of order. */
  long end() {
    return firstOutOfOrder > partition.progress.nextOffset() ? firstOutOfOrder : Long.MAX_VALUE;
  }

  /**
   * The time of the first queued record, or {@code NO_TIME}. The progress can be lower, because it
   * keeps only a limited number of marks.
   */
  long nextTime() {
    var next = partition.queue().peek();
    if (next != inspected) {
      inspected = next;
      time = next == null || header == null ? NO_TIME : timeOf(next);
    }
    return time;
  }

  private long timeOf(InputRecord record) {
    var value = record.header(TimeHeader.NAME);
    if (value == null) {
      return lacksRoomForHeader.test(record) ? record.timestamp() : NO_TIME;
    }
    return header.isValid(value) ? TimeHeader.time(value) : NO_TIME;
  }

  /** Whether the next record, if there is one, can be passed to a stage with timers. */
  boolean isInOrder() {
    return header != null
        && (nextTime() == NO_TIME
            || (nextTime() >= partition.progress.progress()
                && inspected.offset() != firstOutOfOrder));
  }

  /** The reason to report if the input is not {@link #isInOrder in order}. */
  PartitionWait problem(Instant now) {
    if (header == null) {
      var detail = describeUnsorted(partition.partition.topic());
      return PartitionWait.of(ProblemCode.STAGE_FAULT, partition.offset.stateOffset(), detail, now)
          .withCode(ProblemCode.UNSORTED_INPUT);
    }
    var detail =
        "the input goes back in time to %s at offset %d, probably because the sort stage was rewound. Timers would fire out of order, so the stage must start over at that offset with empty state"
            .formatted(Instant.ofEpochMilli(nextTime()), inspected.offset());
    return PartitionWait.of(ProblemCode.TIME_WENT_BACK, inspected.offset(), detail, now);
  }
}
