package io.hamstring.operator.telemetry;

import io.hamstring.contract.report.WorkerReport;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The recent history of a stage. Immutable and limited in size.
 *
 * @param latest the latest observation, with the last report of each worker that did not answer,
 *     and without finished pods
 * @param earlierSamples evenly thinned samples, the oldest first
 * @param countersByProcess the last reported counters of each worker process
 * @param recoveries recoveries of all workers, including those that no longer exist
 * @param newestRecovery the newest recovery, however old, or null
 * @param needsChangelog whether the stage is known to have a store that no look-back refills
 * @param lastTableWait the latest poll in which the stage was waiting for a lookup table
 */
public record ObservationWindow(
    Instant startedAt,
    StageObservation latest,
    List<StageSample> earlierSamples,
    StageCounters counters,
    Map<String, StageCounters> countersByProcess,
    List<WorkerRecovery> recoveries,
    WorkerRecovery newestRecovery,
    GroupHistory group,
    boolean needsChangelog,
    MembershipHistory memberships,
    BacklogHistory backlog,
    TopicCreation topicCreation,
    Optional<Instant> lastTableWait) {

  static final int MAX_SAMPLES = 60;
  private static final int MAX_RECOVERIES = 200;

  /**
   * @param span how long samples and recoveries are kept
   */
  public static ObservationWindow startingWith(
      Duration span, PersistedWindow memory, StageObservation observation) {
    return new ObservationWindow(
            observation.at(),
            observation.with(List.of(), observation.fencing()),
            List.of(),
            StageCounters.ZERO,
            Map.of(),
            memory.readLosses().stream()
                .filter(loss -> loss.cause() == MembershipLoss.Cause.REPORTED)
                .map(WorkerRecovery::of)
                .toList(),
            null,
            GroupHistory.of(memory),
            memory.needsChangelog(),
            MembershipHistory.of(memory),
            BacklogHistory.EMPTY,
            TopicCreation.NONE,
            Optional.empty())
        .plus(span, observation);
  }

  /** Adds an observation and changes the length of the history to {@code span}. */
  public ObservationWindow plus(Duration span, StageObservation observation) {
    var earlier = latest.workersByPod();
    var completed =
        observation.with(
            observation.workers().stream()
                .map(worker -> worker.withEarlierReport(earlier.get(worker.pod())))
                .toList(),
            observation.fencing());
    var current =
        completed.with(
            completed.workers().stream().filter(worker -> !worker.hasFinished()).toList(),
            observation.fencing());
    var reports = current.reports().toList();
    var sum = counters;
    var reported = new HashMap<String, StageCounters>();
    for (var report : reports) {
      var now = StageCounters.of(report);
      // What a worker counted before the history began does not count.
      var first = report.startedAt().isAfter(startedAt) ? StageCounters.ZERO : now;
      var added = now.minus(countersByProcess.getOrDefault(report.processId(), first));
      sum = sum.plus(report.diagnostics().awaitsProof() ? added.unproven() : added);
      reported.put(report.processId(), now);
    }
    var known = withRecoveriesOf(reports);
    var recent =
        known.stream()
            .filter(recovery -> !recovery.startedAt().isBefore(observation.at().minus(span)))
            .toList();
    return new ObservationWindow(
        startedAt,
        current,
        samplesWith(observation.toSample(sum), span),
        sum,
        Map.copyOf(reported),
        List.copyOf(recent.subList(Math.max(0, recent.size() - MAX_RECOVERIES), recent.size())),
        Stream.concat(Stream.ofNullable(newestRecovery), known.stream())
            .max(Comparator.comparing(WorkerRecovery::startedAt))
            .orElse(null),
        group.plus(earlier, current),
        observation.origins().needsChangelog().orElse(needsChangelog),
        memberships.plus(earlier, completed, recent, span),
        backlog.plus(observation),
        topicCreation.plus(current),
        StageLookupTables.in(observation)
            .currentWait()
            .map(wait -> observation.at())
            .or(() -> lastTableWait));
  }

  /** A newer report of a recovery replaces the earlier one, because its cause may have changed. */
  private List<WorkerRecovery> withRecoveriesOf(List<WorkerReport> reports) {
    var known = new ArrayList<>(recoveries);
    reports.stream()
        .flatMap(WorkerRecovery::in)
        .forEach(
            recovery -> {
              var earlier = known.stream().filter(recovery::isSameRecoveryAs).findFirst();
              boolean isLoss =
                  earlier.filter(WorkerRecovery::lostMembership).isPresent()
                      || recovery.lostMembership()
                          && earlier.filter(WorkerRecovery::isExcusedLoss).isEmpty();
              known.removeIf(recovery::isSameRecoveryAs);
              known.add(recovery.withLostMembership(isLoss && !isHandover(recovery, reports)));
            });
    return known;
  }

  /** Whether a new version removed the worker from the group, to get a partition for its trial. */
  private static boolean isHandover(WorkerRecovery recovery, List<WorkerReport> reports) {
    return reports.stream()
        .map(report -> report.diagnostics().trial())
        .anyMatch(trial -> trial != null && trial.explainsLossAt(recovery.startedAt()));
  }

  /** Adds {@code newest} unless the previous sample is too recent, and removes old samples. */
  private List<StageSample> samplesWith(StageSample newest, Duration span) {
    if (!earlierSamples.isEmpty()
        && newest.at().isBefore(newestSample().at().plus(span.dividedBy(MAX_SAMPLES - 1)))) {
      return earlierSamples;
    }
    var kept = new ArrayList<>(earlierSamples);
    kept.add(newest);
    // Keep the last sample before the span: it has the values at the beginning of the span.
    while (kept.size() > MAX_SAMPLES
        || kept.size() > 1 && !kept.get(1).at().isAfter(newest.at().minus(span))) {
      kept.remove(0);
    }
    return List.copyOf(kept);
  }

  ObservationWindow withoutWorkers(boolean keepsBacklog) {
    return new ObservationWindow(
        startedAt,
        latest,
        earlierSamples,
        counters,
        countersByProcess,
        recoveries,
        newestRecovery,
        group.withoutWorkers(),
        needsChangelog,
        memberships,
        keepsBacklog ? backlog : BacklogHistory.EMPTY,
        topicCreation,
        lastTableWait);
  }

  /** Whether a poll within this time before the latest one has shown a wait for a lookup table. */
  public boolean hasWaitedForTableWithin(Duration time) {
    return lastTableWait.filter(at -> !at.plus(time).isBefore(latest.at())).isPresent();
  }

  public Duration observedDuration() {
    return Duration.between(startedAt, latest.at());
  }

  /** Since when records have waited and nothing was committed. */
  public Optional<Instant> noCommitSince() {
    return Optional.ofNullable(group.commits().noCommitSince());
  }

  /** Since when each partition with waiting records has had no commit. */
  public Map<Partition, Instant> stalledSince() {
    return group.commits().stalledSince();
  }

  /** The latest sample at or before {@code moment}, or the oldest one. */
  public StageSample sampleAt(Instant moment) {
    return earlierSamples.stream()
        .filter(sample -> !sample.at().isAfter(moment))
        .reduce((earlier, later) -> later)
        .orElse(earlierSamples.get(0));
  }

  /** What the workers have counted since the latest sample at or before {@code moment}. */
  public StageCounters countersAfter(Instant moment) {
    return counters.minus(sampleAt(moment).counters());
  }

  /**
   * The fraction of the offsets committed within {@code time} that were records, as opposed to
   * transaction markers and aborted records. It is 1 if the workers' counters cannot tell.
   */
  public double recordsPerOffset(Duration time) {
    var then = sampleAt(latest.at().minus(time));
    var now = latest.toSample(counters);
    long offsets = now.positionSum().distanceAbove(then.positionSum()).toOptional().orElse(0);
    long records = counters.recordsIn() - then.counters().recordsIn();
    var isCounted =
        latest.workers().stream().allMatch(one -> one.hasNewReport() || !one.hasStarted());
    return isCounted && records > 0 && records < offsets ? (double) records / offsets : 1;
  }

  /** The latest sample, which can be older than the latest observation. */
  public StageSample newestSample() {
    return earlierSamples.get(earlierSamples.size() - 1);
  }

  /** Samples of earlier polls and of the latest one, the oldest first. */
  public List<StageSample> samples() {
    var newest = latest.toSample(counters);
    return newest.at().equals(newestSample().at())
        ? earlierSamples
        : Stream.concat(earlierSamples.stream(), Stream.of(newest)).toList();
  }

  public List<WorkerRecovery> recoveriesAfter(Instant moment) {
    return recoveries.stream().filter(one -> one.startedAt().isAfter(moment)).toList();
  }

  /** The lost memberships. Those with a common cause appear as one. */
  public List<MembershipLoss> lossesAfter(Instant moment) {
    return MembershipLoss.onePerIncident(
        memberships.losses().stream().filter(loss -> loss.at().isAfter(moment)).toList());
  }

  /** How often the worker of a pod has ended since the stage's last commit. */
  public int deathsSinceCommit(String pod) {
    return group.commits().deathsOf(pod).sinceCommit();
  }

  /** How often it has ended without ten quiet minutes in between, whatever it has committed. */
  public int deathsInARow(String pod) {
    return group.commits().deathsOf(pod).inARow();
  }

  public PersistedWindow toPersistedWindow() {
    return group.toPersist(latest, needsChangelog).with(memberships.losses());
  }

  /**
   * The values of an earlier poll that the history of a stage keeps.
   *
   * @param lastStableOffsetSum sum of the last stable offsets; unknown unless all are known
   * @param positionSum sum of the offsets at which workers continue; unknown unless all are known
   * @param isCounted false if a ready worker did not answer, so that {@code counters} lacks its
   *     latest records
   */
  public record StageSample(
      Instant at,
      MaybeUnknownLong lag,
      MaybeUnknownLong lastStableOffsetSum,
      MaybeUnknownLong positionSum,
      MaybeUnknownLong members,
      StageCounters counters,
      boolean isCounted) {}

  /**
   * The sum of the counters of a stage's workers since the operator first polled the stage.
   *
   * @param poisonRecords records written to a dead-letter topic or skipped
   * @param invalidRecords records that broke a validation rule of the stage
   * @param filteredRecords records that the stage dropped as not relevant
   * @param provenRecordsIn the part of {@code recordsIn} committed outside a canary trial
   * @param provenPoisonRecords the part of {@code poisonRecords} discarded outside a canary trial
   * @param lateRecords records that reached a sort behind its clock; rejected ones are not part of
   *     {@code poisonRecords}
   */
  public record StageCounters(
      long recordsIn,
      long aborts,
      long poisonRecords,
      long invalidRecords,
      long filteredRecords,
      long provenRecordsIn,
      long provenPoisonRecords,
      long lateRecords) {

    static final StageCounters ZERO = new StageCounters(0, 0, 0, 0, 0, 0, 0, 0);

    static StageCounters of(WorkerReport report) {
      var counters = report.counters();
      var time = report.extensions().time();
      return new StageCounters(
          counters.recordsIn(),
          counters.aborts(),
          counters.deadLettered() + counters.skipped(),
          counters.invalid(),
          counters.filtered(),
          counters.recordsIn(),
          counters.deadLettered() + counters.skipped(),
          time == null ? 0 : time.lateRecords());
    }

    StageCounters unproven() {
      return new StageCounters(
          recordsIn, aborts, poisonRecords, invalidRecords, filteredRecords, 0, 0, lateRecords);
    }

    StageCounters plus(StageCounters other) {
      return new StageCounters(
          recordsIn + other.recordsIn,
          aborts + other.aborts,
          poisonRecords + other.poisonRecords,
          invalidRecords + other.invalidRecords,
          filteredRecords + other.filteredRecords,
          provenRecordsIn + other.provenRecordsIn,
          provenPoisonRecords + other.provenPoisonRecords,
          lateRecords + other.lateRecords);
    }

    public StageCounters minus(StageCounters earlier) {
      return new StageCounters(
          recordsIn - earlier.recordsIn,
          aborts - earlier.aborts,
          poisonRecords - earlier.poisonRecords,
          invalidRecords - earlier.invalidRecords,
          filteredRecords - earlier.filteredRecords,
          provenRecordsIn - earlier.provenRecordsIn,
          provenPoisonRecords - earlier.provenPoisonRecords,
          lateRecords - earlier.lateRecords);
    }
  }
}
