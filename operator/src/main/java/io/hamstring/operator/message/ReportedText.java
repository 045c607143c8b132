package io.hamstring.operator.message;

import io.hamstring.contract.PrintableText;
import io.hamstring.contract.UrlPasswords;
import java.util.Collection;
import java.util.stream.Collectors;

/** Truncates text reported by workers and brokers, so that it fits in memory and in the status. */
public final class ReportedText {

  private static final int MAX_CHARACTERS = 1500;

  private ReportedText() {}

  /** The text as one printable line, or its beginning if it is too long. */
  public static String shortened(String reported) {
    return shortened(reported, MAX_CHARACTERS);
  }

  public static String shortened(String reported, int characters) {
    return truncated(printable(reported), characters);
  }

  /** Lists at most this many items, as in {@code pod-a, pod-b, pod-c and 3 more}. */
  public static String listed(Collection<?> items, int most) {
    return items.stream().limit(most).map(Object::toString).collect(Collectors.joining(", "))
        + (items.size() > most ? " and " + (items.size() - most) + " more" : "");
  }

  /** The text as one printable line without URL passwords. */
  public static String printable(String text) {
    return PrintableText.of(UrlPasswords.hide(text));
  }

  /** The text, or its first {@code characters} code points and an ellipsis. */
  public static String truncated(String text, int characters) {
    return text.codePointCount(0, text.length()) <= characters
        ? text
        : text.substring(0, text.offsetByCodePoints(0, characters)) + "...";
  }
}
