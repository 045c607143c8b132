package io.hamstring.worker.rollout;

import static org.assertj.core.api.Assertions.assertThat;

import io.hamstring.contract.FailureKind;
import io.hamstring.contract.report.RolloutState;
import io.hamstring.contract.report.WorkerReport;
import io.hamstring.contract.report.WorkerReport.PartitionReport;
import io.hamstring.contract.report.WorkerReport.PartitionWait;
import io.hamstring.contract.report.WorkerReport.RecoveryInProgress;
import io.hamstring.contract.report.WorkerReport.WaitReason;
import io.hamstring.contract.report.WorkerRole;
import io.hamstring.stage.Partition;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

/** Plays trials second by second. */
class VersionTrialTest implements VersionTrial.Worker {

  private static final Partition PARTITION = new Partition("in", 0);
  private static final PartitionReport IDLE = partition(null, null);
  private static final PartitionReport BUSY = partition(Instant.EPOCH, null);
  private static final PartitionReport BLOCKED =
      partition(
          Instant.EPOCH, new PartitionWait(WaitReason.POISON_RECORD, 5, "HTTP 500", Instant.EPOCH));

  private final VersionTrial trial = new VersionTrial("new", Duration.ofSeconds(2), this);
  private final List<Partition> takenOver = new ArrayList<>();

  private RolloutState rollout = RolloutState.accepting("old");
  private WorkerRole role = WorkerRole.ACTIVE;
  private RecoveryInProgress recovery;
  private boolean othersCommit;
  private long recordsIn;
  private long second;

  @Test
  void workerIsReadyOnlyAfterItHasCommittedRecords() {
    run(30, BUSY);
    assertThat(trial.isReady()).isFalse();

    recordsIn = 1;
    run(1, BUSY);

    assertThat(trial.isPassed()).isTrue();
    assertThat(trial.isReady()).isTrue();
  }

  @Test
  void idleWorkerIsReadyButStillOnTrial() {
    run(8, IDLE);
    assertThat(trial.isReady()).isTrue();
    assertThat(trial.isPassed()).isFalse();

    run(6, BLOCKED);

    assertThat(trial.isReady()).isFalse();
    assertThat(role).isEqualTo(WorkerRole.STANDBY);
  }

  @Test
  void failingWorkerLeavesItsPartitionsAndTriesAgainLessAndLessOften() {
    run(6, BLOCKED);
    assertThat(trial.failure().orElseThrow().detail())
        .isEqualTo("fails at offset 5 of in-0: HTTP 500");

    run(39);
    assertThat(role).isEqualTo(WorkerRole.STANDBY);
    run(1);
    assertThat(role).isEqualTo(WorkerRole.ACTIVE);
    assertThat(trial.failure()).isPresent();

    run(6, BLOCKED);
    run(79);
    assertThat(role).isEqualTo(WorkerRole.STANDBY);
    run(1);
    assertThat(role).isEqualTo(WorkerRole.ACTIVE);
  }

  @Test
  void slowWorkerGetsMoreTimeInItsNextAttempt() {
    run(43, BUSY);
    assertThat(trial.failure().orElseThrow().detail()).contains("no record within 42s");
    run(40);

    run(80, BUSY);

    assertThat(role).isEqualTo(WorkerRole.ACTIVE);
  }

  @Test
  void workerThatCannotJoinIsReportedAndKeepsTrying() {
    recovery =
        new RecoveryInProgress(
            FailureKind.PROCESSOR_UNAVAILABLE, "no sidecar", List.of(), 1, Instant.EPOCH);

    run(20);
    assertThat(trial.failure()).isEmpty();
    run(6);

    assertThat(trial.failure().orElseThrow().detail())
        .contains("PROCESSOR_UNAVAILABLE: no sidecar");
    assertThat(role).isEqualTo(WorkerRole.ACTIVE);
  }

  @Test
  void wrongPasswordIsReportedAtOnce() {
    recovery =
        new RecoveryInProgress(
            FailureKind.NOT_AUTHORIZED, "wrong password", List.of(), 1, Instant.EPOCH);

    run(1);

    assertThat(trial.failure().orElseThrow().detail()).contains("NOT_AUTHORIZED: wrong password");
  }

  @Test
  void workerWithoutPartitionsTakesOneWhileOthersCommit() {
    othersCommit = true;

    run(20);

    assertThat(takenOver).containsExactly(PARTITION);
    assertThat(trial.isReady()).isFalse();
  }

  @Test
  void workerWithoutPartitionsIsReadyWhileNobodyCommits() {
    run(8);

    assertThat(takenOver).isEmpty();
    assertThat(trial.isReady()).isTrue();
  }

  @Test
  void recordThatBlocksTheOldVersionTooEndsTheTrial() {
    rollout = new RolloutState("old", new TreeSet<>(Set.of("in-0@5")));

    run(1, BLOCKED);

    assertThat(trial.isPassed()).isTrue();
  }

  @Test
  void workerThatHasLeftJoinsAgainWhenItsVersionIsAccepted() {
    run(6, BLOCKED);
    rollout = RolloutState.accepting("new");

    run(1);

    assertThat(role).isEqualTo(WorkerRole.ACTIVE);
    assertThat(trial.failure()).isEmpty();
  }

  private void run(int seconds, PartitionReport... partitions) {
    var counters = new WorkerReport.Counters(recordsIn, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, Map.of());
    for (int i = 0; i < seconds; i++) {
      var report =
          new WorkerReport(
              1,
              "n",
              "p",
              "s",
              "pod",
              1,
              "i",
              "t",
              Instant.EPOCH,
              Instant.EPOCH,
              WorkerReport.WorkerState.RUNNING,
              true,
              recovery == null,
              recovery,
              1,
              "m",
              1,
              List.of(partitions),
              null,
              null,
              counters,
              null,
              List.of(),
              role,
              null,
              null,
              null);
      trial.update(report, rollout, Duration.ofSeconds(second++).toNanos());
    }
  }

  private static PartitionReport partition(Instant oldestRecordAt, PartitionWait wait) {
    return new PartitionReport("in", 0, 1, Instant.EPOCH, 5, 5, 0, 0, false, oldestRecordAt, wait);
  }

  @Override
  public void assignRole(WorkerRole assigned) {
    role = assigned;
  }

  @Override
  public Optional<Map<Partition, Long>> committedOffsets() {
    return Optional.of(Map.of(PARTITION, othersCommit ? second : 0));
  }

  @Override
  public void takeOver(Partition partition) {
    takenOver.add(partition);
  }
}
