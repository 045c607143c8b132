package io.hamstring.contract.report;

/**
 * How many failing records a canary trial tolerates. To allow for random variation, the new version
 * may fail up to ten times as often as the proven version.
 */
public sealed interface Tolerance {

  /** The proven version has processed too few records to measure its discard rate. */
  record Unknown() implements Tolerance {}

  /** Any failing record fails the trial. */
  record None() implements Tolerance {}

  /** The proven version discards one in {@code recordsPerFailure} records. */
  record Measured(long recordsPerFailure) implements Tolerance {

    /** Rejects values below 1. Use {@link None} to tolerate no failures. */
    public Measured {
      if (recordsPerFailure < 1) {
        throw new IllegalArgumentException("not a failure rate: " + recordsPerFailure);
      }
    }
  }

  /**
   * Assumes that 1% of the records are bad. This tolerance can apply when no other version is able
   * to take over. A failed trial would then stop the stage, which a single bad record should not
   * cause.
   */
  record Assumed() implements Tolerance {

    @Override
    public long recordsPerFailure() {
      return 100;
    }
  }

  /**
   * Tolerates the highest failure rate, because the new version differs only in {@code onPoison}.
   * The proven version runs the same code, so it fails on the same records.
   */
  record ProvenCode() implements Tolerance {

    @Override
    public long recordsPerFailure() {
      return 1;
    }
  }

  /**
   * Creates a tolerance from a stored {@link #recordsPerFailure} value. The result tolerates the
   * same failures as the original, but is always {@link Measured} or {@link None}.
   */
  static Tolerance ofRecordsPerFailure(long stored) {
    return stored > 0 ? new Measured(stored) : new None();
  }

  /**
   * The expected failure rate: one in this many records fails, or none if 0. This is the form in
   * which a tolerance is stored.
   */
  default long recordsPerFailure() {
    return 0;
  }

  /** Whether any failure can be tolerated. */
  default boolean allowsFailures() {
    return recordsPerFailure() > 0;
  }

  /** Whether {@code failedRecords} failures are tolerated after {@code goodRecords} successes. */
  default boolean allows(int failedRecords, long goodRecords) {
    return allowsFailures() && goodRecords * 10 > failedRecords * recordsPerFailure();
  }
}
