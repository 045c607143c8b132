package io.hamstring.recovery.partition;

import java.time.Duration;

/** Which records a worker still passes to its stage. */
public enum Intake {
  ALL,
  /**
   * Only unprocessed records that precede an already started record of their partition. Offsets are
   * committed in order, so a worker that is about to leave must fill these gaps to commit the
   * results of the later records.
   */
  GAPS,
  NONE;

  /**
   * Returns which records a worker that must leave its group by {@code deadline} can still start.
   * None start in the last third of {@code timeout}, which is reserved for the running calls and
   * the commit.
   */
  public static Intake whileLeaving(Duration timeout, long deadline, long now) {
    return deadline - now > timeout.toNanos() / 3 ? GAPS : NONE;
  }
}
