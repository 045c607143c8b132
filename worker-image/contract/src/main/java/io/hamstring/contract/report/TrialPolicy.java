package io.hamstring.contract.report;

import java.time.Duration;

/**
 * The parameters of a canary trial. They are not part of a version, and workers before 0.5.0 ignore
 * them.
 *
 * @param duration how long a version must run without failures after its first output
 * @param retrial a version that has already failed on a record, or empty
 * @param onPoisonOnly a version that differs from the proven one only in {@code onPoison}, or empty
 */
public record TrialPolicy(Duration duration, String retrial, String onPoisonOnly) {

  public static final Duration DEFAULT_DURATION = Duration.ofSeconds(10);

  /** The longest configurable duration, which is also the duration of a retrial. */
  public static final Duration MAX_DURATION = Duration.ofMinutes(5);

  public static final TrialPolicy DEFAULT = new TrialPolicy(DEFAULT_DURATION, "", "");
}
