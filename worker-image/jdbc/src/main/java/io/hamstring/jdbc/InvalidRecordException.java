package io.hamstring.jdbc;

import io.hamstring.stage.RecordRejectedException;

/**
 * A record can never be written, for example because a field is missing. It goes to the dead-letter
 * topic without further attempts, and its changes are rolled back.
 */
public final class InvalidRecordException extends RecordRejectedException {

  private static final long serialVersionUID = 1L;

  /**
   * Creates the exception.
   *
   * @param reason an explanation for people, which the dead letter carries
   */
  public InvalidRecordException(String reason) {
    super(reason);
  }
}
