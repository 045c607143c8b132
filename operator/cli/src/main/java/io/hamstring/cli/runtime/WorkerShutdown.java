package io.hamstring.cli.runtime;

import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.hamstring.api.v1alpha1.HamstringPipeline;
import io.hamstring.cli.userkafka.UserKafka;
import io.hamstring.cli.watch.ApiRetries;
import java.io.IOException;
import java.time.Duration;

/**
 * Stops the workers gracefully at the end of a run on the user's Kafka. Killed workers would leave
 * members in the groups, and open transactions that block the user's consumers. Thread-safe.
 */
final class WorkerShutdown {

  /**
   * How long to wait for the workers to stop. This is longer than the termination grace period of
   * their pods.
   */
  private static final Duration TIMEOUT = Duration.ofSeconds(75);

  private static final Duration POLL_INTERVAL = Duration.ofMillis(100);

  private final LocalCluster cluster;
  private final PipelineFile file;
  private final UserKafka kafka;
  private boolean hasRun;

  WorkerShutdown(LocalCluster cluster, PipelineFile file, UserKafka kafka) {
    this.cluster = cluster;
    this.file = file;
    this.kafka = kafka;
  }

  /** Suspends the pipeline and waits until its pods are gone. A second call does nothing. */
  synchronized void run() throws IOException, InterruptedException {
    if (hasRun) {
      return;
    }
    hasRun = true;
    var pipeline =
        cluster
            .client()
            .resources(HamstringPipeline.class)
            .inNamespace(file.namespace())
            .withName(file.name());
    ApiRetries.call(
        () ->
            pipeline.patch(
                PatchContext.of(PatchType.JSON_MERGE), "{\"spec\": {\"suspend\": true}}"));
    long deadline = System.nanoTime() + TIMEOUT.toNanos();
    while (!cluster.kubelet().pods().isEmpty()) {
      if (System.nanoTime() - deadline > 0) {
        throw new IOException(
            "the workers did not stop within %d s and will be killed"
                .formatted(TIMEOUT.toSeconds()));
      }
      Thread.sleep(POLL_INTERVAL.toMillis());
    }
    kafka.rememberOffsets();
  }
}
