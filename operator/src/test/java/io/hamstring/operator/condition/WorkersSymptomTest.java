package io.hamstring.operator.condition;

import static io.hamstring.operator.telemetry.StageObservations.T0;
import static org.assertj.core.api.Assertions.assertThat;

import io.hamstring.operator.desired.StagePhase;
import io.hamstring.operator.symptom.ConditionStatus;
import io.hamstring.operator.symptom.SymptomType;
import io.hamstring.operator.telemetry.ContainerEnd;
import io.hamstring.operator.telemetry.StageObservations.Report;
import io.hamstring.operator.telemetry.StageWorkerStatus;
import io.hamstring.operator.telemetry.TimeScale;
import io.hamstring.operator.telemetry.WorkerObservation;
import java.util.List;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class WorkersSymptomTest {

  /**
   * Each step is a minute with so many ready and wanted workers. "!" is an active condition at its
   * end.
   */
  @ParameterizedTest(name = "{0}")
  @CsvSource(
      textBlock =
          """
          a scale-up,                             2/4 2/4 3/4 3/4,     ...!
          a lost worker,                          1/2,                 !
          a lost worker during a scale-up,        2/4 1/4 3/4,         .!!
          a worker that is lost after its start,  2/3 3/3 2/3,         ..!
          a lost worker after an undone scale-up, 2/3 1/2,             .!
          a further scale-up,                     2/3 2/3 2/4 2/4,     ...!
          each scale-up has its own time,         2/3 2/3 2/4 3/4 3/4, .....
          a scale-up during an alert,             1/2 2/3 3/3,         !!.
          """)
  void onlyThePodsOfAScaleUpHaveThreeMinutes(String situation, String steps, String expected) {
    var times = DebounceTimes.of(SymptomType.WORKERS_NOT_READY, TimeScale.REAL_TIME);
    var condition = new ReportedCondition(SymptomType.WORKERS_NOT_READY.healthy(), T0);
    var workers = counted("2/2");
    var now = T0;
    var seen = new StringBuilder();
    for (var step : steps.split(" ")) {
      for (int poll = 0; poll < 12; poll++) {
        now = now.plusSeconds(5);
        workers = counted(step).after(workers, now);
        condition =
            condition.afterObservation(WorkersSymptom.of(workers, List.of(), now), times, now);
      }
      seen.append(condition.observed().reason().equals("PodsNotReady") ? '!' : '.');
    }

    assertThat(seen).hasToString(expected);
  }

  @Test
  void healthyCanaryStandsInForTheWorkerThatItReplaced() {
    assertThat(reasonWith(Report.of("new", 1).onTrial())).isNotEqualTo("PodsNotReady");
    assertThat(reasonWith(Report.of("new", 1).onTrial("fails"))).isEqualTo("PodsNotReady");
    assertThat(reasonWith(Report.of("new", 1).onTrial().outsideTheGroup()))
        .isEqualTo("PodsNotReady");
  }

  @Test
  void failedRolloutStartsWithTheFailureAndEndsWithTheAction() {
    assertThat(
            WorkersSymptom.of(counted("1/1").withRolloutFailed("it fails; fix it"), List.of(), T0)
                .message())
        .startsWith("stage a: it fails; fix it (see ");
  }

  @ParameterizedTest
  @CsvSource({"2/2, FALSE", "1/2, TRUE"})
  void adviceForAFailedRolloutEndsWithThatRollout(String step, ConditionStatus expected) {
    var failed =
        WorkersSymptom.of(counted("2/2").withRolloutFailed("it fails; revert it"), List.of(), T0);
    var numbers = counted(step);
    var fixed = new StageWorkerStatus("a", 2, numbers.ready(), 0, StagePhase.ROLLING_OUT, T0, "");
    var times =
        DebounceTimes.of(SymptomType.WORKERS_NOT_READY, failed.reason(), TimeScale.REAL_TIME);

    var condition =
        new ReportedCondition(failed, T0)
            .afterObservation(WorkersSymptom.of(fixed, List.of(), failed, T0), times, T0)
            .observed();

    assertThat(condition.status()).isEqualTo(expected);
    assertThat(condition.message()).doesNotContain("revert");
  }

  @Test
  void messageOfAFailedRolloutFollowsItsPlan() {
    var failed =
        WorkersSymptom.of(counted("2/2").withRolloutFailed("it fails; revert it"), List.of(), T0);
    var retried =
        WorkersSymptom.of(counted("2/2").withRolloutFailed("it is retried; wait"), List.of(), T0);

    assertThat(failed.isOutdatedBy(retried)).isTrue();
  }

  private static String reasonWith(Report canary) {
    var polled =
        new WorkerObservation(
            "new",
            "Running",
            false,
            0,
            0,
            canary.report(),
            T0,
            null,
            false,
            ContainerEnd.NONE,
            OptionalLong.empty());
    return WorkersSymptom.of(counted("1/2"), List.of(polled), T0).reason();
  }

  private static StageWorkerStatus counted(String step) {
    var numbers = step.split("/");
    return new StageWorkerStatus(
        "a",
        Integer.parseInt(numbers[1]),
        Integer.parseInt(numbers[0]),
        0,
        StagePhase.RUNNING,
        null,
        "no node fits",
        true,
        List.of());
  }
}
