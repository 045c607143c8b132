package io.hamstring.cli.status;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/** Splits the message of a problem into its cause, its action and its pointer to the runbook. */
final class MessageLines {

  private static final Pattern POINTER = Pattern.compile(" (?=\\(see \\w+ in the runbook\\))");

  private MessageLines() {}

  /**
   * The action follows the last semicolon, because a quoted error can have some too. Operators that
   * write no pointer begin their advice at the first one.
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
