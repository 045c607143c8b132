package io.hamstring.operator.desired;

/** What a stage is doing. The stage's plan determines the phase, and its conditions report it. */
public enum StagePhase {
  /** The stage's workers run the version in the spec. */
  RUNNING,
  /** The rollout is waiting for the rollouts of other stages to finish. */
  QUEUED,
  /** Kubernetes is replacing the stage's pods. */
  ROLLING_OUT,
  /** All workers run the spec's version, but that version has not passed its canary trial yet. */
  ON_TRIAL,
  /**
   * The rollout is paused because a new worker is ready but is not processing records. This applies
   * only to a worker that runs no canary trial, because it cannot read its rollout ConfigMap.
   */
  ROLLOUT_HALTED,
  /** The new version does not work, or the cluster has no capacity for it. */
  ROLLOUT_FAILED,
  /** The workers are stopped, so that the operator can move their offsets. */
  STOPPED_FOR_REPLAY,

  /** No worker starts, because the stage's offsets have expired or may have expired. */
  WAITING_FOR_OFFSETS,
  SUSPENDED,
  /**
   * The stage has no workers until records arrive. In the conditions, this phase also covers waking
   * up.
   */
  SLEEPING,
  /** The stage was removed from the spec, and runs until it has no lag. */
  DRAINING
}
