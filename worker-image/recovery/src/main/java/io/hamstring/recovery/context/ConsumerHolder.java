package io.hamstring.recovery.context;

import io.hamstring.contract.names.Incarnation;
import io.hamstring.recovery.client.ClientFactory;
import io.hamstring.recovery.client.ConsumerClient;
import io.hamstring.recovery.client.KafkaCallException;
import io.hamstring.recovery.client.RebalanceListener;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Consumer;

/** Owns the worker's consumer, and knows its client IDs. Used by the loop thread only. */
public final class ConsumerHolder {

  private static final Duration CLOSE_TIMEOUT = Duration.ofSeconds(5);

  /**
   * How often a standby sends a request to keep its connections open. The interval is well below
   * the 9 minutes after which Kafka clients close idle connections. The request also detects
   * outages.
   */
  private static final Duration KEEP_ALIVE_INTERVAL = Duration.ofSeconds(60);

  private static final Duration KEEP_ALIVE_TIMEOUT = Duration.ofSeconds(5);

  private final ClientFactory clients;
  private final LoopContext context;
  private final RecoveryTracker recoveryTracker;
  private Incarnation incarnation;
  private ConsumerClient consumer;

  /** The consumer of a standby, which has not joined the group. */
  private ConsumerClient preparedConsumer;

  private boolean closingConsumer;
  private long nextKeepAliveAt;

  public ConsumerHolder(
      ClientFactory clients,
      Incarnation incarnation,
      LoopContext context,
      RecoveryTracker recoveryTracker) {
    this.clients = clients;
    this.incarnation = incarnation;
    this.context = context;
    this.recoveryTracker = recoveryTracker;
  }

  public void renewIncarnation() {
    incarnation = clients.renewIncarnation().orElse(incarnation);
  }

  public void prepareConsumer() {
    preparedConsumer = clients.prepareConsumer();
  }

  public void offerAllAssignors() {
    clients.offerAllAssignors();
  }

  /** The worker's current client IDs. */
  public Incarnation incarnation() {
    return incarnation;
  }

  public Optional<ConsumerClient> consumer() {
    return Optional.ofNullable(consumer);
  }

  /** Calls the consumer, if there is one. A failure starts a recovery. */
  public void useConsumer(Consumer<ConsumerClient> action) {
    try {
      consumer().ifPresent(action);
    } catch (KafkaCallException failed) {
      recoveryTracker.fail(failed);
    }
  }

  /** Whether the worker itself is closing the consumer. */
  public boolean isClosingConsumer() {
    return closingConsumer;
  }

  public void openConsumer(RebalanceListener listener) {
    if (preparedConsumer == null) {
      consumer = clients.openConsumer(listener);
    } else {
      preparedConsumer.subscribe(listener);
      consumer = preparedConsumer;
      preparedConsumer = null;
    }
  }

  public void closeConsumer() {
    closingConsumer = true;
    if (consumer != null) {
      consumer.close(CLOSE_TIMEOUT);
    }
    if (preparedConsumer != null) {
      preparedConsumer.close(CLOSE_TIMEOUT);
    }
    consumer = null;
    preparedConsumer = null;
    closingConsumer = false;
  }

  public void keepConnectionsOpen() {
    var now = context.nanos();
    boolean isStandby =
        recoveryTracker.isStable() && recoveryTracker.openClients().preparedConsumer();
    if (isStandby && now - nextKeepAliveAt < 0) {
      return;
    }
    nextKeepAliveAt = now + KEEP_ALIVE_INTERVAL.toNanos();
    if (isStandby) {
      try {
        preparedConsumer.keepConnectionsOpen(KEEP_ALIVE_TIMEOUT);
      } catch (KafkaCallException failed) {
        recoveryTracker.fail(failed);
      }
    }
  }
}
