package io.hamstring.contract.report;

import java.time.Duration;

/**
 * The operator's assessment of a canary's failure on a record, based on how the proven workers then
 * handled the same record. It determines the tolerance and the duration of the retrial. The
 * operator and the worker both use this enum.
 */
public enum Verdict {
  /** The proven workers have not reached the record yet, or do not respond. */
  PENDING,
  /**
   * The proven workers committed past the record, and none of them discarded a record, failed or
   * exited meanwhile.
   */
  CONFIRMED,
  /** The proven workers also discarded records, so the record may be bad. */
  EXCUSED,
  /** The proven workers also failed, or one of them exited and may have discarded the record. */
  INCONCLUSIVE,
  /**
   * The proven workers are gone or keep failing. Waiting for them to process the record would block
   * the rollout of a fix.
   */
  UNAVAILABLE;

  /**
   * The failure tolerance of the repeated trial. After {@link #EXCUSED} and {@link #UNAVAILABLE},
   * it is {@code usual}, the tolerance of an ordinary trial. After any other verdict, no failure is
   * tolerated.
   */
  public Tolerance tolerance(Tolerance usual) {
    return this == EXCUSED || this == UNAVAILABLE ? usual : new Tolerance.None();
  }

  /**
   * The duration of the retrial: {@code configured} if the retrial tolerates failures, and
   * otherwise five minutes.
   */
  public Duration duration(Tolerance usual, Duration configured) {
    return tolerance(usual).allowsFailures() ? configured : TrialPolicy.MAX_DURATION;
  }

  /**
   * Whether the canary's failure counts as confirmed. A version's second confirmed failure is
   * final, and the operator then stops retrying that version.
   */
  public boolean counts() {
    return this == CONFIRMED;
  }
}
