package io.hamstring.operator.telemetry;

/** What a stage is doing. Its plan decides that, and its conditions print it. */
public enum StagePhase {
  /** Its workers have the version of the spec. */
  RUNNING,
  /** Its rollout waits until those of other stages have ended. */
  QUEUED,
  /** Kubernetes replaces its pods. */
  ROLLING_OUT,
  /** All workers have the version of the spec, but no records have proven it yet. */
  ON_TRIAL,
  /** A new worker that runs no trial of its own is ready, but does not process records. */
  ROLLOUT_HALTED,
  /** The new version does not work, or there is no room for it. */
  ROLLOUT_FAILED,
  /** The workers are stopped, so that the operator can move their offsets. */
  STOPPED_FOR_REPLAY,
  SUSPENDED,
  /** It has no workers until records arrive. For its conditions, that includes the time to wake. */
  SLEEPING,
  /** It was removed from the spec, and runs until no record waits for it. */
  DRAINING
}
