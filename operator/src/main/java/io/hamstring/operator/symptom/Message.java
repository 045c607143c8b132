package io.hamstring.operator.symptom;

import io.hamstring.operator.message.ReportedText;
import java.util.Arrays;
import java.util.regex.Pattern;

/**
 * The message of a condition, with the position of its remedy. Screens use that position, because
 * the punctuation of a message can come from a quoted error or record.
 *
 * @param remedyIndex the index in {@code text} at which the remedy begins; null if the operator
 *     recommends none
 */
public record Message(String text, Integer remedyIndex) {

  private static final Pattern TOKEN = Pattern.compile("%s|%%|; ");

  /** A message without a remedy. */
  public static Message plain(String text) {
    return new Message(text, null);
  }

  /**
   * Fills each {@code %s} in a template. The remedy begins after the template's first semicolon, or
   * earlier if a value is a message with a remedy. All other values are quoted as bounded,
   * printable text, so they cannot begin a remedy.
   */
  public static Message of(String template, Object... values) {
    var text = new StringBuilder();
    Integer remedy = null;
    var unused = Arrays.asList(values).iterator();
    var tokens = TOKEN.matcher(template);
    while (tokens.find()) {
      tokens.appendReplacement(text, "");
      var part =
          switch (tokens.group()) {
            case "%s" -> quoted(unused.next());
            case "%%" -> plain("%");
            default -> new Message("; ", 2);
          };
      if (remedy == null && part.remedyIndex != null) {
        remedy = text.length() + part.remedyIndex;
      }
      text.append(part.text);
    }
    return new Message(tokens.appendTail(text).toString(), remedy);
  }

  private static Message quoted(Object value) {
    return value instanceof Message message
        ? message
        : plain(ReportedText.shortened(String.valueOf(value)));
  }

  /** The same without control characters and URL passwords, which changes the remedy's index. */
  Message printable() {
    if (remedyIndex == null || remedyIndex < 0 || remedyIndex > text.length()) {
      return plain(ReportedText.printable(text));
    }
    var cause = ReportedText.printable(text.substring(0, remedyIndex));
    return new Message(cause + ReportedText.printable(text.substring(remedyIndex)), cause.length());
  }

  @Override
  public String toString() {
    return text;
  }
}
