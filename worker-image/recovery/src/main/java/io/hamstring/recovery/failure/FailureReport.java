package io.hamstring.recovery.failure;

import io.hamstring.contract.DurationFormat;
import io.hamstring.contract.RemoteFailure;
import io.hamstring.recovery.partition.RecordFailure;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * Explains why a record is retried beyond its attempts or blocks its partition, and what the user
 * can do.
 */
final class FailureReport {

  private FailureReport() {}

  /** Explains why a record with a {@link FailureCause#TIMEOUT} is retried indefinitely. */
  static String timeoutRetryReason(Throwable thrown) {
    if (CallCancellation.isMarked(thrown)) {
      return ", because the record may only be slow";
    }
    return FailureCause.isLostOptimisticLock(thrown)
        ? ", because another transaction has changed its row"
        : ", because its service is slow or failing";
  }

  static String of(RecordFailure failure, Duration tolerance, boolean rejectsDataErrors) {
    var thrown = failure.thrown();
    var cause = FailureCause.of(thrown, true);
    boolean isRace = FailureCause.isLostOptimisticLock(thrown);
    var timeout = isRace ? "keeps losing an optimistic lock" : "times out";
    var symptom =
        FailureCause.serviceStatusIn(thrown)
            .map(status -> "gets the status " + status + " from a service")
            .orElse(cause == FailureCause.TIMEOUT ? timeout : "fails while no other succeeds");
    var remedy =
        cause == FailureCause.TIMEOUT
            ? timeoutRemedy(thrown)
            : unknownRemedy(thrown, rejectsDataErrors);
    return "the record at offset %d of %s %s, so it is %s: %s; %s"
        .formatted(
            failure.record().offset(),
            failure.record().partition(),
            symptom,
            cause == FailureCause.TIMEOUT
                ? "retried until it succeeds"
                : "tried for " + DurationFormat.format(tolerance),
            withLocation(failure),
            remedy);
  }

  private static String unknownRemedy(Throwable thrown, boolean rejectsDataErrors) {
    return "check the code and what it calls. If the record is malformed, reject it in the code"
        + (FailureCause.mayBeDataError(thrown) && !rejectsDataErrors
            ? ", or set onPoison.rejectDataErrors: true (in the library, rejectDataErrors()), which also"
                + " rejects valid records if the code parses a service's error response"
            : "");
  }

  static String possibleOutage(RecordFailure failure, boolean rejectsDataErrors) {
    return "%s. No record has succeeded since the previous one was given up, which suggests an outage or a bug; %s"
        .formatted(withLocation(failure), unknownRemedy(failure.thrown(), rejectsDataErrors));
  }

  static String crashes(RecordFailure failure) {
    return failure.reason()
        + "; deploy a fix or increase the worker's memory. If the worker was killed from outside,"
        + " retry the record with a fromOffsets replay";
  }

  /**
   * @param refusal why the dead letter cannot be written, with the remedy
   */
  static String deadLetterRefused(RecordFailure failure, String refusal) {
    return "%.200s. %s".formatted(failure.reason(), refusal);
  }

  private static String withLocation(RecordFailure failure) {
    return "%.300s%.120s"
        .formatted(
            failure.reason(), locationOf(failure.thrown()).map(line -> " at " + line).orElse(""));
  }

  private static String timeoutRemedy(Throwable thrown) {
    if (CallCancellation.isMarked(thrown)) {
      return "increase timeouts.maxPollInterval (max.poll.interval.ms in the library) or fix the hang";
    }
    return FailureCause.isLostOptimisticLock(thrown)
        ? "give records that change the same row the same key"
        : "check the service";
  }

  static String atLimit(RecordFailure failure, int limit) {
    return ("onPoison.maxConsecutive (%s) records in a row were given up, and this one fails too:"
            + " %s; deploy a corrected version. If the records are bad, raise the limit")
        .formatted(limit, withLocation(failure));
  }

  /** The file and line in the user's code, taken from the deepest cause that has such a frame. */
  static Optional<String> locationOf(Throwable thrown) {
    if (thrown instanceof RemoteFailure remote) {
      return remote.remoteLocation();
    }
    return FailureCause.causes(thrown)
        .flatMap(cause -> locationIn(List.of(cause.getStackTrace())).stream())
        .reduce((_, inner) -> inner);
  }

  static Optional<String> locationIn(List<StackTraceElement> stack) {
    return StackFrames.usersFrame(stack)
        .map(frame -> frame.getFileName() + ":" + frame.getLineNumber());
  }
}
