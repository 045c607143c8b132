package io.hamstring.operator.stage;

import io.hamstring.contract.report.FailedRecord;
import io.hamstring.contract.report.ProblemCode;
import io.hamstring.contract.report.ReportedProblem;
import io.hamstring.contract.report.RolloutState;
import io.hamstring.contract.report.RolloutState.Baseline;
import io.hamstring.contract.report.Tolerance;
import io.hamstring.contract.report.WorkerReport;
import io.hamstring.contract.report.WorkerReport.PartitionReport;
import io.hamstring.contract.report.WorkerRole;
import io.hamstring.operator.message.ReportedText;
import io.hamstring.operator.stage.RolloutHistory.Failure;
import io.hamstring.operator.telemetry.LiveStage;
import io.hamstring.operator.telemetry.StagePod;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Stream;

/** What the reports of a stage's workers show about one version. */
record WorkerEvidence(LiveStage live, String version) {

  private static final int MAX_BLOCKED_RECORDS = 100;

  private static final int MAX_DETAIL = 200;

  /**
   * How long a worker that reports no trial result must be ready to prove its version. {@code
   * AFTER_OUTPUT} applies if the worker has produced output, and {@code WITHOUT_OUTPUT} otherwise.
   */
  private static final Duration AFTER_OUTPUT = Duration.ofSeconds(10);

  private static final Duration WITHOUT_OUTPUT = Duration.ofSeconds(60);

  /** The step to which batch times are rounded down, so that the ConfigMap rarely changes. */
  private static final int BATCH_SECONDS_STEP = 10;

  /** How a worker has failed. */
  record WorkerFailure(
      Failure.Kind kind, String reason, boolean isRejection, boolean isKafkaUnreachable) {}

  private Stream<WorkerReport> reports() {
    return live.podsOf(version).flatMap(pod -> pod.report().stream());
  }

  boolean hasProof(Instant now) {
    return live.podsOf(version)
        .anyMatch(pod -> pod.report().filter(report -> proves(pod, report, now)).isPresent());
  }

  /**
   * Whether this report shows that the version has passed its trial. Workers that cannot read their
   * rollout ConfigMap report no trial result, so the operator decides from their counters and from
   * how long they have been ready.
   */
  private static boolean proves(StagePod pod, WorkerReport report, Instant now) {
    var trial = report.diagnostics().trial();
    if (trial != null) {
      return trial.proven();
    }
    var counters = report.counters();
    var period = counters.recordsOut() > 0 ? AFTER_OUTPUT : WITHOUT_OUTPUT;
    long discards = counters.deadLettered() + counters.skipped();
    return report.ready()
        && report.memberId() != null
        && counters.recordsIn() > 2 * discards
        && report.partitions().stream().allMatch(partition -> partition.waiting() == null)
        && pod.readySince().filter(since -> !now.isBefore(since.plus(period))).isPresent();
  }

  /** A failure that a worker of this version reports. A failure on records takes precedence. */
  Optional<WorkerFailure> failure() {
    return live.podsOf(version)
        .flatMap(pod -> pod.report().flatMap(report -> failureIn(pod, report)).stream())
        .reduce((first, other) -> first.kind() == Failure.Kind.RECORDS ? first : other);
  }

  private static Optional<WorkerFailure> failureIn(StagePod pod, WorkerReport report) {
    var trial = report.diagnostics().trial();
    var recovery = report.recovery();
    var isAtRecords = trial == null ? recovery == null : trial.failedAtRecords();
    return ReportedProblem.find(report, ProblemCode.TRIAL_FAILED)
        .map(
            failure ->
                new WorkerFailure(
                    isAtRecords ? Failure.Kind.RECORDS : Failure.Kind.START,
                    "the new worker %s %s"
                        .formatted(pod.name(), ReportedText.shortened(failure.text(), MAX_DETAIL)),
                    failure.is(ProblemCode.EXPLICIT_REJECTION),
                    recovery == null
                        || ReportedProblem.find(
                                report, ProblemCode.TRANSPORT_LOST, ProblemCode.COMMIT_IN_DOUBT)
                            .isPresent()));
  }

  /** The record on which each worker last failed its trial. */
  List<FailedRecord> failedRecords() {
    return reports()
        .flatMap(report -> Stream.ofNullable(report.extensions().failedRecord()))
        .toList();
  }

  boolean hasCommitted(FailedRecord record) {
    return reports()
        .flatMap(report -> report.partitions().stream())
        .anyMatch(record::isCommittedIn);
  }

  /** The number of records that each running process has dead-lettered or skipped. */
  SortedMap<String, Long> discardsByProcess() {
    var discards = new TreeMap<String, Long>();
    reports()
        .forEach(
            report ->
                discards.put(
                    report.processId(),
                    report.counters().deadLettered() + report.counters().skipped()));
    return discards;
  }

  /**
   * Whether a worker is failing or hanging on a record, or cannot reach a service that it needs.
   */
  boolean isFailing() {
    return reports().anyMatch(WorkerEvidence::isFailing);
  }

  private static boolean isFailing(WorkerReport report) {
    return ReportedProblem.in(report).stream()
        .anyMatch(
            problem ->
                problem.blocksAtRecord()
                    || problem.is(
                        ProblemCode.NO_RECORD_SUCCEEDS,
                        ProblemCode.LONG_CALL,
                        ProblemCode.PROCESSOR_UNAVAILABLE));
  }

  /**
   * Whether this version has a pod that is not known to be on trial, and therefore applies {@code
   * onPoison}.
   */
  boolean hasTrustedPod() {
    return live.podsOf(version)
        .anyMatch(
            pod -> pod.report().filter(report -> report.diagnostics().awaitsProof()).isEmpty());
  }

  /**
   * Whether this version has pods, and all of them responded to the last poll, even if they are not
   * ready.
   */
  boolean isFullyObserved() {
    return reports().findAny().isPresent()
        && live.podsOf(version)
            .allMatch(pod -> pod.poll().filter(StagePod.Poll::hasAnswered).isPresent());
  }

  /**
   * Whether a worker missed the last poll, so that its report comes from an earlier poll and may
   * lack the latest discards.
   */
  boolean hasOutdatedReport() {
    return live.podsOf(version)
        .flatMap(pod -> pod.poll().stream())
        .anyMatch(poll -> poll.report().isPresent() && !poll.hasAnswered());
  }

  /** Whether every ready worker has a recent report. */
  boolean haveAllReported() {
    return live.podsOf(version).noneMatch(pod -> pod.isReady() && pod.report().isEmpty());
  }

  /** The number of partitions that are blocked by a failing record. */
  long blockedRecords() {
    return reports()
        .flatMap(report -> report.partitions().stream())
        .flatMap(partition -> RolloutState.recordId(partition).stream())
        .count();
  }

  /** The inputs that the running workers have committed since their start. */
  long committedRecords() {
    return reports().mapToLong(report -> report.counters().recordsIn()).sum();
  }

  /**
   * Whether a worker of any other version has committed state. A discarded record writes no state.
   */
  boolean haveOthersWrittenState() {
    return live.podsOtherThan(version)
        .flatMap(pod -> pod.report().stream())
        .filter(report -> report.diagnostics().state() != null)
        .map(WorkerReport::counters)
        .anyMatch(counters -> counters.recordsIn() > counters.deadLettered() + counters.skipped());
  }

  /**
   * Whether this version's workers own all partitions and none is blocked, which shows that they
   * can use the state.
   */
  boolean servesAllPartitions() {
    var partitions = reports().flatMap(report -> report.partitions().stream()).toList();
    return !partitions.isEmpty()
        && partitions.stream().allMatch(partition -> partition.waiting() == null)
        && live.podsOf(version).allMatch(StagePod::isReady)
        && live.podsOtherThan(version)
            .flatMap(pod -> pod.report().stream())
            .allMatch(report -> report.partitions().isEmpty());
  }

  /**
   * Adds this version's blocked records, failure rate and batch time to the baseline against which
   * the {@code onTrial} version is compared.
   *
   * <p>A blocked record is one on which a worker is stuck. Those in {@code before} are kept,
   * because an old worker stops reporting a partition once a new worker takes it over. Blocked
   * records of workers that have started with different Secret values do not count, because these
   * workers are on trial themselves.
   */
  Baseline extend(Baseline before, String onTrial) {
    var blocked = withRecords(before.blocked(), RolloutState::recordId);
    limitedInTrialsBefore(onTrial).forEach(partition -> moveBlock(blocked, partition));
    var batchTime =
        reports()
            .flatMap(report -> Stream.ofNullable(report.latencies()))
            .flatMap(latencies -> Stream.ofNullable(latencies.batchP99()))
            .map(time -> time.toSeconds() / BATCH_SECONDS_STEP * BATCH_SECONDS_STEP)
            .map(Duration::ofSeconds);
    return new Baseline(
        blocked,
        withRecords(before.undecided(), RolloutState::undecidedRecordId),
        recentFailureRate(before.tolerance()),
        Stream.concat(Stream.of(before.batchTime()), batchTime)
            .max(Duration::compareTo)
            .orElseThrow());
  }

  private SortedSet<String> withRecords(
      SortedSet<String> known, Function<PartitionReport, Optional<String>> recordId) {
    var all = new TreeSet<>(known);
    reports()
        .filter(report -> !report.diagnostics().awaitsProof())
        .flatMap(report -> report.partitions().stream())
        .flatMap(partition -> recordId.apply(partition).stream())
        .filter(id -> !known.contains(id))
        .limit(Math.max(0, MAX_BLOCKED_RECORDS - known.size()))
        .forEach(all::add);
    return all;
  }

  private Stream<PartitionReport> limitedInTrialsBefore(String onTrial) {
    return live.podsOtherThan(version)
        .filter(pod -> !pod.version().equals(onTrial))
        .flatMap(pod -> pod.report().stream())
        .flatMap(report -> ReportedProblem.in(report).stream())
        .filter(problem -> problem.is(ProblemCode.FAILURE_LIMIT))
        .map(ReportedProblem::partition)
        .filter(partition -> RolloutState.recordId(partition).isPresent());
  }

  /**
   * Advances a partition's entry in {@code blocked} to the later record at which an earlier canary
   * reached {@code onPoison.maxConsecutive}.
   *
   * <p>This happens if an edit raises that limit, but not enough to get past a series of bad
   * records. The proven version's workers may be gone by then, so only the canary can report the
   * new offset.
   */
  private static void moveBlock(Set<String> blocked, PartitionReport limited) {
    var id = RolloutState.recordId(limited).orElseThrow();
    var partition = id.substring(0, id.indexOf('@') + 1);
    long offset = limited.waiting().offset();
    if (blocked.removeIf(
        blockedId ->
            blockedId.startsWith(partition)
                && Long.parseLong(blockedId.substring(partition.length())) < offset)) {
      blocked.add(id);
    }
  }

  private Tolerance recentFailureRate(Tolerance known) {
    return live.kafka()
        .filter(kafka -> kafka.givenUp() > 0 && reports().findAny().isPresent())
        .map(kafka -> FailureRate.of(known, kafka.recordsIn(), kafka.givenUp()))
        .orElse(known);
  }

  /**
   * Returns the {@link FailureRate} to store. Workers on trial are ignored, because they cannot
   * show the normal rate.
   */
  Tolerance failureRateAfter(Tolerance known) {
    var counters =
        reports()
            .filter(report -> !report.diagnostics().awaitsProof())
            .map(WorkerReport::counters)
            .toList();
    long records = counters.stream().mapToLong(WorkerReport.Counters::recordsIn).sum();
    long discards =
        counters.stream().mapToLong(worker -> worker.deadLettered() + worker.skipped()).sum();
    return live.kafka()
        .map(lately -> FailureRate.next(known, records, discards, lately))
        .orElse(known);
  }

  /**
   * Returns the output history to store. It is unchanged while a ready worker has not reported,
   * because that worker may have produced all the output.
   */
  OutputHistory outputsAfter(OutputHistory known) {
    if (!haveAllReported()) {
      return known;
    }
    long outputs = reports().mapToLong(report -> report.counters().recordsOut()).sum();
    return OutputHistory.next(known, committedRecords(), outputs);
  }

  /**
   * The reason to halt the rollout although a new worker is ready; empty if there is none. This
   * applies only to workers that report no canary trial, because they cannot read their rollout
   * ConfigMap. A worker on trial halts a rollout by not becoming ready.
   */
  Optional<String> haltReason() {
    return live.podsOf(version)
        .flatMap(
            pod ->
                pod
                    .poll()
                    .filter(StagePod.Poll::wasReady)
                    .flatMap(WorkerEvidence::haltReason)
                    .stream()
                    .map(
                        reason ->
                            "the new worker %s %s, and kubectl logs -n %s %s shows why"
                                .formatted(pod.name(), reason, live.namespace(), pod.name())))
        .findFirst();
  }

  private static Optional<String> haltReason(StagePod.Poll poll) {
    if (poll.report().isEmpty()) {
      return Optional.empty();
    }
    var report = poll.report().get();
    if (report.diagnostics().trial() != null
        || report.role() == WorkerRole.STANDBY && report.ready()) {
      return Optional.empty();
    }
    if (report.state() != WorkerReport.WorkerState.RUNNING || report.memberId() == null) {
      return Optional.of("is not in the group");
    }
    // Use the record count instead of the offsets, because a worker commits a partition's start
    // position before it processes the first record.
    return poll.partitionWithLag()
        .filter(_ -> report.counters().recordsIn() == 0)
        .map(partition -> "has committed no records although records are waiting in " + partition);
  }
}
