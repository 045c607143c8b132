package io.hamstring.operator.symptom;

import io.hamstring.contract.FailureKind;
import io.hamstring.contract.report.ReportClassifier;
import io.hamstring.contract.report.StateReport;
import io.hamstring.contract.report.WaitKind;
import io.hamstring.contract.report.WorkerProblem;
import io.hamstring.contract.report.WorkerReport;
import io.hamstring.contract.report.WorkerReport.PartitionWait;
import io.hamstring.operator.telemetry.ContainerEnd;
import io.hamstring.operator.telemetry.Partition;
import io.hamstring.operator.telemetry.WorkerObservation;
import io.hamstring.operator.telemetry.WorkerRecovery;
import java.util.Comparator;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Explains why a stage commits nothing although records are waiting. */
final class SilenceCauses {

  /** The failures after which a healthy worker simply restarts its batch. */
  private static final Set<FailureKind> HARMLESS =
      Set.of(FailureKind.STALE_BATCH, FailureKind.COMMIT_REFUSED, FailureKind.OFFSETS_LOST);

  /** For each failure outside the worker, the symptom that describes the remedy. */
  private static final Map<FailureKind, SymptomType> OUTAGES =
      Map.of(
          FailureKind.PROCESSOR_UNAVAILABLE, SymptomType.PROCESSOR_UNAVAILABLE,
          FailureKind.TRANSPORT_LOST, SymptomType.KAFKA_UNREACHABLE,
          FailureKind.COMMIT_IN_DOUBT, SymptomType.KAFKA_UNREACHABLE,
          FailureKind.NOT_AUTHORIZED, SymptomType.NOT_AUTHORIZED,
          FailureKind.MISCONFIGURED, SymptomType.MISCONFIGURED,
          FailureKind.TOPIC_MISSING, SymptomType.TOPIC_MISSING,
          FailureKind.INSTANCE_FENCED, SymptomType.IDENTITY_CONFLICT);

  /**
   * These problems only slow a worker down or concern other records, so any other problem is a
   * better explanation.
   */
  private static final Set<WorkerProblem.Kind> SECONDARY =
      Set.of(
          WorkerProblem.Kind.THROTTLED,
          WorkerProblem.Kind.DEAD_LETTERS_REFUSED,
          WorkerProblem.Kind.DEAD_LETTERS_WITHOUT_BODY);

  private SilenceCauses() {}

  /** The most likely cause other than an {@link #outage}, with the next step. */
  static String describe(StageEvidence evidence) {
    return dyingWorker(evidence)
        .map(worker -> causeOfCrashes(evidence, worker))
        .orElseGet(() -> causeOfSilence(evidence));
  }

  /**
   * The worker failure since the last commit, if its cause is external, such as an unreachable
   * broker or service. Restarting the worker would not help in that case.
   */
  static Optional<WorkerRecovery> outage(StageEvidence evidence) {
    return evidence.freshReports().stream()
        .flatMap(report -> WorkerRecovery.runningIn(report).stream())
        .findFirst()
        .or(() -> failureWithoutCommit(evidence).filter(last -> evidence.waits().isEmpty()))
        .filter(failure -> symptomOf(evidence, failure).isPresent())
        .filter(
            failure ->
                Stream.concat(refusedWorkers(evidence), unawareOfNewTopic(evidence))
                    .noneMatch(report -> report.pod().equals(failure.pod())));
  }

  private static Stream<WorkerReport> unawareOfNewTopic(StageEvidence evidence) {
    return evidence.freshReports().stream().filter(evidence.window().topicCreation()::outdates);
  }

  private static Stream<WorkerReport> refusedWorkers(StageEvidence evidence) {
    return evidence.freshReports().stream().filter(evidence::isRefusedByKafka);
  }

  static Optional<SymptomType> symptomOf(StageEvidence evidence, WorkerRecovery failure) {
    if (ReportClassifier.isMissingMarker(failure.cause(), failure.detail())) {
      return Optional.of(SymptomType.BLOCKED_BY_TRANSACTION);
    }
    return evidence
        .stage()
        .classifier()
        .sinkFailure(failure.cause(), failure.detail())
        .map(sink -> SymptomType.SINK_UNAVAILABLE)
        .or(() -> Optional.ofNullable(failure.cause()).map(OUTAGES::get));
  }

  /**
   * A worker that keeps crashing; empty if there is none. One crash does not count, because it may
   * be an external kill, after which the worker is merely starting again.
   */
  static Optional<WorkerObservation> dyingWorker(StageEvidence evidence) {
    boolean allRestart = evidence.allKeepRestarting();
    return evidence.latest().workers().stream()
        .filter(worker -> allRestart || evidence.window().deathsSinceCommit(worker.pod()) > 1)
        .findFirst();
  }

  private static String causeOfCrashes(StageEvidence evidence, WorkerObservation worker) {
    var pod = worker.pod();
    var end = worker.lastEnd();
    return "%s has crashed %s times in a row%s"
        .formatted(
            end.sidecar() == null ? pod : "Container " + end.sidecar() + " of " + pod,
            Math.max(evidence.window().deathsSinceCommit(pod), evidence.window().deathsInARow(pod)),
            end.isOutOfMemory()
                ? " and is out of memory; increase "
                    + ContainerEnd.memoryField(end.sidecar() != null)
                : "; read " + evidence.stage().previousLogCommand(pod, end.sidecar()));
  }

  static Optional<WorkerRecovery> failureWithoutCommit(StageEvidence evidence) {
    return evidence
        .recoveryWithoutCommit()
        .filter(recovery -> !HARMLESS.contains(recovery.cause()));
  }

  private static String causeOfFailure(
      StageEvidence evidence, String pod, FailureKind cause, String detail) {
    return "%s reports: %s. The worker is retrying; if this persists, run %s"
        .formatted(
            pod,
            detail == null ? cause : detail,
            evidence.stage().restartCommand(evidence.pipelineName()));
  }

  private static String causeOfSilence(StageEvidence evidence) {
    var reports = evidence.freshReports();
    if (reports.isEmpty()) {
      return "No worker has reported; see the WorkersNotReady condition";
    }
    // Report a refused transaction ahead of the recovery that it causes, because a restart does not
    // fix it.
    return problem(
            evidence, refusedWorkers(evidence), WorkerProblem.Kind.TRANSACTION_REFUSED::equals)
        .or(() -> pendingTopicRetry(evidence))
        .or(() -> runningRecovery(evidence))
        .or(() -> TimeoutAdvice.find(evidence).map(TimeoutAdvice::describe))
        .or(
            () ->
                evidence.waits().entrySet().stream()
                    .findFirst()
                    .map(wait -> causeOfWait(wait.getKey(), wait.getValue())))
        .or(
            () ->
                failureWithoutCommit(evidence)
                    .map(last -> causeOfFailure(evidence, last.pod(), last.cause(), last.detail())))
        .or(() -> problem(evidence, reports.stream(), kind -> true))
        .or(() -> changelogProblem(evidence))
        .or(() -> absentWorker(evidence))
        // Finally, search the unfiltered reports, because freshReports() can omit a worker that is
        // failing its canary trial.
        .or(() -> problem(evidence, evidence.latest().reports(), kind -> true))
        .orElseGet(
            () ->
                "The workers report no error; inspect them with %s"
                    .formatted(evidence.stage().logsCommand(reports.get(0).pod())));
  }

  private static Optional<String> pendingTopicRetry(StageEvidence evidence) {
    return unawareOfNewTopic(evidence)
        .findFirst()
        .map(
            report ->
                report.pod()
                    + " has not retried since the operator created the missing topic; wait for"
                    + " its backoff, which lasts up to about five minutes");
  }

  private static Optional<String> runningRecovery(StageEvidence evidence) {
    return evidence.freshReports().stream()
        .flatMap(report -> WorkerRecovery.runningIn(report).stream())
        .findFirst()
        .map(running -> causeOfFailure(evidence, running.pod(), running.cause(), running.detail()));
  }

  /** Quotes the oldest long-running call that these workers report. */
  static Optional<String> longCall(StageEvidence evidence, Stream<WorkerReport> reports) {
    return problem(evidence, reports, WorkerProblem.Kind.LONG_CALL::equals);
  }

  /**
   * Quotes the most relevant problem of these kinds. A long-running call ranks low, because it need
   * not be a fault.
   */
  private static Optional<String> problem(
      StageEvidence evidence, Stream<WorkerReport> reports, Predicate<WorkerProblem.Kind> kinds) {
    var byRelevance =
        Comparator.comparing((WorkerProblem problem) -> SECONDARY.contains(problem.kind()))
            .thenComparing(problem -> problem.kind() == WorkerProblem.Kind.LONG_CALL)
            .thenComparing(WorkerProblem::since, Comparator.nullsLast(Comparator.naturalOrder()));
    return reports
        .flatMap(
            report ->
                report.diagnostics().problems().stream()
                    .filter(problem -> kinds.test(problem.kind()))
                    .map(problem -> Map.entry(report.pod(), problem)))
        .min(Map.Entry.comparingByValue(byRelevance))
        .map(found -> causeOfProblem(evidence, found.getKey(), found.getValue()));
  }

  /**
   * Describes a worker's problem and what to do next. The switch has no default, so that a new kind
   * of problem does not compile until it has its own advice.
   */
  private static String causeOfProblem(StageEvidence evidence, String pod, WorkerProblem problem) {
    var detail = Objects.toString(problem.detail(), problem.kind().name());
    var quote = pod + " reports: " + detail;
    return switch (problem.kind()) {
      case LONG_CALL ->
          "%s reports that %s; find out what it is waiting for with %s"
              .formatted(pod, detail, evidence.stage().logsCommand(pod));
      case TRANSACTION_REFUSED ->
          "Kafka refuses the transactions of %s: %s; check the broker logs".formatted(pod, detail);
      case NO_BROKER_ANSWERS -> quote + "; check the brokers and the network";
      case THROTTLED, TOO_FEW_IN_SYNC_REPLICAS -> quote + pointerTo(SymptomType.WRITES_DELAYED);
      case FETCHES_TIME_OUT -> quote + pointerTo(SymptomType.KAFKA_UNREACHABLE);
      case DELIVERIES_LOST -> quote + pointerTo(SymptomType.DATA_LOSS);
      case TRIAL_FAILED -> quote + "; see the Stalled condition";
      case DEAD_LETTERS_REFUSED, DEAD_LETTERS_WITHOUT_BODY ->
          "%s cannot reprocess dead letters: %s; see status.replays".formatted(pod, detail);
      // The worker's message already ends with a remedy, so add none.
      case LOOKUP_TABLE -> quote;
      case NO_RECORD_SUCCEEDS -> quote + detailsIn(SymptomType.PROCESSOR_UNAVAILABLE);
      case DATABASE_AHEAD -> quote + detailsIn(SymptomType.DATA_LOSS);
      case TRANSACTION_NOT_ENDED -> quote + detailsIn(SymptomType.BLOCKED_BY_TRANSACTION);
    };
  }

  private static String pointerTo(SymptomType type) {
    return "; see the " + type.id() + " condition";
  }

  private static String detailsIn(SymptomType type) {
    return ". See also the " + type.id() + " condition";
  }

  private static Optional<String> changelogProblem(StageEvidence evidence) {
    return evidence
        .anyReported(
            report ->
                Optional.ofNullable(report.diagnostics().state())
                    .map(StateReport::changelogProblem)
                    .map(problem -> report.pod() + " reports: " + problem)
                    .orElse(null))
        .map(quote -> quote + pointerTo(SymptomType.STATE_DEGRADED));
  }

  /**
   * Describes a worker that is restarting or unresponsive, which the other workers' reports do not
   * reveal.
   */
  private static Optional<String> absentWorker(StageEvidence evidence) {
    var workers =
        evidence.latest().workers().stream().filter(worker -> !worker.terminating()).toList();
    return workers.stream()
        .filter(worker -> isRestarting(evidence, worker))
        .findFirst()
        .map(
            worker ->
                "%s is restarting after a crash; find the cause with %s"
                    .formatted(
                        worker.pod(),
                        evidence
                            .stage()
                            .previousLogCommand(worker.pod(), worker.lastEnd().sidecar())))
        .or(
            () ->
                workers.stream()
                    .filter(
                        worker ->
                            worker.hasNewReport()
                                ? worker.report().state() == WorkerReport.WorkerState.STARTING
                                : worker.wasPolled())
                    .findFirst()
                    .map(
                        worker ->
                            "%s is starting or not responding; inspect it with kubectl describe pod -n %s %s"
                                .formatted(
                                    worker.pod(), evidence.stage().namespace(), worker.pod())));
  }

  /** Whether the worker has crashed recently, and its next process has had no time to commit. */
  private static boolean isRestarting(StageEvidence evidence, WorkerObservation worker) {
    var time = evidence.thresholds().alerts().outputSilence();
    return evidence.window().deathsInARow(worker.pod()) > 0
        && (!worker.ready()
            || worker.report() == null
            || !evidence.hasLasted(worker.report().startedAt(), time));
  }

  private static String causeOfWait(Partition partition, PartitionWait wait) {
    if (WaitKind.of(wait) == WaitKind.OPEN_TRANSACTION) {
      return "A transaction blocks %s; see the BlockedByTransaction condition".formatted(partition);
    }
    if (WaitKind.of(wait) == WaitKind.LOOKUP_TABLE) {
      return "%s is blocked: %s".formatted(partition, wait.detail());
    }
    if (WaitKind.of(wait) == WaitKind.LEADER) {
      return wait.detail() == null
          ? "The leader of " + partition + " is not responding; check the brokers"
          : "%s is blocked: %s; see the %s condition"
              .formatted(partition, wait.detail(), StageEvidence.symptomOf(wait).id());
    }
    return "A worker is blocked at offset %s of %s%s; see the %s condition"
        .formatted(
            wait.offset(),
            partition,
            wait.detail() == null ? "" : ": " + wait.detail(),
            StageEvidence.symptomOf(wait).id());
  }
}
