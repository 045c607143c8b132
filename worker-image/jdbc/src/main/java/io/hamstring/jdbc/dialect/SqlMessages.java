package io.hamstring.jdbc.dialect;

import io.hamstring.contract.PrintableText;
import java.sql.SQLException;
import java.util.Objects;

/**
 * Describes database errors in one line, with their SQLSTATE. These descriptions reach the pipeline
 * status, so they must not quote a record. The dead letter and the log get the driver's message
 * from the exception's cause.
 */
public final class SqlMessages {

  /** The logger that users configure for the whole sink. */
  public static final String SINK_LOGGER = "io.hamstring.jdbc.JdbcSink";

  private static final int MAX_LENGTH = 500;

  /**
   * The SQLSTATEs whose primary message in PostgreSQL contains only names and limits: violated
   * constraints, a missing JSON field, transaction and object states, and exceeded limits.
   */
  private static final String WITH_NAMES_ONLY = "(21|23|25|27|44|54|55)...|2203A|P000[23]";

  private SqlMessages() {}

  /** The driver's whole message, for a failure of a statement that contains no record. */
  public static String whole(SQLException failure) {
    return line(String.valueOf(failure.getMessage()), failure);
  }

  /**
   * Describes a failure of the server or the schema, which the first line of the message does
   * without a value. Further lines can quote the statement.
   */
  static String firstLine(SQLException failure) {
    return line(String.valueOf(failure.getMessage()).lines().findFirst().orElse(""), failure);
  }

  /**
   * Describes a failure that a value may have caused. The driver's message is used only if it is
   * known to quote no value, or if the user's own SQL code has raised it.
   */
  static String withoutValues(SQLException failure) {
    var state = Dialect.stateOf(failure);
    if (MySqlErrors.quotesNoValue(failure)) {
      return firstLine(failure);
    }
    return line(
        PostgresErrors.primaryMessage(failure)
            .filter(any -> state.matches(WITH_NAMES_ONLY) || PostgresErrors.isRaisedByUser(failure))
            .orElseGet(() -> summaryOf(state) + subjectOf(failure)),
        failure);
  }

  private static String subjectOf(SQLException failure) {
    return MySqlErrors.subjectOf(failure).map(name -> " for " + name).orElse("")
        + "; the log has the database's message";
  }

  private static String summaryOf(String state) {
    return switch (state) {
      case "22001" -> "value too long";
      case "22003" -> "number out of range";
      case "22007", "22008" -> "invalid value or date";
      case "22012" -> "division by zero";
      case "23502" -> "NULL is not allowed";
      case "23505" -> "duplicate value";
      default -> {
        if (state.startsWith("22")) {
          yield "invalid value";
        }
        yield state.startsWith("23") ? "violated constraint" : "the statement failed";
      }
    };
  }

  private static String line(String text, SQLException failure) {
    var message = PrintableText.of(text.strip().replaceAll("\\s+", " "));
    var state = Objects.requireNonNullElse(failure.getSQLState(), "");
    return message.substring(0, Math.min(message.length(), MAX_LENGTH))
        + (state.isEmpty() ? "" : " (SQL state " + state + ")");
  }
}
