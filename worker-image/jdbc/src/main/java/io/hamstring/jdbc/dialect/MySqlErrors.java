package io.hamstring.jdbc.dialect;

import java.sql.SQLException;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/** Interprets the MySQL and MariaDB error codes that are more specific than their SQLSTATE. */
final class MySqlErrors {

  /**
   * The generic SQLSTATEs of MySQL and MariaDB. A vendor code is interpreted only together with one
   * of these, because other databases use the same codes for other errors.
   */
  private static final Set<String> VAGUE_STATES =
      Set.of("HY000", "01000", "08004", "21S01", "23000", "42000", "70100");

  /**
   * Matches the collation of a column or an expression in an error message, in any server language.
   */
  private static final Pattern FIXED_COLLATION =
      Pattern.compile("\\((\\w+), ?(?:IMPLICIT|EXPLICIT)\\)");

  /** Matches the end of an English message, where the server names a column or a key. */
  private static final Pattern SUBJECT =
      Pattern.compile(" for ((?:column|key) ['`][\\w.`$]++'?)(?: at row \\d++)?$");

  private MySqlErrors() {}

  static Optional<String> preciseState(SQLException failure) {
    return VAGUE_STATES.contains(String.valueOf(failure.getSQLState()))
        ? stateOf(failure.getErrorCode(), String.valueOf(failure.getMessage()))
        : Optional.empty();
  }

  /** The SQLSTATE that the SQL standard or PostgreSQL uses for the same error. */
  static Optional<String> stateOf(int code, String message) {
    return Optional.ofNullable(
        switch (code) {
          case 1265, 1366, 1411, 1525, 3988 -> "22000"; // an invalid value
          case 1267, 1270 -> stateOfMixedCollations(message);
          case 1048 -> "23502"; // NOT NULL
          case 1062 -> "23505"; // a duplicate key
          case 3819, 4025 -> "23514"; // a check constraint
          case 1290, 1836 -> "25006"; // a read-only server
          case 1049 -> "3D000"; // a missing database
          case 1044, 1095, 1142, 1143, 1370 -> "42501"; // a missing privilege
          case 1052 -> "42702"; // an ambiguous column
          case 1136 -> "42804"; // values that do not match the columns
          case 1305 -> "42883"; // a missing routine
          case 1146 -> "42S02"; // a missing table
          case 1054 -> "42S22"; // a missing column
          case 1040, 1114, 1203, 1226 -> "53000"; // a lack of connections or space
          case 1205 -> "55P03"; // a lock timeout
          case 1317, 1969, 3024 -> "57014"; // a cancelled statement
          case 1927, 4031 -> "57P01"; // an ended session
          default -> null;
        });
  }

  /**
   * Returns the SQLSTATE for an "illegal mix of collations" error, which has two causes:
   *
   * <ul>
   *   <li>A parameter contains a character that its column cannot store. The message shows the
   *       parameter as COERCIBLE. Only this record is invalid.
   *   <li>The statement itself mixes collations. The message shows different collations, or NONE
   *       for an expression that combines them. Every record fails.
   * </ul>
   *
   * @return null if the message shows neither cause
   */
  private static String stateOfMixedCollations(String message) {
    long fixed =
        FIXED_COLLATION.matcher(message).results().map(match -> match.group(1)).distinct().count();
    if (fixed > 1 || message.contains("NONE)")) {
      return "42804";
    }
    return fixed == 1 && message.contains("COERCIBLE)") ? "22000" : null;
  }

  /**
   * Whether the message contains only names, as for a violated constraint or mixed collations, or
   * is the text of the user's own {@code SIGNAL}.
   */
  static boolean quotesNoValue(SQLException failure) {
    return switch (failure.getErrorCode()) {
      case 1048, 1267, 1270, 1271, 1364, 1451, 1452, 1644, 3819, 4025 -> true;
      default -> false;
    };
  }

  /** The column or key that a message names after it has quoted a value. */
  static Optional<String> subjectOf(SQLException failure) {
    return SUBJECT
        .matcher(String.valueOf(failure.getMessage()))
        .results()
        .findFirst()
        .map(match -> match.group(1));
  }

  /** Whether {@code binlog_format=STATEMENT} rules out the transaction's isolation level. */
  static boolean refusesIsolation(SQLException failure) {
    return is(failure, "HY000", 1665);
  }

  static boolean isMissingSavepoint(SQLException failure) {
    return is(failure, "42000", 1305);
  }

  static boolean isMissingSession(SQLException failure) {
    return failure.getErrorCode() == 1094;
  }

  /** MariaDB's "Record has changed since last read". */
  static boolean isLostOptimisticLock(SQLException failure) {
    return is(failure, "HY000", 1020);
  }

  /**
   * Whether the error is a warning, a missing row or a {@code SIGNAL}, which MariaDB's driver
   * reports as connection failures.
   */
  static boolean isAboutStatement(SQLException failure) {
    return String.valueOf(failure.getSQLState()).matches("0[12]...")
        || failure.getErrorCode() == 1644;
  }

  private static boolean is(SQLException failure, String state, int code) {
    return state.equals(failure.getSQLState()) && failure.getErrorCode() == code;
  }
}
