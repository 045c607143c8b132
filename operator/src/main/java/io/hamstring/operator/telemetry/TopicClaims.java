package io.hamstring.operator.telemetry;

/**
 * Checks whether another pipeline uses a topic as an intermediate topic. It makes no blocking
 * remote calls.
 */
@FunctionalInterface
public interface TopicClaims {

  /** Whether another pipeline has claimed a topic. */
  enum Claim {
    NONE,
    UNKNOWN,
    CLAIMED
  }

  /**
   * Looks up the other pipelines' claim on a topic. {@code clusterId} is null if the Kafka
   * cluster's ID is unknown.
   */
  Claim ofOthers(PipelineKey asking, String topic, String clusterId);
}
