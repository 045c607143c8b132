package io.hamstring.operator.kafka.internals;

import io.hamstring.contract.settings.ConnectTimeouts;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.clients.admin.AdminClientConfig;
import org.apache.kafka.common.memory.MemoryPool;
import org.apache.kafka.common.metrics.Metrics;
import org.apache.kafka.common.network.ChannelBuilder;
import org.apache.kafka.common.network.ChannelState;
import org.apache.kafka.common.network.NetworkReceive;
import org.apache.kafka.common.network.Selector;
import org.apache.kafka.common.utils.Time;
import org.apache.kafka.common.utils.internals.LogContext;

/**
 * A selector that aborts a TCP connection attempt after a short timeout, as defined by {@link
 * ConnectTimeouts}. Kafka's own connection timeouts cannot be used, because they also limit the TLS
 * handshake and authentication, which may take much longer. This selector also applies the {@link
 * BrokerRouting}.
 */
final class ImpatientSelector extends Selector {
  private final Map<String, Long> deadlines = new HashMap<>();

  /**
   * The connect timeout in milliseconds for the next attempt, for brokers whose last attempt timed
   * out.
   */
  private final Map<String, Long> limits = new HashMap<>();

  /** The new connections that are not ready for requests yet. */
  private final Set<String> opening = new HashSet<>();

  /**
   * The time in milliseconds at which each new connection became ready. An entry is removed when
   * the first response arrives.
   */
  private final Map<String, Long> readyAt = new HashMap<>();

  private final BrokerRouting routing;

  ImpatientSelector(
      AdminClientConfig config,
      ChannelBuilder channels,
      MemoryPool memory,
      BrokerRouting routing,
      LogContext log) {
    super(
        NetworkReceive.UNLIMITED,
        config.getLong("connections.max.idle.ms"),
        new Metrics(),
        Time.SYSTEM,
        "admin-client",
        Map.of(),
        false,
        false,
        channels,
        memory,
        log);
    this.routing = routing;
  }

  @Override
  public void connect(String id, InetSocketAddress address, int sendBuffer, int receiveBuffer)
      throws IOException {
    if (routing.excluded().contains(Integer.parseInt(id))) {
      throw new IOException("broker " + id + " is cut off from the controller");
    }
    super.connect(id, address, sendBuffer, receiveBuffer);
    deadlines.put(id, Time.SYSTEM.hiResClockMs() + limit(id));
    readyAt.remove(id);
    opening.add(id);
  }

  @Override
  public void poll(long timeout) throws IOException {
    // Read the clock before polling, so that a pause of this process does not count against a
    // broker.
    long now = Time.SYSTEM.hiResClockMs();
    super.poll(
        deadlines.values().stream().map(end -> Math.max(0, end - now)).reduce(timeout, Math::min));
    completedReceives().forEach(response -> onResponse(response.source()));
    noteReadyConnections();
    routing.excluded().stream()
        .map(String::valueOf)
        .filter(id -> channel(id) != null)
        .forEach(this::drop);
    for (var id : List.copyOf(deadlines.keySet())) {
      var channel = channel(id);
      if (channel == null || channel.isConnected()) {
        deadlines.remove(id);
        limits.remove(id);
      } else if (now >= deadlines.get(id)) {
        deadlines.remove(id);
        limits.put(id, Math.min(2 * limit(id), ConnectTimeouts.MAX_MILLIS));
        drop(id);
      }
    }
  }

  private void onResponse(String id) {
    routing.onResponse(id);
    var since = readyAt.remove(id);
    if (since != null) {
      routing.onFirstResponse(Time.SYSTEM.hiResClockMs() - since);
    }
  }

  /**
   * Records when new connections become ready. The client then immediately requests the API
   * versions, so the time until the first response shows the broker's speed.
   */
  private void noteReadyConnections() {
    opening.removeIf(id -> channel(id) == null);
    for (var id : List.copyOf(opening)) {
      if (channel(id).isConnected() && channel(id).ready()) {
        opening.remove(id);
        readyAt.put(id, Time.SYSTEM.hiResClockMs());
      }
    }
  }

  private void drop(String id) {
    close(id);
    disconnected().put(id, ChannelState.NOT_CONNECTED);
  }

  private long limit(String id) {
    return limits.getOrDefault(id, ConnectTimeouts.FIRST_MILLIS);
  }

  /** Whether the broker has accepted the connection, and TLS or SASL is not complete yet. */
  boolean isLoggingIn(String id) {
    var channel = channel(id);
    return channel != null
        && channel.isConnected()
        && channel.successfulAuthentications() == 0
        && !channel.ready();
  }
}
