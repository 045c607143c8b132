package io.hamstring.recovery.failure;

import io.hamstring.contract.RemoteFailure;
import io.hamstring.stage.ProcessorUnavailableException;
import io.hamstring.stage.RecordConflictException;
import io.hamstring.stage.RecordRejectedException;
import io.hamstring.stage.StateValueTooLargeException;
import io.hamstring.stage.UndecidedFailureException;
import java.sql.SQLException;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What an exception of the stage says about how its call has ended. Its causes count too, because
 * lambdas and serdes wrap exceptions, up to the first exception of the stage API: there the stage
 * has said it. If they say different things, the first constant wins.
 */
public enum FailureCause {
  /** Something that the stage calls is unavailable. No attempt is counted. */
  OUTAGE,
  /** The stage cannot load its code. Its partition waits. */
  STAGE,
  /** A process that all partitions need has ended during the call. */
  CRASH,
  /** The stage cannot tell whether a record is at fault. */
  UNDECIDED,
  /**
   * The service or the record may be slow, or the service says "try later". Other records prove
   * nothing, because they may be quicker or not need the service. A lost optimistic lock counts
   * too: the success of others is its cause.
   */
  TIMEOUT,
  /** The record can never be processed. */
  RECORD,
  /** The record conflicts with data that may still change. */
  CONFLICT,
  /** Other records have to show whether there is an outage. */
  UNKNOWN;

  private static final int MAX_CAUSES = 20;

  /** By name, because a program need not have the modules and libraries of these classes. */
  private static final Set<String> OUTAGES =
      Set.of(
          ProcessorUnavailableException.class.getName(),
          "java.net.SocketException",
          "java.net.UnknownHostException",
          "java.net.http.HttpConnectTimeoutException",
          "java.nio.channels.UnresolvedAddressException",
          "java.sql.SQLNonTransientConnectionException",
          "java.sql.SQLRecoverableException",
          "java.sql.SQLTransientConnectionException",
          "java.sql.SQLTransactionRollbackException",
          "org.apache.kafka.common.errors.DisconnectException",
          "org.apache.kafka.common.errors.NetworkException",
          "org.apache.kafka.common.errors.ThrottlingQuotaExceededException");

  /**
   * Connection, read-only server, rollback, resources, lock and shutdown; without a protocol
   * violation and a broken constraint, which a record can cause.
   */
  private static final Pattern TRANSIENT_SQL_STATES =
      Pattern.compile("(?!08P01|40002)(08...|25006|40...|53...|55P03|57P0.)");

  private static final Pattern SQL_TIMEOUTS = Pattern.compile("57014|HYT0.");

  /** Those of JPA, Spring and Hibernate. */
  private static final Pattern OPTIMISTIC_LOCKS =
      Pattern.compile(
          ".*(OptimisticLock|OptimisticLockingFailure|OptimisticEntityLock|hibernate\\.StaleState)Exception");

  private static final Set<Integer> RECORD_HAS_CHANGED_IN_MARIADB = Set.of(1020);
  private static final Set<Integer> READ_ONLY_IN_MYSQL = Set.of(1290, 1836);
  private static final Pattern GENERAL_SQL_ERROR = Pattern.compile("HY000");

  /** With {@code rejectDataErrors}, a data error is the record's unless more is known. */
  public static FailureCause of(Throwable thrown, boolean rejectDataErrors) {
    var cause = of(thrown);
    return cause == UNKNOWN && rejectDataErrors && causes(thrown).anyMatch(DataErrors::isDataError)
        ? RECORD
        : cause;
  }

  public static FailureCause of(Throwable thrown) {
    if (outageIn(thrown).isPresent()) {
      return OUTAGE;
    }
    var stated = statedIn(thrown).orElse(null);
    if (stated == null && isLoadingFailure(thrown)) {
      return STAGE;
    }
    if (stated instanceof UndecidedFailureException undecided) {
      return undecided.isCrash() ? CRASH : UNDECIDED;
    }
    if (causes(thrown).anyMatch(FailureCause::isTimeout)
        || tryLaterIn(thrown).isPresent()
        || isLostOptimisticLock(thrown)) {
      return TIMEOUT;
    }
    if (causes(thrown).anyMatch(FailureCause::isOfRecord)) {
      return RECORD;
    }
    return stated instanceof RecordConflictException ? CONFLICT : UNKNOWN;
  }

  /** Whether another transaction has changed a row that the call had read. */
  static boolean isLostOptimisticLock(Throwable thrown) {
    return causes(thrown)
            .anyMatch(
                cause ->
                    classNames(cause).anyMatch(OPTIMISTIC_LOCKS.asMatchPredicate())
                        || hasVendorCode(cause, RECORD_HAS_CHANGED_IN_MARIADB))
        && causes(thrown).noneMatch(FailureCause::isRefusedMerge);
  }

  /**
   * Hibernate's merge throws the exception of a lost race if the entity already has an outdated
   * version. That version usually comes from the record, so waiting does not help.
   */
  private static boolean isRefusedMerge(Throwable cause) {
    return Stream.of(cause.getStackTrace())
        .limit(1)
        .anyMatch(frame -> frame.getClassName().matches("org\\.hibernate\\..*MergeEventListener"));
  }

  /** The HTTP status with which a service has said "try later". */
  static Optional<Integer> tryLaterIn(Throwable thrown) {
    return causes(thrown).flatMap(cause -> HttpStatuses.tryLaterOf(cause).stream()).findFirst();
  }

  /** The reason for a dead letter or a wait. */
  public static String describe(Throwable thrown) {
    return statedIn(thrown).map(Throwable::getMessage).orElseGet(thrown::toString);
  }

  /** The type of what the user's code or a database has thrown; empty for a stage's rejection. */
  static Optional<String> exceptionType(Throwable thrown) {
    var stated = statedIn(thrown).orElse(null);
    if (stated == null) {
      return Optional.of(typeOf(thrown));
    }
    if (stated.getCause() != null && isSqlException(stated.getCause())) {
      return Optional.of(typeOf(stated.getCause()));
    }
    return stated instanceof RecordRejectedException
        ? Optional.empty()
        : Optional.of(typeOf(stated));
  }

  private static String typeOf(Throwable thrown) {
    return thrown instanceof RemoteFailure remote
        ? remote.remoteType()
        : thrown.getClass().getName();
  }

  /** The types of all causes and where they were thrown. Messages often name the record. */
  static String signature(Throwable thrown) {
    return causes(thrown)
        .map(cause -> typeOf(cause) + Stream.of(cause.getStackTrace()).limit(1).toList())
        .collect(Collectors.joining());
  }

  /** What to report about an {@link #OUTAGE}. */
  public static String describeOutage(Throwable thrown) {
    var outage = outageIn(thrown).orElse(thrown);
    if (outage instanceof ProcessorUnavailableException) {
      return outage.getMessage();
    }
    var text = thrown.toString();
    return text.contains(outage.toString()) ? text : text + ": " + outage;
  }

  static Stream<Throwable> causes(Throwable thrown) {
    return Stream.iterate(
            thrown, Objects::nonNull, cause -> isStated(cause) ? null : cause.getCause())
        .limit(MAX_CAUSES);
  }

  private static Optional<Throwable> statedIn(Throwable thrown) {
    return causes(thrown).filter(FailureCause::isStated).findFirst();
  }

  private static boolean isStated(Throwable cause) {
    return cause instanceof RecordRejectedException
        || cause instanceof RecordConflictException
        || cause instanceof UndecidedFailureException
        || cause instanceof ProcessorUnavailableException;
  }

  private static boolean isLoadingFailure(Throwable thrown) {
    return thrown instanceof LinkageError
        || thrown instanceof ClassNotFoundException
        || thrown.getCause() instanceof LinkageError;
  }

  private static Optional<Throwable> outageIn(Throwable thrown) {
    return causes(thrown)
        .filter(
            cause ->
                classNames(cause).anyMatch(OUTAGES::contains)
                    || hasSqlState(cause, TRANSIENT_SQL_STATES)
                    || hasVendorCode(cause, READ_ONLY_IN_MYSQL))
        .findFirst();
  }

  private static boolean isTimeout(Throwable cause) {
    return classNames(cause)
            .anyMatch(
                name ->
                    name.endsWith("TimeoutException")
                        || name.equals("java.io.InterruptedIOException"))
        || hasSqlState(cause, SQL_TIMEOUTS);
  }

  private static boolean isOfRecord(Throwable cause) {
    return cause instanceof RecordRejectedException
        || cause instanceof StateValueTooLargeException
        || UnreadableInput.isMarked(cause);
  }

  private static boolean hasSqlState(Throwable cause, Pattern states) {
    return isSqlException(cause)
        && states.matcher(String.valueOf(((SQLException) cause).getSQLState())).matches();
  }

  /** MySQL and MariaDB have only a general state for these errors. */
  private static boolean hasVendorCode(Throwable cause, Set<Integer> codes) {
    return hasSqlState(cause, GENERAL_SQL_ERROR)
        && codes.contains(((SQLException) cause).getErrorCode());
  }

  private static boolean isSqlException(Throwable cause) {
    return classNames(cause).anyMatch("java.sql.SQLException"::equals);
  }

  static Stream<String> classNames(Throwable cause) {
    return Stream.<Class<?>>iterate(cause.getClass(), Objects::nonNull, Class::getSuperclass)
        .map(Class::getName);
  }
}
