package io.hamstring.operator.symptom;

import io.hamstring.operator.symptom.SymptomEvaluator.MonitoredStage;
import io.hamstring.operator.telemetry.ObservationWindow;
import io.hamstring.operator.telemetry.SymptomThresholds;
import java.time.Instant;
import java.util.Map;

/** The {@code FallingBehind} rule for a stage that KEDA or a user has scaled to zero. */
public final class ExternalStopRule {

  /** The result while the stage's lag is unknown. It leaves the current condition unchanged. */
  public static final ObservedCondition NOT_OBSERVED =
      SymptomType.FALLING_BEHIND.healthy().keepingEarlier();

  private ExternalStopRule() {}

  /**
   * Raises the condition if records have waited for {@code lagGrowthWindow}, or for {@code maxWait}
   * if that is shorter. Once raised, the condition stays active until the lag is zero, because an
   * operator restart resets the measured waiting times.
   */
  public static ObservedCondition evaluate(
      MonitoredStage stage,
      ObservationWindow window,
      SymptomThresholds thresholds,
      Instant now,
      Map<SymptomType, ObservedCondition> active) {
    var lag = window.latest().lag();
    if (!lag.isComplete()) {
      return NOT_OBSERVED;
    }
    var growthWindow = thresholds.alerts().lagGrowthWindow();
    var limit =
        stage
            .pace()
            .waitLimit()
            .filter(own -> own.compareTo(growthWindow) < 0)
            .orElse(growthWindow);
    var backlog = window.backlog();
    boolean isOverdue =
        active.containsKey(SymptomType.FALLING_BEHIND)
            || backlog.partitions().stream()
                .anyMatch(partition -> backlog.waitIn(partition).compareTo(limit) >= 0);
    if (lag.total().value() == 0 || !isOverdue) {
      return SymptomType.FALLING_BEHIND.healthy();
    }
    return new StageEvidence(stage, window, thresholds, now, active)
        .alert(
            ProblemReason.SCALED_TO_ZERO_EXTERNALLY,
            1,
            "stage %s has %s records waiting, but Deployment %s was scaled to zero outside the pipeline spec; fix its autoscaler or scale it up, or set stages[].suspend if the stop is deliberate",
            lag.total(),
            stage.deployment());
  }
}
