package io.hamstring.operator.telemetry;

/** Limits the texts of workers and brokers, so that they fit into the memory and the status. */
public final class ReportedText {

  private static final int MAX_CHARACTERS = 1500;

  private ReportedText() {}

  /** The text, or its beginning if it is too long. */
  public static String shortened(String text) {
    return text.codePointCount(0, text.length()) <= MAX_CHARACTERS
        ? text
        : text.substring(0, text.offsetByCodePoints(0, MAX_CHARACTERS)) + "...";
  }
}
