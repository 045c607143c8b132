package io.hamstring.recovery.client;

import io.hamstring.stage.Partition;
import io.hamstring.stage.StateSnapshot;
import java.util.Map;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;

/**
 * Reads the changelogs of state stores. It connects when it is first used. Used by one thread,
 * except for {@link #close}.
 */
public interface ChangelogReader {

  /** The result of checking one partition. */
  sealed interface Check {}

  /** The result of reading one partition. */
  sealed interface Read {}

  /** A failure that need not concern the other partitions of the call. */
  record Failure(KafkaCallException cause) implements Check, Read {}

  /**
   * A changelog topic that the worker may use.
   *
   * @param id empty if the brokers name none
   * @param maxRecordBytes the size of the largest record that the worker can write to it
   * @param settingsProblem how its settings can damage the state and what to do, or null
   */
  record Topic(String id, int maxRecordBytes, String settingsProblem) implements Check {}

  /**
   * A committed record of a changelog.
   *
   * @param inputTag the value of its header {@code ChangelogUpdate.INPUT_TAG}, or null
   */
  record Entry(long offset, StateSnapshot.Change change, byte[] inputTag) {}

  /**
   * Where the read of a partition begins.
   *
   * @param receiver gets the committed records until it returns false
   */
  record Cursor(long from, Predicate<Entry> receiver) {}

  /**
   * How far a call has read.
   *
   * @param position where the next call continues; the high watermark if the cursor was beyond it
   */
  record Progress(long position, Stop stop) implements Read {}

  /** Why a call has read no further. */
  enum Stop {
    /** It has reached the high watermark. */
    END,
    /** The receiver has refused a record, or the call has ended early for other partitions. */
    EARLY,
    TIME_OVER,
    /** The time is over, and the brokers delay the reader because of a quota. */
    THROTTLED
  }

  /**
   * Checks that the worker may read and write partitions of changelogs. A failure has the kind
   * {@code TOPIC_MISSING} or {@code NOT_AUTHORIZED} and the remedy if it may not, and another kind
   * if the brokers do not answer.
   */
  Map<Partition, Check> check(Set<Partition> changelogs);

  /**
   * The high watermarks of those partitions whose leaders answer at once.
   *
   * @throws KafkaCallException after a failure that names no partition
   */
  Map<Partition, LogEnd> logEnds(Set<Partition> changelogs);

  /**
   * Reads log ends from the current leaders, after comparing the leader epochs that the brokers
   * report. This opens new connections, so use it only when a log seems too short. Later calls look
   * up the leaders again.
   *
   * @return no entry for a partition that could not be verified; it never throws
   */
  Map<Partition, LogEnd> verifiedLogEnds(Set<Partition> changelogs);

  /**
   * Reads partitions with shared requests, up to the high watermarks that they have during this
   * call, because an open transaction can hide committed records behind it. It returns after a few
   * seconds at the latest, and soon after the first partition has ended, so that this one waits for
   * no other.
   *
   * @param othersWait whether it should also return soon because more partitions are to be read
   * @throws KafkaCallException after a failure that names no partition
   */
  Map<Partition, Read> read(Map<Partition, Cursor> cursors, BooleanSupplier othersWait);

  /** Releases all resources. Safe to call from any thread. */
  void close();
}
