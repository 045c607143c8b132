package io.hamstring.operator.autoscaler;

/** Whether a stage needs a worker for another reason than its offsets. */
public enum WorkerNeed {
  NONE,
  /**
   * The stage keeps its workers but starts none, because Kafka is unreachable or the spec cannot be
   * applied.
   */
  KEEP,
  /** The stage needs a worker for another problem, a replay, a drain or an unfinished rollout. */
  START
}
