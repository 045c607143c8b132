package io.hamstring.operator.condition;

import static io.hamstring.operator.telemetry.StageObservations.T0;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.hamstring.contract.ProcessorKind;
import io.hamstring.operator.desired.StagePhase;
import io.hamstring.operator.spec.Mappers;
import io.hamstring.operator.spec.Pipeline.AlertSettings;
import io.hamstring.operator.symptom.StagePace;
import io.hamstring.operator.symptom.SymptomEvaluator;
import io.hamstring.operator.symptom.SymptomEvaluator.MonitoredStage;
import io.hamstring.operator.symptom.SymptomType;
import io.hamstring.operator.telemetry.FencingStatus;
import io.hamstring.operator.telemetry.ObservationWindow;
import io.hamstring.operator.telemetry.PersistedWindow;
import io.hamstring.operator.telemetry.PipelineKey;
import io.hamstring.operator.telemetry.StageKey;
import io.hamstring.operator.telemetry.StageObservation;
import io.hamstring.operator.telemetry.StageWorkerStatus;
import io.hamstring.operator.telemetry.SymptomThresholds;
import io.hamstring.operator.telemetry.TelemetryStore;
import io.hamstring.operator.telemetry.TimeScale;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Turns the polls of one stage into conditions as the operator does, with default thresholds. */
final class SimulatedOperator {

  static final String STAGE = "a";
  static final int POLL_SECONDS = 5;

  static final SymptomThresholds THRESHOLDS =
      new SymptomThresholds(
          new AlertSettings(
              3,
              Duration.ofMinutes(10),
              Duration.ofSeconds(45),
              Duration.ofMinutes(5),
              Duration.ofMinutes(15),
              0),
          Duration.ofSeconds(95),
          Duration.ofMinutes(5),
          Duration.ofSeconds(30),
          Duration.ofMinutes(10));

  private static final StageKey KEY = new PipelineKey("security", "p").stage(STAGE);
  private static final ObjectMapper JSON = Mappers.acrossReleases().build();

  private final TelemetryStore store = new TelemetryStore();
  private PipelineConditions conditions = PipelineConditions.notObserved();
  private ProcessorKind processor = ProcessorKind.JAVA;

  void setProcessor(ProcessorKind kind) {
    processor = kind;
  }

  void record(StageObservation poll) {
    store.record(KEY, THRESHOLDS.longestWindow(), poll);
  }

  /** Records a poll and updates the conditions, for a stage whose only pod is always ready. */
  void observeReadyStage(StageObservation poll) {
    record(poll);
    var workers = new StageWorkerStatus(STAGE, 1, 1, 0, StagePhase.RUNNING, T0, "");
    updateConditions(workers, StagePace.UNLIMITED, poll.at());
  }

  void updateConditions(StageWorkerStatus workers, StagePace pace, Instant now) {
    var symptoms =
        store.of(KEY).isEmpty()
            ? SymptomEvaluator.notObserved(STAGE)
            : SymptomEvaluator.evaluate(
                new MonitoredStage("security", STAGE, "p-a", null, processor, pace),
                window(),
                THRESHOLDS,
                now,
                conditions.activeIn(STAGE));
    symptoms.put(SymptomType.WORKERS_NOT_READY, WorkersSymptom.of(workers, List.of(), now));
    var observation =
        new PipelineObservation(
            1,
            PipelineObservation.Activity.ACTIVE,
            List.of(),
            List.of(),
            List.of(),
            ReconcileBlocker.NONE,
            List.of(workers),
            Map.of(STAGE, symptoms),
            false,
            false,
            List.of());
    conditions = conditions.afterObservation(observation, TimeScale.REAL_TIME, now);
  }

  void updateFencing(FencingStatus status) {
    store.updateFencing(KEY, status);
  }

  void markWithoutWorkers() {
    store.markWithoutWorkers(KEY);
  }

  /** Forgets everything except what the status stores, which passes through its JSON form. */
  void restart() {
    var memory =
        store
            .persistedWindowOf(KEY)
            .orElse(PersistedWindow.EMPTY)
            .withLosses(THRESHOLDS.alerts().membershipLosses());
    store.retainStages(KEY.pipeline(), Set.of());
    store.restoreWindow(KEY, JSON.convertValue(JSON.valueToTree(memory), PersistedWindow.class));
    var active = conditions.activeSymptoms();
    for (var symptoms : active.values()) {
      symptoms.replaceAll((type, symptom) -> restored(symptom));
    }
    conditions = PipelineConditions.restored(conditions.conditions(), 1, List.of(STAGE), active);
  }

  private static ReportedCondition restored(ReportedCondition symptom) {
    var stored = JSON.convertValue(JSON.valueToTree(symptom), ReportedCondition.class);
    return new ReportedCondition(
        stored.observed().restoredWith(symptom.observed().explanation()),
        stored.since(),
        stored.pendingStatus(),
        stored.pendingSince());
  }

  ObservationWindow window() {
    return store.of(KEY).orElseThrow();
  }

  PipelineConditions conditions() {
    return conditions;
  }
}
