package io.hamstring.operator.telemetry;

/**
 * Ends a message with its section of the runbook. A message has the form {@code <what is wrong and
 * where>; <the one recommended action> (see <section> in the runbook)}. {@code hamstring status}
 * splits it at the semicolon.
 */
public final class Runbook {

  private Runbook() {}

  /** The pointer begins with a space, so that the message may end with a command to copy. */
  public static String pointTo(String section, String message) {
    return message + " (see " + section + " in the runbook)";
  }
}
