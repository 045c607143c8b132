package io.hamstring.jdbc.dialect;

import static io.hamstring.jdbc.dialect.Dialect.stateOf;

import io.hamstring.stage.ProcessorUnavailableException;
import io.hamstring.stage.RecordConflictException;
import io.hamstring.stage.RecordRejectedException;
import io.hamstring.stage.UndecidedFailureException;
import java.net.SocketTimeoutException;
import java.sql.SQLException;
import java.sql.SQLNonTransientConnectionException;
import java.sql.SQLRecoverableException;
import java.sql.SQLTransientConnectionException;
import java.sql.SQLTransientException;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/** Classifies database exceptions for a SQL stage. */
public final class SqlFailures {

  private static final int MAX_CAUSES = 20;

  /**
   * The SQLSTATEs that reject a record: cardinality violations, invalid values, constraint and
   * check option violations, and errors that a trigger raises without a specific code.
   */
  private static final String REJECTIONS = "(21|22|23|44|45)...|P0001";

  /** The SQLSTATE of an exceeded limit, which is that of a value or that of the whole server. */
  private static final String LIMIT_EXCEEDED = "54000";

  /**
   * The SQLSTATEs of unique, foreign key and exclusion violations. These depend on other rows, so
   * the record is retried before it is rejected. H2 uses 23506, and some databases report only
   * 23000.
   */
  private static final String CONFLICTS = "2350[356]|23P01|23000";

  /**
   * The SQLSTATEs for a duplicate or missing prepared statement, as happens behind a connection
   * pooler.
   */
  private static final String PREPARED_STATEMENTS = "42P05|26000";

  /**
   * The SQLSTATEs that fail every record: a missing table, column, function, type, key or database,
   * types that do not fit, an exhausted sequence, a commit in a procedure, and server system
   * errors. Syntax errors are not included, because some data types report an invalid value as a
   * syntax error.
   */
  private static final String MISCONFIGURATIONS =
      "42P01|42S0[24]|3F000|42S22|4270[234]|42725|42883|42804|42P1[08]|3D000|2200H|2D000|58...|"
          + PREPARED_STATEMENTS;

  private static final String QUERY_CANCELED = "57014";
  private static final String LOCK_NOT_AVAILABLE = "55P03";

  private SqlFailures() {}

  /** The innermost cause of this type, because frameworks, pools and batches wrap exceptions. */
  public static <T extends Throwable> Optional<T> find(Class<T> type, Throwable thrown) {
    return causesOf(thrown).filter(type::isInstance).map(type::cast).reduce((_, inner) -> inner);
  }

  private static Stream<Throwable> causesOf(Throwable thrown) {
    return Stream.iterate(thrown, Objects::nonNull, Throwable::getCause).limit(MAX_CAUSES);
  }

  /** Translates an exception from the writer or its commit to an exception of the stage API. */
  public static Exception outcomeOf(Exception thrown) {
    var outcome = causesOf(thrown).filter(SqlFailures::isOutcome).findFirst();
    if (outcome.isPresent()) {
      return (Exception) outcome.get();
    }
    return find(SQLException.class, thrown).map(SqlFailures::classified).orElse(thrown);
  }

  /**
   * Returns the exception for a writer that returned normally although its transaction is marked
   * rollback-only. If {@code error} is classified as an unavailable database or an undecided
   * failure, that classification is returned. Otherwise the record is blamed, with a {@link
   * RecordConflictException}.
   *
   * @param error the database error that the writer caught, if known
   */
  public static Exception swallowedRollback(Optional<SQLException> error) {
    var outcome = error.map(SqlFailures::outcomeOf).orElse(null);
    if (outcome instanceof ProcessorUnavailableException
        || outcome instanceof UndecidedFailureException) {
      return outcome;
    }
    return new RecordConflictException(
        "a transactional method has failed or asked for a rollback, but the writer went on; let its exception pass, avoid it with ON CONFLICT or ON DUPLICATE KEY, or without JPA use the propagation NESTED"
            + error.map(cause -> ": " + SqlMessages.withoutValues(innermost(cause))).orElse(""),
        error.orElse(null));
  }

  private static boolean isOutcome(Throwable thrown) {
    return thrown instanceof ProcessorUnavailableException
        || thrown instanceof RecordRejectedException
        || thrown instanceof RecordConflictException
        || thrown instanceof UndecidedFailureException;
  }

  /** The dead-letter reason for a result of {@link #outcomeOf}. */
  public static String reasonOf(Exception outcome) {
    return isOutcome(outcome) ? String.valueOf(outcome.getMessage()) : outcome.toString();
  }

  private static Exception classified(SQLException failure) {
    var state = stateOf(failure);
    if (Dialect.isLostOptimisticLock(failure)) {
      // Return the SQLException unwrapped, so that the worker handles it like a framework's
      // optimistic lock exception.
      return failure;
    }
    if (isTooSlow(failure)) {
      return new UndecidedFailureException(
          "it takes longer than the stage's or the database's timeout: "
              + SqlMessages.withoutValues(failure),
          failure);
    }
    if (state.matches(MISCONFIGURATIONS) || kindOf(failure) != DatabaseFailure.MISCONFIGURED) {
      return unavailable(failure, SqlMessages.withoutValues(failure), failure);
    }
    var reason = SqlMessages.withoutValues(failure);
    if (state.matches(CONFLICTS)) {
      return new RecordConflictException(reason, failure);
    }
    boolean isRejection =
        state.equals(LIMIT_EXCEEDED)
            ? PostgresErrors.isOversizedValue(failure)
            : state.matches(REJECTIONS) && !PostgresErrors.isMissingPartition(failure);
    return isRejection
        ? new RecordRejectedException(reason, failure)
        : new UndecidedFailureException(reason, failure);
  }

  /** Whether the driver or the server has ended a statement that took too long. */
  private static boolean isTooSlow(SQLException failure) {
    return stateOf(failure).equals(QUERY_CANCELED)
        || find(SocketTimeoutException.class, failure).isPresent();
  }

  /**
   * Returns the exception for a transaction that the database rolled back while the writer was
   * running, for example after a deadlock. No record is blamed, because an exception that the
   * writer threw afterwards may be only a consequence of the rollback.
   *
   * @param thrown the writer's exception, or null if the writer returned normally
   */
  public static SQLException rolledBack(Throwable thrown) {
    return find(SQLException.class, thrown)
        .filter(
            cause -> kindOf(cause) == DatabaseFailure.BUSY || Dialect.isLostOptimisticLock(cause))
        .orElseGet(
            () ->
                new SQLTransientException(
                    "the transaction was rolled back while the writer went on, as after a deadlock that it has caught or a ROLLBACK statement; its records are repeated"));
  }

  static boolean isLockTimeout(SQLException failure) {
    return stateOf(failure).equals(LOCK_NOT_AVAILABLE);
  }

  /**
   * Whether the failure may mean that a table is missing. Databases use different SQLSTATEs for
   * this, so the check matches class 42, which also contains other errors, such as missing
   * permissions.
   */
  public static boolean isMissingTable(SQLException failure) {
    return stateOf(failure).startsWith("42")
        && !stateOf(failure).matches(PREPARED_STATEMENTS)
        && kindOf(failure) == DatabaseFailure.MISCONFIGURED;
  }

  /**
   * Unlike {@link #isMissingTable}, matches only the SQLSTATEs that always mean a missing table.
   */
  public static boolean provesMissingTable(SQLException failure) {
    return stateOf(failure).matches("42P01|42S0[24]");
  }

  /**
   * Wraps a failure of the sink's own statements in the exception that blocks the partition and
   * reports the cause.
   */
  public static ProcessorUnavailableException unavailable(Exception thrown) {
    if (thrown instanceof ProcessorUnavailableException unavailable) {
      return unavailable;
    }
    var failure =
        find(SQLException.class, thrown)
            .orElseGet(() -> new SQLException(withRootCause(thrown), thrown));
    return unavailable(failure, SqlMessages.whole(failure), thrown);
  }

  private static ProcessorUnavailableException unavailable(
      SQLException failure, String message, Exception thrown) {
    return kindOf(failure).exception(message + adviceFor(failure), thrown);
  }

  private static String adviceFor(SQLException failure) {
    if (MySqlErrors.refusesIsolation(failure)) {
      return "; set binlog_format to ROW or MIXED, or configure the sink with withTransactionPerRecord() and without READ COMMITTED";
    }
    return stateOf(failure).matches(PREPARED_STATEMENTS)
        ? "; behind a pooler such as PgBouncer, the JDBC URL needs prepareThreshold=0"
        : "";
  }

  private static String withRootCause(Exception thrown) {
    return thrown
        + find(Throwable.class, thrown.getCause()).map(cause -> ", caused by " + cause).orElse("");
  }

  public static DatabaseFailure kindOf(SQLException thrown) {
    var failure = innermost(thrown);
    var state = stateOf(failure);
    if (state.matches("28...|42501|08004")) {
      return DatabaseFailure.REFUSED;
    }
    if (state.equals("25006")) {
      return DatabaseFailure.READ_ONLY;
    }
    if (state.matches("(40|53)...|55P03|57014") || PostgresErrors.hasExhaustedIds(failure)) {
      return DatabaseFailure.BUSY;
    }
    if (state.matches("08...|57P0.|25P03")) {
      return DatabaseFailure.UNREACHABLE;
    }
    if (Dialect.hasMisleadingClass(failure)) {
      return DatabaseFailure.MISCONFIGURED;
    }
    if (failure instanceof SQLTransientConnectionException
        || failure instanceof SQLNonTransientConnectionException
        || failure instanceof SQLRecoverableException) {
      return DatabaseFailure.UNREACHABLE;
    }
    return failure instanceof SQLTransientException
        ? DatabaseFailure.BUSY
        : DatabaseFailure.MISCONFIGURED;
  }

  private static SQLException innermost(SQLException thrown) {
    return find(SQLException.class, thrown).orElse(thrown);
  }
}
