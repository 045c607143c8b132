package io.hamstring.operator.yaml;

import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import org.yaml.snakeyaml.error.MarkedYAMLException;

/**
 * A missing dash or space in a YAML file. The parser's own message for such a mistake is
 * misleading, and often points to the next line.
 *
 * @param line the 1-based line number
 * @param remedy how to fix the mistake; never quotes the file
 */
record SyntaxMistake(int line, String remedy) {

  private static final Pattern DASH_WITHOUT_SPACE = Pattern.compile(" *-[A-Za-z]\\w*: .*");
  private static final Pattern COLON_WITHOUT_SPACE = Pattern.compile("( *(?:- +)?)[\\w./-]+:\\S.*");
  private static final Pattern FIELD = Pattern.compile("( *)\\w[\\w./-]*:( .*)?");
  private static final Pattern BLANK_OR_COMMENT = Pattern.compile("\\s*(#.*)?");

  /** Finds the mistake that caused a parser error; empty if the error has another cause. */
  static Optional<SyntaxMistake> behind(MarkedYAMLException error, String text) {
    var problem = String.valueOf(error.getProblem());
    var lines = List.of(text.split("\\R", -1));
    if (problem.equals("could not find expected ':'")) {
      int key = error.getContextMark().getLine();
      if (lines.get(key).strip().matches("-\\w.*")) {
        return Optional.of(missingSpace(key, "dash"));
      }
      return Optional.of(missingSpace(key, "colon"))
          .filter(mistake -> COLON_WITHOUT_SPACE.matcher(lines.get(key)).matches());
    }
    int index = error.getProblemMark().getLine();
    if (DASH_WITHOUT_SPACE.matcher(lines.get(index)).matches()) {
      return Optional.of(missingSpace(index, "dash"));
    }
    return inLineBefore(index, lines).or(() -> missingDash(index, error.getContext(), problem));
  }

  /**
   * Looks for a missing space in the line before the error. If an object's first field lacks the
   * space, the parser accepts that line and fails only at the second field.
   */
  private static Optional<SyntaxMistake> inLineBefore(int index, List<String> lines) {
    int before = index - 1;
    while (before >= 0 && BLANK_OR_COMMENT.matcher(lines.get(before)).matches()) {
      before--;
    }
    var field = FIELD.matcher(lines.get(index));
    if (before < 0 || !field.matches()) {
      return Optional.empty();
    }
    if (DASH_WITHOUT_SPACE.matcher(lines.get(before)).matches()) {
      return Optional.of(missingSpace(before, "dash"));
    }
    var joined = COLON_WITHOUT_SPACE.matcher(lines.get(before));
    return joined.matches() && joined.end(1) == field.end(1)
        ? Optional.of(missingSpace(before, "colon"))
        : Optional.empty();
  }

  private static SyntaxMistake missingSpace(int index, String sign) {
    return new SyntaxMistake(index + 1, "put a space after the " + sign);
  }

  private static Optional<SyntaxMistake> missingDash(int index, String context, String problem) {
    if ("while parsing a block collection".equals(context) && problem.endsWith("'?'")) {
      return Optional.of(
          new SyntaxMistake(
              index + 1,
              "a dash is missing before this list item; add '- ', or correct the line's"
                  + " indentation"));
    }
    if ("while parsing a block mapping".equals(context)
        && (problem.endsWith("'-'") || problem.endsWith("'<block sequence start>'"))) {
      return Optional.of(
          new SyntaxMistake(
              index + 1,
              "an earlier item in this list is missing its dash; add '- ' there, or correct this"
                  + " line's indentation"));
    }
    return Optional.empty();
  }
}
