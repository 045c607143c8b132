package io.hamstring.operator.condition;

import static io.hamstring.operator.telemetry.StageObservations.T0;
import static org.assertj.core.api.Assertions.assertThat;

import io.hamstring.contract.FailureKind;
import io.hamstring.contract.ProcessorKind;
import io.hamstring.contract.report.ProblemCode;
import io.hamstring.contract.report.WorkerProblem;
import io.hamstring.contract.report.WorkerRole;
import io.hamstring.operator.autoscaler.StageLoad;
import io.hamstring.operator.symptom.SymptomType;
import io.hamstring.operator.telemetry.MembershipLoss.Cause;
import io.hamstring.operator.telemetry.ReportParts;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What the conditions say when workers cannot report their own trouble. */
class DyingWorkersTest {

  private final PolledStage stage = new PolledStage();
  private final PolledStage.Worker worker = stage.worker("w-0");

  private void dieAndReturn(boolean isOutOfMemory) {
    worker.die(isOutOfMemory);
    stage.run(10);
    worker.start();
    stage.run(10);
  }

  @Test
  void threeDeathsAreReportedWithTheirRemediesUntilTheWindowHasPassed() {
    stage.run(10);
    dieAndReturn(true);
    dieAndReturn(false);
    assertThat(stage.raised()).isEmpty();

    dieAndReturn(true);
    assertThat(stage.condition("RepeatedMembershipLoss"))
        .startsWith("True")
        .contains(
            "3 times",
            "2 ran out of memory, 1 crashed",
            "crashed or got killed; increase template.resources.limits.memory")
        .doesNotContain("--previous");
    stage.run(720);
    assertThat(stage.condition("Healthy")).startsWith("True");
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void aKillByTheLivenessProbeCountsOnce(boolean isFenced) {
    stage.run(10);
    worker.freeze();
    if (isFenced) {
      worker.leaveGroup();
    }
    stage.run(25);
    dieAndReturn(false);

    assertThat(stage.losses()).containsExactly(Cause.FROZEN);
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 2, 3, 4, 5, 6, 7, 8})
  void eachLossCountsOnceWheneverTheOperatorRestarts(int seed) {
    var random = new Random(seed);
    stage.run(10);
    for (int losses = 1; losses <= 3; losses++) {
      List<Runnable> steps =
          switch (random.nextInt(3)) {
            case 0 -> List.of(worker::freeze, worker::leaveGroup, worker::rejoin);
            case 1 ->
                List.of(worker::freeze, worker::leaveGroup, () -> worker.die(false), worker::start);
            default -> List.of(() -> worker.die(true), worker::leaveGroup, worker::start);
          };
      for (var step : steps) {
        if (random.nextInt(3) == 0) {
          stage.restartOperator();
        }
        step.run();
        stage.run(5 + random.nextInt(20));
      }
      assertThat(stage.losses()).hasSize(losses);
    }
  }

  @Test
  void aFreezeIsRecognizedIfTheNextWorkerAnswersBeforeTheKubelet() {
    freezeAndRestartUnnoticed();
    worker.leaveGroup();
    worker.report().role(WorkerRole.STANDBY);
    stage.run(5);

    dieAndReturn(false);

    assertThat(stage.losses()).containsExactly(Cause.FROZEN);
  }

  @Test
  void aFreezeIsRecognizedIfTheKubeletShowsOnlyALaterEnd() {
    freezeAndRestartUnnoticed();
    stage.run(30);

    worker.die(false);
    dieAndReturn(true);

    assertThat(stage.losses()).containsExactly(Cause.FROZEN, Cause.OUT_OF_MEMORY);
  }

  @Test
  void endsCountThatTheKubeletNeverShows() {
    stage.run(10);
    worker.restartWithoutLastState();
    stage.run(30);
    dieAndReturn(true);
    worker.freeze();
    worker.leaveGroup();
    stage.run(30);
    worker.restartWithoutLastState();
    stage.run(30);

    assertThat(stage.losses()).containsExactly(Cause.CRASHED, Cause.OUT_OF_MEMORY, Cause.FROZEN);
  }

  @Test
  void theKubeletCanNameMemoryAsTheCauseAfterTheNextWorkerHasAnswered() {
    freezeAndRestartUnnoticed();
    stage.run(10);
    worker.showEnd(true);
    stage.run(10);

    assertThat(stage.losses()).containsExactly(Cause.OUT_OF_MEMORY);
  }

  @Test
  void newIdsOfTheSameProcessAreNoEnd() {
    stage.run(10);
    worker.renewIds();
    stage.run(10);

    assertThat(stage.losses()).isEmpty();
  }

  private void freezeAndRestartUnnoticed() {
    stage.run(10);
    worker.freeze();
    worker.leaveGroup();
    stage.run(30);
    worker.restartUnnoticed();
  }

  @Test
  void aLostNodeIsOneLossAlsoWhenItReturns() {
    var all = List.of(worker, stage.worker("w-1"), stage.worker("w-2"));
    stage.run(10);
    all.forEach(PolledStage.Worker::freeze);
    all.forEach(PolledStage.Worker::leaveGroup);
    stage.run(30);
    assertThat(stage.losses()).containsExactly(Cause.UNRESPONSIVE);

    stage.restartOperator();
    for (var one : all) {
      one.rejoin();
      stage.run(15);
    }
    assertThat(stage.losses()).hasSize(1);
  }

  @Test
  void aKafkaOutageIsOneLoss() {
    var all = List.of(worker, stage.worker("w-1"), stage.worker("w-2"), worker);
    stage.run(10);
    stage.setKafkaDown(true);
    stage.run(180);
    stage.setKafkaDown(false);
    for (var one : all) {
      one.rejoin();
      stage.run(15);
    }
    stage.restartOperator();
    stage.run(10);

    assertThat(stage.losses()).hasSize(1);
  }

  @Test
  void singlePollsWithoutAnAnswerAreNoOutage() {
    stage.run(10);
    for (int losses = 0; losses < 3; losses++) {
      stage.setKafkaDown(true);
      stage.run(5);
      stage.setKafkaDown(false);
      worker.rejoin();
      stage.run(30);
    }

    assertThat(stage.losses()).hasSize(3);
  }

  @Test
  void terminatingStandbyAndWithdrawnWorkersLoseNothing() {
    var standby = stage.worker("standby");
    var withdrawn = stage.worker("withdrawn");
    stage.run(10);
    worker.terminate();
    standby.report().role(WorkerRole.STANDBY);
    var failed = new WorkerProblem(WorkerProblem.Kind.TRIAL_FAILED, "bad", T0);
    withdrawn.report().diagnostics(ReportParts.problems(List.of(failed)));
    var all = List.of(worker, standby, withdrawn);
    all.forEach(PolledStage.Worker::leaveGroup);
    stage.run(10);
    all.forEach(PolledStage.Worker::freeze);
    stage.run(20);
    all.forEach(one -> one.die(false));
    stage.run(20);
    standby.start();
    stage.run(20);

    assertThat(stage.losses()).isEmpty();
  }

  @Test
  void theAllowanceForStartingEndsAtTheSecondDeathSinceACommit() {
    stage.receive(10, 0);
    stage.run(10);
    dieAndReturn(true);
    stage.run(600);
    stage.process(0, 0);
    worker.die(true);
    stage.run(150);
    assertThat(stage.condition("InputWithoutOutput")).startsWith("Unknown NoWorkers");

    worker.die(true);
    stage.run(5);
    assertThat(stage.condition("InputWithoutOutput"))
        .startsWith("True")
        .contains("w-0 has crashed 2 times", "limits.memory");
    assertThat(stage.raised())
        .as("an idle partition does not continue")
        .doesNotContain(SymptomType.PARTITION_STALLED);
  }

  @Test
  void aFewRecordsInEachStartNeitherRenewTheAllowanceNorEndTheProblem() {
    stage.receive(10, 0);
    stage.run(10);
    for (int backOff : List.of(10, 20, 40, 80, 160, 300, 300)) {
      stage.process(0, 0);
      worker.die(true);
      stage.run(backOff);
      assertThat(stage.condition("InputWithoutOutput")).startsWith(backOff < 80 ? "False" : "True");
      worker.start();
      stage.process(1, 0);
      stage.run(5);
    }
    assertThat(stage.timesRaised(SymptomType.INPUT_WITHOUT_OUTPUT)).isOne();

    stage.run(60);
    assertThat(stage.condition("InputWithoutOutput")).startsWith("False");
  }

  @Test
  void withoutWorkersOnlyWhatKafkaShowsStaysFalse() {
    stage.run(10);
    worker.die(false);
    stage.run(70);

    // The spec shows that the stage is in no sorted chain.
    assertThat(falseConditions())
        .containsExactly(
            "InputWithoutOutput",
            "PartitionStalled",
            "GhostMember",
            "EventTimeStalled",
            "LateRecords",
            "FallingBehind");
  }

  private List<String> falseConditions() {
    return Stream.of(SymptomType.values())
        .map(SymptomType::id)
        .filter(type -> stage.condition(type).startsWith("False"))
        .toList();
  }

  @Test
  void readyBlamesKafkaOnlyIfItKeepsTheWorkersOut() {
    stage.run(10);
    stage.setKafkaDown(true);
    worker.die(false);
    stage.run(70);
    assertThat(stage.condition("Ready")).startsWith("False WorkersNotReady");

    worker.start();
    worker.report().recovering(FailureKind.TRANSPORT_LOST, 80);
    stage.run(5);
    assertThat(stage.condition("Ready"))
        .startsWith("False KafkaUnreachable")
        .contains("cannot reach Kafka", "0/1 workers ready");
    assertThat(stage.condition("WorkersNotReady")).startsWith("True");
  }

  @Test
  void aLostProducerIsADisconnectedWorkerOnlyWhileKafkaIsDown() {
    stage.run(10);
    worker.report().recovering(FailureKind.PRODUCER_LOST, 10);
    stage.run(40);
    assertThat(stage.raised()).doesNotContain(SymptomType.KAFKA_UNREACHABLE);

    stage.setKafkaDown(true);
    stage.run(40);

    assertThat(stage.condition("KafkaUnreachable")).startsWith("True WorkersDisconnected");
    assertThat(stage.condition("Ready")).startsWith("False KafkaUnreachable");
  }

  @Test
  void deathsOfTheSidecarCountOnceAndNameItsContainer() {
    stage.setProcessor(ProcessorKind.SIDECAR);
    stage.run(10);
    for (boolean isOutOfMemory : List.of(true, false, true)) {
      worker.loseSidecar(isOutOfMemory);
      stage.run(20);
      stage.restartOperator();
      stage.run(20);
    }
    worker
        .report()
        .recovering(
            FailureKind.PROCESSOR_UNAVAILABLE,
            ProblemCode.SIDECAR_UNAVAILABLE,
            130,
            "the sidecar on port 8090 cannot be reached");
    stage.run(20);

    assertThat(stage.condition("RepeatedMembershipLoss"))
        .startsWith("True")
        .contains(
            "3 times",
            "2 ran out of memory in container scorer",
            "increase processor.container.resources.limits.memory")
        .doesNotContain("template.");
    assertThat(stage.condition("ProcessorUnavailable"))
        .contains("container scorer ran out of memory");
  }

  @ParameterizedTest
  @ValueSource(strings = {"worker", "scorer"})
  void crashesLeadToTheLogOfTheirContainer(String container) {
    stage.run(10);
    for (int crash = 0; crash < 3; crash++) {
      if (container.equals("worker")) {
        dieAndReturn(false);
      } else {
        worker.loseSidecar(false);
        stage.run(40);
      }
    }
    stage.run(20);

    assertThat(stage.condition("RepeatedMembershipLoss"))
        .contains("; read kubectl logs -n security w-0 -c " + container + " --previous (see");
  }

  @Test
  void evictedPodsCountOnceAsLossesAndOtherwiseNotAtAll() {
    stage.run(10);
    worker.die(false);
    stage.run(5);
    for (int pod = 0; pod < 3; pod++) {
      stage.worker("w-" + pod).evict("Evicted: too full");
      stage.worker("w-" + (pod + 1));
      stage.run(30);
      stage.restartOperator();
      stage.run(30);
    }

    assertThat(stage.condition("RepeatedMembershipLoss"))
        .startsWith("True")
        .contains("3 times", "w-2: \"Evicted: too full\"")
        .doesNotContain("--previous");
    var time = Duration.ofSeconds(30);
    var load = StageLoad.of(stage.window(), 1, time, time, stage.window().latest().at());
    assertThat(load.unstableReason()).isEmpty();

    stage.worker("w-3").evict("");
    stage.run(5);
    stage.restartOperator();
    stage.run(5);
    assertThat(stage.condition("RepeatedMembershipLoss"))
        .endsWith(
            "kubectl events -n security --for pod/w-3 (see RepeatedMembershipLoss in the runbook)");
    stage.run(720);
    assertThat(stage.losses()).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({"137, kubectl events -n security --for pod/w-0", "1, -c worker --previous"})
  void theLastExitCodeSelectsTheRemedyAndSurvivesAnOperatorRestart(int last, String remedy) {
    stage.run(10);
    for (int code : List.of(2, 2, last)) {
      worker.exit(code);
      stage.run(10);
      worker.start();
      stage.run(10);
    }
    var exit = "most recently with exit code " + last + " (Error)";
    assertThat(stage.condition("RepeatedMembershipLoss")).contains("3 times", exit, remedy);

    worker.terminate();
    stage.restartOperator();
    stage.run(10);
    assertThat(stage.condition("RepeatedMembershipLoss")).contains("3 times", exit);
  }
}
