package io.hamstring.cli.status;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/** Splits a problem's message into its cause, recommended action and runbook reference. */
final class MessageLines {

  private static final Pattern POINTER = Pattern.compile(" (?=\\(see \\w+ in the runbook\\))");

  private MessageLines() {}

  /**
   * Splits a message into lines. The recommended action starts after the last semicolon, because an
   * error quoted in the cause can contain semicolons too. In a message without a runbook reference,
   * the action starts after the first semicolon.
   */
  static List<String> of(String message) {
    var parts = POINTER.split(message, 2);
    var text = parts[0];
    var hasPointer = parts.length > 1;
    var semicolons = semicolonsOutsideParentheses(text);
    var lines = new ArrayList<String>();
    if (semicolons.isEmpty()) {
      lines.add(text);
    } else {
      int end = semicolons.get(hasPointer ? semicolons.size() - 1 : 0);
      lines.add(text.substring(0, end));
      lines.add("-> " + text.substring(end + 2));
    }
    if (hasPointer) {
      lines.add(parts[1]);
    }
    return lines;
  }

  private static List<Integer> semicolonsOutsideParentheses(String text) {
    var found = new ArrayList<Integer>();
    int depth = 0;
    for (int i = 0; i < text.length(); i++) {
      if (text.charAt(i) == '(') {
        depth++;
      } else if (text.charAt(i) == ')') {
        depth--;
      } else if (depth <= 0 && text.startsWith("; ", i)) {
        found.add(i);
      }
    }
    return found;
  }
}
