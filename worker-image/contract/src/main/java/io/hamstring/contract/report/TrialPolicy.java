package io.hamstring.contract.report;

import java.time.Duration;
import java.util.Map;

/**
 * The parameters of a canary trial. They are not part of a version, and workers before 0.5.0 ignore
 * them.
 *
 * @param duration how long a version must run without failures after its first output
 * @param retrial a version that has already failed on a record, or empty
 * @param onPoisonOnly a version that differs from the proven one only in {@code onPoison}, or empty
 * @param judged a version whose record failures the operator compares with what the proven workers
 *     do, or empty. Operators before 0.6.0 judge no version.
 * @param excused per partition, the offset up to which the failures of that version are excused,
 *     because the proven workers discarded records too
 */
public record TrialPolicy(
    Duration duration,
    String retrial,
    String onPoisonOnly,
    String judged,
    Map<String, Long> excused) {

  public static final Duration DEFAULT_DURATION = Duration.ofSeconds(10);

  /** The longest configurable duration, which is also the duration of a retrial. */
  public static final Duration MAX_DURATION = Duration.ofMinutes(5);

  public static final TrialPolicy DEFAULT = new TrialPolicy(DEFAULT_DURATION, "", "");

  /** Copies the excused offsets. */
  public TrialPolicy {
    excused = Map.copyOf(excused);
  }

  /** Creates a policy that judges no version. */
  public TrialPolicy(Duration duration, String retrial, String onPoisonOnly) {
    this(duration, retrial, onPoisonOnly, "", Map.of());
  }

  /** Whether the operator has excused this failure of this version. */
  public boolean excuses(String version, FailedRecord failed) {
    return judged.equals(version)
        && failed.offset() <= excused.getOrDefault(failed.partition(), Long.MIN_VALUE);
  }
}
