package io.hamstring.recovery.client;

import io.hamstring.stage.Partition;
import io.hamstring.stage.StateSnapshot;
import java.util.function.Predicate;

/**
 * Reads the changelogs of state stores. It connects when it is first used. Used by one thread,
 * except for {@link #close}.
 */
public interface ChangelogReader {

  /**
   * A changelog topic that the worker may use.
   *
   * @param maxRecordBytes the size of the largest record that the worker can write to it
   * @param settingsProblem how its settings can damage the state and what to do, or null
   */
  record Topic(String id, int maxRecordBytes, String settingsProblem) {}

  /**
   * A committed record of a changelog.
   *
   * @param inputTag the value of its header {@code ChangelogUpdate.INPUT_TAG}, or null
   */
  record Entry(long offset, StateSnapshot.Change change, byte[] inputTag) {}

  /**
   * How far a call has read.
   *
   * @param position where the next call continues
   * @param end the high watermark
   * @param isThrottled whether the brokers delay the reader because of a quota
   */
  record Progress(long position, long end, boolean isThrottled) {

    public boolean isComplete() {
      return position >= end;
    }
  }

  /**
   * Checks that the worker may read and write a partition of a changelog.
   *
   * @throws KafkaCallException {@code TOPIC_MISSING} or {@code NOT_AUTHORIZED} with the remedy if
   *     it may not; another kind if the brokers do not answer
   */
  Topic check(Partition changelog);

  /**
   * Passes the committed records from an offset on to {@code receiver}, until that returns false.
   * It reads up to the high watermark, because an open transaction can hide committed records
   * behind it. It returns after a few seconds at the latest, so that other partitions can get their
   * turn.
   *
   * @throws KafkaCallException if the brokers cannot be asked
   */
  Progress read(Partition changelog, long from, Predicate<Entry> receiver);

  /** Releases all resources. Safe to call from any thread. */
  void close();
}
