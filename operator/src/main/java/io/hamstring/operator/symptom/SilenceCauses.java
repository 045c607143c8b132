package io.hamstring.operator.symptom;

import io.hamstring.contract.report.ProblemCode;
import io.hamstring.contract.report.ReportedProblem;
import io.hamstring.contract.report.StateReport;
import io.hamstring.contract.report.WorkerReport;
import io.hamstring.operator.telemetry.ContainerEnd;
import io.hamstring.operator.telemetry.Partition;
import io.hamstring.operator.telemetry.WorkerObservation;
import io.hamstring.operator.telemetry.WorkerRecovery;
import java.util.Comparator;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Explains why a stage commits nothing although records are waiting. */
final class SilenceCauses {

  /** The failures after which a healthy worker simply restarts its batch. */
  private static final Set<ProblemCode> HARMLESS =
      Set.of(ProblemCode.STALE_BATCH, ProblemCode.COMMIT_REFUSED, ProblemCode.OFFSETS_LOST);

  /**
   * These problems only slow a worker down or concern other records, so any other problem is a
   * better explanation.
   */
  private static final ProblemCode[] SECONDARY = {
    ProblemCode.THROTTLED, ProblemCode.DEAD_LETTERS_REFUSED, ProblemCode.DEAD_LETTERS_WITHOUT_BODY
  };

  private SilenceCauses() {}

  /** The most likely cause other than an {@link #outage}, with the next step. */
  static Message describe(StageEvidence evidence) {
    return dyingWorker(evidence)
        .map(worker -> causeOfCrashes(evidence, worker))
        .orElseGet(() -> causeOfSilence(evidence));
  }

  /**
   * The worker failure since the last commit, if its cause is external, such as an unreachable
   * broker or service. Restarting the worker would not help in that case.
   */
  static Optional<WorkerRecovery> outage(StageEvidence evidence) {
    return runningRecovery(evidence)
        .or(() -> failureWithoutCommit(evidence).filter(_ -> evidence.waits().isEmpty()))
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

  /** The symptom that describes the remedy, if the failure is outside the worker. */
  static Optional<SymptomType> symptomOf(StageEvidence evidence, WorkerRecovery failure) {
    if (failure.cause() == ProblemCode.TRANSPORT_LOST
        && evidence.problems(ProblemCode.TRANSACTION_NOT_ENDED).stream()
            .anyMatch(problem -> problem.pod().equals(failure.pod()))) {
      return Optional.of(SymptomType.BLOCKED_BY_TRANSACTION);
    }
    return Optional.of(failure.cause())
        .filter(general -> general.has(ProblemCode.Trait.OUTAGE))
        .map(general -> evidence.reasonOf(general, failure.code()).type());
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

  private static Message causeOfCrashes(StageEvidence evidence, WorkerObservation worker) {
    var pod = worker.pod();
    var end = worker.lastEnd();
    return Message.of(
        "%s has crashed %s times in a row%s",
        end.sidecar() == null ? pod : "Container " + end.sidecar() + " of " + pod,
        Math.max(evidence.window().deathsSinceCommit(pod), evidence.window().deathsInARow(pod)),
        end.isOutOfMemory()
            ? Message.of(
                " and is out of memory; increase %s",
                ContainerEnd.memoryField(end.sidecar() != null))
            : Message.of("; read %s", evidence.stage().previousLogCommand(pod, end.sidecar())));
  }

  static Optional<WorkerRecovery> failureWithoutCommit(StageEvidence evidence) {
    return evidence
        .recoveryWithoutCommit()
        .filter(recovery -> !HARMLESS.contains(recovery.cause()));
  }

  private static Message causeOfFailure(StageEvidence evidence, WorkerRecovery failure) {
    return Message.of(
        "%s reports: %s. The worker is retrying; if this persists, run %s",
        failure.pod(), failure.text(), evidence.stage().restartCommand(evidence.pipelineName()));
  }

  private static Message causeOfSilence(StageEvidence evidence) {
    var reports = evidence.freshReports();
    if (reports.isEmpty()) {
      return Message.of("No worker has reported; see the WorkersNotReady condition");
    }
    // Report a refused transaction ahead of the recovery that it causes, because a restart does not
    // fix it.
    return problem(evidence, refusedWorkers(evidence), ProblemCode.TRANSACTION_REFUSED::equals)
        .or(() -> pendingTopicRetry(evidence))
        .or(() -> runningRecovery(evidence).map(running -> causeOfFailure(evidence, running)))
        .or(() -> TimeoutAdvice.find(evidence).map(TimeoutAdvice::describe))
        .or(
            () ->
                evidence.waits().values().stream()
                    .min(Comparator.comparing(ReportedProblem::since))
                    .map(wait -> causeOfWait(evidence, wait)))
        .or(() -> failureWithoutCommit(evidence).map(last -> causeOfFailure(evidence, last)))
        .or(() -> problem(evidence, reports.stream(), _ -> true))
        .or(() -> changelogProblem(evidence))
        .or(() -> absentWorker(evidence))
        // Finally, search the unfiltered reports, because freshReports() can omit a worker that is
        // failing its canary trial.
        .or(() -> problem(evidence, evidence.latest().reports(), _ -> true))
        .orElseGet(
            () ->
                Message.of(
                    "The workers report no error; inspect them with %s",
                    evidence.stage().logsCommand(reports.getFirst().pod())));
  }

  private static Optional<Message> pendingTopicRetry(StageEvidence evidence) {
    return unawareOfNewTopic(evidence)
        .findFirst()
        .map(
            report ->
                Message.of(
                    "%s has not retried since the operator created the missing topic; wait for"
                        + " its backoff, which lasts up to about five minutes",
                    report.pod()));
  }

  private static Optional<WorkerRecovery> runningRecovery(StageEvidence evidence) {
    return evidence.freshReports().stream()
        .flatMap(report -> WorkerRecovery.runningIn(report).stream())
        .findFirst();
  }

  /** Quotes the oldest long-running call that these workers report. */
  static Optional<Message> longCall(StageEvidence evidence, Stream<WorkerReport> reports) {
    return problem(evidence, reports, ProblemCode.LONG_CALL::equals);
  }

  /**
   * Quotes the most relevant problem of a whole worker with one of these general codes. A
   * long-running call ranks low, because it need not be a fault.
   */
  private static Optional<Message> problem(
      StageEvidence evidence, Stream<WorkerReport> reports, Predicate<ProblemCode> codes) {
    var byRelevance =
        Comparator.comparing((ReportedProblem problem) -> problem.is(SECONDARY))
            .thenComparing(problem -> problem.is(ProblemCode.LONG_CALL))
            .thenComparing(ReportedProblem::since, Comparator.nullsLast(Comparator.naturalOrder()));
    return reports
        .flatMap(report -> ReportedProblem.in(report).stream())
        .filter(
            problem ->
                problem.scope() == ReportedProblem.Scope.WORKER && codes.test(problem.general()))
        .min(byRelevance)
        .map(problem -> causeOfProblem(evidence, problem));
  }

  /** Describes a worker's problem and what to do next. */
  private static Message causeOfProblem(StageEvidence evidence, ReportedProblem problem) {
    var pod = problem.pod();
    var detail = problem.text();
    var quote = Message.of("%s reports: %s", pod, detail);
    return switch (problem.general()) {
      case LONG_CALL ->
          Message.of(
              "%s reports that %s; find out what it is waiting for with %s",
              pod, detail, evidence.stage().logsCommand(pod));
      case TRANSACTION_REFUSED ->
          Message.of(
              "Kafka refuses the transactions of %s: %s; check the broker logs", pod, detail);
      case NO_BROKER_ANSWERS -> Message.of("%s; check the brokers and the network", quote);
      case TRIAL_FAILED -> Message.of("%s; see the Stalled condition", quote);
      case DEAD_LETTERS_REFUSED, DEAD_LETTERS_WITHOUT_BODY ->
          Message.of("%s cannot reprocess dead letters: %s; see status.replays", pod, detail);
      // These details already end with a remedy, so add none.
      case LOOKUP_TABLE -> quote;
      case NO_RECORD_SUCCEEDS, DATABASE_AHEAD, TRANSACTION_NOT_ENDED ->
          Message.of("%s. See also the %s condition", quote, evidence.symptomOf(problem).id());
      default ->
          ProblemReason.of(problem.general()).isEmpty()
              ? quote
              : pointingTo(evidence.symptomOf(problem), quote);
    };
  }

  private static Message pointingTo(SymptomType type, Object cause) {
    return Message.of("%s; see the %s condition", cause, type.id());
  }

  private static Optional<Message> changelogProblem(StageEvidence evidence) {
    return evidence
        .anyReported(
            report ->
                Optional.ofNullable(report.diagnostics().state())
                    .map(StateReport::changelogProblem)
                    .map(problem -> report.pod() + " reports: " + problem)
                    .orElse(null))
        .map(quote -> pointingTo(SymptomType.STATE_DEGRADED, quote));
  }

  /**
   * Describes a worker that is restarting or unresponsive, which the other workers' reports do not
   * reveal.
   */
  private static Optional<Message> absentWorker(StageEvidence evidence) {
    var workers =
        evidence.latest().workers().stream().filter(worker -> !worker.terminating()).toList();
    return workers.stream()
        .filter(worker -> isRestarting(evidence, worker))
        .findFirst()
        .map(
            worker ->
                Message.of(
                    "%s is restarting after a crash; find the cause with %s",
                    worker.pod(),
                    evidence.stage().previousLogCommand(worker.pod(), worker.lastEnd().sidecar())))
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
                            Message.of(
                                "%s is starting or not responding; inspect it with kubectl describe pod -n %s %s",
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

  private static Message causeOfWait(StageEvidence evidence, ReportedProblem wait) {
    var partition = Partition.of(wait.partition());
    var type = evidence.symptomOf(wait);
    if (wait.is(ProblemCode.UNSTABLE_OFFSET)) {
      return pointingTo(type, "A transaction blocks " + partition);
    }
    if (wait.is(ProblemCode.LEADER) && wait.detail() == null) {
      return Message.of("The leader of %s is not responding; check the brokers", partition);
    }
    var blocked = Message.of("%s is blocked: %s", partition, wait.text());
    if (ReportedProblem.in(wait.worker()).stream()
        .anyMatch(table -> table.scope() == ReportedProblem.Scope.TABLE && table.is(wait.code()))) {
      return blocked;
    }
    return pointingTo(
        type,
        wait.is(ProblemCode.LEADER)
            ? blocked
            : Message.of(
                "A worker is blocked at offset %s of %s%s",
                wait.partition().waiting().offset(),
                partition,
                wait.detail() == null ? "" : ": " + wait.detail()));
  }
}
