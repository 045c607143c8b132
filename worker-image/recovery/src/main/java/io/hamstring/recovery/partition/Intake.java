package io.hamstring.recovery.partition;

import java.time.Duration;

/** Which records a worker still passes to its stage. */
public enum Intake {
  ALL,
  /**
   * Only records that precede records that have already started. The worker is about to leave, and
   * could not otherwise commit the later records.
   */
  GAPS,
  NONE;

  /**
   * The intake of a leaving worker. The last third of the timeout is reserved for running calls and
   * the commit.
   */
  public static Intake whileLeaving(Duration timeout, long deadline, long now) {
    return deadline - now > timeout.toNanos() / 3 ? GAPS : NONE;
  }
}
