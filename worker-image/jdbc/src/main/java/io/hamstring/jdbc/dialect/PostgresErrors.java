package io.hamstring.jdbc.dialect;

import java.sql.SQLException;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * Interprets the fields of a PostgreSQL error that are more specific than its SQLSTATE. The server
 * routine that raised an error identifies it in every server language. The fields are read by
 * reflection, because the driver may not be on the class path.
 */
public final class PostgresErrors {

  /** The routines that report a value that is too large for a row, an index or its type. */
  private static final Set<String> OVERSIZED_VALUES =
      Set.of(
          // Rows and indexes
          "RelationGetBufferForTuple",
          "index_form_tuple",
          "index_form_tuple_context",
          "_bt_check_third_page",
          "_hash_doinsert",
          "brin_doinsert",
          "brin_doupdate",
          "GinFormTuple",
          "gistSplit",
          "spgdoinsert",
          // Text search
          "make_tsvector",
          "tsvectorin",
          "tsvector_concat",
          "pushValue",
          "pushValue_internal",
          // JSON
          "checkStringLen",
          "convertJsonbArray",
          "convertJsonbObject",
          // Arrays and text
          "array_in",
          "ArrayCount",
          "ArrayGetNItems",
          "ArrayGetNItemsSafe",
          "ReadArrayDimensions",
          "ReadArrayStr",
          "lpad",
          "repeat",
          "rpad");

  private static final Set<String> EXHAUSTED_IDS =
      Set.of("GetNewMultiXactId", "GetNewTransactionId");

  /**
   * The SQLSTATEs whose primary message contains only names: violated constraints, a missing JSON
   * field, an exhausted sequence, and ambiguous names or types in the statement.
   */
  private static final String WITH_NAMES_ONLY =
      "(21|23|27|44)...|2200H|2203A|P000[23]|42702|42804|42P1[08]";

  /**
   * The routines that report a missing privilege, or a name in the statement that does not exist.
   * Other routines use the same SQLSTATEs for a name in a value, as in a cast to {@code regclass}.
   */
  private static final Set<String> OF_THE_STATEMENT =
      Set.of(
          "aclcheck_error",
          "aclcheck_error_col",
          "ExecWithCheckOptions",
          "parserOpenTable",
          "errorMissingRTE",
          "errorMissingColumn",
          "checkInsertTargets",
          "transformUpdateTargetList",
          "get_relation_constraint_attnos",
          "ParseFuncOrColumn",
          "op_error",
          "typenameType");

  /** Matches the last line of an error's context if the server could not read a parameter. */
  private static final Pattern PARAMETER =
      Pattern.compile("(?m)^(?:unnamed portal|portal \"\\w+\") parameter \\$(\\d{1,5})\\b");

  private PostgresErrors() {}

  /** Whether no table partition accepts a row, which has the SQLSTATE of a check violation. */
  static boolean isMissingPartition(SQLException failure) {
    return routine(failure).equals("ExecFindPartition");
  }

  static boolean isOversizedValue(SQLException failure) {
    return OVERSIZED_VALUES.contains(routine(failure));
  }

  /** Whether the server refuses writes until it is vacuumed, to prevent an ID wraparound. */
  static boolean hasExhaustedIds(SQLException failure) {
    return EXHAUSTED_IDS.contains(routine(failure));
  }

  /**
   * Whether the primary message is known to quote no value, or the user's own procedure or trigger
   * has raised it.
   */
  static boolean quotesNoValue(SQLException failure) {
    return String.valueOf(failure.getSQLState()).matches(WITH_NAMES_ONLY)
        || OF_THE_STATEMENT.contains(routine(failure))
        || hasExhaustedIds(failure)
        || routine(failure).equals("exec_stmt_raise");
  }

  /** The server's message, without the detail and context, which quote rows and statements. */
  static Optional<String> primaryMessage(SQLException failure) {
    return field(failure, "getMessage");
  }

  /**
   * The number of the parameter that the server could not read, starting at 1. Known only if the
   * server's language is English.
   */
  public static Optional<Integer> parameterNumber(SQLException failure) {
    return field(failure, "getWhere")
        .flatMap(context -> PARAMETER.matcher(context).results().findFirst())
        .map(match -> Integer.valueOf(match.group(1)));
  }

  private static String routine(SQLException failure) {
    return field(failure, "getRoutine").orElse("");
  }

  private static Optional<String> field(SQLException failure, String getter) {
    try {
      var fields = failure.getClass().getMethod("getServerErrorMessage").invoke(failure);
      return fields == null
          ? Optional.empty()
          : Optional.ofNullable((String) fields.getClass().getMethod(getter).invoke(fields));
    } catch (ReflectiveOperationException otherDriver) {
      return Optional.empty();
    }
  }
}
