package io.hamstring.worker.rollout;

import io.hamstring.contract.report.FailedRecord;
import io.hamstring.contract.report.RolloutState;
import io.hamstring.contract.report.WorkerReport;
import io.hamstring.contract.report.WorkerReport.PartitionReport;
import io.hamstring.stage.Partition;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The records that a version may dead-letter or skip during its canary trial, without failing the
 * trial. These are replayed dead letters, and records that also block the proven version. Each
 * blocking record starts a range of up to {@link #RANGE_LENGTH} offsets that count as bad too.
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
   * @param blockedRecords the IDs of the records that block the proven workers
   * @param runsProvenCode whether only {@code onPoison} differs from the proven version
   */
  void update(WorkerReport report, Set<String> blockedRecords, boolean runsProvenCode) {
    int length = deadLetterTopic != null || runsProvenCode ? RANGE_LENGTH : 1;
    for (var partition : report.partitions()) {
      if (RolloutState.recordId(partition).filter(blockedRecords::contains).isPresent()) {
        long start = partition.waiting().offset();
        ranges.put(
            new Partition(partition.topic(), partition.partition()),
            new Range(start, start + length));
      }
    }
  }

  /** Whether the record at this offset is known to be bad. Thread-safe. */
  boolean contains(Partition partition, long offset) {
    var range = ranges.get(partition);
    return partition.topic().equals(deadLetterTopic)
        || range != null && offset >= range.start() && offset < range.end();
  }

  boolean containsNextOf(PartitionReport report) {
    return contains(
        new Partition(report.topic(), report.partition()), FailedRecord.nextIn(report).offset());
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
