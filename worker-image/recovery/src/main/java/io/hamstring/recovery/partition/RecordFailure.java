package io.hamstring.recovery.partition;

import io.hamstring.stage.InputRecord;
import io.hamstring.stage.internal.LateRecordException;

/**
 * Why a record cannot be processed.
 *
 * @param thrown null if nothing was thrown
 * @param attempts how often the record was tried
 * @param isUnproven whether it is given up only because its outage tolerance is over
 */
public record RecordFailure(
    InputRecord record, String reason, Throwable thrown, int attempts, boolean isUnproven) {

  public RecordFailure(InputRecord record, String reason, Throwable thrown, int attempts) {
    this(record, reason, thrown, attempts, false);
  }

  /** Whether a sort has rejected the record for its timestamp, which is no fault of the stage. */
  public boolean isLate() {
    return thrown instanceof LateRecordException;
  }

  public RecordFailure withReason(String other) {
    return new RecordFailure(record, other, thrown, attempts, isUnproven);
  }

  public RecordFailure asUnproven() {
    return new RecordFailure(record, reason, thrown, attempts, true);
  }
}
