package io.hamstring.operator.stage;

import static io.hamstring.operator.telemetry.StageObservations.T0;
import static org.assertj.core.api.Assertions.assertThat;

import io.hamstring.operator.desired.StagePhase;
import io.hamstring.operator.stage.SimulatedPod.Behaviour;
import io.hamstring.operator.stage.StageRequest.Source;
import io.hamstring.operator.telemetry.StageWorkerStatus;
import java.time.Duration;
import java.util.OptionalInt;
import org.junit.jupiter.api.Test;

/** What the status says while a trial or a retrial runs, and after the last one. */
class TrialMessagesTest {

  private static final String RETRIAL = "A retrial is running";

  private final SimulatedStage stage = new SimulatedStage(OptionalInt.of(2)).run(600);

  @Test
  void aRolloutShowsItsOutdatedWorkersAndTheDurationOfItsTrial() {
    stage.edit(Behaviour.GOOD);

    stage.run(10);
    assertThat(progress())
        .isEqualTo(
            "work: 2/2 workers ready, 2 outdated, canary trial running (at least 10s of processing without failures)");

    stage.run(200);
    assertThat(progress()).isEqualTo("work: 2/2 workers ready");
  }

  @Test
  void aHealthyRetrialIsExplainedInsteadOfAdvisingARollback() {
    stage.source = Source.SAME_SPEC;
    stage.trialDuration = Duration.ofMinutes(2);
    stage.edit(Behaviour.GOOD);
    stage.run(60).workers().get(2).timeOutUntil(stage.now.plusSeconds(10));

    assertThat(stage.run(25).plan.message()).contains("helm rollback").doesNotContain(RETRIAL);
    stage.run(60);
    for (int second = 0; second < 200; second += 5) {
      assertThat(stage.run(5).plan.message())
          .containsSubsequence("the new worker", RETRIAL + ", because", "at least 5m", "; wait")
          .doesNotContain("rollback", "revert");
    }
    assertThat(stage.run(200).plan.history().proven()).isEqualTo(stage.version);
  }

  @Test
  void aCanaryThatHasWithdrawnIsInNoRetrial() {
    stage.changeOutputs(Behaviour.SOMETIMES_THROWING);

    int withdrawn = 0;
    for (int second = 0; second < 600; second += 5) {
      if (stage.run(5).workers().stream().anyMatch(SimulatedWorker::hasWithdrawn)) {
        withdrawn++;
        assertThat(stage.plan.message()).doesNotContain(RETRIAL);
      }
    }
    assertThat(withdrawn).isPositive();
  }

  @Test
  void aFinalFailureSaysSo() {
    stage.edit(Behaviour.SOMETIMES_THROWING);

    assertThat(stage.run(600).plan.message())
        .contains("The failure is final: the operator has rolled back")
        .doesNotContain("For now");
  }

  private String progress() {
    return new StageWorkerStatus("work", 2, 2, 0, StagePhase.ROLLING_OUT, T0, "")
        .withRollout(stage.plan.progress())
        .describeRollout();
  }
}
