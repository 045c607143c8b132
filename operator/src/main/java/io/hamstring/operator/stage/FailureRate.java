package io.hamstring.operator.stage;

import io.hamstring.contract.report.Tolerance;
import io.hamstring.contract.report.Tolerance.Measured;
import io.hamstring.contract.report.Tolerance.None;
import io.hamstring.contract.report.Tolerance.Unknown;
import io.hamstring.operator.telemetry.LiveStage;

/** Measures how often a stage normally discards a record, as the tolerance of an ordinary trial. */
final class FailureRate {

  /** The highest rate to remember is one percent. */
  private static final long MOST_FREQUENT = 100;

  private static final long RAREST = 100_000_000;

  /**
   * How many good records in a row show that no record is bad. If a rate is known, this number is
   * multiplied by it.
   */
  private static final long EVIDENCE_FOR_NONE = 100;

  private FailureRate() {}

  /** The number of records for each one that was discarded is rounded down to a power of ten. */
  static Measured of(long records, long discards) {
    long exact = Math.max(1, records / discards);
    return new Measured(Math.min(RAREST, (long) Math.pow(10, Math.floor(Math.log10(exact)))));
  }

  /**
   * The rate to remember. Only records change it, and no burst of bad ones makes it more than one
   * percent.
   *
   * @param records committed by the running workers of the proven version since their start
   * @param discards those of them that were dead-lettered or skipped
   */
  static Tolerance next(Tolerance known, long records, long discards, LiveStage.Kafka lately) {
    var rate = known;
    if (discards > 0
        && (known instanceof Unknown
            || lately.givenUp() > 0 && !isNear(known, records / discards))) {
      rate = of(Math.max(records, MOST_FREQUENT * discards), discards);
    }
    long goodInARow = discards == 0 ? records : Math.min(records, lately.recordsIn());
    long required =
        EVIDENCE_FOR_NONE * (rate instanceof Measured one ? one.recordsPerFailure() : 1);
    return lately.givenUp() == 0 && goodInARow >= required ? new None() : rate;
  }

  /**
   * Whether a measured rate is close enough to the stored one to keep that. Otherwise a rate near a
   * power of ten would change the ConfigMap with each poll.
   */
  private static boolean isNear(Tolerance known, long exact) {
    return known instanceof Measured rounded
        && exact >= rounded.recordsPerFailure() / 2
        && exact < rounded.recordsPerFailure() * 20;
  }
}
