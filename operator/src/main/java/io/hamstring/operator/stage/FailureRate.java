package io.hamstring.operator.stage;

import io.hamstring.contract.report.Tolerance;
import io.hamstring.contract.report.Tolerance.Measured;
import io.hamstring.contract.report.Tolerance.None;
import io.hamstring.contract.report.Tolerance.Unknown;
import io.hamstring.operator.telemetry.LiveStage;

/**
 * Measures how often a stage normally dead-letters or skips a record. This rate sets the tolerance
 * of an ordinary canary trial. A retrial can be stricter.
 */
final class FailureRate {

  /**
   * The minimum for the stored number of records per failure, which caps the failure rate at one
   * percent.
   */
  private static final long MIN_RECORDS_PER_FAILURE = 100;

  private static final long MAX_RECORDS_PER_FAILURE = 100_000_000;

  private static final double STEP = Math.sqrt(10);

  /**
   * Sets how many consecutive good records show that a stage has no bad records. Without a known
   * failure rate, 100 are enough. With a known rate of one failure in N records, 100 times N are
   * required.
   */
  private static final long EVIDENCE_FOR_NONE = 100;

  private FailureRate() {}

  /**
   * Computes the failure rate as the number of records per discarded record. The result is rounded
   * down to a power of the square root of 10, such as 10, 32, 100 or 316. Each change rewrites the
   * ConfigMap, so the {@code known} rate is kept unless the counts differ from it by clearly more
   * than random variation.
   */
  static Tolerance of(Tolerance known, long records, long discards) {
    if (known instanceof Measured rate) {
      double most = (double) records / rate.recordsPerFailure();
      double margin = Math.min(discards, discards / 5.0 + 2 * Math.sqrt(discards));
      if (discards - margin <= most && discards + margin >= most / STEP) {
        return known;
      }
    }
    double steps = Math.floor(2 * Math.log10(Math.max(1, records / discards)));
    return new Measured(Math.min(MAX_RECORDS_PER_FAILURE, Math.round(Math.pow(STEP, steps))));
  }

  /**
   * Returns the rate to store. It changes only as records are processed, and a burst of bad records
   * never raises it above one percent.
   *
   * @param records the records that the proven version's running workers have committed since they
   *     started
   * @param discards how many of those records were dead-lettered or skipped
   */
  static Tolerance next(Tolerance known, long records, long discards, LiveStage.Kafka lately) {
    var rate = known;
    if (discards > 0 && (known instanceof Unknown || lately.givenUp() > 0)) {
      rate = of(known, Math.max(records, MIN_RECORDS_PER_FAILURE * discards), discards);
    }
    long goodInARow = discards == 0 ? records : Math.min(records, lately.recordsIn());
    long required =
        EVIDENCE_FOR_NONE * (rate instanceof Measured measured ? measured.recordsPerFailure() : 1);
    return lately.givenUp() == 0 && goodInARow >= required ? new None() : rate;
  }
}
