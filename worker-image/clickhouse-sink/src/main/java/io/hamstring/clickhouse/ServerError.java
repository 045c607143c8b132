package io.hamstring.clickhouse;

import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * An error response of ClickHouse. The message is the server's own, which can quote a row, so it
 * belongs only in the log and in dead letters.
 */
final class ServerError extends Exception {

  private static final long serialVersionUID = 1L;

  private static final int MAX_LENGTH = 300;

  /**
   * Errors whose messages contain only names and limits, such as UNKNOWN_TABLE, ACCESS_DENIED,
   * READONLY and TOO_MANY_PARTS.
   */
  private static final Set<Integer> WITHOUT_VALUES =
      Set.of(8, 10, 15, 16, 60, 81, 164, 192, 193, 194, 195, 202, 242, 243, 252, 291, 497, 516);

  private static final Pattern NAME = Pattern.compile("\\(([A-Z_]++)\\) \\(version ");
  private static final Pattern COLUMN =
      Pattern.compile("\\(while read(?:ing)? the value of key (\\w++)\\)");
  private static final Pattern CONSTRAINT = Pattern.compile("Constraint `?(\\w++)`? for table ");

  private final int code;
  private final String summary;

  ServerError(int code, String response) {
    super(excerptOf(response));
    this.code = code;
    this.summary =
        "Code: "
            + code
            + find(NAME, response).map(name -> " (" + name + ")").orElse("")
            + find(COLUMN, response).map(name -> " in the column " + name).orElse("")
            + find(CONSTRAINT, response).map(name -> " of the constraint " + name).orElse("")
            + "; the log has the server's message";
  }

  static String excerptOf(String response) {
    var line = response.lines().findFirst().orElse("").strip();
    return line.substring(0, Math.min(MAX_LENGTH, line.length()));
  }

  private static Optional<String> find(Pattern pattern, String response) {
    return pattern
        .matcher(response)
        .results()
        .map(match -> match.group(1))
        .reduce((_, last) -> last);
  }

  int code() {
    return code;
  }

  /** Describes the error for the pipeline status. */
  String withoutValues() {
    return WITHOUT_VALUES.contains(code) ? getMessage() : summary;
  }
}
