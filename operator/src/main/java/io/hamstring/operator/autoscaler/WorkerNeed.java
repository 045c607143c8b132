package io.hamstring.operator.autoscaler;

/** Whether a stage requires a worker for a reason other than its offsets. */
public enum WorkerNeed {
  NONE,
  /**
   * The stage keeps its workers but starts none, because Kafka is unreachable or the spec cannot be
   * applied.
   */
  KEEP,
  /**
   * The stage requires a worker because of any other problem, a replay, a drain or an unfinished
   * rollout.
   */
  START
}
