package io.hamstring.operator.autoscaler;

/** Whether a stage needs a worker for another reason than its offsets. */
public enum WorkerNeed {
  NONE,
  /** It has a problem. That keeps it awake, but a new worker would not help. */
  KEEP,
  /** It has a replay, a drain or an unfinished rollout. */
  START
}
