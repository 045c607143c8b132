package io.hamstring.recovery.failure;

import io.hamstring.contract.RemoteFailure;
import io.hamstring.contract.report.ProblemCode;
import io.hamstring.stage.NoOutputTopicException;
import io.hamstring.stage.ProcessorUnavailableException;
import io.hamstring.stage.RecordConflictException;
import io.hamstring.stage.RecordRejectedException;
import io.hamstring.stage.StateValueTooLargeException;
import io.hamstring.stage.UndecidedFailureException;
import java.net.SocketTimeoutException;
import java.sql.SQLException;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Classifies an exception thrown by a stage. Lambdas and serdes wrap exceptions, so the cause chain
 * is inspected too. The inspection stops at the first stage API exception, such as {@code
 * RecordRejectedException}, because with it the stage has classified the failure itself. If several
 * constants apply, the one declared first wins.
 */
public enum FailureCause {
  /**
   * Something that the stage calls is unavailable. The failure does not count toward the record's
   * {@code maxAttempts}.
   */
  OUTAGE,
  /** The stage cannot load its code. The partition is blocked. */
  STAGE,
  /** A process that all partitions depend on, such as a sidecar, exited during the call. */
  CRASH,
  /** The stage cannot tell whether a record is at fault. */
  UNDECIDED,
  /**
   * The call timed out, a service responded with an error status of its own, or an optimistic lock
   * failed. The success of other records does not prove this record bad: they may be faster, may
   * not use the service, or may have won the optimistic lock.
   */
  TIMEOUT,
  /** The record can never be processed. */
  RECORD,
  /**
   * The stage threw {@link RecordConflictException}: the record conflicts with data that may still
   * change, so a retry can succeed.
   */
  CONFLICT,
  /**
   * The exception does not reveal whether the record or an outage is the cause. The worker decides
   * by whether other records succeed.
   */
  UNKNOWN;

  private static final int MAX_CAUSES = 20;

  /**
   * The exceptions that indicate an outage. They are matched by name, because their modules and
   * libraries may be absent at runtime.
   */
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
   * The SQLSTATEs for connection failures, read-only servers, rollbacks, insufficient resources,
   * lock timeouts and shutdowns. Protocol and constraint violations are excluded, because a record
   * can cause them.
   */
  private static final Pattern TRANSIENT_SQL_STATES =
      Pattern.compile("(?!08P01|40002)(08...|25006|40...|53...|55P03|57P0.)");

  private static final Pattern SQL_TIMEOUTS = Pattern.compile("57014|HYT0.");

  /** The optimistic lock exceptions of JPA, Spring and Hibernate. */
  private static final Pattern OPTIMISTIC_LOCKS =
      Pattern.compile(
          ".*(OptimisticLock|OptimisticLockingFailure|OptimisticEntityLock|hibernate\\.StaleState)Exception");

  private static final Set<Integer> RECORD_HAS_CHANGED_IN_MARIADB = Set.of(1020);
  private static final Set<Integer> READ_ONLY_IN_MYSQL = Set.of(1290, 1836);
  private static final Pattern GENERAL_SQL_ERROR = Pattern.compile("HY000");

  /**
   * Classifies an exception. With {@code rejectDataErrors}, a data error that would otherwise be
   * {@link #UNKNOWN} is {@link #RECORD}.
   */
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
        || serviceStatusIn(thrown).isPresent()
        || isLostOptimisticLock(thrown)) {
      return TIMEOUT;
    }
    if (causes(thrown).anyMatch(FailureCause::isOfRecord)) {
      return RECORD;
    }
    return stated instanceof RecordConflictException ? CONFLICT : UNKNOWN;
  }

  /** Whether the stage has thrown a {@link RecordRejectedException}. Null counts as false. */
  static boolean isExplicitRejection(Throwable thrown) {
    return causes(thrown).anyMatch(RecordRejectedException.class::isInstance);
  }

  /**
   * Whether {@code rejectDataErrors} can turn this exception into a rejection. That holds for every
   * exception from a sidecar's code, because the worker does not know its base classes.
   */
  static boolean mayBeDataError(Throwable thrown) {
    return thrown instanceof RemoteFailure || of(thrown, true) != of(thrown);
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
   * Whether Hibernate's {@code merge} threw the exception, which happens if an entity has an
   * outdated version. The version usually comes from the input record, so retrying does not help.
   */
  private static boolean isRefusedMerge(Throwable cause) {
    return Stream.of(cause.getStackTrace())
        .limit(1)
        .anyMatch(frame -> frame.getClassName().matches("org\\.hibernate\\..*MergeEventListener"));
  }

  /** The HTTP status in the cause chain that points to a service, if any. */
  static Optional<Integer> serviceStatusIn(Throwable thrown) {
    return causes(thrown)
        .flatMap(cause -> HttpStatuses.serviceFailureOf(cause).stream())
        .findFirst();
  }

  /** The reason to report in a dead letter or for a blocked partition. */
  public static String describe(Throwable thrown) {
    return statedIn(thrown).map(Throwable::getMessage).orElseGet(thrown::toString);
  }

  /**
   * The type of the exception thrown by the user's code or a database; empty if the stage rejected
   * the record.
   */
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

  /**
   * Identifies a kind of failure by the type and top frame of each cause. Messages are excluded,
   * because they often quote the record.
   */
  static String signature(Throwable thrown) {
    return causes(thrown)
        .map(cause -> typeOf(cause) + Stream.of(cause.getStackTrace()).limit(1).toList())
        .collect(Collectors.joining());
  }

  /** The description to report for an {@link #OUTAGE}. */
  public static String describeOutage(Throwable thrown) {
    var outage = outageIn(thrown).orElse(thrown);
    if (outage instanceof ProcessorUnavailableException) {
      return outage.getMessage();
    }
    var text = thrown.toString();
    return text.contains(outage.toString()) ? text : text + ": " + outage;
  }

  /** The code of a failure that persists until the stage is changed, whichever record it gets. */
  static Optional<ProblemCode> faultOfStage(Throwable thrown) {
    return causes(thrown).anyMatch(NoOutputTopicException.class::isInstance)
        ? Optional.of(ProblemCode.NO_OUTPUT_TOPIC)
        : ProblemCode.attachedTo(thrown).filter(code -> code.has(ProblemCode.Trait.REQUIRES_EDIT));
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

  /** Whether the stage stopped waiting for a response, and does not blame a record for that. */
  static boolean isUnanswered(Throwable thrown) {
    return of(thrown) == UNDECIDED
        && Stream.iterate(thrown, Objects::nonNull, Throwable::getCause)
            .limit(MAX_CAUSES)
            .anyMatch(SocketTimeoutException.class::isInstance);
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

  /**
   * Matches vendor error codes, because MySQL and MariaDB report only a general SQLSTATE for these
   * errors.
   */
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
