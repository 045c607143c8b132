package io.hamstring.contract;

import java.util.Locale;
import java.util.stream.Collectors;

/**
 * Makes untrusted text safe to print in a terminal or a message. The result is a single line
 * without escape sequences, invisible characters or characters that change the text direction.
 */
public final class PrintableText {

  private PrintableText() {}

  /** Replaces unprintable characters with escapes such as {@code \x1b}. Idempotent. */
  public static String of(String text) {
    if (text.codePoints().allMatch(PrintableText::isPrintable)) {
      return text;
    }
    var printable = new StringBuilder();
    text.codePoints()
        .forEach(c -> printable.append(isPrintable(c) ? Character.toString(c) : escaped(c)));
    return printable.toString();
  }

  /** Like {@link #of}, but preserves the line breaks of a multi-line message. */
  public static String ofLines(String text) {
    return text.lines().map(PrintableText::of).collect(Collectors.joining("\n"));
  }

  private static boolean isPrintable(int character) {
    return switch (Character.getType(character)) {
      case Character.CONTROL,
          Character.FORMAT,
          Character.LINE_SEPARATOR,
          Character.PARAGRAPH_SEPARATOR,
          Character.SURROGATE ->
          false;
      default -> true;
    };
  }

  private static String escaped(int character) {
    return switch (character) {
      case '\n' -> "\\n";
      case '\r' -> "\\r";
      case '\t' -> "\\t";
      default -> String.format(Locale.ROOT, character < 0x100 ? "\\x%02x" : "\\u%04x", character);
    };
  }
}
