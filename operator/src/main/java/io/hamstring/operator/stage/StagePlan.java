package io.hamstring.operator.stage;

import io.hamstring.contract.report.RolloutState;
import io.hamstring.operator.desired.Replicas;
import io.hamstring.operator.desired.StagePhase;
import io.hamstring.operator.desired.Strategy;
import io.hamstring.operator.telemetry.StageRollout;
import java.util.Optional;

/**
 * The desired state of a stage, which the applier writes to Kubernetes and the status reports.
 *
 * @param message why the stage is in this phase, and what a user can do; may be empty
 * @param rollout the phase that the stage would have if it were not stopped or removed
 * @param version the version to apply to the Deployment
 * @param mayRunOldTemplate whether the Deployment starts and scales with its existing pod template
 *     if Kubernetes rejects this version's template
 * @param predecessorReplicas the replica count of the stage that this one replaces after a rename
 */
public record StagePlan(
    StagePhase phase,
    String message,
    StagePhase rollout,
    String version,
    Replicas replicas,
    Strategy strategy,
    boolean mayRunOldTemplate,
    int predecessorReplicas,
    RolloutHistory history,
    RolloutState forWorkers,
    StageRollout progress) {

  /**
   * The version that the stage should run: the spec's version, or a {@linkplain FailedSpec renewal}
   * that must be rolled out first. While this version is queued or rolled back, the Deployment has
   * a different one.
   */
  public String wantedVersion() {
    return history.trial() == null ? version : history.trial().version();
  }

  /** Whether the Deployment is paused. */
  public boolean isHalted() {
    return phase == StagePhase.ROLLOUT_HALTED;
  }

  /**
   * Whether the rollout state allows scaling the stage to zero. That is the case if the stage
   * already sleeps, or if it runs a single version that has been ready and has not failed.
   */
  public boolean allowsSleep() {
    return switch (phase) {
      case SLEEPING -> true;
      case RUNNING -> history.state() == VersionState.PROVEN;
      case ON_TRIAL -> history.trial().hasStarted();
      default -> false;
    };
  }

  /** Returns this plan without workers. The trial and the rollback target are preserved. */
  StagePlan asleep(Replicas none) {
    return new StagePlan(
        StagePhase.SLEEPING,
        "",
        rollout,
        version,
        none,
        strategy,
        mayRunOldTemplate,
        0,
        history,
        forWorkers,
        StageRollout.NONE);
  }

  /**
   * Returns the reason why a rewind or a replay of dead letters must wait for the rollout; empty if
   * it can proceed.
   */
  public Optional<String> unfinishedRollout() {
    return switch (rollout) {
      case QUEUED, ROLLING_OUT, ROLLOUT_HALTED -> Optional.of("the rollout is in progress");
      case ROLLOUT_FAILED -> Optional.of("the rollout has failed");
      case RUNNING,
          ON_TRIAL,
          SLEEPING,
          STOPPED_FOR_REPLAY,
          WAITING_FOR_OFFSETS,
          SUSPENDED,
          DRAINING ->
          Optional.empty();
    };
  }

  /**
   * Returns the warning that the proven version produces no output, if this plan is the first to
   * detect that.
   *
   * @param stored the history that this plan replaces
   */
  public Optional<String> warningAfter(RolloutHistory stored) {
    return history.outputs() == OutputHistory.MISSING && stored.outputs() != OutputHistory.MISSING
        ? Optional.of(RolloutMessages.withoutOutput(history.proven()))
        : Optional.empty();
  }

  /** Whether both plans lead to the same Kubernetes objects. */
  public boolean hasSameEffectAs(StagePlan other) {
    return isHalted() == other.isHalted()
        && version.equals(other.version)
        && replicas.equals(other.replicas)
        && strategy == other.strategy
        && mayRunOldTemplate == other.mayRunOldTemplate
        && predecessorReplicas == other.predecessorReplicas
        && history.equals(other.history)
        && forWorkers.equals(other.forWorkers);
  }
}
