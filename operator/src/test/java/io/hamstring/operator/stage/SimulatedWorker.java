package io.hamstring.operator.stage;

import io.hamstring.contract.FailureKind;
import io.hamstring.contract.report.FailedRecord;
import io.hamstring.contract.report.RolloutState;
import io.hamstring.contract.report.StateReport;
import io.hamstring.contract.report.TrialPolicy.Flag;
import io.hamstring.contract.report.WorkerProblem;
import io.hamstring.contract.report.WorkerReport;
import io.hamstring.contract.report.WorkerReport.PartitionReport;
import io.hamstring.contract.report.WorkerReport.PartitionWait;
import io.hamstring.contract.report.WorkerReport.WaitReason;
import io.hamstring.contract.report.WorkerRole;
import io.hamstring.kafka.membership.PartitionHandover.Offsets;
import io.hamstring.operator.stage.SimulatedInput.Log;
import io.hamstring.operator.stage.SimulatedPod.Behaviour;
import io.hamstring.operator.telemetry.ReportParts;
import io.hamstring.operator.telemetry.StageObservations;
import io.hamstring.stage.Partition;
import io.hamstring.worker.rollout.VersionTrial;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** A worker process whose loop is simulated, and whose canary trial is the real one. */
final class SimulatedWorker implements VersionTrial.Worker {

  private static final int MAX_RECORDS_PER_SECOND = 200;

  private static final StateReport STATE =
      new StateReport(1, 100, 1, 0, 0, Duration.ZERO, null, 0, null, List.of());

  private final String pod;
  private final String version;
  private final Behaviour behaviour;
  private final SimulatedInput input;
  private final Instant startedAt;

  /** Null if the version needs no trial. */
  private final VersionTrial trial;

  private final List<PartitionReport> partitions = new ArrayList<>();
  private final Set<Log> hangsIn = new HashSet<>();
  private WorkerRole role = WorkerRole.ACTIVE;
  private Instant now;
  private Instant lastCommitAt;
  private Instant timesOutUntil = Instant.MIN;
  private long goodRecords;
  private long outputs;
  private long discards;
  private int secondsSinceRefund;
  private int idleSeconds;
  private boolean isRetrying;

  /** Why the worker is outside its group, or null. */
  private FailureKind outage;

  SimulatedWorker(
      String pod,
      String version,
      Behaviour behaviour,
      SimulatedInput input,
      RolloutState rollout,
      Instant now) {
    this.pod = pod;
    this.version = version;
    this.behaviour = behaviour;
    this.input = input;
    this.startedAt = now;
    this.now = now;
    this.lastCommitAt = now;
    trial =
        rollout.accepts(version) ? null : new VersionTrial(version, Duration.ZERO, "dead", this);
  }

  Instant startedAt() {
    return startedAt;
  }

  boolean isOnTrial() {
    return trial != null && !trial.isPassed();
  }

  boolean isMember() {
    return role == WorkerRole.ACTIVE && outage == null;
  }

  boolean hasPartitions() {
    return !partitions.isEmpty();
  }

  boolean hasCommitted() {
    return goodRecords > 0;
  }

  /** Whether it retries a record that it could discard, because its service times out. */
  boolean isRetrying() {
    return isRetrying;
  }

  /** Whether it has left its partitions to other workers after a failure. */
  boolean hasWithdrawn() {
    return role == WorkerRole.STANDBY;
  }

  /** Whether the traffic has paused for so long that five minutes may have had no refund. */
  boolean hasIdledThroughRetrial() {
    return idleSeconds >= 240;
  }

  void setOutage(FailureKind cause) {
    outage = cause;
  }

  /** Lets each call of this worker time out for a while. */
  void timeOutUntil(Instant end) {
    timesOutUntil = end;
  }

  /** Processes the records of one second, and then updates the trial. */
  void run(Instant time, RolloutState rollout, boolean canDiscard) {
    now = time;
    isRetrying = false;
    partitions.clear();
    var owned = input.ownedBy(this);
    var withRecords = owned.stream().filter(Log::hasRecords).toList();
    var busy = withRecords.stream().findFirst();
    if (Collections.disjoint(withRecords, hangsIn)) {
      busy.ifPresent(hangsIn::add);
    }
    if (behaviour == Behaviour.SOMETIMES_THROWING && input.random == null) {
      busy.ifPresent(log -> addRefund(log, rollout));
      idleSeconds += busy.isEmpty() && secondsSinceRefund > 0 ? 1 : 0;
    }
    owned.forEach(log -> partitions.add(process(log, canDiscard)));
    if (isOnTrial()) {
      trial.update(loopReport(false), rollout, Duration.between(startedAt, now));
    }
  }

  /** The first refund fails the trial. Later ones come too late for a ten-second retrial. */
  private void addRefund(Log log, RolloutState rollout) {
    var hasFailed = failedRecord().isPresent() || rollout.policy().is(Flag.RETRIAL, version);
    if (++secondsSinceRefund >= (hasFailed ? 60 : 3)) {
      log.makeNextRefund();
      secondsSinceRefund = 0;
    }
  }

  private PartitionReport process(Log log, boolean canDiscard) {
    for (int i = 0; i < MAX_RECORDS_PER_SECOND && log.hasRecords(); i++) {
      if (hangs(log)) {
        return report(log, 1, null);
      }
      var timesOut = now.isBefore(timesOutUntil);
      var fails = timesOut || failsOnNext(log);
      if (fails && !(canDiscard && mayDiscardNext(log))) {
        var error = timesOut ? "timeout" : "refund";
        return report(
            log, 0, new PartitionWait(WaitReason.POISON_RECORD, log.committed, error, now));
      }
      if (timesOut) {
        isRetrying = true;
        return report(log, 0, null);
      }
      commitNext(log, fails);
    }
    return report(log, 0, null);
  }

  private boolean hangs(Log log) {
    return hasCommitted()
        && (behaviour == Behaviour.HANGING
            || behaviour == Behaviour.PARTLY_HANGING && hangsIn.contains(log));
  }

  private boolean failsOnNext(Log log) {
    return log.isNextBad()
        || behaviour == Behaviour.THROWING
        || behaviour == Behaviour.SOMETIMES_THROWING && log.isNextRefund();
  }

  private boolean mayDiscardNext(Log log) {
    return trial == null || trial.mayGiveUpRecord(log.partition, log.committed);
  }

  private void commitNext(Log log, boolean isDiscarded) {
    outputs += !isDiscarded && log.hasNextAnOutput() ? 1 : 0;
    log.committed++;
    lastCommitAt = now;
    goodRecords += isDiscarded ? 0 : 1;
    discards += isDiscarded ? 1 : 0;
    if (!isOnTrial()) {
      input.provenRecords++;
      input.provenDiscards += isDiscarded ? 1 : 0;
    }
  }

  private PartitionReport report(Log log, int inWork, PartitionWait wait) {
    return new PartitionReport(
        log.partition.topic(),
        log.partition.number(),
        1,
        startedAt,
        log.committed,
        log.committed,
        0,
        inWork,
        false,
        log.hasRecords() ? now : null,
        wait);
  }

  WorkerReport report(boolean hasState) {
    return trial == null ? loopReport(hasState) : trial.addTo(loopReport(hasState));
  }

  private Optional<FailedRecord> failedRecord() {
    return Optional.ofNullable(trial)
        .map(one -> one.addTo(loopReport(false)).extensions().failedRecord());
  }

  private WorkerReport loopReport(boolean hasState) {
    var builder =
        StageObservations.Report.of(pod, 1)
            .role(role)
            .partitions(partitions)
            .recordsIn(goodRecords + discards)
            .recordsOut(behaviour == Behaviour.FILTERING ? 0 : outputs)
            .deadLettered(discards)
            .lastCommitAt(lastCommitAt);
    if (outage != null) {
      builder.recovering(outage, 0);
    }
    var problems =
        isRetrying
            ? List.of(new WorkerProblem(WorkerProblem.Kind.NO_RECORD_SUCCEEDS, "timeout", now))
            : List.<WorkerProblem>of();
    var diagnostics = ReportParts.state(hasState ? STATE : null).withTrial(null, problems);
    return builder.report().with(outage == null, diagnostics);
  }

  @Override
  public void assignRole(WorkerRole assigned) {
    role = assigned;
    if (hasWithdrawn()) {
      secondsSinceRefund = 0;
      idleSeconds = 0;
    }
  }

  @Override
  public Optional<Map<Partition, Offsets>> activity() {
    return Optional.of(input.activity());
  }

  @Override
  public void takeOver(Partition partition) {
    input.logs.get(partition.number()).owner = this;
  }
}
