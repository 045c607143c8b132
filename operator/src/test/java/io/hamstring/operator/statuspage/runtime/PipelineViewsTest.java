package io.hamstring.operator.statuspage.runtime;

import static io.hamstring.operator.telemetry.StageObservations.T0;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.hamstring.operator.autoscaler.ScalingPlan;
import io.hamstring.operator.condition.PipelineConditions;
import io.hamstring.operator.condition.PipelineObservation;
import io.hamstring.operator.condition.ReconcileBlocker;
import io.hamstring.operator.condition.WorkersSymptom;
import io.hamstring.operator.desired.StagePhase;
import io.hamstring.operator.status.ChainHistory;
import io.hamstring.operator.status.PipelineState;
import io.hamstring.operator.status.RecentRollouts;
import io.hamstring.operator.statuspage.PipelineView;
import io.hamstring.operator.statuspage.PipelineView.Health;
import io.hamstring.operator.statuspage.PipelineView.Problem;
import io.hamstring.operator.symptom.Message;
import io.hamstring.operator.symptom.ObservedCondition;
import io.hamstring.operator.symptom.ProblemReason;
import io.hamstring.operator.symptom.SymptomType;
import io.hamstring.operator.telemetry.PipelineKey;
import io.hamstring.operator.telemetry.StageObservations.Report;
import io.hamstring.operator.telemetry.StageWorkerStatus;
import io.hamstring.operator.telemetry.TelemetryStore;
import io.hamstring.operator.telemetry.TimeScale;
import java.time.Instant;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The health and the order of problems, from the real conditions of a two-stage pipeline. */
class PipelineViewsTest {

  private static final ObservedCondition DEAD_LETTER =
      ObservedCondition.alert(ProblemReason.RECORDS_SKIPPED, 1, Message.plain("1 dead letter"));

  private final Map<String, Map<SymptomType, ObservedCondition>> symptoms =
      new TreeMap<>(Map.of("count", healthy(), "store", healthy()));
  private PipelineConditions conditions = PipelineConditions.notObserved();
  private Instant now = T0;
  private long generation = 1;

  @ParameterizedTest
  @ValueSource(ints = {5, 300})
  void missingWorkersComeBeforeADeadLetter(int seconds) {
    symptoms.get("count").put(SymptomType.POISON_RECORDS, DEAD_LETTER);
    observe(60, running("count", 4), running("store", 4));

    var view = observe(seconds, running("count", 4), running("store", 0));

    assertThat(view.health()).isEqualTo(Health.FAILING);
    assertThat(view.problems())
        .extracting(Problem::stage, Problem::type, Problem::stopsStage)
        .containsExactly(
            tuple("store", "WorkersNotReady", true), tuple("count", "PoisonRecords", false));
    assertThat(view.problems().get(0).message()).startsWith("stage store: 0/4 workers ready");
  }

  @Test
  void theCauseOfMissingWorkersComesFirst() {
    symptoms.get("count").put(SymptomType.POISON_RECORDS, DEAD_LETTER);
    observe(60, running("count", 4), running("store", 4));
    symptoms
        .get("store")
        .put(SymptomType.MISCONFIGURED, ObservedCondition.alert("WorkerSettingsRejected", 1, ""));

    var view = observe(5, running("count", 4), running("store", 0));

    assertThat(view.problems().get(0))
        .returns("Misconfigured", Problem::type)
        .returns(true, Problem::stopsStage)
        .returns(List.of("WorkersNotReady"), Problem::consequences);
  }

  @Test
  void aDeadLetterIsNoFailureDuringARolloutOrWithOneWorkerMissing() {
    symptoms.get("count").put(SymptomType.POISON_RECORDS, DEAD_LETTER);
    observe(60, running("count", 4), running("store", 4));

    var oneMissing = observe(5, running("count", 3), running("store", 4));
    generation++;
    var rollout =
        observe(
            5,
            running("count", 4),
            new StageWorkerStatus("store", 4, 4, 0, StagePhase.ROLLING_OUT, now, ""));

    for (var view : List.of(oneMissing, rollout)) {
      assertThat(view.health()).isEqualTo(Health.DEGRADED);
      assertThat(view.problems()).extracting(Problem::type).containsExactly("PoisonRecords");
    }
  }

  @Test
  void aNewPipelineIsStartingWithoutAProblem() {
    var view = observe(5, running("count", 0), running("store", 0));

    assertThat(view.health()).isEqualTo(Health.STARTING);
    assertThat(view.problems()).isEmpty();
  }

  /** The counters of that poll are too low, so a rate that starts there would be too high. */
  @Test
  void onlyThePollThatAWorkerMissedHasNoCount() {
    var pipeline = new ObservedPipeline();
    for (int poll = 0; poll < 3; poll++) {
      var observation = pipeline.observation(60 - 20 * poll).partition(0, 5, 5);
      pipeline.poll(
          "in",
          poll == 1
              ? observation.readyWorkerWithoutReport("a")
              : observation.worker(Report.of("a", 1).recordsIn(200L * poll).report()));
    }

    var view = pipeline.views().details(new PipelineKey("security", "dns")).orElseThrow();

    assertThat(view.stages().getFirst().history())
        .extracting(PipelineView.Sample::processed)
        .containsExactly(0L, null, 400L);
  }

  private PipelineView observe(int seconds, StageWorkerStatus... stages) {
    var workers = List.of(stages);
    for (var end = now.plusSeconds(seconds); now.isBefore(end); now = now.plusSeconds(5)) {
      for (var stage : workers) {
        symptoms
            .get(stage.stage())
            .put(SymptomType.WORKERS_NOT_READY, WorkersSymptom.of(stage, List.of(), now));
      }
      var observation =
          new PipelineObservation(
              generation,
              PipelineObservation.Activity.ACTIVE,
              List.of(),
              List.of(),
              List.of(),
              ReconcileBlocker.NONE,
              workers,
              symptoms,
              false,
              false,
              List.of());
      conditions = conditions.afterObservation(observation, TimeScale.REAL_TIME, now);
    }
    var state =
        new PipelineState(
            null,
            workers,
            Map.of(),
            ScalingPlan.NONE,
            conditions,
            null,
            RecentRollouts.NONE,
            ChainHistory.NONE);
    var states = Map.of(new PipelineKey("shop", "orders"), state);
    return new PipelineViews(() -> states, new TelemetryStore(), key -> List.of())
        .summaries()
        .get(0);
  }

  private static StageWorkerStatus running(String stage, int ready) {
    return new StageWorkerStatus(stage, 4, ready, 0, StagePhase.RUNNING, null, "");
  }

  private static Map<SymptomType, ObservedCondition> healthy() {
    var healthy = new EnumMap<SymptomType, ObservedCondition>(SymptomType.class);
    for (var type : SymptomType.values()) {
      healthy.put(type, type.healthy());
    }
    return healthy;
  }
}
