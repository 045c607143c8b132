package io.hamstring.recovery.client;

import io.hamstring.contract.report.ProblemCode;
import io.hamstring.contract.settings.Feeder;

/** The topic of a lookup table cannot be read now. The message ends with the remedy. */
public final class TableUnavailableException extends RuntimeException {

  private static final long serialVersionUID = 1L;

  private final ProblemCode waitCause;

  private TableUnavailableException(ProblemCode waitCause, String message) {
    super(message);
    this.waitCause = waitCause;
  }

  public static TableUnavailableException missing() {
    return new TableUnavailableException(
        ProblemCode.TABLE_MISSING,
        "the topic does not exist; create the topic, or correct its name");
  }

  /**
   * The worker is not authorized to read the topic.
   *
   * @param user the worker's Kafka user, for the message
   */
  public static TableUnavailableException forbidden(String user) {
    return new TableUnavailableException(
        ProblemCode.TABLE_FORBIDDEN,
        "the worker is not authorized to read the topic; grant Read on the topic to " + user);
  }

  /** The worker is not authorized to read the offsets of a stage that feeds the table. */
  public static TableUnavailableException forbiddenFeeder(Feeder feeder, String user) {
    return new TableUnavailableException(
        ProblemCode.TABLE_FORBIDDEN,
        "the worker is not authorized to read the offsets of stage %s, which feeds the table; grant Describe on the group %s and the topics %s to %s"
            .formatted(feeder.stage(), feeder.group(), String.join(", ", feeder.inputs()), user));
  }

  /** A broker does not know an input topic of a stage that feeds the table. */
  public static TableUnavailableException missingFeederInput(Feeder feeder, String topic) {
    return new TableUnavailableException(
        ProblemCode.TABLE_FEEDER,
        ("stage %s feeds the table, and its input topic %s does not exist; create that topic, or set"
                + " waitForFeeder: false on the table, with which records can miss rows")
            .formatted(feeder.stage(), topic));
  }

  /** A failure of the brokers or the network. */
  public static TableUnavailableException unreachable(String what) {
    return new TableUnavailableException(
        ProblemCode.TABLE_UNAVAILABLE, what + "; check the brokers that host the topic");
  }

  public ProblemCode waitCause() {
    return waitCause;
  }
}
