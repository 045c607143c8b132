package io.hamstring.operator.symptom;

import static io.hamstring.operator.telemetry.StageObservations.T0;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.hamstring.contract.ProcessorKind;
import io.hamstring.operator.spec.Mappers;
import io.hamstring.operator.spec.Pipeline.AlertSettings;
import io.hamstring.operator.symptom.SymptomEvaluator.MonitoredStage;
import io.hamstring.operator.telemetry.ObservationWindow;
import io.hamstring.operator.telemetry.PersistedWindow;
import io.hamstring.operator.telemetry.StageObservations;
import io.hamstring.operator.telemetry.StageObservations.Report;
import io.hamstring.operator.telemetry.SymptomThresholds;
import java.time.Duration;
import java.util.Map;

/** Observes a stage for tests, and evaluates its symptoms with the default thresholds. */
final class ObservedStage {

  private static final ObjectMapper JSON = Mappers.acrossReleases().build();

  private final SymptomThresholds thresholds;
  private final MonitoredStage stage;
  private ObservationWindow window;
  private long second;
  private PersistedWindow memory = PersistedWindow.EMPTY;

  ObservedStage() {
    this(null);
  }

  ObservedStage(String deadLetterTopic) {
    this(deadLetterTopic, 0);
  }

  ObservedStage(String deadLetterTopic, int deadLetterPercent) {
    this(
        new MonitoredStage(
            "dns",
            "detector",
            "p-detector",
            deadLetterTopic,
            ProcessorKind.JAVA,
            StagePace.UNLIMITED),
        deadLetterPercent);
  }

  ObservedStage(MonitoredStage stage, int deadLetterPercent) {
    this.stage = stage;
    thresholds =
        new SymptomThresholds(
            new AlertSettings(
                3,
                Duration.ofMinutes(10),
                Duration.ofSeconds(45),
                Duration.ofMinutes(5),
                Duration.ofMinutes(15),
                deadLetterPercent),
            Duration.ofSeconds(95),
            Duration.ofMinutes(5),
            Duration.ofSeconds(30),
            Duration.ofMinutes(10));
  }

  static ObservedStage of(ProcessorKind processor) {
    return new ObservedStage(
        new MonitoredStage("dns", "detector", "p-detector", null, processor, StagePace.UNLIMITED),
        0);
  }

  /** A stage whose workers have processed everything. */
  static StageObservations caughtUp(long at, Report... reports) {
    var look = StageObservations.at(at).partition(0, 10, 10);
    for (var report : reports) {
      look.worker(report.report());
    }
    return look;
  }

  void see(long at, StageObservations look) {
    second = at;
    window =
        window == null
            ? ObservationWindow.startingWith(thresholds.longestWindow(), memory, look.build())
            : window.plus(thresholds.longestWindow(), look.build());
  }

  ObservedCondition verdict(SymptomType type) {
    return verdict(type, second);
  }

  ObservedCondition verdict(SymptomType type, long at) {
    return verdicts(at).get(type);
  }

  Map<SymptomType, ObservedCondition> verdicts(long at) {
    return SymptomEvaluator.evaluate(stage, window, thresholds, T0.plusSeconds(at), Map.of());
  }

  ObservedCondition verdictWithoutWorkers(SymptomType type) {
    return SymptomEvaluator.evaluateWithoutWorkers(
            stage, window, thresholds, T0.plusSeconds(second))
        .get(type);
  }

  ObservedCondition verdictAfterExternalStop() {
    return ExternalStopRule.evaluate(stage, window, thresholds, T0.plusSeconds(second), Map.of());
  }

  void restartOperator() {
    memory = JSON.convertValue(JSON.valueToTree(window.toPersistedWindow()), PersistedWindow.class);
    window = null;
  }
}
