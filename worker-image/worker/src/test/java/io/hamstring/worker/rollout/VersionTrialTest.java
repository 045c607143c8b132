package io.hamstring.worker.rollout;

import static org.assertj.core.api.Assertions.assertThat;

import io.hamstring.contract.FailureKind;
import io.hamstring.contract.report.FailedRecord;
import io.hamstring.contract.report.ProblemCode;
import io.hamstring.contract.report.ReportExtensions;
import io.hamstring.contract.report.ReportedProblem;
import io.hamstring.contract.report.RolloutState;
import io.hamstring.contract.report.RolloutState.Baseline;
import io.hamstring.contract.report.TimeReport;
import io.hamstring.contract.report.TimeReport.Awaited;
import io.hamstring.contract.report.TimeReport.PartitionTime;
import io.hamstring.contract.report.TimeReport.StageTime;
import io.hamstring.contract.report.Tolerance;
import io.hamstring.contract.report.TrialPolicy;
import io.hamstring.contract.report.TrialPolicy.Flag;
import io.hamstring.contract.report.TrialReport;
import io.hamstring.contract.report.WorkerProblem;
import io.hamstring.contract.report.WorkerReport;
import io.hamstring.contract.report.WorkerReport.PartitionReport;
import io.hamstring.contract.report.WorkerReport.PartitionWait;
import io.hamstring.contract.report.WorkerReport.RecoveryInProgress;
import io.hamstring.contract.report.WorkerReport.WaitReason;
import io.hamstring.contract.report.WorkerRole;
import io.hamstring.kafka.membership.PartitionHandover.Offsets;
import io.hamstring.stage.Partition;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Plays trials second by second. */
class VersionTrialTest implements VersionTrial.Worker {

  private static final Partition OWN = new Partition("in", 0);
  private static final Partition OTHER = new Partition("in", 1);

  private static final PartitionReport IDLE = partition(5, null, null);
  private static final PartitionReport HANGING = partition(5, Instant.EPOCH, null);
  private static final PartitionReport BLOCKED =
      partition(
          5,
          Instant.EPOCH,
          new PartitionWait(WaitReason.POISON_RECORD, 5, "HTTP 500", Instant.EPOCH));

  private final VersionTrial trial = new VersionTrial("new", Duration.ofSeconds(2), "dead", this);
  private final List<Partition> takenOver = new ArrayList<>();

  private RolloutState rollout = RolloutState.accepting("old");
  private WorkerRole role = WorkerRole.ACTIVE;
  private RecoveryInProgress recovery;
  private boolean othersHaveTraffic;
  private Offsets otherOffsets = new Offsets(0, 0, 0);
  private TimeReport time;
  private long recordsIn;
  private long recordsOut;
  private long second;

  @Test
  void proofIsAnOutputAndThenAPeriodWithoutFailures() {
    process(10, 1);
    assertThat(isReady()).isFalse();
    assertThat(trial.mayGiveUpRecord(OWN, 5)).isFalse();

    process(1, 1);
    assertThat(isReady()).isTrue();
    assertThat(state().proven()).isTrue();
    assertThat(trial.mayGiveUpRecord(OWN, 5)).isTrue();
  }

  @Test
  void filteredFirstRecordProvesNothing() {
    process(1, 0);
    run(33, HANGING);

    assertThat(trial.isPassed()).isFalse();
    assertThat(failure()).hasValue("has committed no record within 32s");
  }

  @Test
  void failingTimerFailsTheTrialWithoutLagAndBlamesNoRecord() {
    rollout = withBaseline(Set.of("in-0@5"), 2, Duration.ZERO);
    run(1, BLOCKED);
    var wait = PartitionWait.of(ProblemCode.TIMER_FAILED, 5, "the timer fails", Instant.EPOCH);

    run(6, partition(5, null, wait));

    assertThat(failure()).hasValue("is blocked in in-0: the timer fails");
    assertThat(trial.addTo(report()).extensions().failedRecord()).isNull();
  }

  @Test
  void firingTimersAreProgressAndAHangingOneIsNot() {
    for (int fired = 1; fired <= 100; fired++) {
      var timers = new TimeReport.Timers(9, 9, fired, null);
      var own = new TimeReport.PartitionTime("in", 0, null, null, null, true, null, 0, timers);
      time = new TimeReport(List.of(own), null, null, 0);
      run(1, HANGING);
    }
    assertThat(failure()).isEmpty();

    run(33, IDLE);
    assertThat(failure()).hasValue("has committed no record within 32s");
  }

  @Test
  void inputThatGoesBackInTimeFailsNoVersion() {
    var wait = PartitionWait.of(ProblemCode.TIME_WENT_BACK, 5, "rewound", Instant.EPOCH);
    run(120, partition(5, Instant.EPOCH, wait));

    assertThat(failure()).isEmpty();
  }

  @Test
  void restoreThatAdvancesIsNotGivenUp() {
    var wait = PartitionWait.of(ProblemCode.STATE_RESTORE, 5, "a quota", Instant.EPOCH);
    run(120, partition(5, Instant.EPOCH, wait));
    assertThat(failure()).isEmpty();

    run(33, HANGING);
    assertThat(failure()).hasValue("has committed no record within 32s");
  }

  @Test
  void recordThatHangsAfterTheFirstOutputPreventsTheProof() {
    process(1, 1);
    run(33, HANGING);

    assertThat(trial.isPassed()).isFalse();
    assertThat(role).isEqualTo(WorkerRole.STANDBY);
  }

  @Test
  void hangIsNoProofAfterItsPartitionWasTakenAway() {
    process(1, 1);
    run(20, HANGING);
    run(60);

    assertThat(trial.isPassed()).isFalse();
  }

  @Test
  void hangIsNoProofIfItsPartitionWasTakenAwayAtOnce() {
    process(1, 1);
    run(2, HANGING);
    run(60);

    assertThat(trial.isPassed()).isFalse();
  }

  @Test
  void hangIsNoProofWhileItsReassignedPartitionHasNoOffsetYet() {
    process(1, 1);
    run(20, HANGING);
    run(1, partition(-1, null, null));

    assertThat(trial.isPassed()).isFalse();
  }

  @Test
  void hangIsNoProofAfterAnOutageOfKafka() {
    process(1, 1);
    run(2, HANGING);
    recovery = recovery(FailureKind.TRANSPORT_LOST, "no broker");
    run(60);
    recovery = null;
    run(5, HANGING);

    assertThat(trial.isPassed()).isFalse();
  }

  @Test
  void rebalanceDoesNotExtendTheTrialOfAWorkerThatCommits() {
    process(5, 1);
    run(1);
    process(5, 1);

    assertThat(trial.isPassed()).isTrue();
  }

  @Test
  void stageThatOnlyDropsRecordsNeedsALongerPeriodWithTraffic() {
    process(10, 0);
    run(600, IDLE);
    process(10, 0);
    assertThat(trial.isPassed()).isFalse();

    process(6, 0);
    assertThat(trial.isPassed()).isTrue();
  }

  @Test
  void workerIsReadyButStillOnTrialWhileNothingFlows() {
    run(8, IDLE);
    assertThat(isReady()).isTrue();
    assertThat(trial.isPassed()).isFalse();
    assertThat(takenOver).isEmpty();

    run(6, BLOCKED);
    assertThat(isReady()).isFalse();
    assertThat(role).isEqualTo(WorkerRole.STANDBY);
  }

  @Test
  void workerWithIdlePartitionsIsNotReadyWhileOthersHaveTraffic() {
    othersHaveTraffic = true;
    run(20, IDLE);

    assertThat(isReady()).isFalse();
    assertThat(takenOver).containsExactly(OTHER);
    assertThat(state().explainsLossAt(Instant.ofEpochSecond(15))).isTrue();
    assertThat(state().explainsLossAt(Instant.ofEpochSecond(60))).isFalse();
  }

  @Test
  void rolloutContinuesWithoutProofIfTheAssignorKeepsAllTrafficAway() {
    othersHaveTraffic = true;
    run(600, IDLE);

    assertThat(takenOver).hasSize(4);
    assertThat(isReady()).isTrue();
    assertThat(trial.isPassed()).isFalse();
  }

  @Test
  void pauseOfTheTrafficEndsNoFailure() {
    run(6, BLOCKED);
    run(600, IDLE);
    assertThat(isReady()).isFalse();
    assertThat(state().failedAtRecords()).isTrue();

    process(300, 1);
    assertThat(isReady()).as("during the five-minute retrial").isFalse();
    process(1, 1);
    assertThat(isReady()).isTrue();
    assertThat(failure()).isEmpty();
  }

  @Test
  void newPodOfAFailedVersionIsNotReadyWithoutRecords() {
    rollout = flagged(Baseline.NONE, Flag.FAILED);
    run(600, IDLE);

    assertThat(isReady()).isFalse();
  }

  @Test
  void failingWorkerLeavesItsPartitionsAndTriesAgainLessAndLessOften() {
    run(6, BLOCKED);
    assertThat(failure()).hasValue("fails at offset 5 of in-0: HTTP 500");
    assertThat(trial.addTo(report()).extensions().failedRecord())
        .isEqualTo(new FailedRecord("in-0", 5));

    run(39);
    assertThat(role).isEqualTo(WorkerRole.STANDBY);
    run(1);
    assertThat(role).isEqualTo(WorkerRole.ACTIVE);
    assertThat(failure()).isPresent();

    run(6, BLOCKED);
    run(79);
    assertThat(role).isEqualTo(WorkerRole.STANDBY);
    run(1);
    assertThat(role).isEqualTo(WorkerRole.ACTIVE);
  }

  @Test
  void hangingWorkerHoldsItsPartitionsNoLongerInItsNextAttempt() {
    run(33, HANGING);
    run(40);
    assertThat(role).isEqualTo(WorkerRole.ACTIVE);

    run(33, HANGING);
    assertThat(role).isEqualTo(WorkerRole.STANDBY);
  }

  @Test
  void workerOfASlowStageGetsMoreTime() {
    rollout = withBaseline(Set.of(), 0, Duration.ofSeconds(60));
    run(120, HANGING);

    assertThat(failure()).isEmpty();
  }

  @Test
  void workerThatIsAloneKeepsItsPartitionsAndReportsItsFailure() {
    rollout = flagged(Baseline.NONE, Flag.ALONE);
    run(1, IDLE);
    assertThat(isReady()).isTrue();

    run(60, BLOCKED);
    assertThat(role).isEqualTo(WorkerRole.ACTIVE);
    assertThat(isReady()).isFalse();
    assertThat(trial.mayGiveUpRecord(OWN, 5)).isFalse();
  }

  @Test
  void badRecordsAsFrequentAsForTheOldVersionDoNotPreventTheProof() {
    rollout = withBaseline(Set.of(), 100, Duration.ZERO);
    recordsIn = 60;
    process(1, 1);
    run(10, BLOCKED);

    assertThat(trial.isPassed()).isTrue();
  }

  @Test
  void periodBeginsAgainWhenAFailureBecomesTolerated() {
    rollout = flagged(Baseline.NONE, Flag.ALONE);
    recordsIn = 60;
    process(1, 1);
    run(60, BLOCKED);
    assertThat(failure()).isPresent();

    rollout =
        flagged(
            new Baseline(new TreeSet<>(), new TreeSet<>(), new Tolerance.Assumed(), Duration.ZERO),
            Flag.FAILED,
            Flag.ALONE);
    run(10, BLOCKED);
    assertThat(trial.isPassed()).isFalse();

    run(1, BLOCKED);
    assertThat(trial.isPassed()).isTrue();
    assertThat(isReady()).isTrue();
  }

  @Test
  void versionThatFailsMuchMoreOftenThanTheOldOneIsNotProven() {
    rollout = withBaseline(Set.of(), 100, Duration.ZERO);
    process(2, 1);
    run(10, BLOCKED);

    assertThat(trial.isPassed()).isFalse();
    assertThat(failure()).isPresent();
  }

  @Test
  void workerThatCannotJoinIsReportedUntilItHasJoined() {
    recovery = recovery(FailureKind.PROCESSOR_UNAVAILABLE, "no sidecar");
    run(20);
    assertThat(failure()).isEmpty();
    run(6);
    assertThat(failure()).hasValue("fails with PROCESSOR_UNAVAILABLE: no sidecar");
    assertThat(state().failedAtRecords()).isFalse();
    assertThat(role).isEqualTo(WorkerRole.ACTIVE);

    recovery = null;
    run(8, IDLE);
    assertThat(isReady()).isTrue();
  }

  @Test
  void wrongPasswordIsReportedAtOnce() {
    recovery = recovery(FailureKind.NOT_AUTHORIZED, "wrong password");
    run(1);

    assertThat(failure()).hasValue("fails with NOT_AUTHORIZED: wrong password");
  }

  @Test
  void outageOfKafkaIsNoFailureAtRecords() {
    run(10, HANGING);
    recovery = recovery(FailureKind.TRANSPORT_LOST, "no broker");
    run(300, HANGING);
    recovery = null;
    run(8, IDLE);

    assertThat(isReady()).isTrue();
  }

  @Test
  void workerWithoutPartitionsTakesOneWhileOthersHaveTraffic() {
    othersHaveTraffic = true;
    run(10);

    assertThat(takenOver).containsExactly(OTHER);
    assertThat(isReady()).isFalse();
  }

  @Test
  void recordThatBlocksTheOldVersionTooMayBeGivenUpButProvesNothing() {
    rollout = withBaseline(Set.of("in-0@5"), 0, Duration.ZERO);
    run(60, BLOCKED);

    assertThat(trial.mayGiveUpRecord(OWN, 5)).isTrue();
    assertThat(trial.mayGiveUpRecord(OTHER, 5)).isFalse();
    assertThat(trial.isPassed()).isFalse();
    assertThat(isReady()).isTrue();

    assertThat(trial.mayGiveUpRecord(OWN, 4)).isFalse();
    assertThat(trial.mayGiveUpRecord(OWN, 104)).isTrue();
    assertThat(trial.mayGiveUpRecord(OWN, 105)).isFalse();
  }

  @Test
  void rejectionOfARecordThatLeavesTheOldVersionUndecidedIsKnownToBeBad() {
    rollout = withUndecided("in-0@5");
    run(8, waitingAt(5, ProblemCode.EXPLICIT_REJECTION));

    assertThat(failure()).isEmpty();
    assertThat(trial.mayGiveUpRecord(OWN, 5)).isTrue();
    assertThat(trial.mayGiveUpRecord(OWN, 6)).isFalse();
    assertThat(trial.isPassed()).isFalse();

    process(11, 1);
    assertThat(trial.isPassed()).isTrue();
  }

  @ParameterizedTest
  @ValueSource(strings = {"BAD_RECORD", "UNDECIDED", "POSSIBLE_OUTAGE"})
  void otherFailureOfAnUndecidedRecordFailsTheTrial(ProblemCode code) {
    rollout = withUndecided("in-0@5");
    run(6, waitingAt(5, code));

    assertThat(trial.mayGiveUpRecord(OWN, 5)).isFalse();
    assertThat(failureCode()).isEqualTo(ProblemCode.TRIAL_FAILED);
  }

  @Test
  void laterRejectionFailsTheTrialAndIsReportedAsSuch() {
    rollout = withUndecided("in-0@5");
    run(8, waitingAt(5, ProblemCode.EXPLICIT_REJECTION));
    run(6, waitingAt(6, ProblemCode.EXPLICIT_REJECTION));

    assertThat(failure()).hasValue("fails at offset 6 of in-0: HTTP 500");
    assertThat(failureCode()).isEqualTo(ProblemCode.EXPLICIT_REJECTION);
  }

  @Test
  void undecidedFailureAmongKnownBadRecordsFailsTheTrial() {
    rollout = withBaseline(Set.of("in-0@5"), 0, Duration.ZERO);
    run(1, BLOCKED);
    run(6, waitingAt(7, ProblemCode.UNDECIDED));

    assertThat(failure()).hasValue("fails at offset 7 of in-0: HTTP 500");
  }

  @Test
  void workerThatIsReadyWithoutProofCanBeAStandby() {
    assertThat(trial.acceptsRoles()).isFalse();
    run(8, IDLE);
    assertThat(trial.acceptsRoles()).isTrue();

    role = WorkerRole.STANDBY;
    run(60);
    rollout = RolloutState.accepting("new");
    run(1);

    assertThat(role).isEqualTo(WorkerRole.STANDBY);
    assertThat(isReady()).isTrue();
  }

  @Test
  void unreadableRolloutStateProvesNothing() {
    rollout = RolloutState.read(entry -> "");
    run(60, IDLE);

    assertThat(trial.isPassed()).isFalse();
  }

  @Test
  void versionWithoutOutputIsToleratedButNeedsThirtySecondsFromItsFirstCommit() {
    rollout = withBaseline(Set.of(), 100, Duration.ZERO);
    recordsIn = 100;
    run(30, BLOCKED);
    assertThat(trial.isPassed()).isFalse();
    assertThat(failure()).isEmpty();

    run(1, BLOCKED);
    assertThat(trial.isPassed()).isTrue();
  }

  @Test
  void retrialWithoutOutputAlsoNeedsThirtySecondsFromItsFirstCommit() {
    rollout = withBaseline(Set.of(), 100, Duration.ZERO);
    process(1, 0);
    run(6, BLOCKED);
    run(40);
    process(30, 0);
    assertThat(trial.isPassed()).isFalse();

    process(1, 0);
    assertThat(trial.isPassed()).isTrue();
  }

  @ParameterizedTest
  @CsvSource({"5, true", "6, false"})
  void eachFailedRecordCountsOnceAcrossAttempts(long secondFailure, boolean passes) {
    rollout = withBaseline(Set.of(), 100, Duration.ZERO);
    process(7, 1);
    run(6, BLOCKED);
    run(40);
    process(7, 1);
    var wait = new PartitionWait(WaitReason.POISON_RECORD, secondFailure, "", Instant.EPOCH);
    run(10, partition(secondFailure, Instant.EPOCH, wait));

    assertThat(trial.isPassed()).isEqualTo(passes);
  }

  /** Fifteen good records allow one failure, but not two. */
  @Test
  void knownBadRecordDoesNotCountAgainstARetrial() {
    rollout = withBaseline(Set.of("in-1@5"), 100, Duration.ZERO);
    var knownBad =
        new PartitionReport(
            "in", 1, 1, Instant.EPOCH, 5, 5, 0, 0, false, Instant.EPOCH, BLOCKED.waiting());
    run(6, BLOCKED, knownBad);
    run(40);
    recordsIn = 14;
    process(1, 1);
    run(10, BLOCKED, knownBad);

    assertThat(trial.isPassed()).isTrue();
  }

  @ParameterizedTest
  @CsvSource({"25, 0", "55, 50"})
  void slowStageWithABacklogIsNotIdle(int secondsPerRecord, int batchSeconds) {
    rollout = withBaseline(Set.of(), 0, Duration.ofSeconds(batchSeconds));
    for (int record = 0; record < 3; record++) {
      otherOffsets = new Offsets(record, 59, 59);
      run(secondsPerRecord);
      assertThat(isReady()).isFalse();
    }
    assertThat(takenOver).containsExactly(OTHER, OTHER, OTHER);
  }

  @Test
  void backlogThatNeverMovesDelaysAFixByOneHandoverAndOneCommitTimeout() {
    otherOffsets = new Offsets(3, 59, 59);
    run(50, IDLE);

    assertThat(isReady()).isTrue();
    assertThat(takenOver).containsExactly(OTHER);
  }

  @Test
  void pacedRecordsFailNoTrialAndMakeTheWorkerTakeThePartitionThatHoldsTimeBack() {
    var paced =
        new PartitionTime(
            "in", 0, null, null, Instant.EPOCH, false, Awaited.OTHER_PARTITIONS, 0, null);
    var holder = new StageTime(null, null, OTHER.topic(), OTHER.number(), null);
    time = new TimeReport(List.of(paced), holder, List.of(), 0);
    run(25, HANGING);
    assertThat(takenOver).containsExactly(OTHER);

    run(300, HANGING);

    assertThat(failure()).isEmpty();
    assertThat(trial.isPassed()).isFalse();
    assertThat(takenOver).as("the assignor gives it to other members").hasSize(4);
  }

  @Test
  void openTransactionAtTheEndOfTheInputIsNoBacklog() {
    otherOffsets = new Offsets(3, 3, 59);
    run(8, IDLE);

    assertThat(isReady()).isTrue();
    assertThat(takenOver).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({"other, 5", "new, 104"})
  void skipCoversTheWholeRangeOnlyIfNothingButOnPoisonChanged(String onPoisonOnly, long last) {
    var skipping = new VersionTrial("new", Duration.ZERO, null, this);
    rollout = withBaseline(Set.of("in-0@5"), 0, Duration.ZERO);
    setPolicy(10, "", onPoisonOnly);
    skipping.update(report(BLOCKED), rollout, Duration.ZERO);

    assertThat(skipping.mayGiveUpRecord(OWN, last)).isTrue();
    assertThat(skipping.mayGiveUpRecord(OWN, last + 1)).isFalse();
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 1})
  void onPoisonEditPassesDespiteMoreBadRecordsPastTheRange(int outputsPerRecord) {
    rollout = withBaseline(Set.of("in-1@5"), 1, Duration.ZERO);
    setPolicy(10, "", "new");
    process(1, outputsPerRecord);
    run(11, BLOCKED);

    assertThat(trial.isPassed()).isTrue();
  }

  @ParameterizedTest
  @CsvSource({
    "120, '', 1, 120",
    "120, '', 0, 120",
    "10, new, 1, 300",
    "10, new, 0, 300",
    "10, other, 1, 10"
  })
  void policySetsTheDuration(int configured, String retrial, int outputsPerRecord, int expected) {
    setPolicy(configured, retrial, "");
    process(expected, outputsPerRecord);
    assertThat(trial.isPassed()).isFalse();

    process(1, outputsPerRecord);
    assertThat(trial.isPassed()).isTrue();
  }

  @Test
  void longerDurationLetsASlowVersionPass() {
    setPolicy(60, "", "");
    for (int record = 0; record < 4 && !trial.isPassed(); record++) {
      run(50, partition(record, Instant.EPOCH, null));
      assertThat(failure()).isEmpty();
      recordsIn++;
      recordsOut++;
    }
    assertThat(trial.isPassed()).isTrue();
  }

  @Test
  void retrialDoesNotExtendTheCommitTimeout() {
    setPolicy(10, "new", "");
    run(33, new PartitionReport("in", 0, 1, Instant.EPOCH, 6, 5, 0, 1, false, Instant.EPOCH, null));

    assertThat(trial.addTo(report()).extensions().failedRecord())
        .isEqualTo(new FailedRecord("in-0", 5));
  }

  @Test
  void retrialAfterAnOutageIsShort() {
    recovery = recovery(FailureKind.PROCESSOR_UNAVAILABLE, "fails at offset 1 of quoted-0");
    run(6, HANGING);
    assertThat(state().failedAtRecords()).isTrue();
    recovery = null;
    run(40);
    process(11, 1);

    assertThat(trial.isPassed()).isTrue();
  }

  @Test
  void retrialThatNobodyJudgesIsShortIfBadRecordsAreNormal() {
    rollout = withBaseline(Set.of(), 100, Duration.ZERO);
    run(6, BLOCKED);
    run(40);
    process(11, 1);

    assertThat(trial.isPassed()).isTrue();
  }

  @ParameterizedTest
  @CsvSource({"'', false", "in-0@4, false", "in-1@5, false", "damaged, false", "in-0@5, true"})
  void judgedRetrialIsShortOnlyIfTheFailureIsExcused(String excused, boolean isShort) {
    judge("");
    run(6, BLOCKED);
    judge(excused);
    run(40);
    process(11, 1);

    assertThat(trial.isPassed()).isEqualTo(isShort);
  }

  @Test
  void judgedRetrialToleratesNothingAfterManyGoodRecords() {
    judge("");
    run(6, BLOCKED);
    run(40);
    process(200, 1);
    run(6, BLOCKED);

    assertThat(role).isEqualTo(WorkerRole.STANDBY);
  }

  @ParameterizedTest
  @CsvSource({"old, false", "new.outdated, true"})
  void whileALaterVersionIsJudgedOnlyTheProvenOneGetsAShortRetrial(
      String accepted, boolean isShort) {
    var entries =
        Map.of(
            "accepted",
            accepted,
            "records-per-failure",
            "100",
            "judged",
            "later",
            "excused",
            "in-0@5");
    rollout = RolloutState.read(entry -> entries.getOrDefault(entry, ""));
    run(6, BLOCKED);
    run(40);
    process(11, 1);

    assertThat(trial.isPassed()).isEqualTo(isShort);
  }

  private void judge(String excused) {
    var entries =
        Map.of(
            "accepted", "old", "records-per-failure", "100", "judged", "new", "excused", excused);
    rollout = RolloutState.read(entry -> entries.getOrDefault(entry, ""));
  }

  @Test
  void outputOfAFailedAttemptDoesNotStartTheNextOne() {
    run(6, BLOCKED);
    process(1, 1);
    run(600, IDLE);

    assertThat(trial.isPassed()).isFalse();
  }

  private void setPolicy(int seconds, String retrial, String onPoisonOnly) {
    var entries = new HashMap<>(flagged(rollout.baseline()).entries());
    entries.putAll(
        Map.of("trial-seconds", "" + seconds, "retrial", retrial, "on-poison-only", onPoisonOnly));
    rollout = RolloutState.read(entry -> entries.getOrDefault(entry, ""));
  }

  @Test
  void deadLettersMayFailAgain() {
    assertThat(trial.mayGiveUpRecord(new Partition("dead", 0), 5000)).isTrue();
  }

  @Test
  void workerThatHasLeftJoinsAgainWhenItsVersionIsAccepted() {
    run(6, BLOCKED);
    rollout = RolloutState.accepting("new");
    run(1);

    assertThat(role).isEqualTo(WorkerRole.ACTIVE);
    assertThat(failure()).isEmpty();
  }

  private static RolloutState flagged(Baseline baseline, Flag... flags) {
    return new RolloutState(
        "old",
        baseline,
        new TrialPolicy(TrialPolicy.DEFAULT_DURATION, "new", Set.of(flags), Map.of()));
  }

  private static RolloutState withBaseline(
      Set<String> blocked, long recordsPerFailure, Duration batchTime) {
    var state =
        flagged(
            new Baseline(
                new TreeSet<>(blocked),
                new TreeSet<>(),
                Tolerance.ofRecordsPerFailure(recordsPerFailure),
                batchTime));
    return RolloutState.read(entry -> state.entries().getOrDefault(entry, ""));
  }

  private static RolloutState withUndecided(String record) {
    var undecided = new TreeSet<>(Set.of(record));
    var state =
        flagged(new Baseline(new TreeSet<>(), undecided, new Tolerance.None(), Duration.ZERO));
    return RolloutState.read(entry -> state.entries().getOrDefault(entry, ""));
  }

  private static PartitionReport waitingAt(long offset, ProblemCode code) {
    var wait =
        new PartitionWait(
            WaitReason.POISON_RECORD, offset, "HTTP 500", Instant.EPOCH, code, null, code);
    return partition(offset, Instant.EPOCH, wait);
  }

  private ProblemCode failureCode() {
    return ReportedProblem.find(trial.addTo(report()), ProblemCode.TRIAL_FAILED)
        .orElseThrow()
        .code();
  }

  private static RecoveryInProgress recovery(FailureKind cause, String detail) {
    return new RecoveryInProgress(cause, null, detail, List.of(), 1, Instant.EPOCH);
  }

  private boolean isReady() {
    return trial.addTo(report()).ready();
  }

  private TrialReport state() {
    return trial.addTo(report()).diagnostics().trial();
  }

  private Optional<String> failure() {
    return trial
        .addTo(report())
        .diagnostics()
        .problem(WorkerProblem.Kind.TRIAL_FAILED)
        .map(WorkerProblem::detail);
  }

  /** Commits one record each second. */
  private void process(int seconds, int outputsPerRecord) {
    for (int i = 0; i < seconds; i++) {
      recordsIn++;
      recordsOut += outputsPerRecord;
      run(1, partition(1000 + recordsIn, Instant.EPOCH, null));
    }
  }

  private void run(int seconds, PartitionReport... partitions) {
    for (int i = 0; i < seconds; i++) {
      trial.update(report(partitions), rollout, Duration.ofSeconds(second));
      second++;
    }
  }

  private WorkerReport report(PartitionReport... partitions) {
    var counters =
        new WorkerReport.Counters(recordsIn, recordsOut, 0, 0, 0, 0, 0, 0, 0, 0, 0, Map.of());
    return TrialReports.of(second, role, recovery, counters, partitions)
        .with(ReportExtensions.NONE.withTime(time));
  }

  private static PartitionReport partition(
      long committed, Instant oldestRecordAt, PartitionWait wait) {
    return new PartitionReport(
        "in", 0, 1, Instant.EPOCH, committed, committed, 0, 0, false, oldestRecordAt, wait);
  }

  @Override
  public void assignRole(WorkerRole assigned) {
    role = assigned;
  }

  @Override
  public Optional<Map<Partition, Offsets>> activity() {
    var other = othersHaveTraffic ? new Offsets(second, second, second) : otherOffsets;
    return Optional.of(Map.of(OWN, new Offsets(5, 5, 5), OTHER, other));
  }

  @Override
  public void takeOver(Partition partition) {
    takenOver.add(partition);
  }
}
