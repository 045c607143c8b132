package io.hamstring.jdbc;

import io.hamstring.jdbc.Parameter.Source;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A statement with named parameters. The parsers of Spring and Jdbi know neither quoted field names
 * nor PostgreSQL's dollar quotes.
 *
 * @param sql the text for JDBC, with a question mark for each parameter
 */
record NamedStatement(String sql, List<Parameter> parameters) {

  private static final String FIELD = "\\.(?:(\\w++)|\"([^\"]++)\")";
  private static final Pattern FIELDS = Pattern.compile(FIELD, Pattern.UNICODE_CHARACTER_CLASS);

  private static final Pattern TOKENS =
      Pattern.compile(
          String.join(
              "|",
              "(?<comment>--[^\\n]*+|/\\*.*?\\*/)",
              "(?<!\\w)[Ee]'(?:[^'\\\\]++|\\\\.|'')*+'",
              "'[^']*+'",
              "\"[^\"]*+\"",
              "`[^`]*+`",
              "(?<![\\w$])(?<tag>\\$(?:[A-Za-z_]\\w*+)?\\$).*?\\k<tag>",
              "::",
              "\\?\\?",
              ":(?<source>[A-Za-z_]\\w*+)(?<path>(?:" + FIELD + ")*+)(?<optional>\\?)?",
              "(?<![\\w$])\\$(?:\\d++|\\{)",
              "\\S"),
          Pattern.DOTALL | Pattern.UNICODE_CHARACTER_CLASS);

  /** A text that is nothing but a parameter was meant as one. */
  private static final Pattern QUOTED_PARAMETER =
      Pattern.compile(
          "['\"]:(?:(?:value|key|header)(?:\\.[\\w.-]++)?\\??|timestamp|topic|partition|offset|id)['\"]");

  /** Those of JDBC, of PostgreSQL and of templates. */
  private static final Pattern OTHER_PLACEHOLDER =
      Pattern.compile("\\?|\\$\\d+|\\$\\{|'\\$\\{[\\w.]+}'");

  /**
   * Finds the parameters outside of quotes and comments.
   *
   * @throws IllegalArgumentException if the text is not one statement with valid parameters
   */
  static NamedStatement parse(String text) {
    var sql = new StringBuilder();
    var parameters = new ArrayList<Parameter>();
    var token = TOKENS.matcher(text);
    boolean hasEnded = false;
    int depth = 0;
    while (depth >= 0 && token.find()) {
      if (hasEnded && token.group("comment") == null) {
        throw new IllegalArgumentException(
            "must be one statement; combine several with WITH, or call a procedure");
      }
      if (token.group("source") != null) {
        parameters.add(parameterOf(token));
        requireEnded(token.group(), text.substring(token.end()));
        token.appendReplacement(sql, "?");
      } else if (token.group().equals(";")) {
        hasEnded = true;
        token.appendReplacement(sql, "");
      } else if (token.group().matches("[()]")) {
        depth += token.group().equals("(") ? 1 : -1;
      } else {
        requireValid(token.group());
      }
    }
    if (depth != 0) {
      throw new IllegalArgumentException("has parentheses that do not match");
    }
    return new NamedStatement(token.appendTail(sql).toString().strip(), List.copyOf(parameters));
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

  /** Refuses what looks like more of the parameter's name. */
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

  /** A name that resembles no source is probably that of a field. */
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
