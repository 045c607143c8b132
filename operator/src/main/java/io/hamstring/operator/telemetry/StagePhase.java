package io.hamstring.operator.telemetry;

/** What a stage is doing. The stage's plan determines the phase, and its conditions report it. */
public enum StagePhase {
  /** The stage's workers run the version in the spec. */
  RUNNING,
  /** The rollout is waiting for the rollouts of other stages to finish. */
  QUEUED,
  /** Kubernetes is replacing the stage's pods. */
  ROLLING_OUT,
  /** All workers have the version of the spec, but no records have proven it yet. */
  ON_TRIAL,
  /** A new worker that does not run its own trial is ready, but is not processing records. */
  ROLLOUT_HALTED,
  /** The new version does not work, or the cluster has no capacity for it. */
  ROLLOUT_FAILED,
  /** The workers are stopped, so that the operator can move their offsets. */
  STOPPED_FOR_REPLAY,
  SUSPENDED,
  /**
   * The stage has no workers until records arrive. In the conditions, this phase also covers waking
   * up.
   */
  SLEEPING,
  /** The stage was removed from the spec, and runs until it has no lag. */
  DRAINING
}
