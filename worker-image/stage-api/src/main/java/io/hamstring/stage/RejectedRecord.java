package io.hamstring.stage;

import java.util.Objects;

/**
 * An input record that the stage can never process. It goes to the dead-letter topic without
 * further attempts.
 *
 * @param reason explanation for people; may be null, like the message of an exception
 * @param cause the exception whose type and stack trace the dead letter gets, or null
 */
public record RejectedRecord(InputRecord record, String reason, Throwable cause) {

  /** A rejection without an exception. */
  public RejectedRecord(InputRecord record, String reason) {
    this(record, reason, null);
  }

  public RejectedRecord {
    Objects.requireNonNull(record, "the input record of a rejected record is null");
    reason = reason == null ? "no reason given" : reason;
  }
}
