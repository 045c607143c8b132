package io.hamstring.operator.fencing;

import static io.hamstring.operator.fencing.StageSnapshots.STAGE;
import static io.hamstring.operator.fencing.StageSnapshots.at;
import static io.hamstring.operator.fencing.StageSnapshots.instance;
import static io.hamstring.operator.fencing.StageSnapshots.pod;
import static org.assertj.core.api.Assertions.assertThat;

import io.hamstring.contract.FailureKind;
import io.hamstring.contract.report.WorkerProblem;
import io.hamstring.contract.report.WorkerReport;
import io.hamstring.contract.report.WorkerReport.WaitReason;
import io.hamstring.operator.telemetry.ChainReports;
import io.hamstring.operator.telemetry.Partition;
import io.hamstring.operator.telemetry.ReportParts;
import io.hamstring.operator.telemetry.StageObservations;
import io.hamstring.operator.telemetry.StageObservations.Report;
import io.hamstring.operator.telemetry.WorkerPod.ContainerPhase;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.function.LongFunction;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;

class FrozenWorkerDetectorTest {

  private final FrozenWorkerDetector detector = new FrozenWorkerDetector();
  private final List<Suspicion> suspicions = new ArrayList<>();

  /** The snapshot from which the checks get their offsets, for the latest poll. */
  private UnaryOperator<StageSnapshot> coordinator = UnaryOperator.identity();

  /** The event times that partitions 0 and 1 have published by a second; none outside a chain. */
  private LongFunction<List<Long>> published = _ -> List.of();

  /** Polls and checks once a second, and returns the fenced workers with the time. */
  private List<String> watch(long from, long to, LongFunction<StageSnapshots> fleet) {
    var fenced = new ArrayList<String>();
    for (long second = from; second <= to; second++) {
      for (var worker : check(fleet.apply(second).build())) {
        fenced.add(second + " " + worker.pod() + " " + worker.cause());
      }
    }
    return fenced;
  }

  private List<DeadWorker> check(StageSnapshot now) {
    detector.onPolled(now).forEach(pod -> detector.suspect(now, pod).ifPresent(suspicions::add));
    var fenced = new ArrayList<DeadWorker>();
    for (var suspicion : suspicions) {
      var witnesses = detector.witnesses(now).stream().flatMap(pod -> now.reportOf(pod).stream());
      if (now.reportOf(suspicion.pod()).filter(suspicion::isRefutedBy).isPresent()) {
        detector.onAnswer(suspicion.pod());
      } else if (now.observation().group().isKnown()
          && witnesses.anyMatch(suspicion::isSupportedBy)) {
        var progress =
            StageSnapshots.progressIn(coordinator.apply(now), now.partitionsOf(suspicion.pod()));
        var times = new HashMap<Partition, Long>();
        published
            .apply(Duration.between(StageObservations.T0, now.at()).toSeconds())
            .forEach(time -> times.put(new Partition("in", times.size()), time));
        detector
            .onCheck(
                now,
                suspicion,
                new GroupProgress(progress.assignments(), progress.offsets(), times))
            .ifPresent(fenced::add);
      } else {
        detector.onInconclusiveCheck(now, suspicion);
      }
    }
    suspicions.removeIf(suspicion -> !detector.isOpen(suspicion));
    return fenced;
  }

  private static StageSnapshots oneFrozen(long second) {
    return at(second).frozen(0, 1).healthy(1, 1);
  }

  private static StageSnapshots bothHealthy(long second) {
    return at(second).healthy(0, 1).healthy(1, 1);
  }

  private static LongFunction<StageSnapshots> frozenAfter(Report last) {
    return second -> at(second).frozen(0, last.report()).healthy(1, 1);
  }

  private static Report report(int number) {
    return Report.of(pod(number), 1);
  }

  @Test
  void workerWithoutAnswerOrCommitIsFencedBeforeKubernetesNoticesAnything() {
    assertThat(watch(1, 30, s -> oneFrozen(s))).containsExactly("5 dns-0 FROZEN");
  }

  @Test
  void onlyTheFrozenRestartIsFenced() {
    watch(1, 4, s -> at(s).frozen(0, 3).healthy(1, 1));

    assertThat(check(at(5).frozen(0, 3).healthy(1, 1).build()))
        .containsExactly(new DeadWorker(STAGE, pod(0), 3, FencingCause.FROZEN));
  }

  @Test
  void workerThatIsCutOffOnlyFromTheOperatorIsLeftAlone() {
    assertThat(watch(1, 900, s -> oneFrozen(s).committed(0, s / 2))).isEmpty();
  }

  @Test
  void staleCoordinatorIsNoWitnessAgainstAWorkerThatCommits() {
    var atTheCut = oneFrozen(0).committed(0, 1).build();
    coordinator = now -> atTheCut;

    assertThat(watch(1, 100, s -> oneFrozen(s).committed(0, 1 + s))).isEmpty();
  }

  @Test
  void workerThatFreezesAfterItsOffsetWentBackIsFenced() {
    watch(1, 4, s -> bothHealthy(s).committed(0, 50));

    assertThat(watch(5, 30, s -> oneFrozen(s).committed(0, 2))).containsExactly("9 dns-0 FROZEN");
  }

  @Test
  void workerThatHasCommittedWithoutAnsweringMayCommitRarely() {
    assertThat(watch(1, 900, s -> oneFrozen(s).committed(0, s < 2 ? 0 : 1 + s / 15))).isEmpty();
  }

  @Test
  void workerThatAnswersIsNotFencedHoweverLongItsBatchTakes() {
    assertThat(watch(1, 600, s -> bothHealthy(s).committed(0, 5))).isEmpty();
  }

  @Test
  void idleWorkerIsFencedOnlyAfterRecordsHaveWaited() {
    assertThat(watch(1, 30, s -> oneFrozen(s).offsets(0, 5, s < 20 ? 5 : 6)))
        .containsExactly("23 dns-0 FROZEN");
  }

  private static LongFunction<StageSnapshots> frozenInChain(WorkerReport last, long lag) {
    return second -> at(second).frozen(0, last).offsets(0, 5, 5 + lag).healthy(1, 1);
  }

  @Test
  void workerOfAPacedPartitionIsFencedOnlyWhenTheOthersHaveCaughtUp() {
    published = second -> List.of(20L, second);

    assertThat(watch(1, 40, frozenInChain(ChainReports.paced(report(0), 0), 100)))
        .containsExactly("23 dns-0 FROZEN");
  }

  @Test
  void partitionThatWasPacedAfterTheLastReportIsNoEvidence() {
    published = _ -> List.of(20L, 10L);

    assertThat(watch(1, 100, frozenInChain(ChainReports.paced(report(0)), 100))).isEmpty();
  }

  @Test
  void sortIsNotPacedByItsOtherPartitions() {
    published = _ -> List.of(20L, 10L);

    assertThat(watch(1, 30, frozenInChain(ChainReports.buffering(report(0), false), 100)))
        .containsExactly("5 dns-0 FROZEN");
  }

  @Test
  void workerWithoutLagIsFencedIfItHoldsTimeBack() {
    published = second -> List.of(0L, second);

    assertThat(watch(1, 30, frozenInChain(ChainReports.buffering(report(0), false), 0)))
        .containsExactly("5 dns-0 FROZEN");
  }

  @Test
  void sortWithoutLagIsFencedIfItsRecordsAreDue() {
    published = _ -> List.of(7L, 7L);

    assertThat(watch(1, 30, frozenInChain(ChainReports.buffering(report(0), true), 0)))
        .containsExactly("5 dns-0 FROZEN");
  }

  @Test
  void sortThatWaitsForAnUpstreamStageIsLeftAlone() {
    published = _ -> List.of(7L, 7L);

    assertThat(watch(1, 100, frozenInChain(ChainReports.buffering(report(0), false), 0))).isEmpty();
  }

  @Test
  void workerThatPublishesItsTimeIsCutOffOnlyFromTheOperator() {
    published = second -> List.of(second, second + 1);

    assertThat(watch(1, 100, frozenInChain(ChainReports.buffering(report(0), true), 0))).isEmpty();
  }

  @Test
  void workerWithLongBatchesGetsTheTimeForTwo() {
    assertThat(watch(1, 40, frozenAfter(report(0).batchP99(Duration.ofSeconds(15)))))
        .containsExactly("31 dns-0 FROZEN");
  }

  @Test
  void hiddenWorkerGetsTheTimeForTheLongBatchesOfTheOthers() {
    var other = report(1).batchP99(Duration.ofSeconds(30)).report();

    assertThat(
            watch(
                1,
                140,
                s -> at(s).frozen(0, 1).committed(0, s / 30).withoutReport(1).answers(1, other)))
        .isEmpty();
  }

  @Test
  void workerIsFencedOnlyOnceUntilItHasAnswered() {
    assertThat(watch(1, 300, s -> oneFrozen(s).committed(0, s / 30)))
        .containsExactly("5 dns-0 FROZEN");
  }

  @Test
  void workerThatCommitsWithoutAnsweringIsLeftToKafka() {
    assertThat(watch(1, 900, s -> oneFrozen(s).committed(0, s < 2 ? 0 : 1 + s / 30))).isEmpty();
  }

  @Test
  void partitionThatWaitsForAKnownReasonProvesNothing() {
    assertThat(watch(1, 120, frozenAfter(report(0).waiting(0, WaitReason.POISON_RECORD))))
        .isEmpty();
  }

  @Test
  void startingWorkerGetsTwiceTheTime() {
    assertThat(watch(1, 30, frozenAfter(report(0).startedAt(-10).idle())))
        .containsExactly("10 dns-0 FROZEN");
  }

  @Test
  void workerThatHasNeverAnsweredMayBeStarting() {
    assertThat(watch(1, 30, s -> at(s).withoutReport(0).unresponsive(0, null).healthy(1, 1)))
        .containsExactly("10 dns-0 FROZEN");
  }

  @Test
  void reportOfAnEarlierRestartDoesNotShowThatTheWorkerHasStarted() {
    LongFunction<StageSnapshots> restarted =
        s ->
            at(s)
                .member("m0", instance(0, 2), 0)
                .pod(0, ContainerPhase.RUNNING, 1, true)
                .unresponsive(0, report(0).report())
                .committed(0, 5)
                .healthy(1, 1);

    assertThat(watch(1, 30, restarted)).containsExactly("10 dns-0 FROZEN");
  }

  @Test
  void pausesOfTwoSecondsChangeNothing() {
    assertThat(watch(1, 99, s -> s % 3 == 0 ? bothHealthy(s) : oneFrozen(s))).isEmpty();

    assertThat(watch(100, 130, s -> oneFrozen(s))).containsExactly("104 dns-0 FROZEN");
  }

  @Test
  void starvedWorkerGetsTwiceItsLongestPause() {
    assertThat(watch(1, 13, s -> s == 5 || s == 13 ? bothHealthy(s) : oneFrozen(s))).isEmpty();

    assertThat(watch(14, 40, s -> oneFrozen(s))).containsExactly("27 dns-0 FROZEN");
  }

  @Test
  void patienceWithAWorkerThatCameBackIsLimitedAndEnds() {
    watch(1, 30, s -> oneFrozen(s));
    watch(31, 100, s -> bothHealthy(s));
    assertThat(watch(101, 130, s -> oneFrozen(s))).containsExactly("120 dns-0 FROZEN");

    watch(131, 800, s -> bothHealthy(s));

    assertThat(watch(801, 830, s -> oneFrozen(s))).containsExactly("805 dns-0 FROZEN");
  }

  @Test
  void fencedWorkerThatWasSoonBackGetsMoreTime() {
    assertThat(secondFencingAfterAReturnAt(12)).containsExactly("110 dns-0 FROZEN");
  }

  @Test
  void absenceThatNoPatienceWouldHaveOutlastedEarnsNone() {
    assertThat(secondFencingAfterAReturnAt(35)).containsExactly("105 dns-0 FROZEN");
  }

  private List<String> secondFencingAfterAReturnAt(long back) {
    watch(1, 5, s -> oneFrozen(s));
    watch(
        6,
        back - 1,
        s -> at(s).pod(0, ContainerPhase.RUNNING, 0, true).unresponsive(0).healthy(1, 1));
    watch(back, 100, s -> bothHealthy(s));
    return watch(101, 130, s -> oneFrozen(s));
  }

  @Test
  void checksKeepTheirPartitionsAfterAPollThatKafkaHasNotAnswered() {
    var unanswered = at(1).groupUnknown().unresponsive(0, report(0).owning(0).report()).build();

    assertThat(unanswered.partitionsOf(pod(0)))
        .hasSize(1)
        .isEqualTo(oneFrozen(1).build().partitionsOf(pod(0)));
  }

  @Test
  void noWorkerIsFencedIfNoneAnswers() {
    assertThat(watch(1, 120, s -> at(s).frozen(0, 1).frozen(1, 1).frozen(2, 1))).isEmpty();
  }

  @Test
  void timeWithoutAnswersOfOthersDoesNotCount() {
    assertThat(watch(1, 40, s -> s > 1 && s < 20 ? at(s).frozen(0, 1).notPolled(1) : oneFrozen(s)))
        .containsExactly("23 dns-0 FROZEN");
  }

  @Test
  void workerGetsTimeToCommitAfterAnOutageOfKafka() {
    assertThat(watch(1, 40, s -> s > 4 && s < 20 ? oneFrozen(s).groupUnknown() : oneFrozen(s)))
        .containsExactly("23 dns-0 FROZEN");
  }

  @Test
  void workerThatWasNotPolledIsNotSuspected() {
    assertThat(watch(1, 60, s -> at(s).healthy(1, 1).withoutReport(0).notPolled(0))).isEmpty();
  }

  @Test
  void onlyWorkerIsNeverFencedAsFrozen() {
    assertThat(watch(1, 120, s -> at(s).frozen(0, 1))).isEmpty();
  }

  @Test
  void atMostHalfOfTheWorkersAreFencedWithinASessionTimeout() {
    assertThat(watch(1, 40, s -> oneFrozen(s).frozen(2, 1).frozen(3, 1).frozen(4, 1))).hasSize(2);
  }

  @Test
  void moreWorkersMayBeFencedAfterASessionTimeout() {
    // The fenced worker comes back with its next restart number.
    assertThat(
            watch(
                1,
                60,
                s ->
                    s <= 5
                        ? oneFrozen(s).frozen(2, 1)
                        : at(s).healthy(0, 2).healthy(1, 1).frozen(2, 1)))
        .containsExactly("5 dns-0 FROZEN", "50 dns-2 FROZEN");
  }

  @Test
  void failedFencingIsRepeatedIfTheWorkerIsStillFrozen() {
    var frozen = new DeadWorker(STAGE, pod(0), 1, FencingCause.FROZEN);
    assertThat(watch(1, 5, s -> oneFrozen(s))).containsExactly("5 dns-0 FROZEN");

    detector.onFencingFailed(frozen);
    assertThat(check(oneFrozen(6).build())).containsExactly(frozen);

    detector.onFencingFailed(frozen);
    assertThat(watch(7, 60, s -> bothHealthy(s))).as("it has recovered").isEmpty();
  }

  @Test
  void workersFencedByAnEarlierOperatorCount() {
    // Worker 2 is no member, does not answer and is not ready.
    assertThat(
            watch(
                1, 60, s -> oneFrozen(s).pod(2, ContainerPhase.RUNNING, 0, false).unresponsive(2)))
        .isEmpty();
  }

  @Test
  void workerOutsideTheGroupIsNotFenced() {
    assertThat(
            watch(
                1,
                60,
                s -> at(s).pod(0, ContainerPhase.RUNNING, 0, true).unresponsive(0).healthy(1, 1)))
        .isEmpty();
  }

  @Test
  void frozenWorkerThatBlocksARebalanceIsJudgedByThePartitionsOfItsLastReport() {
    LongFunction<StageSnapshots> rebalancing =
        s ->
            at(s)
                .member("m0", instance(0, 1))
                .pod(0, ContainerPhase.RUNNING, 0, true)
                .unresponsive(0, report(0).owning(0).report())
                .committed(0, 5)
                .healthy(1, 1);

    assertThat(watch(1, 30, rebalancing)).containsExactly("5 dns-0 FROZEN");
  }

  private static StageSnapshots reportedAs(long second, boolean containerReady) {
    return at(second)
        .healthy(1, 1)
        .member("m0", instance(0, 1), 0)
        .committed(0, 5)
        .unresponsive(0)
        .pod(0, ContainerPhase.RUNNING, 0, containerReady, false);
  }

  @Test
  void lostNodeIsTheCauseIfKubernetesReportsIt() {
    assertThat(watch(1, 30, s -> reportedAs(s, true))).containsExactly("5 dns-0 LOST_NODE");
  }

  @Test
  void withoutLostNodesTheKubeletMustConfirm() {
    assertThat(watch(1, 40, s -> reportedAs(s, s < 30).withoutLostNodes()))
        .containsExactly("30 dns-0 FROZEN");
  }

  private static LongFunction<StageSnapshots> withoutKafkaBeside(Report other) {
    return reporting(report(0).recovering(FailureKind.TRANSPORT_LOST, 0), other);
  }

  @Test
  void workerThatIsCutOffOnlyFromKafkaGivesWay() {
    assertThat(watch(1, 30, withoutKafkaBeside(report(1)))).containsExactly("5 dns-0 LOST_KAFKA");
  }

  private static Report withoutAnswers(int number) {
    var problem =
        new WorkerProblem(WorkerProblem.Kind.NO_BROKER_ANSWERS, "no answer for 7 s", Instant.EPOCH);
    return report(number).diagnostics(ReportParts.problems(List.of(problem)));
  }

  private static LongFunction<StageSnapshots> reporting(Report first, Report second) {
    return s ->
        at(s)
            .withoutReport(0)
            .answers(0, first.report())
            .withoutReport(1)
            .answers(1, second.report());
  }

  @Test
  void workerGivesWayBeforeItsOwnCheckOfTheConnectionHasFailed() {
    assertThat(watch(1, 30, reporting(withoutAnswers(0), report(1))))
        .containsExactly("5 dns-0 LOST_KAFKA");
  }

  @Test
  void workersThatAllWaitForAnswersCauseNoChecks() {
    watch(1, 1, reporting(withoutAnswers(0), withoutAnswers(1)));

    assertThat(suspicions).isEmpty();
  }

  @Test
  void workerThatWaitsForARebalanceIsAWitnessAgainstTheFrozenOneThatBlocksIt() {
    var waiting = withoutAnswers(1).report();

    assertThat(watch(1, 30, s -> at(s).frozen(0, 1).withoutReport(1).answers(1, waiting)))
        .containsExactly("5 dns-0 FROZEN");
  }

  @Test
  void workersThatHaveAllLostKafkaCauseNoChecks() {
    watch(1, 1, withoutKafkaBeside(report(1).recovering(FailureKind.TRANSPORT_LOST, 0)));

    assertThat(suspicions).isEmpty();
  }

  @Test
  void nobodyGivesWayDuringOrAfterAFailureOfTheBrokers() {
    assertThat(
            watch(1, 60, withoutKafkaBeside(report(1).recovering(FailureKind.COMMIT_IN_DOUBT, 0))))
        .isEmpty();
    assertThat(
            watch(
                61, 120, withoutKafkaBeside(report(1).recovered(FailureKind.TRANSPORT_LOST, -20))))
        .isEmpty();
  }
}
