package io.hamstring.kafka.admin;

import static io.hamstring.kafka.admin.KafkaOffsetReader.await;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.Node;

/**
 * Creates short-lived admin clients that bypass a stale broker. Not part of the library's API.
 *
 * <p>A broker that is cut off from the controller keeps responding as a leader and coordinator, but
 * no other broker lists it. A client that bootstraps from the other brokers never learns its
 * address.
 */
public final class CurrentBrokers {

  /**
   * The number of brokers that must respond with their list of brokers. If one broker is cut off
   * from the controller, at least one of the two lists is up to date.
   */
  private static final int WITNESSES = 2;

  /** Limits the brokers queried, because each unresponsive broker costs a timeout. */
  private static final int MAX_ASKED = 4;

  private CurrentBrokers() {}

  /**
   * Creates an admin client that bootstraps only from brokers that two different brokers list as
   * cluster members. In a single-broker cluster, it uses that broker. Blocks until the brokers
   * respond.
   *
   * @throws KafkaException if too few brokers respond
   */
  public static Admin connect(Map<String, Object> settings) {
    var first = Admin.create(settings);
    Collection<Node> brokers = List.of();
    try {
      brokers = await(first.describeCluster().nodes());
    } finally {
      if (brokers.size() != 1) {
        AdminClients.close(first);
      }
    }
    return brokers.size() == 1 ? first : connectTo(listedByWitnesses(brokers, settings), settings);
  }

  private static List<Node> listedByWitnesses(
      Collection<Node> brokers, Map<String, Object> settings) {
    var candidates = new ArrayList<>(brokers);
    Collections.shuffle(candidates);
    var current = new ArrayList<>(brokers);
    int witnesses = 0;
    var unreachable = new ArrayList<String>();
    KafkaException lastFailure = null;
    for (var broker : candidates.subList(0, Math.min(MAX_ASKED, candidates.size()))) {
      try {
        var listed = listedAt(broker, settings).stream().map(Node::id).toList();
        current.removeIf(node -> !listed.contains(node.id()));
        witnesses++;
      } catch (KafkaException failed) {
        unreachable.add(addressOf(broker));
        lastFailure = failed;
      }
      if (witnesses >= WITNESSES && !current.isEmpty()) {
        return current;
      }
    }
    throw new KafkaException(
        "the responding broker may be cut off from the controller, and no other broker can verify"
            + " its responses"
            + (unreachable.isEmpty()
                ? ""
                : " (no response from " + String.join(", ", unreachable) + ")")
            + "; check that all brokers are running and reachable, then retry",
        lastFailure);
  }

  private static Collection<Node> listedAt(Node broker, Map<String, Object> settings) {
    var admin = connectTo(List.of(broker), settings);
    try {
      return await(admin.describeCluster().nodes());
    } finally {
      AdminClients.close(admin);
    }
  }

  private static Admin connectTo(List<Node> brokers, Map<String, Object> settings) {
    return Admin.create(withBootstrap(settings, brokers));
  }

  /** A copy of a client's settings with these brokers as its bootstrap servers. */
  public static Map<String, Object> withBootstrap(
      Map<String, Object> settings, List<Node> brokers) {
    var own = new HashMap<>(settings);
    own.put(
        "bootstrap.servers",
        brokers.stream().map(CurrentBrokers::addressOf).collect(Collectors.joining(",")));
    // These addresses are advertised host names, which clients never canonicalize, so do not
    // canonicalize them here either.
    own.put("client.dns.lookup", "use_all_dns_ips");
    return own;
  }

  private static String addressOf(Node broker) {
    var host = broker.host().contains(":") ? "[" + broker.host() + "]" : broker.host();
    return host + ":" + broker.port();
  }

  /**
   * Reads the partition count of topics through {@link CurrentBrokers#connect}, which bypasses a
   * stale broker. Connects on first use. Used by one thread at a time.
   */
  public static final class PartitionCounts implements AutoCloseable {

    /**
     * How long an admin client is reused. It is then replaced, because only a new client checks
     * again which brokers are stale.
     */
    private static final Duration MAX_CLIENT_AGE = Duration.ofSeconds(10);

    private final Supplier<Map<String, Object>> adminSettings;
    private Admin admin;
    private long connectedAt;

    public PartitionCounts(Supplier<Map<String, Object>> adminSettings) {
      this.adminSettings = adminSettings;
    }

    /**
     * Returns the topic's partition count. Blocks until a broker responds, or throws a {@code
     * KafkaException}.
     */
    public int of(String topic) {
      if (admin == null || System.nanoTime() - connectedAt > MAX_CLIENT_AGE.toNanos()) {
        close();
        admin = connect(adminSettings.get());
        connectedAt = System.nanoTime();
      }
      var description = admin.describeTopics(List.of(topic)).topicNameValues().get(topic);
      return await(description).partitions().size();
    }

    @Override
    public void close() {
      if (admin != null) {
        AdminClients.close(admin);
        admin = null;
      }
    }
  }
}
