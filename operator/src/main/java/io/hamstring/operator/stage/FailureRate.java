package io.hamstring.operator.stage;

import io.hamstring.operator.telemetry.LiveStage;

/**
 * The rule for how often a stage normally gives up a record. A rate is the number of records for
 * each one that is given up: 0 if none is, and null if that is unknown. A trial tolerates ten times
 * as many failures.
 */
final class FailureRate {

  /** With this rate, a trial tolerates one failure in ten records. */
  static final long ONE_PERCENT = 100;

  /** With this rate, a trial tolerates almost ten blocked partitions per successful record. */
  static final long EVERY_RECORD = 1;

  private static final long RAREST = 100_000_000;

  /**
   * How many good records in a row set the rate to 0. If a rate is known, this number is multiplied
   * by it.
   */
  private static final long EVIDENCE_FOR_NONE = 100;

  private FailureRate() {}

  /** The number of records for each one that was given up, rounded down to a power of ten. */
  static long of(long records, long givenUp) {
    long exact = Math.max(1, records / givenUp);
    return Math.min(RAREST, (long) Math.pow(10, Math.floor(Math.log10(exact))));
  }

  /**
   * The rate to remember. Only records change it, and no burst of bad ones makes it more than one
   * percent.
   *
   * @param records committed by the running workers of the proven version since their start
   * @param givenUp those of them that were dead-lettered or skipped
   */
  static Long next(Long known, long records, long givenUp, LiveStage.Kafka lately) {
    var rate = known;
    if (givenUp > 0
        && (known == null || lately.givenUp() > 0 && !isNear(known, records / givenUp))) {
      rate = Math.max(ONE_PERCENT, of(records, givenUp));
    }
    long goodInARow = givenUp == 0 ? records : Math.min(records, lately.recordsIn());
    if (lately.givenUp() == 0 && goodInARow >= EVIDENCE_FOR_NONE * (rate == null ? 1 : rate)) {
      return 0L;
    }
    return rate;
  }

  /**
   * Whether a measured rate is close enough to the stored one to keep that. Otherwise a rate near a
   * power of ten would change the ConfigMap with each poll.
   */
  private static boolean isNear(long rounded, long exact) {
    return exact >= rounded / 2 && exact < rounded * 20;
  }
}
