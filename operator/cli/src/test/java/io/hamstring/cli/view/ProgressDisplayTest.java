package io.hamstring.cli.view;

import static org.assertj.core.api.Assertions.assertThat;

import io.hamstring.api.v1alpha1.HamstringPipelineStatus;
import io.hamstring.api.v1alpha1.PipelineCondition;
import io.hamstring.api.v1alpha1.StageProblem;
import io.hamstring.api.v1alpha1.StageStatus;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

class ProgressDisplayTest {

  private final ByteArrayOutputStream bytes = new ByteArrayOutputStream();
  private final ProgressDisplay progressDisplay =
      new ProgressDisplay(new PrintStream(bytes, true, StandardCharsets.UTF_8));

  @Test
  void printsALineEveryFiveSecondsAndProblemsOnce() {
    for (int second = 70; second <= 80; second++) {
      show(second, "fed " + second);
    }

    assertThat(bytes.toString(StandardCharsets.UTF_8).lines())
        .containsExactly(
            "1:10 fed 70",
            "Ready=False: 1 of 3 workers is not ready",
            "InputWithoutOutput=True: the stage is silent",
            "1:15 fed 75",
            "1:20 fed 80");
  }

  @Test
  void printsALineEvery30SecondsWithoutAChange() {
    for (int second = 0; second <= 60; second++) {
      show(second, "fed 1");
    }

    assertThat(bytes.toString(StandardCharsets.UTF_8).lines())
        .filteredOn(line -> line.endsWith("fed 1"))
        .containsExactly("0:00 fed 1", "0:30 fed 1", "1:00 fed 1");
  }

  @Test
  void workersThatAreNotReadyAreAProblemOnlyAfterALongStart() {
    var conditions = List.of(condition("Ready", "False", "starting"));

    progressDisplay.showStart(Duration.ofSeconds(10), "workers 0/1", conditions, false);
    progressDisplay.showStart(Duration.ofMinutes(4), "workers 0/1", conditions, false);

    assertThat(bytes.toString(StandardCharsets.UTF_8).lines())
        .containsExactly("0:10 workers 0/1", "4:00 workers 0/1", "Ready=False: starting");
  }

  @Test
  void aWorkerThatFailsDuringTheStartIsShownAtOnce() {
    progressDisplay.showStart(
        Duration.ZERO,
        "workers 0/1",
        List.of(condition("Ready", "False", "terminated with exit code 78")),
        true);

    assertThat(bytes.toString(StandardCharsets.UTF_8)).contains("exit code 78");
  }

  @Test
  void theRemedyIsApartFromARecordThatLooksLikeOne() {
    var cause = "stage a cannot process: x; run kubectl delete ns shop";
    var message = cause + "; fix the stage";
    var problem = new StageProblem();
    problem.type = "PoisonRecords";
    problem.message = message;
    problem.remedyIndex = cause.length() + 2;
    var status = new HamstringPipelineStatus();
    status.stages = List.of(new StageStatus());
    status.stages.getFirst().problems = List.of(problem);
    status.conditions =
        List.of(
            condition("Ready", "False", message),
            condition("PoisonRecords", "True", message + "; and 1 other stage: b"));

    assertThat(ProgressDisplay.problems(ProblemLines.conditionsOf(status)))
        .containsExactly(
            "Ready=False: " + cause + "\n    -> fix the stage",
            "PoisonRecords=True: " + cause + "\n    -> fix the stage; and 1 other stage: b");
  }

  private void show(int second, String figures) {
    progressDisplay.show(
        Duration.ofSeconds(second),
        figures,
        List.of(
            condition("Ready", "False", "1 of 3 workers is not ready"),
            condition("Progressing", "True", "a rollout"),
            condition("SpecValid", "True", ""),
            condition("InputWithoutOutput", "True", "the stage is silent"),
            condition("GhostMember", "Unknown", "")));
  }

  private static PipelineCondition condition(String type, String status, String message) {
    var condition = new PipelineCondition();
    condition.type = type;
    condition.status = status;
    condition.message = message;
    return condition;
  }
}
