package io.hamstring.operator.kafka.internals;

import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.kafka.common.Node;

/** Controls which brokers one admin client uses, and records which have responded. Thread-safe. */
public final class BrokerRouting {

  private final Set<Integer> responders = ConcurrentHashMap.newKeySet();
  private final Set<Integer> excluded = ConcurrentHashMap.newKeySet();
  private final AtomicLong slowestResponseMillis = new AtomicLong();
  private final AtomicLong responses = new AtomicLong();
  private volatile Node lookupBroker;

  /**
   * Sends the requests that any broker can answer, such as lookups of leaders and coordinators, to
   * this broker. With null, the client chooses.
   */
  public void lookUpAt(Node broker) {
    lookupBroker = broker;
  }

  /** The IDs of the brokers that have responded. The client adds to this set. */
  public Set<Integer> responders() {
    return responders;
  }

  /** The IDs of the brokers that the client treats as down. The caller changes this set. */
  public Set<Integer> excluded() {
    return excluded;
  }

  public Optional<Node> lookupBroker() {
    return Optional.ofNullable(lookupBroker);
  }

  /**
   * The longest time that a broker took for its first response on a new connection, since the last
   * call of this method. The time for TLS and authentication is not included.
   */
  public Duration takeSlowestResponse() {
    return Duration.ofMillis(slowestResponseMillis.getAndSet(0));
  }

  /** The number of responses so far, including those of bootstrap servers. */
  public long responses() {
    return responses.get();
  }

  void onFirstResponse(long millis) {
    slowestResponseMillis.accumulateAndGet(millis, Math::max);
  }

  /**
   * Records a response. Bootstrap connections, which have negative IDs, are not added to {@link
   * #responders}, because they only supply the first broker list.
   */
  void onResponse(String connectionId) {
    responses.incrementAndGet();
    int id = Integer.parseInt(connectionId);
    if (id >= 0) {
      responders.add(id);
    }
  }
}
