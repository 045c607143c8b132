package io.hamstring.operator.message;

/**
 * Appends a runbook reference to a message. A message has the form {@code <what is wrong and
 * where>; <the one recommended action> (see <section> in the runbook)}.
 */
public final class Runbook {

  private Runbook() {}

  /**
   * Appends the reference to the runbook {@code section}. A space precedes the reference, so that
   * the message can end with a command to copy.
   */
  public static String pointTo(String section, String message) {
    return message + " (see " + section + " in the runbook)";
  }
}
