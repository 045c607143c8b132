package io.hamstring.kafka.tables;

import io.hamstring.kafka.admin.AdminClients;
import io.hamstring.kafka.admin.CurrentBrokers;
import io.hamstring.kafka.admin.KafkaOffsetReader;
import io.hamstring.kafka.common.KafkaErrorClassifier;
import io.hamstring.recovery.client.TableClient.ByTopic;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import java.util.function.Supplier;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AdminClientConfig;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.Node;

/**
 * The admin client for all lookup tables and feeders of a worker. It is created on first use and
 * replaced after failures. A call whose client another thread replaces is repeated. Thread-safe.
 */
final class SharedAdminClient {

  /**
   * A failure replaces a client of this age, because a new client reloads the credentials and can
   * choose another broker. A younger one is kept, so that one missing topic does not cause a login
   * at every retry.
   */
  private static final Duration MIN_AGE = Duration.ofSeconds(5);

  private final Supplier<Map<String, Object>> settings;
  private final AdminTimeouts timeouts;
  private final AtomicReference<Session> current = new AtomicReference<>();

  /** The bootstrap servers of the next client; empty for the configured ones. */
  private volatile List<Node> bootstrap = List.of();

  private volatile boolean isClosed;

  /** One admin client, from its creation until {@code closed} completes. */
  record Session(
      Admin admin, long createdAt, boolean hasExtendedTimeout, CompletableFuture<Void> closed) {

    /** Waits until one of the futures is done, or the client is closed. */
    void awaitAny(CompletableFuture<?>... futures) {
      KafkaOffsetReader.await(anyEnded(futures));
    }

    /** Like {@link #awaitAny}, but returns false after {@code limit}. */
    boolean endsWithin(Duration limit, CompletableFuture<?>... futures) {
      return KafkaOffsetReader.await(
          anyEnded(futures).completeOnTimeout(false, limit.toNanos(), TimeUnit.NANOSECONDS));
    }

    private CompletableFuture<Boolean> anyEnded(CompletableFuture<?>... futures) {
      var all = new ArrayList<>(List.of(futures));
      all.add(closed);
      return CompletableFuture.anyOf(all.toArray(CompletableFuture[]::new)).handle((_, _) -> true);
    }
  }

  SharedAdminClient(Supplier<Map<String, Object>> settings, AdminTimeouts timeouts) {
    this.settings = settings;
    this.timeouts = timeouts;
  }

  /**
   * Runs a call. Its result throws the client's exception for a topic that has failed.
   *
   * @param call waits until the response for each topic is done, or the client is closed
   */
  <T> ByTopic<T> call(Function<Session, Map<String, CompletableFuture<T>>> call) {
    try {
      while (true) {
        var session = connected();
        long sentAt = System.nanoTime();
        var responses = call.apply(session);
        var failures = failuresOf(responses);
        if (failures.isEmpty() || current.get() == session) {
          replaceIfNeeded(session, failures, sentAt);
          return topic -> KafkaOffsetReader.await(responses.get(topic));
        }
      }
    } catch (RuntimeException failure) {
      replace(List.of());
      return _ -> {
        throw failure;
      };
    }
  }

  private static <T> List<Throwable> failuresOf(Map<String, CompletableFuture<T>> responses) {
    var failures = new ArrayList<Throwable>();
    for (var response : responses.values()) {
      if (!response.isDone()) {
        response.completeExceptionally(closedClient());
      }
      try {
        KafkaOffsetReader.await(response);
      } catch (KafkaException failure) {
        failures.add(failure);
      }
    }
    return failures;
  }

  private void replaceIfNeeded(Session session, List<Throwable> failures, long sentAt) {
    long now = System.nanoTime();
    boolean hasTimedOut = failures.stream().anyMatch(KafkaErrorClassifier::isTimeout);
    if (hasTimedOut) {
      timeouts.timedOut(now);
    } else {
      timeouts.answered(sentAt, now);
    }
    boolean isSuspect = !failures.isEmpty() && now - session.createdAt >= MIN_AGE.toNanos();
    if (current.get() == session
        && (hasTimedOut || isSuspect || session.hasExtendedTimeout != timeouts.isExtended())) {
      replace(List.of());
    }
  }

  private Session connected() {
    while (!isClosed) {
      var session = current.get();
      if (session != null) {
        return session;
      }
      var created = newSession();
      if (!current.compareAndSet(null, created)) {
        AdminClients.close(created.admin);
      }
    }
    throw closedClient();
  }

  private static KafkaException closedClient() {
    return new KafkaException("the admin client was closed");
  }

  private Session newSession() {
    var brokers = bootstrap;
    var own =
        brokers.isEmpty() ? settings.get() : CurrentBrokers.withBootstrap(settings.get(), brokers);
    boolean isExtended = timeouts.isExtended();
    if (isExtended) {
      int millis = (int) AdminTimeouts.EXTENDED.toMillis();
      own.put(AdminClientConfig.REQUEST_TIMEOUT_MS_CONFIG, millis);
      own.put(AdminClientConfig.DEFAULT_API_TIMEOUT_MS_CONFIG, 2 * millis);
    }
    return new Session(Admin.create(own), System.nanoTime(), isExtended, new CompletableFuture<>());
  }

  /**
   * Closes the client, so that the next call creates a new one.
   *
   * @param brokers the new client's bootstrap servers; empty for the configured ones
   */
  void replace(List<Node> brokers) {
    bootstrap = brokers;
    var session = current.getAndSet(null);
    if (session != null) {
      session.closed.complete(null);
      AdminClients.close(session.admin);
    }
  }

  void close() {
    isClosed = true;
    replace(List.of());
  }
}
