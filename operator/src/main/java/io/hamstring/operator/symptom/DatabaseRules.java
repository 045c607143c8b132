package io.hamstring.operator.symptom;

import io.hamstring.contract.FailureKind;
import io.hamstring.contract.report.DatabaseFailure;
import io.hamstring.contract.report.WorkerProblem;
import io.hamstring.contract.report.WorkerReport;
import java.util.List;
import java.util.Optional;

/** Symptoms of a stage that writes to a SQL database. */
final class DatabaseRules {

  /**
   * The maximum number of workers that a message quotes, so that the message stays within the size
   * limit of a condition.
   */
  private static final int MAX_WORKERS = 10;

  private static final String REPLAY =
      "when the database restore is complete, add a request with the action fromDatabase to"
          + " spec.replays";

  private DatabaseRules() {}

  /** Why the stage cannot write, if its database is the cause. */
  static Optional<ObservedCondition> unavailable(StageEvidence evidence) {
    var waiting =
        evidence.recoveringFrom(FailureKind.PROCESSOR_UNAVAILABLE).stream()
            .filter(report -> failureOf(evidence, report).isPresent())
            .toList();
    return waiting.stream()
        .findFirst()
        .flatMap(report -> failureOf(evidence, report))
        .map(
            failure ->
                evidence.alertOf(
                    waiting,
                    reasonOf(failure),
                    "stage %s: %s cannot write: %s. The records remain in Kafka; %s",
                    remedyFor(failure)));
  }

  /**
   * The alert for a database that is ahead of Kafka or behind it, because one of them was restored
   * or has lost data.
   */
  static Optional<ObservedCondition> lostDeliveries(StageEvidence evidence) {
    return aheadOfKafka(evidence).or(() -> behindKafka(evidence));
  }

  /**
   * The alert for a database that is ahead of Kafka. It quotes only one worker, because the remedy
   * in that worker's message applies to all partitions.
   */
  private static Optional<ObservedCondition> aheadOfKafka(StageEvidence evidence) {
    var details = detailsOf(evidence, WorkerProblem.Kind.DATABASE_AHEAD);
    return details.stream()
        .findFirst()
        .map(
            detail ->
                evidence.alert(
                    ProblemReason.DATABASE_AHEAD, details.size(), "stage %s: %s", detail));
  }

  private static Optional<ObservedCondition> behindKafka(StageEvidence evidence) {
    var details = detailsOf(evidence, WorkerProblem.Kind.DELIVERIES_LOST);
    if (details.isEmpty()) {
      return Optional.empty();
    }
    var shown = details.subList(0, Math.min(details.size(), MAX_WORKERS));
    var message = "stage %s: " + "%s. ".repeat(shown.size() - 1) + "%s; " + REPLAY;
    return Optional.of(
        evidence.alert(ProblemReason.DELIVERIES_LOST, details.size(), message, shown.toArray()));
  }

  private static List<String> detailsOf(StageEvidence evidence, WorkerProblem.Kind kind) {
    return evidence.freshReports().stream()
        .flatMap(
            report ->
                report
                    .diagnostics()
                    .problem(kind)
                    .map(problem -> report.pod() + " reports: " + problem.detail())
                    .stream())
        .sorted()
        .toList();
  }

  /**
   * The alert for records that a SQL stage skipped because its database is already past their
   * offsets. These records appear in the counter of filtered records, because a SQL stage filters
   * records for no other reason.
   */
  static Optional<ObservedCondition> leftOut(StageEvidence evidence) {
    var window = evidence.thresholds().recordWindow();
    long records = evidence.countersWithin(window).filteredRecords();
    if (!evidence.stage().isSql() || records == 0) {
      return Optional.empty();
    }
    return Optional.of(
        evidence.alert(
            ProblemReason.RECORDS_LEFT_OUT,
            records,
            "stage %s skipped %s of its records in the last %s, because its database is already"
                + " past their offsets. This is expected for repeated dead letters; if you meant to"
                + " reapply records, follow the runbook instead of moving offsets with Kafka's"
                + " tools",
            records,
            StageEvidence.text(window)));
  }

  private static Optional<DatabaseFailure> failureOf(StageEvidence evidence, WorkerReport report) {
    var recovery = report.recovery();
    return evidence.stage().classifier().databaseFailure(recovery.cause(), recovery.detail());
  }

  private static ProblemReason reasonOf(DatabaseFailure failure) {
    return switch (failure) {
      case UNREACHABLE -> ProblemReason.DATABASE_UNREACHABLE;
      case REFUSED -> ProblemReason.DATABASE_NOT_AUTHORIZED;
      case READ_ONLY -> ProblemReason.DATABASE_READ_ONLY;
      case BUSY -> ProblemReason.DATABASE_BUSY;
      case MISCONFIGURED -> ProblemReason.DATABASE_MISCONFIGURED;
      case BEHIND -> ProblemReason.DATABASE_BEHIND;
    };
  }

  private static String remedyFor(DatabaseFailure failure) {
    return switch (failure) {
      case UNREACHABLE -> "start the database. If it is running, correct the stage's config.url";
      case REFUSED ->
          "correct the Secret of config.password if authentication fails, and otherwise grant"
              + " the missing permission";
      case READ_ONLY -> "point config.url to the primary server";
      case BUSY -> "check the database's locks, connections, memory and disk";
      case MISCONFIGURED -> "correct the database's schema, or the stage's statement";
      case BEHIND -> REPLAY;
    };
  }
}
