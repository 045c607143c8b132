package io.hamstring.worker.rollout;

import io.hamstring.contract.report.FailedRecord;
import io.hamstring.contract.report.ProblemCode;
import io.hamstring.contract.report.RolloutState;
import io.hamstring.contract.report.RolloutState.Baseline;
import io.hamstring.contract.report.WorkerReport;
import io.hamstring.contract.report.WorkerReport.PartitionReport;
import io.hamstring.stage.Partition;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The records that a version may dead-letter or skip during its canary trial, without failing the
 * trial. These are replayed dead letters, and records that also block the proven version. A record
 * that the proven version blames starts a range of up to {@link #RANGE_LENGTH} offsets that count
 * as bad too.
 */
final class KnownBadRecords {

  /**
   * The number of offsets in a range. Bad records often arrive in bursts, and the proven version
   * has seen only the first.
   */
  private static final int RANGE_LENGTH = 100;

  private record Range(long start, long end) {}

  private final String deadLetterTopic;
  private final Map<Partition, Range> ranges = new ConcurrentHashMap<>();

  /**
   * @param deadLetterTopic the stage's dead-letter topic, which it reads during a replay; or null
   */
  KnownBadRecords(String deadLetterTopic) {
    this.deadLetterTopic = deadLetterTopic;
  }

  /**
   * Marks a range of offsets as bad in each partition where this worker is blocked on the same
   * record as the proven version. If the code is unproven and the stage has no dead-letter topic,
   * the range contains only the blocking record, because skipped records would be lost.
   *
   * <p>If the proven version is undecided about its record, only an explicit rejection counts, and
   * only for that record. A service outage blocks the proven version in the same way, so nothing
   * suggests that the following records are bad.
   *
   * @param runsProvenCode whether only {@code onPoison} differs from the proven version
   */
  void update(WorkerReport report, Baseline baseline, boolean runsProvenCode) {
    int length = deadLetterTopic != null || runsProvenCode ? RANGE_LENGTH : 1;
    for (var partition : report.partitions()) {
      if (RolloutState.recordId(partition).filter(baseline.blocked()::contains).isPresent()) {
        mark(partition, length);
      } else if (RolloutState.rejectedRecordId(partition)
          .filter(baseline.undecided()::contains)
          .isPresent()) {
        mark(partition, 1);
      }
    }
  }

  private void mark(PartitionReport blocked, int length) {
    long start = blocked.waiting().offset();
    ranges.put(
        new Partition(blocked.topic(), blocked.partition()), new Range(start, start + length));
  }

  /** Whether the record at this offset is known to be bad. Thread-safe. */
  boolean contains(Partition partition, long offset) {
    var range = ranges.get(partition);
    return partition.topic().equals(deadLetterTopic)
        || range != null && offset >= range.start() && offset < range.end();
  }

  /** Whether the partition waits for its timers, so that its next record is not at fault. */
  static boolean isBlockedByTimers(PartitionReport report) {
    var cause = report.waiting() == null ? null : report.waiting().cause();
    return cause == ProblemCode.TIMER_FAILED || cause == ProblemCode.TIMERS_UNSUPPORTED;
  }

  /**
   * An undecided failure of an input record never counts, because the record may be valid. Neither
   * does a timer's failure in front of a record.
   */
  boolean containsNextOf(PartitionReport report) {
    return report.topic().equals(deadLetterTopic)
        || RolloutState.undecidedRecordId(report).isEmpty()
            && !isBlockedByTimers(report)
            && contains(
                new Partition(report.topic(), report.partition()),
                FailedRecord.nextIn(report).offset());
  }

  /**
   * Whether an input partition is currently processing records within its known-bad range. False if
   * the partition is blocked, and for the dead-letter topic.
   */
  boolean isInRange(PartitionReport report) {
    return report.waiting() == null
        && !report.topic().equals(deadLetterTopic)
        && containsNextOf(report);
  }
}
