package io.hamstring.contract.report;

/**
 * How many failing records a canary trial tolerates. By chance, a version may seem to fail ten
 * times as often as the proven one.
 */
public sealed interface Tolerance {

  /** The proven version has processed too few records to show how often it discards one. */
  record Unknown() implements Tolerance {}

  /** Each failing record fails the trial. */
  record None() implements Tolerance {}

  /** The proven version discards one of so many records. */
  record Measured(long recordsPerFailure) implements Tolerance {

    /** Rejects a rate that means no tolerance. */
    public Measured {
      if (recordsPerFailure < 1) {
        throw new IllegalArgumentException("not a failure rate: " + recordsPerFailure);
      }
    }
  }

  /** Assumes 1% of bad records, where a single one would otherwise stop the stage. */
  record Assumed() implements Tolerance {

    @Override
    public long recordsPerFailure() {
      return 100;
    }
  }

  /** Only {@code onPoison} has changed, so the proven version fails on the same records. */
  record ProvenCode() implements Tolerance {

    @Override
    public long recordsPerFailure() {
      return 1;
    }
  }

  /** Reads the stored form, which keeps the effect of a tolerance but not its reason. */
  static Tolerance ofRecordsPerFailure(long stored) {
    return stored > 0 ? new Measured(stored) : new None();
  }

  /** The stored form: one of so many records is expected to fail, or none for 0. */
  default long recordsPerFailure() {
    return 0;
  }

  /** Whether any failure can be tolerated. */
  default boolean allowsFailures() {
    return recordsPerFailure() > 0;
  }

  /** Whether a version may be blocked on this many records after processing that many. */
  default boolean allows(int failedRecords, long goodRecords) {
    return allowsFailures() && goodRecords * 10 > failedRecords * recordsPerFailure();
  }
}
