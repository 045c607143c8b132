package io.hamstring.contract.report;

import java.time.Duration;
import java.util.Map;
import java.util.Set;

/**
 * The parameters of a canary trial. They are not part of a version.
 *
 * @param duration how long a version must run without failures after its first output
 * @param version the version to which the flags apply; empty without flags
 * @param excused per partition, the offset up to which that version's failures are {@linkplain
 *     Verdict#EXCUSED excused}
 */
public record TrialPolicy(
    Duration duration, String version, Set<Flag> flags, Map<String, Long> excused) {

  public static final Duration DEFAULT_DURATION = Duration.ofSeconds(10);

  /** The longest configurable duration, which is also that of a retrial without tolerance. */
  public static final Duration MAX_DURATION = Duration.ofMinutes(5);

  public static final TrialPolicy DEFAULT =
      new TrialPolicy(DEFAULT_DURATION, "", Set.of(), Map.of());

  /** A fact about the version on trial. Each is stored as an entry that contains the version. */
  public enum Flag {
    /** It has failed on records or crashed, so it never becomes ready untested. */
    FAILED,
    /** No other version has working pods to which it could leave its partitions. */
    ALONE,
    /** It has already failed on a record, so each further attempt is a retrial. */
    RETRIAL,
    /** It differs from the proven version only in {@code onPoison}. */
    ON_POISON_ONLY,
    /** Its failures get a {@link Verdict}. Operators before 0.6.0 judge no version. */
    JUDGED
  }

  /** Copies the collections. */
  public TrialPolicy {
    version = flags.isEmpty() ? "" : version;
    flags = Set.copyOf(flags);
    excused = Map.copyOf(excused);
  }

  /** Whether the flag applies to this version. */
  public boolean is(Flag flag, String ofVersion) {
    return flags.contains(flag) && version.equals(ofVersion);
  }

  /** Whether the operator has excused this failure of this version. */
  public boolean excuses(String ofVersion, FailedRecord failed) {
    return is(Flag.JUDGED, ofVersion)
        && failed.offset() <= excused.getOrDefault(failed.partition(), Long.MIN_VALUE);
  }
}
