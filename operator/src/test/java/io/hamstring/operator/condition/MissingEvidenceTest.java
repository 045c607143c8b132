package io.hamstring.operator.condition;

import static io.hamstring.operator.telemetry.StageObservations.T0;
import static org.assertj.core.api.Assertions.assertThat;

import io.hamstring.contract.FailureKind;
import io.hamstring.contract.report.ProblemCode;
import io.hamstring.contract.report.WorkerReport.WaitReason;
import io.hamstring.operator.telemetry.FencingStatus;
import io.hamstring.operator.telemetry.GroupMembers.GroupMember;
import io.hamstring.operator.telemetry.Partition;
import io.hamstring.operator.telemetry.StageObservations.Report;
import io.hamstring.operator.telemetry.StageTransactions;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** A problem ends only with evidence. Partition 0 stands at offset 5 in each test. */
class MissingEvidenceTest {

  private final PolledStage stage = new PolledStage();
  private final PolledStage.Worker worker = stage.worker("w-0");

  MissingEvidenceTest() {
    stage.receive(1, 1);
    stage.run(5);
    stage.process(0, 100);
  }

  private static Arguments problem(String condition, Consumer<Report> report) {
    return Arguments.of(condition, report);
  }

  static Stream<Arguments> problems() {
    return Stream.of(
        problem("PoisonRecords", one -> one.waiting(0, WaitReason.POISON_RECORD)),
        problem("DeadLetterUnavailable", one -> one.waiting(0, WaitReason.DEAD_LETTER_TOPIC)),
        problem("BlockedByTransaction", one -> one.waiting(0, WaitReason.UNSTABLE_OFFSET)),
        problem("StateDegraded", one -> one.blocked(0, ProblemCode.STATE_MISMATCH, "moved")),
        problem("ProcessorUnavailable", one -> one.blocked(0, ProblemCode.STAGE_FAULT, "no class")),
        problem(
            "ProcessorUnavailable", one -> one.recovering(FailureKind.PROCESSOR_UNAVAILABLE, 5)),
        problem("NotAuthorized", one -> one.recovering(FailureKind.NOT_AUTHORIZED, 5)),
        problem("IdentityConflict", one -> one.recovering(FailureKind.INSTANCE_FENCED, 5)));
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("problems")
  void aProblemOutlastsAnOutageAndEndsAfterItsRemedy(String type, Consumer<Report> problem) {
    problem.accept(worker.report());
    stage.run(90);
    var reported = stage.condition(type);
    assertThat(reported).startsWith("True");

    worker.start();
    worker.report().recovering(FailureKind.TRANSPORT_LOST, 95).outsideTheGroup();
    stage.run(90);
    stage.setKafkaDown(true);
    stage.restartOperator();
    stage.run(900);
    assertThat(stage.condition(type)).isEqualTo(reported);

    stage.setKafkaDown(false);
    worker.start();
    stage.process(1000, 1000);
    stage.run(70);
    assertThat(stage.condition("Healthy")).startsWith("True");
  }

  private void blockAndTryAgain() {
    worker.report().waiting(0, WaitReason.POISON_RECORD);
    stage.run(10);
    stage.restartOperator();
    worker.start();
    stage.run(5);
  }

  @Test
  void neitherNewAttemptsNorDeadLettersElsewhereEndABlock() {
    blockAndTryAgain();
    worker.report().processing(0).owning(1).deadLettered(1);
    stage.run(120);
    assertThat(stage.condition("PoisonRecords")).startsWith("True PartitionBlocked");

    stage.process(100, 100);
    stage.run(5);
    assertThat(stage.condition("PoisonRecords")).startsWith("True RecordsSkipped");
    stage.run(600);
    assertThat(stage.condition("PoisonRecords")).startsWith("False");
  }

  @Test
  void aBlockEndsWithItsInput() {
    blockAndTryAgain();
    stage.removeFirstPartition();
    stage.run(20);

    assertThat(stage.condition("PoisonRecords")).startsWith("False");
  }

  @Test
  void aRecordThatNowWaitsForItsDeadLetterTopicHasOneCause() {
    blockAndTryAgain();
    worker.report().waiting(0, WaitReason.DEAD_LETTER_TOPIC);
    stage.run(30);

    assertThat(stage.condition("DeadLetterUnavailable")).startsWith("True");
    assertThat(stage.condition("PoisonRecords")).startsWith("False");
  }

  @Test
  void aNewOperatorKeepsProblemsAndForFiveMinutesAlsoHealthyConditions() {
    blockAndTryAgain();
    stage.restartOperator();
    stage.runWithoutPolls(295);
    assertThat(stage.condition("Ready")).startsWith("True");

    stage.runWithoutPolls(15);
    assertThat(stage.condition("Ready")).startsWith("Unknown");
    assertThat(stage.condition("PoisonRecords")).startsWith("True");
  }

  @Test
  void aFailedPollEndsTheTrustInStoredConditions() {
    stage.restartOperator();
    stage.runWithoutPolls(60);
    stage.setKafkaDown(true);
    stage.run(5);

    assertThat(stage.condition("FallingBehind")).startsWith("Unknown");
  }

  @Test
  void aNewOperatorKeepsWhatItHasNotWatchedForLongEnough() {
    var member = new GroupMember("m", "other", "other", "/192.0.2.1", Set.of());
    var ghost = new FencingStatus.GhostMember(FencingStatus.GhostKind.FOREIGN, member, T0);
    stage.findGhosts(new FencingStatus(List.of(ghost), List.of()));
    stage.find(poll -> poll.member("other").transactions(hangingSince(0)));
    stage.run(1000);
    stage.restartOperator();
    stage.find(poll -> poll.member("other"));
    stage.run(60);
    assertThat(stage.condition("GhostMember")).startsWith("True").contains("If it has exited");

    stage.find(poll -> poll.transactions(hangingSince(1010)));
    stage.run(600);
    assertThat(stage.condition("GhostMember")).startsWith("False");
    assertThat(stage.condition("BlockedByTransaction")).startsWith("True");

    stage.find(poll -> {});
    stage.run(20);
    assertThat(stage.condition("BlockedByTransaction")).startsWith("False");
  }

  private static StageTransactions hangingSince(long second) {
    var blocked =
        new StageTransactions.BlockedPartition(
            new Partition("out", 0), 7, T0.plusSeconds(second), List.of(), "no permission");
    return new StageTransactions(List.of(blocked), List.of());
  }
}
