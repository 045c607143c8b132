package io.hamstring.operator.condition;

import static io.hamstring.operator.telemetry.StageObservations.T0;
import static org.assertj.core.api.Assertions.assertThat;

import io.hamstring.contract.ProcessorKind;
import io.hamstring.operator.desired.StagePhase;
import io.hamstring.operator.spec.Pipeline.AlertSettings;
import io.hamstring.operator.symptom.ConditionStatus;
import io.hamstring.operator.symptom.StagePace;
import io.hamstring.operator.symptom.SymptomEvaluator;
import io.hamstring.operator.symptom.SymptomEvaluator.MonitoredStage;
import io.hamstring.operator.symptom.SymptomType;
import io.hamstring.operator.telemetry.ObservationWindow;
import io.hamstring.operator.telemetry.PersistedWindow;
import io.hamstring.operator.telemetry.StageObservations;
import io.hamstring.operator.telemetry.StageWorkerStatus;
import io.hamstring.operator.telemetry.SymptomThresholds;
import io.hamstring.operator.telemetry.TimeScale;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** How soon conditions are right: of a new pipeline, and after a restart of the operator. */
class FirstLooksTest {

  private static final int POLL_INTERVAL = 5;
  private static final SymptomThresholds THRESHOLDS =
      new SymptomThresholds(
          new AlertSettings(
              3,
              Duration.ofMinutes(10),
              Duration.ofMinutes(5),
              Duration.ofMinutes(5),
              Duration.ofMinutes(15),
              0),
          Duration.ofSeconds(95),
          Duration.ofMinutes(5),
          Duration.ofSeconds(30),
          Duration.ofMinutes(10));

  private PipelineConditions pipelineConditions = PipelineConditions.notObserved();
  private ObservationWindow window;

  private StageWorkerStatus workers = readyWorkers(2);

  private static StageWorkerStatus readyWorkers(int ready) {
    return new StageWorkerStatus("a", 2, ready, 0, StagePhase.RUNNING, T0, "");
  }

  private void see(long second, StageObservations look) {
    window =
        window == null
            ? ObservationWindow.startingWith(
                THRESHOLDS.longestWindow(), PersistedWindow.EMPTY, look.build())
            : window.plus(THRESHOLDS.longestWindow(), look.build());
    var now = T0.plusSeconds(second);
    var verdicts =
        new TreeMap<>(
            Map.of(
                "a",
                SymptomEvaluator.evaluate(
                    new MonitoredStage(
                        "dns", "a", "p-a", null, ProcessorKind.JAVA, StagePace.UNLIMITED),
                    window,
                    THRESHOLDS,
                    now,
                    pipelineConditions.activeIn("a"))));
    verdicts
        .get("a")
        .put(SymptomType.WORKERS_NOT_READY, WorkersSymptom.of(workers, List.of(), now));
    pipelineConditions =
        pipelineConditions.afterObservation(
            new PipelineObservation(
                1,
                PipelineObservation.Activity.ACTIVE,
                List.of(),
                List.of(),
                List.of(),
                ReconcileBlocker.NONE,
                List.of(workers),
                verdicts,
                false,
                false,
                List.of()),
            TimeScale.REAL_TIME,
            now);
  }

  /** Records wait in both partitions; those of the first are processed, the second stands still. */
  private static StageObservations traffic(long second) {
    return StageObservations.at(second)
        .partition(0, second, second + 1000)
        .partition(1, 0, 1000)
        .worker(StageObservations.Report.of("w-0", 1).aborts(second).report());
  }

  private void restartOperator() {
    window = null;
    pipelineConditions =
        PipelineConditions.restored(
            pipelineConditions.conditions(), 1, List.of("a"), pipelineConditions.activeSymptoms());
  }

  private List<SymptomType> activeSymptoms() {
    return pipelineConditions.activeSymptoms().values().stream()
        .flatMap(symptoms -> symptoms.keySet().stream())
        .toList();
  }

  private ConditionStatus status(String type) {
    return pipelineConditions.conditions().get(type).observed().status();
  }

  @Test
  void newPipelineIsReadyAfterTheFirstReports() {
    see(0, StageObservations.at(0).readyWorkerWithoutReport("w-0").unreachable());
    assertThat(status("Ready")).isEqualTo(ConditionStatus.UNKNOWN);

    for (long second = POLL_INTERVAL; second < 90; second += POLL_INTERVAL) {
      see(second, traffic(second));

      assertThat(status("Ready")).as("after %d s", second).isEqualTo(ConditionStatus.TRUE);
    }
  }

  @Test
  void readyPipelineStaysReadyAfterAnOperatorRestart() {
    see(0, traffic(0));
    restartOperator();

    for (long second = POLL_INTERVAL; second < 90; second += POLL_INTERVAL) {
      see(second, traffic(second));

      assertThat(status("Ready")).as("after %d s", second).isEqualTo(ConditionStatus.TRUE);
    }
  }

  @Test
  void conditionWithLongObservationSurvivesAnOperatorRestart() {
    var alerts = List.of(SymptomType.PARTITION_STALLED, SymptomType.ABORTS_WHILE_LAG_GROWS);
    for (long second = 0; second <= 400; second += POLL_INTERVAL) {
      see(second, growing(second));
    }
    assertThat(activeSymptoms()).containsAll(alerts);
    restartOperator();

    for (long second = 410; second <= 1000; second += POLL_INTERVAL) {
      see(second, growing(second));

      assertThat(activeSymptoms()).as("after %d s", second).containsAll(alerts);
    }
  }

  private static StageObservations growing(long second) {
    return StageObservations.at(second)
        .partition(0, second, 3 * second + 1000)
        .partition(1, 0, 1000)
        .worker(StageObservations.Report.of("w-0", 1).aborts(second).report());
  }

  @Test
  void conditionEndsAfterAnOperatorRestartIfNoRecordsWait() {
    for (long second = 0; second <= 200; second += POLL_INTERVAL) {
      see(second, traffic(second));
    }
    assertThat(activeSymptoms()).containsExactly(SymptomType.PARTITION_STALLED);
    restartOperator();

    for (long second = 205; second <= 220; second += POLL_INTERVAL) {
      see(
          second,
          StageObservations.at(second)
              .partition(0, 2000, 2000)
              .partition(1, 1000, 1000)
              .worker(StageObservations.Report.of("w-0", 1).report()));
    }

    assertThat(activeSymptoms()).isEmpty();
  }

  /** The new pod needs 45 seconds to start, and its worker cannot answer meanwhile. */
  @Test
  void replacedWorkerChangesNoCondition() {
    see(0, traffic(0));
    see(POLL_INTERVAL, traffic(POLL_INTERVAL));
    var before = statuses();
    workers = readyWorkers(1);

    for (long second = 10; second < 55; second += POLL_INTERVAL) {
      see(second, traffic(second).unresponsiveWorker("w-1"));
      assertThat(statuses()).as("after %d s", second).isEqualTo(before);
    }
    for (long second = 55; second < 90; second += POLL_INTERVAL) {
      see(second, StageObservations.at(second).partition(0, 1, 1).unresponsiveWorker("w-2"));
      assertThat(statuses()).as("after %d s", second).isEqualTo(before);
    }
  }

  private Map<String, ConditionStatus> statuses() {
    var statuses = new TreeMap<String, ConditionStatus>();
    pipelineConditions
        .conditions()
        .forEach((type, condition) -> statuses.put(type, condition.observed().status()));
    return statuses;
  }
}
