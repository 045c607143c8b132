package io.hamstring.operator.stage;

import io.hamstring.contract.report.RolloutState;
import io.hamstring.operator.desired.Replicas;
import io.hamstring.operator.desired.Strategy;
import io.hamstring.operator.telemetry.StagePhase;
import io.hamstring.operator.telemetry.StageRollout;
import java.util.Optional;

/**
 * What a stage should be now. The applier writes it, and the status prints it.
 *
 * @param message why it is in this phase, and what a user can do; may be empty
 * @param rollout the phase that it would have if nothing else had stopped or removed it
 * @param version the one that its Deployment gets
 * @param mayRunOldTemplate whether the Deployment starts and scales with the template that it has,
 *     if Kubernetes refuses that of this version
 * @param predecessorReplicas for the stage that it replaces under another name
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
   * The version of the spec, or the {@linkplain FailedSpec renewal} that precedes it. While it is
   * queued or rolled back, the Deployment has another one.
   */
  public String wantedVersion() {
    return history.trial() == null ? version : history.trial().version();
  }

  /** Whether the Deployment is paused. */
  public boolean isHalted() {
    return phase == StagePhase.ROLLOUT_HALTED;
  }

  /** Whether the stage sleeps, or has only one version, which has been ready and has not failed. */
  public boolean allowsSleep() {
    return switch (phase) {
      case SLEEPING -> true;
      case RUNNING -> history.state() == VersionState.PROVEN;
      case ON_TRIAL -> history.trial().hasStarted();
      default -> false;
    };
  }

  /** The same without workers. The trial and the fallback stay. */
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

  /** Why a rewind or a replay of dead letters has to wait; empty if it need not. */
  public Optional<String> unfinishedRollout() {
    return switch (rollout) {
      case QUEUED, ROLLING_OUT, ROLLOUT_HALTED -> Optional.of("the rollout is in progress");
      case ROLLOUT_FAILED -> Optional.of("the rollout has failed");
      case RUNNING, ON_TRIAL, SLEEPING, STOPPED_FOR_REPLAY, SUSPENDED, DRAINING -> Optional.empty();
    };
  }

  /** The warning that is due if this plan replaces the stored history; empty if none is. */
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
