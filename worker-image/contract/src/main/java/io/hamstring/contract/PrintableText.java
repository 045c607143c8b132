package io.hamstring.contract;

import java.util.Locale;
import java.util.stream.Collectors;

/**
 * Makes a text of unknown origin safe for a terminal or a message. The result is one line, and has
 * no escape sequences and no characters that are invisible or change the direction of writing.
 */
public final class PrintableText {

  private PrintableText() {}

  /** Writes such characters as escapes, as in {@code \x1b}. A second call changes nothing. */
  public static String of(String text) {
    if (text.codePoints().allMatch(PrintableText::isPrintable)) {
      return text;
    }
    var printable = new StringBuilder();
    text.codePoints()
        .forEach(c -> printable.append(isPrintable(c) ? Character.toString(c) : escaped(c)));
    return printable.toString();
  }

  /** The same for a message of several lines, which keeps its line feeds. */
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
