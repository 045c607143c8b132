package io.hamstring.operator.condition;

/**
 * Why the operator does not apply a valid spec.
 *
 * @param message explanation for the status; empty if nothing blocks
 * @param isNotAuthorized whether Kafka has denied a request of the check
 */
public record ReconcileBlocker(Kind kind, String message, boolean isNotAuthorized) {

  public static final ReconcileBlocker NONE = new ReconcileBlocker(Kind.NONE, "");

  public enum Kind {
    NONE,
    /** The annotation that pauses reconciliation. */
    PAUSED,
    /** An older pipeline uses the same names, or has left records in an intermediate topic. */
    CONFLICT,
    /** Kafka has not answered the check of new groups and topics, but may still be starting. */
    AWAITING_KAFKA,
    /** The check of new groups and topics has failed for longer than Kafka takes to start. */
    TOPIC_CHECK_FAILED
  }

  public ReconcileBlocker(Kind kind, String message) {
    this(kind, message, false);
  }

  public boolean isNone() {
    return kind == Kind.NONE;
  }
}
