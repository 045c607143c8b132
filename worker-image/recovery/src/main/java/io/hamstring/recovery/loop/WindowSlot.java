package io.hamstring.recovery.loop;

import io.hamstring.stage.InputRecord;
import java.nio.charset.StandardCharsets;

/** A record in a {@link RecordWindow}, and how far it is. Used by the loop thread only. */
final class WindowSlot {

  enum Phase {
    /** It waits for a thread, or for an earlier record with its key. */
    WAITING,
    RUNNING,
    /** It has failed and waits for {@link WindowSlot#retryAt}. */
    BACKING_OFF,
    /** It has an outcome and waits until the earlier records have theirs. */
    FINISHED
  }

  final InputRecord record;

  /** Consecutive within a window, unlike offsets. */
  final long number;

  /** A copy of the record's key, or null. */
  final String key;

  Phase phase = Phase.WAITING;
  WindowSlot nextOfKey;
  StageCaller.Outcome outcome;

  /** The memory of its outcome. */
  long bytes;

  /** Whether its record has left the queue, so that its outcome is of no use. */
  boolean isDropped;

  long startedAt;
  long retryAt;
  int failures;
  long firstFailedAt;

  /** Whether its latest attempt began after another record had proven that there is no outage. */
  boolean followsSuccess;

  WindowSlot(InputRecord record, long number) {
    this.record = record;
    this.number = number;
    this.key = record.key() == null ? null : new String(record.key(), StandardCharsets.ISO_8859_1);
  }

  boolean hasResult() {
    return phase == Phase.FINISHED && outcome.failure() == null;
  }

  /** A failed or rejected record holds back its key, because it may be tried again. */
  boolean holdsKey() {
    return phase != Phase.FINISHED || !outcome.isClean();
  }
}
