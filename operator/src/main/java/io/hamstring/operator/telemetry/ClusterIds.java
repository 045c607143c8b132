package io.hamstring.operator.telemetry;

import io.hamstring.operator.spec.Pipeline;
import java.time.Duration;
import java.util.Optional;

/**
 * Identifies the Kafka cluster behind a pipeline's bootstrap servers. No method blocks on Kafka.
 */
public interface ClusterIds {

  /** The cluster ID of a polled pipeline; empty until its cluster has responded. */
  Optional<String> ofRunning(PipelineKey pipeline);

  /**
   * The latest lookup result for a spec that is not applied yet. Repeat the call until the result
   * has an ID.
   */
  Answer ask(Pipeline pipeline);

  /** Discards the lookup result for this pipeline. */
  void forget(PipelineKey pipeline);

  /**
   * The result of a cluster ID lookup.
   *
   * @param id null if it is unknown
   * @param knownFor how long the ID has been known
   * @param unknownReason why it is unknown, or null
   */
  record Answer(String id, Duration knownFor, String unknownReason) {

    public static Answer unknown(String reason) {
      return new Answer(null, Duration.ZERO, reason);
    }
  }
}
