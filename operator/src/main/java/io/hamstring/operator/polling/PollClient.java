package io.hamstring.operator.polling;

import io.hamstring.operator.kafka.AdminErrorClassifier;
import io.hamstring.operator.kafka.KafkaCluster;
import io.hamstring.operator.kafka.ResponseSizeGuard;
import io.hamstring.operator.kafka.StaleBrokerGuard;
import io.hamstring.operator.telemetry.ClusterConnectivity;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.KafkaException;

/** The Kafka client for the polls with one set of credentials. Thread-safe. */
final class PollClient implements SilenceWatch.Client {

  private final KafkaCluster cluster;
  private final Executor threads;
  private final ResponseSizeGuard sizeGuard = new ResponseSizeGuard();
  private final StaleBrokerGuard staleGuard = new StaleBrokerGuard();
  private final PollTimeout timeout = new PollTimeout();
  private Admin admin;
  private boolean isClosed;

  PollClient(KafkaCluster cluster, Executor threads) {
    this.cluster = cluster;
    this.threads = threads;
  }

  /** Creates the client if there is none. That can block on DNS or on a token endpoint. */
  CompletableFuture<ClusterConnectivity> open() {
    return admin() == null
        ? CompletableFuture.supplyAsync(this::create, threads)
        : CompletableFuture.completedFuture(ClusterConnectivity.REACHABLE);
  }

  private ClusterConnectivity create() {
    try {
      var created = cluster.createClient("hamstring-operator", sizeGuard, staleGuard, timeout());
      if (!keep(created)) {
        created.close(Duration.ZERO);
      }
      return ClusterConnectivity.REACHABLE;
    } catch (KafkaException refused) {
      return AdminErrorClassifier.connectivityWithoutClient(refused);
    }
  }

  private synchronized boolean keep(Admin created) {
    admin = created;
    return !isClosed;
  }

  /** The admin client, or null until {@link #open} has created it. */
  synchronized Admin admin() {
    return admin;
  }

  synchronized Duration timeout() {
    return timeout.get();
  }

  /**
   * Returns a watch that ends the running poll early if no broker responds. The watch is started
   * only if the request timeout has grown. With the default timeout, the poll itself detects an
   * outage soon enough.
   */
  SilenceWatch watchPoll() {
    var afterInterval =
        CompletableFuture.delayedExecutor(
            SilenceWatch.INTERVAL.toMillis(), TimeUnit.MILLISECONDS, threads);
    var watch = new SilenceWatch(this, afterInterval);
    if (timeout().compareTo(KafkaCluster.CALL_TIMEOUT) > 0) {
      watch.start();
    }
    return watch;
  }

  @Override
  public long responses() {
    return staleGuard.responses();
  }

  @Override
  public void probe() {
    admin().describeCluster();
  }

  /** Closes the admin client. The next poll gets a new one. */
  @Override
  public synchronized void abandon() {
    closeAdmin();
    admin = null;
  }

  /** A client's timeouts are fixed, so the next poll gets a new client if they have to change. */
  synchronized void pollEnded(Duration duration, boolean isReachable) {
    if (timeout.pollEnded(duration, isReachable, staleGuard.takeSlowestResponse())) {
      abandon();
    }
  }

  StaleBrokerGuard staleGuard() {
    return staleGuard;
  }

  /** Why the size guard refused a response since the last call, if it did. */
  Optional<ClusterConnectivity> takeRefusal() {
    return sizeGuard.takeRefusal();
  }

  synchronized boolean isClosed() {
    return isClosed;
  }

  /** Closes the client without blocking. The requests of a poll in progress fail. */
  synchronized void close() {
    isClosed = true;
    closeAdmin();
  }

  private void closeAdmin() {
    var closing = admin;
    if (closing != null) {
      threads.execute(() -> closing.close(Duration.ZERO));
    }
  }
}
