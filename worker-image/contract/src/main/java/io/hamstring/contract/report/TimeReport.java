package io.hamstring.contract.report;

import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * The event time of a worker whose stage is part of a sorted chain. Not public API.
 *
 * @param partitions the worker's input partitions that publish a time
 * @param own the time of the worker's own stage; null unless the stage is paced or writes towards a
 *     {@code sort} stage
 * @param upstream the times of the stages that the worker follows
 * @param lateRecords the committed late records of a {@code sort} stage since the container
 *     started, whether rejected or forwarded
 */
public record TimeReport(
    List<PartitionTime> partitions, StageTime own, List<StageTime> upstream, long lateRecords) {

  public TimeReport {
    partitions = partitions == null ? List.of() : List.copyOf(partitions);
    upstream = upstream == null ? List.of() : List.copyOf(upstream);
  }

  /** The timer that blocks this input partition, if any. */
  public Optional<BlockedTimer> blockedTimerIn(String topic, int partition) {
    return partitions.stream()
        .filter(one -> one.topic().equals(topic) && one.partition() == partition)
        .findFirst()
        .map(PartitionTime::timers)
        .map(Timers::blocked);
  }

  /**
   * One input partition.
   *
   * @param progress all input with an earlier timestamp has been processed; null if unknown
   * @param time the committed time, which is below {@code progress} while the stage holds earlier
   *     records; null if the partition has not committed one
   * @param pacedSince since when the partition has been paused because it is ahead of the stage's
   *     other partitions; null if it is not paced
   * @param hasDueWork whether the stage holds records or timers that are due, which is waiting work
   *     although the partition may have no lag
   * @param waitsFor what has to happen for {@code progress} to advance; null if this release does
   *     not know the value
   * @param bufferedRecords the records that a {@code sort} stage holds
   * @param timers null for a stage without timers
   */
  public record PartitionTime(
      String topic,
      int partition,
      Instant progress,
      Instant time,
      Instant pacedSince,
      boolean hasDueWork,
      Awaited waitsFor,
      long bufferedRecords,
      Timers timers) {

    public boolean paced() {
      return pacedSince != null;
    }
  }

  /**
   * The timers of a partition.
   *
   * @param pending all timers that have not fired, including the overdue ones
   * @param overdue the timers whose time the partition has reached, up to {@link #MAX_OVERDUE}
   * @param fired the committed firings since the assignment. Timers that set new ones can count as
   *     one per call, so the number only shows that timers make progress.
   * @param blocked the timer that blocks the partition, or null
   */
  public record Timers(long pending, long overdue, long fired, BlockedTimer blocked) {

    /** Counting visits each overdue timer, so it stops at this number. */
    public static final int MAX_OVERDUE = 100_000;
  }

  /** What a partition's progress depends on at the moment. */
  public enum Awaited {
    /** The partition has processed its source, and follows the clock. */
    CLOCK,
    /** The partition has reached the time of the upstream stage, or that time is unknown. */
    UPSTREAM,
    /** The partition has unprocessed records, or an open transaction hides some. */
    RECORDS,
    /** The partition is paced, and waits for the stage's other partitions. */
    OTHER_PARTITIONS,
    /** The worker cannot read the partition's high watermark or the upstream stage's offsets. */
    KAFKA,
    /** The stage is being removed, and the partition has committed its whole buffer. */
    DRAINED
  }

  /**
   * A stage's time as the worker last read it from the stage's offsets.
   *
   * @param stage null for the worker's own stage
   * @param time null if a partition has not published a time, or nothing was read yet
   * @param topic the topic of the partition that holds the time back; null if nothing was read yet
   * @param partition the number of that partition, or -1
   * @param failure why the latest read failed, for people; null if it succeeded
   */
  public record StageTime(String stage, Instant time, String topic, int partition, String failure) {

    public StageTime {
      failure = Details.bounded(failure);
    }
  }
}
