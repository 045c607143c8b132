package io.hamstring.jdbc.dialect;

import io.hamstring.contract.PrintableText;
import java.sql.SQLException;
import java.sql.SQLTransientException;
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
   * The SQLSTATEs whose message contains only names and limits in every database: failures of the
   * connection, the login, the transaction and the server, and a user's {@code SIGNAL}.
   */
  private static final String OF_THE_SERVER = "(08|25|26|28|2D|40|45|53|55|57)...|3D000|42P05";

  /**
   * The SQLSTATEs of a missing privilege, table, column or routine, and of columns that do not fit
   * the statement. PostgreSQL also uses them for values, so see {@link
   * PostgresErrors#quotesNoValue}.
   */
  private static final String OF_THE_SCHEMA = "42501|42S0[24]|42S22|42702|42804|42883";

  private SqlMessages() {}

  /** The driver's whole message, for a failure of a statement that contains no record. */
  public static String whole(SQLException failure) {
    return line(String.valueOf(failure.getMessage()), failure);
  }

  /**
   * Describes a failure of the user's statement. The driver's message is used only if it is known
   * to quote no value, or if the user's own SQL code has raised it. Even then, only its first line
   * is used, because further lines can quote rows and statements.
   */
  static String withoutValues(SQLException failure) {
    var state = Dialect.stateOf(failure);
    var ofPostgres = PostgresErrors.primaryMessage(failure);
    boolean isSafe =
        state.matches(OF_THE_SERVER)
            || (state.isEmpty() && failure instanceof SQLTransientException)
            || (ofPostgres.isPresent()
                ? PostgresErrors.quotesNoValue(failure)
                : state.matches(OF_THE_SCHEMA) || MySqlErrors.quotesNoValue(failure));
    return line(
        isSafe
            ? ofPostgres.orElse(String.valueOf(failure.getMessage()).lines().findFirst().orElse(""))
            : summaryOf(state) + subjectOf(failure),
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
      case "3F000", "42P01", "42703", "42704", "42883" -> "unknown name";
      case "54000" -> "limit exceeded";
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
