package io.hamstring.operator.symptom;

import io.hamstring.contract.report.ProblemCode;
import io.hamstring.contract.report.ReportedProblem;
import io.hamstring.contract.report.WorkerReport;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * A worker's current series of failures in which Kafka did not respond. The worker's current state
 * alone would hide the outage: after each recovery, it looks healthy until its next request times
 * out. The whole series comes from one report, so a newly elected operator knows it after its first
 * poll.
 *
 * @param code the code of the latest error
 * @param detail the latest error
 * @param lasted the time since the first failure, by the worker's own clock
 */
record WriteFailures(String pod, ProblemCode code, String detail, Duration lasted) {

  private static final Set<ProblemCode> NO_ANSWER =
      Set.of(ProblemCode.TRANSPORT_LOST, ProblemCode.COMMIT_IN_DOUBT);

  /**
   * The longest pause between two failures that count as consecutive. It exceeds the time that one
   * attempt takes to time out.
   */
  private static final Duration MAX_ATTEMPT = Duration.ofSeconds(40);

  /**
   * Reads the current series of failures from a report. The result is present if the worker is
   * recovering from a request that Kafka did not answer, or is retrying after at least two such
   * failures.
   */
  static Optional<WriteFailures> of(WorkerReport report) {
    return of(report, false);
  }

  /**
   * Like {@link #of(WorkerReport)}. If {@code isKafkaFailing} is true, a lost producer also counts
   * as a failure. Pass true if Kafka is known to be down or to be refusing the worker.
   */
  static Optional<WriteFailures> of(WorkerReport report, boolean isKafkaFailing) {
    var running = report.recovery();
    if (ReportedProblem.find(report, ProblemCode.TRANSACTION_NOT_ENDED).isPresent()
        || (running != null && !lacksAnswer(running.general(), isKafkaFailing))) {
      return Optional.empty();
    }
    var earlier = consecutiveFailures(report, running == null ? report.at() : running.since());
    var first = earlier.isEmpty() ? null : earlier.getLast().at();
    if (running != null) {
      return Optional.of(
          since(report, running.code(), running.detail(), first == null ? running.since() : first));
    }
    boolean triesAgain = report.partitions().stream().anyMatch(WriteFailures::hasWork);
    return earlier.stream()
        .filter(
            failure -> triesAgain && earlier.size() > 1 && NO_ANSWER.contains(failure.general()))
        .findFirst()
        .map(latest -> since(report, latest.code(), latest.detail(), first));
  }

  /**
   * Whether the worker has uncommitted records of this partition. That includes processed records
   * that wait for their transaction.
   */
  private static boolean hasWork(WorkerReport.PartitionReport partition) {
    return partition.inWork() > 0
        || partition.oldestRecordAt() != null && partition.waiting() == null;
  }

  /**
   * Whether this cause means that Kafka did not answer. {@code PRODUCER_LOST} is ambiguous: an
   * abort may have gone unanswered, or the producer may have been fenced. It therefore counts only
   * during a known outage.
   */
  private static boolean lacksAnswer(ProblemCode cause, boolean isOutage) {
    return NO_ANSWER.contains(cause) || isOutage && cause == ProblemCode.PRODUCER_LOST;
  }

  /** The latest consecutive recoveries that lacked an answer from Kafka, the newest first. */
  private static List<WorkerReport.RecoveryReport> consecutiveFailures(
      WorkerReport report, Instant until) {
    var failures = new ArrayList<WorkerReport.RecoveryReport>();
    var next = until;
    for (int i = report.recoveries().size() - 1; i >= 0; i--) {
      var ended = report.recoveries().get(i);
      if ((report.lastCommitAt() != null && report.lastCommitAt().isAfter(ended.at()))
          || ended.at().isAfter(next)
          || ended.at().plus(ended.took()).plus(MAX_ATTEMPT).isBefore(next)) {
        break;
      }
      if (lacksAnswer(ended.general(), true)) {
        failures.add(ended);
        next = ended.at();
      }
    }
    return failures;
  }

  private static WriteFailures since(
      WorkerReport report, ProblemCode code, String detail, Instant first) {
    var lasted = Duration.between(first, report.at());
    return new WriteFailures(
        report.pod(), code, detail, lasted.isNegative() ? Duration.ZERO : lasted);
  }
}
