package io.hamstring.operator.symptom;

import static io.hamstring.operator.symptom.SymptomType.DATA_LOSS;
import static io.hamstring.operator.telemetry.StageObservations.T0;
import static org.assertj.core.api.Assertions.assertThat;

import io.hamstring.contract.FailureKind;
import io.hamstring.contract.ProcessorKind;
import io.hamstring.contract.report.OffsetJump;
import io.hamstring.contract.report.ProblemCode;
import io.hamstring.operator.symptom.SymptomEvaluator.MonitoredStage;
import io.hamstring.operator.telemetry.KafkaContent;
import io.hamstring.operator.telemetry.ReportParts;
import io.hamstring.operator.telemetry.StageObservations;
import io.hamstring.operator.telemetry.StageObservations.Report;
import java.time.Duration;
import java.util.Random;
import java.util.function.LongFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A Kafka that goes back or is replaced. The stage has come from offset 400 to 1000 in in-0. */
class HistorySymptomsTest {

  private ObservedStage stage = new ObservedStage();
  private KafkaContent kafka = new KafkaContent("A").workerCommits(0, 400).workerCommits(1, 50);
  private KafkaContent snapshot = kafka.snapshot();
  private long second;

  HistorySymptomsTest() {
    kafka.workerCommits(0, 1000);
    pollWith(Report.of("w-0", 1));
  }

  private ObservedCondition poll(LongFunction<StageObservations> answer) {
    second += 5;
    stage.see(second, answer.apply(second));
    return stage.verdictWithoutWorkers(DATA_LOSS);
  }

  private ObservedCondition poll() {
    return poll(kafka::polledAt);
  }

  private ObservedCondition pollTwice() {
    poll();
    return poll();
  }

  private ObservedCondition pollWith(Report worker) {
    poll(at -> kafka.polledAt(at).worker(worker.report()));
    return stage.verdict(DATA_LOSS);
  }

  private void suspend(boolean restartsOperator) {
    poll();
    if (restartsOperator) {
      stage.restartOperator();
    }
  }

  private static void assertHealthy(ObservedCondition condition) {
    assertThat(condition).isEqualTo(DATA_LOSS.healthy());
  }

  private static void assertLoss(ObservedCondition condition, String reason, String... texts) {
    assertThat(condition.reason()).isEqualTo(reason);
    assertThat(condition.message()).contains(texts).endsWith(reason + " in the runbook)");
  }

  @ParameterizedTest
  @CsvSource({
    "false, in-0 at 400 instead of 1000",
    "true, all partitions together at 450 instead of 1050"
  })
  void offsetsThatGoBackWhileSuspendedAreReported(boolean restartsOperator, String numbers) {
    suspend(restartsOperator);
    kafka = snapshot.logEnds(0, 1000);

    assertHealthy(poll());
    assertLoss(poll(), "OffsetsWentBack", numbers);
  }

  @ParameterizedTest
  @CsvSource({
    "false, in-0 at 400 instead of 1000",
    "true, all partitions together at 450 instead of 1050"
  })
  void restoredSnapshotIsReportedAlsoIfItsBrokerStartsSlowly(
      boolean restartsOperator, String numbers) {
    suspend(restartsOperator);
    kafka = snapshot;
    poll(at -> StageObservations.at(at).unreachable());
    poll(at -> kafka.polledAt(at).withoutLeader(0, 400).member("former"));

    assertLoss(pollTwice(), "LogTruncated", numbers);
  }

  @ParameterizedTest
  @CsvSource({"false, 1000 in in-0", "true, 1050 in all partitions together"})
  void emptyClusterAtTheSameAddressIsReported(boolean restartsOperator, String numbers) {
    suspend(restartsOperator);
    kafka = new KafkaContent("B");

    assertHealthy(poll());
    assertLoss(poll(), "ClusterReplaced", "ID B instead of A", numbers);
  }

  @Test
  void clusterWithTheInputButNoOffsetsStaysReportedAfterARestart() {
    kafka = kafka.mirroredTo("B").withoutOffset(0).withoutOffset(1);
    assertLoss(pollTwice(), "ClusterReplaced", "ID B instead of A", "starts no worker");

    stage.restartOperator();

    assertLoss(poll(), "ClusterReplaced", "in-0, in-1", "starts no worker");
  }

  @Test
  void workerThatWaitsInAnotherClusterReportsThatClusterAndNotItsSettings() {
    var worker =
        Report.of("w-0", 1)
            .recovering(FailureKind.MISCONFIGURED, ProblemCode.CLUSTER_REPLACED, 0, "no offset");

    assertLoss(pollWith(worker), "ClusterReplaced", "w-0", "no offset");
    assertThat(stage.verdict(SymptomType.MISCONFIGURED).status())
        .isNotEqualTo(ConditionStatus.TRUE);
  }

  @Test
  void clusterOfARunningStageIsRememberedAcrossARestart() {
    stage.restartOperator();
    kafka = new KafkaContent("B");

    assertLoss(pollTwice(), "ClusterReplaced", "ID B instead of A");
  }

  @Test
  void snapshotFromBeforeTheFirstCommitIsReported() {
    kafka = new KafkaContent("A");

    assertLoss(pollTwice(), "LogTruncated", "in-0 at 0 instead of 1000, in-1 at 0 instead of 50");
  }

  @Test
  void snapshotFromBetweenTwoRequestsIsReported() {
    snapshot = kafka.requestRewinds(0, 100).workerCommits(0, 200).snapshot();
    kafka.requestRewinds(0, 150).workerCommits(0, 1000);
    assertHealthy(pollTwice());

    kafka = snapshot;

    assertLoss(pollTwice(), "OffsetsWentBack", "in-0 at 200 instead of 1000");
  }

  @Test
  void fallIsReportedWhenTheRestoredMembersHaveLeft() {
    kafka = snapshot.logEnds(0, 1000);
    for (int i = 0; i < 3; i++) {
      assertHealthy(poll(at -> kafka.polledAt(at).member("former")));
    }

    assertLoss(pollTwice(), "OffsetsWentBack", "in-0 at 400 instead of 1000");
  }

  @Test
  void aSqlStageIsWarnedOfRecordsThatItWouldLeaveOut() {
    stage =
        new ObservedStage(
            new MonitoredStage(
                "dns", "rows", "p-rows", null, ProcessorKind.SQL, StagePace.UNLIMITED),
            0);
    poll();
    kafka = snapshot.logEnds(0, 1000);

    assertLoss(pollTwice(), "OffsetsWentBack", "can skip new records", "reset its rows");
  }

  @Test
  void anEarlierLossOfAWorkerDoesNotHideARestore() {
    var earlier =
        Report.of("w-0", 1).recovered(FailureKind.OFFSETS_LOST, 6, "the log was truncated there");
    assertThat(pollWith(earlier).reason()).isEqualTo("OffsetsLost");
    second += 120;
    poll();
    kafka = snapshot.logEnds(0, 1000);
    pollTwice();

    assertLoss(pollWith(Report.of("w-1", 1)), "OffsetsWentBack", "at 400 instead of 1000");
  }

  @Test
  void fallThatWakesAStageIsReported() {
    kafka = snapshot.logEnds(0, 1000);
    poll();

    assertLoss(pollWith(Report.of("w-0", 1)), "OffsetsWentBack", "at 400 instead of 1000");
  }

  @Test
  void emptyClusterIsReportedAlsoIfAWorkerCommitsThereBeforeThePoll() {
    var jumps =
        IntStream.of(0, 1)
            .mapToObj(
                partition ->
                    new OffsetJump(
                        OffsetJump.Kind.TOPIC_RECREATED,
                        "in",
                        partition,
                        -1,
                        0,
                        T0.plusSeconds(second + 1)))
            .toList();
    var worker =
        Report.of("w-0", 1)
            .diagnostics(ReportParts.jumps(jumps))
            .recovered(FailureKind.OFFSETS_LOST, second + 1);
    kafka = new KafkaContent("B").workerCommits(0, 3).workerCommits(1, 0);
    pollWith(worker);

    assertLoss(pollWith(worker), "ClusterReplaced", "1000 in in-0, 50 in in-1");
  }

  @Test
  void mirrorThatLacksTheOffsetOfAPartitionWithRecordsIsReported() {
    kafka = kafka.mirroredTo("B").withoutOffset(1).logEnds(1, 20);

    var condition = pollTwice();

    assertLoss(condition, "ClusterReplaced", "50 in in-1");
    assertThat(condition.message()).doesNotContain("in-0");
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void stoppedStageKeepsTheLossUntilWorkersRunOrOffsetsAreSet(boolean setsOffsets) {
    kafka = snapshot.logEnds(0, 1000);
    pollTwice();
    second += Duration.ofDays(2).toSeconds();
    assertThat(poll().reason()).isEqualTo("OffsetsWentBack");

    if (setsOffsets) {
      kafka.toolResets(0, 1000);
    } else {
      assertHealthy(pollWith(Report.of("w-0", 1)));
    }

    assertHealthy(pollTwice());
  }

  @ParameterizedTest
  @CsvSource({"false, kafka", "true, kafka", "false, other", "true, other"})
  void plannedMoveIsNoLoss(boolean restartsOperator, String address) {
    suspend(restartsOperator);
    // The copy begins with the records that Kafka still had, and in-1 had none.
    kafka = kafka.mirroredTo("B").at(address).logEnds(0, 70).toolResets(0, 70);
    kafka.logEnds(1, 0).withoutOffset(1);

    for (int i = 0; i < 3; i++) {
      assertHealthy(poll());
    }
  }

  @Test
  void otherAddressRecreatedTopicAndStageWithoutOffsetsLoseNoHistory() {
    kafka.recreateTopic();
    assertHealthy(pollTwice());

    kafka = new KafkaContent("B").at("other");
    assertHealthy(pollTwice());

    kafka = new KafkaContent("C").at("other");
    assertHealthy(pollTwice());
  }

  @Test
  void offsetThatAToolSetsBeyondTheLogIsNoTruncation() {
    kafka.toolResets(0, 5000);
    pollTwice();

    assertHealthy(pollTwice());
  }

  @Test
  void ordinaryLifeRaisesNoLoss() {
    for (int seed = 0; seed < 50; seed++) {
      var random = new Random(seed);
      stage = new ObservedStage();
      kafka = new KafkaContent("A").workerCommits(0, 400).workerCommits(1, 50);
      snapshot = kafka.snapshot();
      for (int step = 0; step < 60; step++) {
        assertThat(ordinaryStep(random).status())
            .as("seed %d, step %d", seed, step)
            .isNotEqualTo(ConditionStatus.TRUE);
      }
    }
  }

  /** Each step ends with a true answer, so a stale one stays single. */
  private ObservedCondition ordinaryStep(Random random) {
    int partition = random.nextInt(2);
    long committed = kafka.committed(partition);
    long lower = random.nextLong(committed + 1);
    switch (random.nextInt(9)) {
      case 0 -> kafka.toolResets(partition, lower);
      case 1 -> kafka.requestRewinds(partition, lower);
      case 2 -> kafka.requestResumes(partition, lower);
      case 3 -> {
        // No poll sees the reset, only the worker that has continued from there.
        kafka.toolResets(partition, lower).workerCommits(partition, lower + 1);
        snapshot = kafka.snapshot();
        return pollWith(Report.of("w-0", 1));
      }
      case 4 -> assertThat(poll(snapshot::polledAt).status()).isNotEqualTo(ConditionStatus.TRUE);
      case 5 -> poll(at -> kafka.polledAt(at).withoutLeader(partition, committed));
      case 6 -> {
        poll();
        stage.restartOperator();
        kafka.requestRewinds(partition, lower);
      }
      case 7 -> {
        poll();
        stage.restartOperator();
        kafka.toolResets(partition, lower);
      }
      default -> {
        snapshot = kafka.snapshot();
        kafka.workerCommits(partition, committed + random.nextInt(100));
        return pollWith(Report.of("w-0", 1));
      }
    }
    return poll();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "LOG_END | New records may have been skipped | fromTime",
        "LOG_END | New records may have been skipped | clears its state",
        "LOG_DIVERGENCE | produced output for records that Kafka no longer has |"
            + " a restore or an unclean leader election",
        "TOPIC_REPLACED | records of the previous topic are lost | who" + " deleted the topic"
      })
  void workerThatMeetsATruncationSaysWhetherItMayHaveSkippedRecords(
      ProblemCode cause, String effect, String action) {
    var detail = "in-0 continues at offset 600 instead of 1000";

    var condition =
        pollWith(Report.of("w-0", 1).recovered(FailureKind.OFFSETS_LOST, cause, 6, detail));

    assertThat(condition.reason()).isEqualTo("OffsetsLost");
    assertThat(condition.message()).contains(detail, effect, action).doesNotContain("retention");
  }
}
