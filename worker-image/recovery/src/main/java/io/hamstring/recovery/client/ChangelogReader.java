package io.hamstring.recovery.client;

import io.hamstring.stage.Partition;
import io.hamstring.stage.StateSnapshot;
import java.util.Map;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;

/**
 * Reads the changelogs of state stores. Connects on first use. Used by one thread, except for
 * {@link #close}.
 */
public interface ChangelogReader {

  /** The result of checking one partition. */
  sealed interface Check {}

  /** The result of reading one partition. */
  sealed interface Read {}

  /** A failure of one partition, which does not necessarily affect the others in the same call. */
  record Failure(KafkaCallException cause) implements Check, Read {}

  /**
   * A changelog topic that the worker is authorized to use.
   *
   * @param id the topic ID, or empty if the brokers report none
   * @param maxRecordBytes the size of the largest record that the worker can write to the topic
   * @param settingsProblem how the topic's configuration can corrupt the state, with the remedy, or
   *     null
   */
  record Topic(String id, int maxRecordBytes, String settingsProblem) implements Check {}

  /**
   * A committed record of a changelog.
   *
   * @param inputTag the value of its header {@code ChangelogUpdate.INPUT_TAG}, or null
   */
  record Entry(long offset, StateSnapshot.Change change, byte[] inputTag) {}

  /**
   * The offset at which to start reading a partition, and the callback for its records.
   *
   * @param receiver receives the committed records until it returns false
   */
  record Cursor(long from, Predicate<Entry> receiver) {}

  /**
   * How far a call of {@link ChangelogReader#read} has read one partition.
   *
   * @param position where the next call continues; the high watermark if the cursor was beyond it
   */
  record Progress(long position, Stop stop) implements Read {}

  /** Why a call stopped reading a partition. */
  enum Stop {
    /** The read reached the high watermark. */
    END,
    /**
     * The receiver refused a record, or the call returned early so that other partitions can
     * proceed.
     */
    EARLY,
    TIME_OVER,
    /** The call timed out while the brokers were throttling the reader because of a quota. */
    THROTTLED
  }

  /**
   * Checks that the worker can read and write the given changelog partitions. If not, the failure
   * is {@code TOPIC_MISSING} or {@code NOT_AUTHORIZED} and includes the remedy. Other failures,
   * such as a broker outage or a wrong password, have a different kind.
   */
  Map<Partition, Check> check(Set<Partition> changelogs);

  /**
   * The high watermarks of the partitions whose leaders respond promptly.
   *
   * @throws KafkaCallException if a failure cannot be attributed to a partition
   */
  Map<Partition, LogEnd> logEnds(Set<Partition> changelogs);

  /**
   * Reads each log end from the partition's current leader, which is identified by comparing the
   * leader epochs that the brokers report. This opens new connections, so use it only when a log
   * seems too short. Later calls look up the leaders again.
   *
   * @return the verified log ends. A partition that could not be verified is omitted instead of
   *     causing an exception.
   */
  Map<Partition, LogEnd> verifiedLogEnds(Set<Partition> changelogs);

  /**
   * Reads several partitions with shared fetch requests, up to their current high watermarks. The
   * last stable offset is not enough, because an open transaction can hide committed records after
   * it. Returns within a few seconds, and soon after the first partition is complete, so that a
   * restored partition does not wait for the others.
   *
   * @param othersWait returns true if more partitions are waiting to be read, which ends this call
   *     early
   * @throws KafkaCallException if a failure cannot be attributed to a partition
   */
  Map<Partition, Read> read(Map<Partition, Cursor> cursors, BooleanSupplier othersWait);

  /** Releases all resources. Safe to call from any thread. */
  void close();
}
