package io.hamstring.jdbc.stage;

import io.hamstring.jdbc.stage.Parameter.Source;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A statement with named parameters. It has its own parser, because those of Spring and Jdbi
 * support neither quoted field names nor PostgreSQL's dollar quotes.
 *
 * @param sql the text for JDBC, with a question mark for each parameter
 * @param isPlainUpdate whether the statement is an UPDATE, and no WITH query of it changes rows
 */
record NamedStatement(String sql, List<Parameter> parameters, boolean isPlainUpdate) {

  /**
   * Matches the code of a plain update. Each WITH query is in parentheses, so the main statement
   * follows a closing one.
   */
  private static final Pattern PLAIN_UPDATE =
      Pattern.compile(
          "(?is)(?!.*\\(\\s*+(INSERT|UPDATE|DELETE|MERGE)\\b)\\s*+(WITH\\b.*\\)\\s*+)?UPDATE\\b.*");

  /**
   * The number of characters to inspect after a parameter: enough for a hyphen and one Unicode code
   * point.
   */
  private static final int LOOK_AHEAD = 3;

  private static final String FIELD = "\\.(?:(\\w++)|\"([^\"]++)\")";
  private static final Pattern FIELDS = Pattern.compile(FIELD, Pattern.UNICODE_CHARACTER_CLASS);

  private static final Pattern TOKENS =
      Pattern.compile(
          String.join(
              "|",
              "--[^\\n]*+",
              "(?<opener>/\\*|(?<![\\w$])\\$(?:[A-Za-z_]\\w*+)?\\$)",
              "(?<!\\w)[Ee]'(?:[^'\\\\]++|\\\\.|'')*+'",
              "'[^']*+'",
              "\"[^\"]*+\"",
              "`[^`]*+`",
              "::",
              "\\?\\?",
              ":(?<source>[A-Za-z_]\\w*+)(?<path>(?:" + FIELD + ")*+)(?<optional>\\?)?",
              "(?<![\\w$])\\$(?:\\d++|\\{)",
              "\\S"),
          Pattern.DOTALL | Pattern.UNICODE_CHARACTER_CLASS);

  /** The ends of block comments and dollar quotes. They can overlap, as in {@code $a$b$}. */
  private static final Pattern CLOSERS =
      Pattern.compile("(?=(\\*/|\\$\\w*+\\$))", Pattern.UNICODE_CHARACTER_CLASS);

  /**
   * Matches a quoted string that contains only a parameter name, such as {@code ':value.id'}. The
   * quotes are almost certainly a mistake.
   */
  private static final Pattern QUOTED_PARAMETER =
      Pattern.compile(
          "['\"]:(?:(?:value|key|header)(?:\\.[\\w.-]++)?\\??|timestamp|topic|partition|offset|id)['\"]");

  /**
   * Matches the placeholder syntaxes of JDBC, PostgreSQL and template engines, which are not
   * supported.
   */
  private static final Pattern OTHER_PLACEHOLDER =
      Pattern.compile("\\?|\\$\\d+|\\$\\{|'\\$\\{[\\w.]+}'");

  /**
   * Finds the parameters outside of quotes and comments.
   *
   * @throws IllegalArgumentException if the text is not one statement with valid parameters
   */
  static NamedStatement parse(String text) {
    var sql = new StringBuilder();
    // The statement without comments, and with a placeholder for each quote and parameter.
    var code = new StringBuilder();
    var parameters = new ArrayList<Parameter>();
    var match = TOKENS.matcher(text);
    var lastClosers = lastClosers(text);
    boolean hasEnded = false;
    int depth = 0;
    int end = 0;
    while (depth >= 0 && match.find(end)) {
      sql.append(text, end, match.start());
      code.append(text, end, match.start());
      end = endOfToken(match, text, lastClosers);
      var token = text.substring(match.start(), end);
      boolean isComment = token.startsWith("--") || token.startsWith("/*");
      code.append(isComment ? " " : token.length() == 1 ? token : "?");
      if (hasEnded && !isComment) {
        throw new IllegalArgumentException(
            "must be one statement; combine several with WITH, or call a procedure");
      }
      if (match.group("source") != null) {
        parameters.add(parameterOf(match));
        requireEnded(token, text.substring(end, Math.min(text.length(), end + LOOK_AHEAD)));
        sql.append('?');
      } else if (token.equals(";")) {
        hasEnded = true;
      } else {
        depth += token.equals("(") ? 1 : token.equals(")") ? -1 : 0;
        requireValid(token);
        sql.append(token);
      }
    }
    if (depth != 0) {
      throw new IllegalArgumentException("has parentheses that do not match");
    }
    sql.append(text, end, text.length());
    return new NamedStatement(
        sql.toString().strip(), List.copyOf(parameters), PLAIN_UPDATE.matcher(code).matches());
  }

  /**
   * The last position of each closing delimiter, so that an unclosed comment or quote does not
   * cause a scan of the remaining text.
   */
  private static Map<String, Integer> lastClosers(String text) {
    var positions = new HashMap<String, Integer>();
    CLOSERS.matcher(text).results().forEach(found -> positions.put(found.group(1), found.start()));
    return positions;
  }

  /**
   * The end of the token. An opening delimiter that is never closed is ordinary text, as in the
   * MySQL identifier {@code $a$}.
   */
  private static int endOfToken(Matcher match, String text, Map<String, Integer> lastClosers) {
    var opener = match.group("opener");
    if (opener == null) {
      return match.end();
    }
    var closer = opener.equals("/*") ? "*/" : opener;
    return lastClosers.getOrDefault(closer, -1) < match.end()
        ? match.start() + 1
        : text.indexOf(closer, match.end()) + closer.length();
  }

  private static void requireValid(String token) {
    if (OTHER_PLACEHOLDER.matcher(token).matches()) {
      throw new IllegalArgumentException(
          "has %s; name each parameter, as in :value.amount%s"
              .formatted(
                  token, token.equals("?") ? ", and write PostgreSQL's operator as ??" : ""));
    }
    if (QUOTED_PARAMETER.matcher(token).matches()) {
      throw new IllegalArgumentException(
          "has %s, which is no parameter; remove the quotes, because values are bound"
              .formatted(token));
    }
    if (token.matches("['\"`]")) {
      throw new IllegalArgumentException("has a quote " + token + " that is never closed");
    }
  }

  /** Rejects text after a parameter that looks like a continuation of its name. */
  private static void requireEnded(String parameter, String rest) {
    if (rest.startsWith(".")) {
      throw new IllegalArgumentException(
          "has %s and a dot, which needs the name of a field".formatted(parameter));
    }
    if (rest.startsWith("[")) {
      throw new IllegalArgumentException(
          "has %s[; write %1$s.0 for the first element of an array".formatted(parameter));
    }
    if (rest.matches("(?s)-\\p{L}.*") && parameter.matches(".*\\.\\w+")) {
      throw new IllegalArgumentException(
          ("has %s and a hyphen; put the name in double quotes, as in :header.\"trace-id\", or"
                  + " put spaces around a minus")
              .formatted(parameter));
    }
  }

  private static Parameter parameterOf(Matcher token) {
    var keyword = token.group("source");
    var source =
        Stream.of(Source.values())
            .filter(known -> known.keyword().equals(keyword))
            .findFirst()
            .orElseThrow(() -> unknown(keyword, token.group("path")));
    var path =
        FIELDS
            .matcher(token.group("path"))
            .results()
            .map(field -> field.group(1) == null ? field.group(2) : field.group(1))
            .toList();
    return new Parameter(token.group(), source, path, token.group("optional") != null);
  }

  /**
   * Builds the error for an unknown parameter, with a suggestion. If the name resembles no keyword
   * such as {@code key} or {@code header}, the suggestion is a field of {@code :value}.
   */
  private static IllegalArgumentException unknown(String name, String path) {
    var meant =
        Stream.of(Source.values())
            .filter(
                source ->
                    source.keyword().equalsIgnoreCase(name)
                        || !path.isEmpty() && source.resembles(name))
            .map(Source::keyword)
            .findFirst()
            .orElse("value." + name);
    return new IllegalArgumentException(
        ("has the unknown parameter :%s; write :%s, or use another of :value, :key, :header.NAME,"
                + " :timestamp, :topic, :partition, :offset, :id and :typeName")
            .formatted(name + path, meant + path));
  }
}
