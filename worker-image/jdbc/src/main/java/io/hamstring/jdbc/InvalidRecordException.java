package io.hamstring.jdbc;

import io.hamstring.stage.RecordRejectedException;

/**
 * Indicates that a record can never be written, for example because a field is missing. The record
 * is not retried, its database changes are rolled back, and it is sent to the dead-letter topic if
 * one is configured.
 */
public final class InvalidRecordException extends RecordRejectedException {

  private static final long serialVersionUID = 1L;

  /**
   * Creates an exception with the given reason.
   *
   * @param reason a human-readable explanation, which is included in the dead letter
   */
  public InvalidRecordException(String reason) {
    super(reason);
  }
}
