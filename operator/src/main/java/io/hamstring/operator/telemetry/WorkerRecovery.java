package io.hamstring.operator.telemetry;

import io.hamstring.contract.report.ProblemCode;
import io.hamstring.contract.report.WorkerReport;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A recovery that a worker reported, finished or not.
 *
 * @param cause the general code
 * @param duration time until the worker processed records again, or null if the recovery is not
 *     finished
 * @param detail the worker's error message, or null
 * @param lostMembership whether that is its cause, or was before a worse failure followed; false if
 *     a trial took a partition from the worker
 */
public record WorkerRecovery(
    String pod,
    Instant startedAt,
    ProblemCode cause,
    ProblemCode code,
    Duration duration,
    String detail,
    boolean lostMembership) {

  WorkerRecovery(
      String pod,
      Instant startedAt,
      ProblemCode cause,
      ProblemCode code,
      Duration duration,
      String detail) {
    this(pod, startedAt, cause, code, duration, detail, cause == ProblemCode.MEMBERSHIP_LOST);
  }

  static Stream<WorkerRecovery> in(WorkerReport report) {

    var pod = report.pod();
    return Stream.concat(
        report.recoveries().stream()
            .map(
                one ->
                    new WorkerRecovery(
                        pod, one.at(), one.general(), one.code(), one.took(), one.detail())),
        runningIn(report).stream());
  }

  /** The recovery that a worker has not finished, if there is one. */
  public static Optional<WorkerRecovery> runningIn(WorkerReport report) {
    return Optional.ofNullable(report.recovery())
        .map(
            one ->
                new WorkerRecovery(
                    report.pod(), one.since(), one.general(), one.code(), null, one.detail()));
  }

  /** What is known of a recovery that was reported to an earlier operator. */
  static WorkerRecovery of(MembershipLoss loss) {
    return new WorkerRecovery(
        loss.pod(),
        loss.at(),
        ProblemCode.MEMBERSHIP_LOST,
        ProblemCode.MEMBERSHIP_LOST,
        null,
        null);
  }

  /** The detail, or the name of the cause if there is none. */
  public String text() {
    return detail == null ? cause.name() : detail;
  }

  WorkerRecovery withLostMembership(boolean isLost) {
    return new WorkerRecovery(pod, startedAt, cause, code, duration, detail, isLost);
  }

  /** Whether the worker lost its membership, but that does not count. */
  boolean isExcusedLoss() {
    return cause == ProblemCode.MEMBERSHIP_LOST && !lostMembership;
  }

  /**
   * The pod identifies the worker, because its instance ID changes when a living worker is fenced.
   */
  boolean isSameRecoveryAs(WorkerRecovery other) {
    return pod.equals(other.pod) && startedAt.equals(other.startedAt);
  }
}
