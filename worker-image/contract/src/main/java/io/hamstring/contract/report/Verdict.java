package io.hamstring.contract.report;

import java.time.Duration;

/**
 * What the proven workers did with the record on which a canary last failed, and the retrial that
 * follows. Operator and worker both use this table.
 */
public enum Verdict {
  /** The proven workers have not reached the record yet, or do not respond. */
  PENDING(false, false),
  /**
   * The proven workers committed past the record, and none of them discarded a record, failed or
   * exited meanwhile.
   */
  CONFIRMED(false, true),
  /** The proven workers also discarded records, so the record may be bad. */
  EXCUSED(true, false),
  /** The proven workers also failed, or one of them exited and may have discarded the record. */
  INCONCLUSIVE(false, false),
  /**
   * The proven workers are gone or keep failing, so waiting for their verdict would block a fix.
   */
  UNAVAILABLE(true, false);

  private final boolean keepsTolerance;
  private final boolean counts;

  Verdict(boolean keepsTolerance, boolean counts) {
    this.keepsTolerance = keepsTolerance;
    this.counts = counts;
  }

  /** The tolerance of the retrial, given that of an ordinary trial. */
  public Tolerance tolerance(Tolerance usual) {
    return keepsTolerance ? usual : new Tolerance.None();
  }

  /** The duration of the retrial, which is five minutes unless failures are tolerated. */
  public Duration duration(Tolerance usual, Duration configured) {
    return tolerance(usual).allowsFailures() ? configured : TrialPolicy.MAX_DURATION;
  }

  /** Whether the failure counts towards a final failure. */
  public boolean counts() {
    return counts;
  }
}
