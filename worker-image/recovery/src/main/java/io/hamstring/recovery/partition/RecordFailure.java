package io.hamstring.recovery.partition;

import io.hamstring.stage.InputRecord;
import java.util.Optional;

/**
 * Why a record cannot be processed.
 *
 * @param thrown null if nothing was thrown
 * @param attempts how often the record was tried
 */
public record RecordFailure(InputRecord record, String reason, Throwable thrown, int attempts) {

  /** The type of the exception. A rejection has the part of its reason before the first colon. */
  public String type() {
    int colon = reason.indexOf(':');
    return Optional.ofNullable(thrown)
        .flatMap(FailureCause::exceptionType)
        .orElse(colon > 0 ? reason.substring(0, colon) : "rejected");
  }
}
