package io.hamstring.operator.condition;

import io.hamstring.operator.symptom.ConditionStatus;
import io.hamstring.operator.symptom.ObservedCondition;
import io.hamstring.operator.symptom.SymptomType;
import io.hamstring.operator.telemetry.StageWorkerStatus;
import java.util.Arrays;
import java.util.List;
import java.util.Map;

/**
 * The current state of a pipeline, from which its conditions are computed.
 *
 * @param stageConditions observed symptoms by stage; a stage without workers has only some
 * @param isApplyPending whether a write of this generation has failed, even if it is too early to
 *     report that as a problem
 * @param isWaitingForSecrets whether the spec problems are missing Secrets within their grace
 *     period
 * @param suspendedStages the stages that are suspended individually
 */
public record PipelineObservation(
    long generation,
    Activity activity,
    List<String> specProblems,
    List<String> specWarnings,
    List<String> applyProblems,
    ReconcileBlocker reconcileBlocker,
    List<StageWorkerStatus> workers,
    Map<String, Map<SymptomType, ObservedCondition>> stageConditions,
    boolean isApplyPending,
    boolean isWaitingForSecrets,
    List<String> suspendedStages) {

  /** Whether the pipeline should have workers, and if not, why. */
  public enum Activity {
    ACTIVE("", ""),
    SUSPENDED("Suspended", "spec.suspend is true, so there are no workers"),
    ALL_STAGES_SUSPENDED("Suspended", "every stage is suspended, so there are no workers"),
    SCALED_TO_ZERO("ScaledToZero", "every stage has 0 replicas, so there are no workers");

    private final String reason;
    private final String message;

    Activity(String reason, String message) {
      this.reason = reason;
      this.message = message;
    }

    ObservedCondition conditionWith(ConditionStatus status) {
      return ObservedCondition.of(status, reason, message);
    }

    /** Whether {@code condition} says that there should be no workers. */
    static boolean isIdle(ObservedCondition condition) {
      return Arrays.stream(values())
          .anyMatch(activity -> activity.reason.equals(condition.reason()));
    }
  }
}
