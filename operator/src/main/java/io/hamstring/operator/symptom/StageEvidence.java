package io.hamstring.operator.symptom;

import io.hamstring.contract.DurationFormat;
import io.hamstring.contract.ProcessorKind;
import io.hamstring.contract.report.ProblemCode;
import io.hamstring.contract.report.ReportedProblem;
import io.hamstring.contract.report.ReportedProblem.Scope;
import io.hamstring.contract.report.WorkerReport;
import io.hamstring.contract.report.WorkerReport.PartitionReport;
import io.hamstring.contract.report.WorkerRole;
import io.hamstring.operator.symptom.SymptomEvaluator.MonitoredStage;
import io.hamstring.operator.telemetry.ClusterConnectivity;
import io.hamstring.operator.telemetry.ObservationWindow;
import io.hamstring.operator.telemetry.ObservationWindow.StageCounters;
import io.hamstring.operator.telemetry.Partition;
import io.hamstring.operator.telemetry.PublishedTime;
import io.hamstring.operator.telemetry.StageObservation;
import io.hamstring.operator.telemetry.SymptomThresholds;
import io.hamstring.operator.telemetry.WorkerObservation;
import io.hamstring.operator.telemetry.WorkerRecovery;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What the rules know of a stage at one moment, and the conditions that they derive from it.
 *
 * @param active the symptoms that were reported before this moment
 */
record StageEvidence(
    MonitoredStage stage,
    ObservationWindow window,
    SymptomThresholds thresholds,
    Instant now,
    Map<SymptomType, ObservedCondition> active,
    List<WorkerReport> freshReports) {

  /** The repetition is bounded, because each one takes a stack frame. */
  private static final Pattern DURATION = Pattern.compile("\\b(\\d+(ms|[hms])){1,4}\\b");

  StageEvidence(
      MonitoredStage stage,
      ObservationWindow window,
      SymptomThresholds thresholds,
      Instant now,
      Map<SymptomType, ObservedCondition> active) {
    this(stage, window, thresholds, now, active, freshReports(window.latest(), thresholds, now));
  }

  StageObservation latest() {
    return window.latest();
  }

  /**
   * The pipeline's name for a command. Only workers report it; without one, it is a placeholder.
   */
  String pipelineName() {
    return anyReported(WorkerReport::pipeline).orElse("PIPELINE");
  }

  /** The first value that a fresh report has. */
  <T> Optional<T> anyReported(Function<WorkerReport, T> value) {
    return freshReports.stream().map(value).filter(Objects::nonNull).findFirst();
  }

  /**
   * The recent reports. While a proven worker continues, the trouble of one on trial is a matter of
   * its rollout, which reports it.
   */
  private static List<WorkerReport> freshReports(
      StageObservation latest, SymptomThresholds thresholds, Instant now) {
    var reports =
        latest.workers().stream()
            .filter(worker -> worker.hasFreshReport(now, thresholds.maxReportAge()))
            .map(WorkerObservation::report)
            .toList();
    return reports.stream().anyMatch(StageEvidence::worksWithProof)
        ? reports.stream().filter(report -> !failsOnTrial(report)).toList()
        : reports;
  }

  private static boolean worksWithProof(WorkerReport report) {
    return !report.diagnostics().awaitsProof()
        && report.recovery() == null
        && report.role() == WorkerRole.ACTIVE;
  }

  private static boolean failsOnTrial(WorkerReport report) {
    var diagnostics = report.diagnostics();
    return diagnostics.awaitsProof()
        && (report.recovery() != null
            || ReportedProblem.find(report, ProblemCode.TRIAL_FAILED).isPresent());
  }

  /** The problems in the recent reports. */
  Stream<ReportedProblem> problems() {
    return freshReports.stream().flatMap(report -> ReportedProblem.in(report).stream());
  }

  List<ReportedProblem> problems(ProblemCode... codes) {
    return problems().filter(problem -> problem.is(codes)).toList();
  }

  /** The reason of the condition that a problem raises. */
  ProblemReason reasonOf(ReportedProblem problem) {
    return reasonOf(problem.general(), problem.code());
  }

  ProblemReason reasonOf(ProblemCode general, ProblemCode code) {
    // The monitoring sink depends on nothing else, even if its report has no specific code.
    return code == ProblemCode.PROCESSOR_UNAVAILABLE
            && stage.processor() == ProcessorKind.CLICKHOUSE_SINK
        ? ProblemReason.CLICKHOUSE_UNAVAILABLE
        : ProblemReason.of(code).or(() -> ProblemReason.of(general)).orElseThrow();
  }

  SymptomType symptomOf(ReportedProblem problem) {
    return reasonOf(problem).type();
  }

  /**
   * Whether a broker's answer, and not an outage, has failed the worker's latest transaction. An
   * outage can begin before the worker's next attempt.
   */
  boolean isRefusedByKafka(WorkerReport report) {
    return ReportedProblem.find(report, ProblemCode.TRANSACTION_REFUSED).isPresent()
        && latest().cluster().state() != ClusterConnectivity.State.UNREACHABLE;
  }

  /** The recoveries of all workers from {@code cause}, also of those that do not run anymore. */
  List<WorkerRecovery> recoveriesWithin(Duration time, ProblemCode cause) {
    return window.recoveriesAfter(now.minus(time)).stream()
        .filter(recovery -> recovery.cause() == cause)
        .toList();
  }

  StageCounters countersWithin(Duration time) {
    return window.countersAfter(now.minus(time));
  }

  PublishedTime publishedTime() {
    return new PublishedTime(latest(), stage.chain().inputs());
  }

  /** The partitions in which a worker cannot continue, with the reason. */
  SortedMap<Partition, ReportedProblem> waits() {
    var waits = new TreeMap<Partition, ReportedProblem>();
    problems()
        .filter(problem -> problem.scope() == Scope.PARTITION)
        .forEach(wait -> waits.put(Partition.of(wait.partition()), wait));
    return waits;
  }

  TrialEvidence trial() {
    return new TrialEvidence(this);
  }

  /** Excludes partitions that only wait for the end of a healthy canary trial. */
  List<ReportedProblem> partitionsWaitingFor(SymptomType type) {
    var held = trial().heldPartitions();
    return problems()
        .filter(problem -> problem.scope() == Scope.PARTITION && symptomOf(problem) == type)
        .filter(wait -> !held.contains(Partition.of(wait.partition())))
        .toList();
  }

  Stream<PartitionReport> ownedPartitions() {
    return freshReports().stream().flatMap(report -> report.partitions().stream());
  }

  /** Whether a worker is processing a batch. */
  boolean isProcessing() {
    return freshReports().stream()
        .filter(report -> report.recovery() == null)
        .flatMap(report -> report.partitions().stream())
        .anyMatch(partition -> partition.inWork() > 0 && partition.waiting() == null);
  }

  /** The newest recovery, if records wait and nothing was committed after it. */
  Optional<WorkerRecovery> recoveryWithoutCommit() {
    return window
        .noCommitSince()
        .flatMap(
            since ->
                Optional.ofNullable(window.newestRecovery())
                    .filter(
                        recovery ->
                            !recovery
                                .startedAt()
                                .plus(
                                    recovery.duration() == null
                                        ? Duration.ZERO
                                        : recovery.duration())
                                .isBefore(since)));
  }

  /** A new attempt after one of {@code causes} does not end a symptom; its commit does. */
  ObservedCondition untilNextCommit(ObservedCondition healthy, ProblemCode... causes) {
    var isRetrying =
        isProcessing()
            && recoveryWithoutCommit()
                .filter(recovery -> List.of(causes).contains(recovery.cause()))
                .isPresent();
    return isRetrying ? healthy.keepingEarlier() : healthy;
  }

  /** The alert for the problems with this code, if there are any; see the overload for a list. */
  Optional<ObservedCondition> alertOf(ProblemCode code, String message, Object... more) {
    return alertOf(problems(code), message, more);
  }

  /**
   * The alert for problems with the same scope, if there are any. The values of the message are the
   * stage, the pods or partitions, the detail of the first problem, and then {@code more}. Of
   * several partitions, the one that has waited longest comes first.
   */
  Optional<ObservedCondition> alertOf(
      List<ReportedProblem> problems, String message, Object... more) {
    if (problems.isEmpty()) {
      return Optional.empty();
    }
    var scope = problems.get(0).scope();
    var first =
        scope == Scope.PARTITION
            ? Collections.min(problems, Comparator.comparing(ReportedProblem::since))
            : problems.get(0);
    List<?> places =
        scope == Scope.PARTITION
            ? problems.stream()
                .map(wait -> Partition.of(wait.partition()))
                .distinct()
                .sorted()
                .toList()
            : problems.stream().map(ReportedProblem::pod).distinct().toList();
    var values = Stream.concat(Stream.of(listed(places), first.text()), Stream.of(more));
    var alert = alert(reasonOf(first), places.size(), message, values.toArray());
    return Optional.of(
        switch (scope) {
          case RECOVERY -> alert.stoppingStage(places.size() >= freshReports.size());
          case PARTITION ->
              alert
                  .waitingAt(
                      WaitingRecord.in(problems.stream().filter(ReportedProblem::blocksAtRecord)))
                  .stoppingStage(places.size() >= ownedPartitions().count());
          case TABLE, WORKER -> alert;
        });
  }

  boolean hasLasted(Instant since, Duration duration) {
    return !now.isBefore(since.plus(duration));
  }

  boolean seesAllTopics() {
    return latest().cluster().isReachable() && latest().topicProblems().isEmpty();
  }

  /**
   * The symptom is present. The message is a template for {@link Message#of}, whose first value is
   * the stage. The message is renewed when the magnitude changes, or a value that is neither a
   * number nor a duration.
   */
  ObservedCondition alert(ProblemReason reason, long magnitude, String message, Object... values) {
    var subjects =
        Arrays.stream(values)
            .filter(value -> !(value instanceof Number))
            .map(value -> DURATION.matcher(String.valueOf(value)).replaceAll(""))
            .toList();
    return ObservedCondition.alert(
        reason, 31 * magnitude + subjects.hashCode(), format(message, values));
  }

  /** There is no recent information. The first value of the message is the stage. */
  ObservedCondition unknown(String reason, String message, Object... values) {
    return ObservedCondition.unknown(reason, format(message, values).text());
  }

  private Message format(String message, Object... values) {
    return Message.of(
        message, Stream.concat(Stream.of(stage.name()), Arrays.stream(values)).toArray());
  }

  ObservedCondition unknownLag() {
    return unknown(
        "LagUnknown", "stage %s: lag is unknown: %s", latest().lag().total().unknownReason());
  }

  Optional<ObservedCondition> unknownIfLagIncomplete() {
    var lag = latest().lag();
    if (!lag.total().isKnown()) {
      return Optional.of(unknownLag());
    }
    return lag.isComplete()
        ? Optional.empty()
        : Optional.of(
            unknown(
                "LagPartlyUnknown",
                "stage %s: lag of %s is unknown",
                listed(lag.unknownPartitions())));
  }

  ObservedCondition unknownWithoutWorkers() {
    return unknown(SymptomEvaluator.NO_WORKERS, "stage %s: no worker has started");
  }

  boolean hasStartedWorker() {
    return latest().workers().stream().anyMatch(WorkerObservation::hasStarted);
  }

  /** Such workers may commit a few records in each start, which proves nothing. */
  boolean allKeepRestarting() {
    var time = thresholds.alerts().outputSilence();
    var workers = latest().workers().stream().filter(WorkerObservation::isRunning).toList();
    return !workers.isEmpty()
        && workers.stream().allMatch(worker -> window.deathsInARow(worker.pod()) > 1)
        && latest().reports().noneMatch(report -> hasLasted(report.startedAt(), time));
  }

  Optional<ObservedCondition> unknownIfUnreachable() {
    var message = "stage %s: the operator cannot reach Kafka: %s";
    return latest().cluster().isReachable()
        ? Optional.empty()
        : Optional.of(unknown("KafkaNotReachable", message, latest().cluster().detail()));
  }

  /** Healthy if every worker that has started reported recently; else unknown. */
  ObservedCondition healthyIfAllReported(SymptomType type) {
    var started = latest().workers().stream().filter(WorkerObservation::hasStarted).toList();
    if (started.isEmpty()) {
      return unknownWithoutWorkers();
    }
    var missing =
        started.stream()
            .filter(worker -> !worker.hasFreshReport(now, thresholds.maxReportAge()))
            .toList();
    if (missing.isEmpty()) {
      return type.healthy();
    }
    var error = missing.get(0).noReportReason();
    boolean wasAsked = missing.stream().anyMatch(one -> one.wasPolled() || one.report() != null);
    return unknown(
        wasAsked ? "WorkersNotReporting" : SymptomEvaluator.NOT_OBSERVED_YET,
        "stage %s: no recent report from %s%s",
        listed(missing.stream().map(WorkerObservation::pod).toList()),
        error == null ? "" : " (" + error + ")");
  }

  /** For symptoms that the operator and the workers can notice. */
  ObservedCondition healthyIfReachableAndAllReported(SymptomType type) {
    return unknownIfUnreachable().orElseGet(() -> healthyIfAllReported(type));
  }

  /** {@code pod-a, pod-b, pod-c and 3 more}. */
  static String listed(Collection<?> names) {
    var most = 3;
    return names.stream().limit(most).map(Object::toString).collect(Collectors.joining(", "))
        + (names.size() > most ? " and " + (names.size() - most) + " more" : "");
  }

  String timeSince(Instant moment) {
    return text(Duration.between(moment, now));
  }

  /** A duration as text, rounded down to seconds if it is longer than one. */
  static String text(Duration duration) {
    return DurationFormat.format(
        duration.truncatedTo(
            duration.compareTo(Duration.ofSeconds(1)) < 0
                ? ChronoUnit.MILLIS
                : ChronoUnit.SECONDS));
  }
}
