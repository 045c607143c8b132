package io.hamstring.operator.condition;

import io.hamstring.operator.symptom.ObservedCondition;
import io.hamstring.operator.symptom.SymptomType;
import io.hamstring.operator.telemetry.StagePhase;
import io.hamstring.operator.telemetry.StageWorkerStatus;
import java.time.Duration;
import java.time.Instant;

/** The rule of the condition {@code WorkersNotReady}. */
public final class WorkersSymptom {

  /** A pod has this long to start without an error, such as to pull its image. */
  private static final Duration MAX_START_TIME = Duration.ofMinutes(3);

  private WorkersSymptom() {}

  /** Whether the stage lacks workers, and why. */
  public static ObservedCondition of(StageWorkerStatus workers, Instant now) {
    if (workers.phase() != StagePhase.ROLLOUT_HALTED
        && workers.phase() != StagePhase.ROLLOUT_FAILED
        && workers.ready() >= workers.wanted()) {
      return SymptomType.WORKERS_NOT_READY.healthy();
    }
    if (workers.detail().isEmpty()
        && workers.progressedAt() != null
        && now.isBefore(workers.progressedAt().plus(MAX_START_TIME))) {
      return SymptomType.WORKERS_NOT_READY.healthy().keepingEarlier();
    }
    return ObservedCondition.alert(
            switch (workers.phase()) {
              case ROLLOUT_HALTED -> "RolloutHalted";
              case ROLLOUT_FAILED -> SummaryConditions.ROLLOUT_FAILED;
              default -> "PodsNotReady";
            },
            Math.max(1, workers.wanted() - workers.ready()),
            "stage "
                + workers.describe()
                + (workers.detail().isEmpty()
                    ? "; kubectl describe pod shows what its pods wait for"
                    : ""))
        .stoppingStage(!workers.isWorking());
  }
}
