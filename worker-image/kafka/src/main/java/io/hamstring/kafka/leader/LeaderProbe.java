package io.hamstring.kafka.leader;

import io.hamstring.kafka.admin.CurrentBrokers;
import io.hamstring.kafka.config.ClientProperties;
import io.hamstring.kafka.internals.BrokerConnection;
import io.hamstring.kafka.internals.ClusterView;
import io.hamstring.kafka.internals.Linkage;
import io.hamstring.recovery.client.KafkaCallException;
import io.hamstring.recovery.client.LogEnd;
import io.hamstring.stage.Partition;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.Node;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Asks brokers for the current leaders, independently of the consumer's metadata. Its connections
 * stay open, because a login can be expensive. Used by one thread at a time.
 */
public final class LeaderProbe implements StaleLeaderWatch.Brokers {

  private static final Logger LOG = LoggerFactory.getLogger(LeaderProbe.class);

  /** If one broker is stale, at least one of two responses is up to date. */
  private static final int WITNESSES = 2;

  private final Supplier<Map<String, Object>> settings;
  private final Map<Node, BrokerConnection> connections = new HashMap<>();

  /** Creates the probe with the admin client configuration, without connecting. */
  public LeaderProbe(Supplier<Map<String, Object>> settings) {
    this.settings = settings;
  }

  @Override
  public List<ClusterView> views(Set<String> topics, Set<Node> candidates) {
    var views = new ArrayList<ClusterView>();
    if (Linkage.problem().isPresent()) {
      return views;
    }
    var others = new ArrayList<>(candidates);
    others.removeAll(connections.keySet());
    Collections.shuffle(others);
    var witnesses = new ArrayList<>(connections.keySet());
    witnesses.addAll(others);
    for (var broker : witnesses.subList(0, Math.min(WITNESSES, witnesses.size()))) {
      try {
        views.add(connectionTo(broker).view(topics));
      } catch (KafkaException | KafkaCallException failed) {
        LOG.debug("cannot read the leaders from {}", broker, failed);
        disconnect(broker);
      } catch (LinkageError unsupported) {
        Linkage.failed(unsupported);
      }
    }
    return views;
  }

  private BrokerConnection connectionTo(Node broker) {
    var current = settings.get();
    Duration timeout = ClientProperties.requestTimeoutOf(current);
    var connection =
        connections.computeIfAbsent(broker, _ -> new BrokerConnection(current, broker, timeout));
    connection.restartTimeout(timeout);
    return connection;
  }

  @Override
  public Map<Partition, LogEnd> verifiedLogEnds(Set<Partition> partitions, List<Node> brokers) {
    return new CurrentLogEndReader(() -> CurrentBrokers.withBootstrap(settings.get(), brokers))
        .verify(partitions);
  }

  private void disconnect(Node broker) {
    var connection = connections.remove(broker);
    if (connection != null) {
      connection.close();
    }
  }

  @Override
  public void close() {
    List.copyOf(connections.keySet()).forEach(this::disconnect);
  }
}
