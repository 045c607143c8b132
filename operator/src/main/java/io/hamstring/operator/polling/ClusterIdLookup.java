package io.hamstring.operator.polling;

import io.hamstring.operator.kafka.AdminErrorClassifier;
import io.hamstring.operator.kafka.KafkaCluster;
import io.hamstring.operator.kafka.PartialResults;
import io.hamstring.operator.kafka.ResponseSizeGuard;
import io.hamstring.operator.kafka.StaleBrokerGuard;
import io.hamstring.operator.spec.Pipeline;
import io.hamstring.operator.telemetry.ClusterConnectivity;
import io.hamstring.operator.telemetry.ClusterIds;
import io.hamstring.operator.telemetry.PipelineKey;
import io.hamstring.operator.telemetry.TelemetryStore;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import org.apache.kafka.common.KafkaException;

/** Asks Kafka clusters for their IDs. Each request has a thread and a client of its own. */
public final class ClusterIdLookup implements ClusterIds {

  /** The minimum interval between requests for the same pipeline. */
  private static final Duration PAUSE = Duration.ofSeconds(5);

  /**
   * The maximum number of calls with the same client. A call that timed out is retried with the
   * same client, because a slow authentication continues after the timeout.
   */
  private static final int CALLS_PER_CLIENT = 3;

  private final TelemetryStore polled;
  private final ConcurrentMap<PipelineKey, Lookup> lookups = new ConcurrentHashMap<>();

  /** Creates a lookup that takes the cluster IDs of running pipelines from their polls. */
  public ClusterIdLookup(TelemetryStore polled) {
    this.polled = polled;
  }

  @Override
  public Optional<String> ofRunning(PipelineKey pipeline) {
    return polled.clusterIdOf(pipeline);
  }

  @Override
  public Answer ask(Pipeline pipeline) {
    var cluster = KafkaCluster.of(pipeline);
    return lookups
        .compute(
            PipelineKey.of(pipeline),
            (_, known) ->
                known != null && known.cluster.equals(cluster) ? known : new Lookup(cluster))
        .ask();
  }

  @Override
  public void forget(PipelineKey pipeline) {
    lookups.remove(pipeline);
  }

  /**
   * The cluster ID requests to one cluster. A known ID is kept until the cluster returns a
   * different one.
   */
  private static final class Lookup {

    private final KafkaCluster cluster;
    private volatile Duration timeout = KafkaCluster.CALL_TIMEOUT;
    private boolean isRunning;
    private long nextRequestAt = System.nanoTime();
    private String id;
    private long knownSince;
    private String failure = "it has not responded yet";

    Lookup(KafkaCluster cluster) {
      this.cluster = cluster;
    }

    synchronized Answer ask() {
      long now = System.nanoTime();
      if (!isRunning && now - nextRequestAt >= 0) {
        isRunning = true;
        Thread.ofPlatform().daemon().name("cluster ID " + cluster).start(this::request);
      }
      return id == null
          ? Answer.unknown(failure)
          : new Answer(id, Duration.ofNanos(now - knownSince), null);
    }

    private void request() {
      try {
        var guard = new ResponseSizeGuard();
        var admin =
            cluster.createClient(
                "hamstring-operator-cluster-id", guard, new StaleBrokerGuard(), timeout);
        var isAnswered = false;
        for (int call = 0; call < CALLS_PER_CLIENT && !isAnswered; call++) {
          var answer =
              PartialResults.awaitAll(List.of(cluster), _ -> admin.describeCluster().clusterId());
          answer.of(cluster).ifPresent(this::onId);
          answer
              .failureOf(cluster)
              .map(AdminErrorClassifier::connectivityAfter)
              .map(failed -> guard.takeRefusal().orElse(failed))
              .ifPresent(this::onFailure);
          isAnswered = answer.failureOf(cluster).filter(AdminErrorClassifier::isTimeout).isEmpty();
        }
        admin.close(Duration.ZERO);
        if (!isAnswered) {
          timeout = Collections.min(List.of(timeout.multipliedBy(2), KafkaCluster.SLOW_FIRST_CALL));
        }
      } catch (KafkaException refused) {
        onFailure(AdminErrorClassifier.connectivityWithoutClient(refused));
      } finally {
        onEnd();
      }
    }

    private synchronized void onId(String answered) {
      if (!answered.equals(id)) {
        id = answered;
        knownSince = System.nanoTime();
      }
    }

    private synchronized void onFailure(ClusterConnectivity connectivity) {
      failure = connectivity.detail();
    }

    private synchronized void onEnd() {
      isRunning = false;
      nextRequestAt = System.nanoTime() + PAUSE.toNanos();
    }
  }
}
