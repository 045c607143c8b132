package io.hamstring.operator.autoscaler;

/** Whether a stage needs a worker for another reason than its offsets. */
public enum WorkerNeed {
  NONE,
  /** Kafka is unreachable, or the spec cannot be applied. A new worker would not help. */
  KEEP,
  /** It has another problem, a replay, a drain or an unfinished rollout. */
  START
}
