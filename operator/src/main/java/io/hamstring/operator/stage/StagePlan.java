package io.hamstring.operator.stage;

import io.hamstring.contract.report.RolloutState;
import java.util.Optional;
import java.util.OptionalInt;

/**
 * What a stage should be now. The applier writes it, and the status prints it.
 *
 * @param message why it is in this phase, and what a user can do; may be empty
 * @param rollout the phase that it would have if nothing else had stopped or removed it
 * @param version the one that its Deployment gets
 * @param predecessorReplicas for the stage that it replaces under another name
 */
public record StagePlan(
    StagePhase phase,
    String message,
    StagePhase rollout,
    String version,
    Replicas replicas,
    Strategy strategy,
    int predecessorReplicas,
    StageMemory memory,
    RolloutState forWorkers) {

  /** How Kubernetes replaces pods. */
  public enum Strategy {
    /** A new pod must be ready before an old one ends. */
    START_FIRST,
    /** All new pods start at once, and each replaces an old one when it is ready. */
    START_ALL,
    /** One old pod ends first, because there is no room for both. */
    STOP_FIRST,
    /** All old pods end at once, because they do not work. */
    REPLACE_ALL,
    /** No new pod starts until all old ones are gone, because both would process each record. */
    RECREATE
  }

  /**
   * @param isOwn whether the operator sets the number; else it only keeps or restores it
   * @param beforeStop the number to restore, which an autoscaler cannot know afterwards
   */
  public record Replicas(int count, boolean isOwn, OptionalInt beforeStop) {}

  /** Whether the Deployment is paused. */
  public boolean isHalted() {
    return phase == StagePhase.ROLLOUT_HALTED;
  }

  /** Why a rewind or a replay of dead letters has to wait; empty if it need not. */
  public Optional<String> unfinishedRollout() {
    return switch (rollout) {
      case QUEUED, ROLLING_OUT, ROLLOUT_HALTED -> Optional.of("the rollout is in progress");
      case ROLLOUT_FAILED -> Optional.of("the rollout has failed");
      case RUNNING, ON_TRIAL, STOPPED_FOR_REPLAY, SUSPENDED, DRAINING -> Optional.empty();
    };
  }

  /** Whether both plans lead to the same Kubernetes objects. */
  public boolean hasSameEffectAs(StagePlan other) {
    return isHalted() == other.isHalted()
        && version.equals(other.version)
        && replicas.equals(other.replicas)
        && strategy == other.strategy
        && predecessorReplicas == other.predecessorReplicas
        && memory.equals(other.memory)
        && forWorkers.equals(other.forWorkers);
  }
}
