package io.hamstring.operator.symptom;

import static io.hamstring.operator.symptom.ObservedStage.caughtUp;
import static org.assertj.core.api.Assertions.assertThat;

import io.hamstring.operator.telemetry.StageObservations;
import io.hamstring.operator.telemetry.StageObservations.Report;
import org.junit.jupiter.api.Test;

/** A worker can look for a topic just before the operator creates it. */
class CreatedTopicSymptomsTest {

  private final ObservedStage stage = new ObservedStage();

  @Test
  void aFailureBeforeTheCreationIsNotReported() {
    stage.see(0, caughtUp(0, waiting(1)).creatingTopics());
    assertIsNotReported();

    for (int second = 5; second <= 60; second += 5) {
      stage.see(second, caughtUp(second, waiting(1)));
      assertIsNotReported();
    }
  }

  @Test
  void aFailureBetweenTheReportAndTheCreationIsNotReported() {
    stage.see(0, caughtUp(0, waiting(1)).creatingTopics());
    stage.see(5, caughtUp(5, waiting(2)));
    stage.see(30, caughtUp(30, waiting(2)));

    assertIsNotReported();
  }

  @Test
  void aWorkerThatFirstAnswersLaterMayHaveFailedBeforeTheCreation() {
    stage.see(0, caughtUp(0).unresponsiveWorker("w-0").creatingTopics());
    stage.see(5, caughtUp(5).unresponsiveWorker("w-0"));
    stage.see(10, caughtUp(10, waiting(1)));

    assertIsNotReported();
  }

  @Test
  void aWorkerWithoutDescribeIsReportedAfterItsNextAttempt() {
    stage.see(0, caughtUp(0, waiting(1)).creatingTopics());
    stage.see(5, caughtUp(5, waiting(2)));
    stage.see(10, caughtUp(10, waiting(3)));
    assertIsReported();

    stage.see(15, caughtUp(15, waiting(3)));
    assertIsReported();
  }

  @Test
  void aLaterRecoveryIsReportedWhateverItsAttempt() {
    stage.see(0, caughtUp(0, waiting(1)).creatingTopics());
    stage.see(5, caughtUp(5, waiting(1)));
    stage.see(10, caughtUp(10, Report.of("w-0", 0)));
    stage.see(15, caughtUp(15, waiting(1)));

    assertIsReported();
  }

  @Test
  void aWorkerThatStartedAfterTheCreationIsReportedImmediately() {
    stage.see(0, caughtUp(0).creatingTopics());
    stage.see(10, caughtUp(10, waiting(1).startedAt(5)));

    assertIsReported();
  }

  @Test
  void aSilentStageSaysThatItsWorkerHasNotRetriedYet() {
    stage.see(0, caughtUp(0, waiting(8)).creatingTopics());
    for (int second = 5; second <= 90; second += 5) {
      stage.see(
          second, StageObservations.at(second).partition(0, 0, 90).worker(waiting(8).report()));
    }

    assertThat(stage.verdict(SymptomType.INPUT_WITHOUT_OUTPUT).message())
        .contains("w-0 has not retried since the operator created the missing topic")
        .doesNotContain("TopicMissing");
  }

  private static Report waiting(int attempt) {
    return Report.of("w-0", 0).missingTopic(-1, attempt);
  }

  private void assertIsNotReported() {
    assertThat(stage.verdict(SymptomType.TOPIC_MISSING).status()).isEqualTo(ConditionStatus.FALSE);
  }

  private void assertIsReported() {
    assertThat(stage.verdict(SymptomType.TOPIC_MISSING).reason()).isEqualTo("WorkersWaitForTopic");
  }
}
