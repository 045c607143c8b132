package io.hamstring.kafka.leader;

import io.hamstring.kafka.admin.AdminClients;
import io.hamstring.kafka.admin.KafkaOffsetReader;
import io.hamstring.kafka.config.ClientProperties;
import io.hamstring.kafka.internals.BrokerConnection;
import io.hamstring.kafka.internals.Linkage;
import io.hamstring.recovery.client.KafkaCallException;
import io.hamstring.recovery.client.LogEnd;
import io.hamstring.stage.Partition;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.DescribeClusterOptions;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.Node;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reads log ends from the current leaders, bypassing a stale leader. Thread-safe.
 *
 * <p>An admin client caches leaders, and looks them up at an arbitrary broker regardless of its
 * bootstrap servers. This class therefore asks each broker for the leader epochs, and accepts only
 * a response with the highest epoch.
 *
 * @param settings the admin client configuration
 */
public record CurrentLogEndReader(Supplier<Map<String, Object>> settings) {

  private static final Logger LOG = LoggerFactory.getLogger(CurrentLogEndReader.class);

  /**
   * The maximum number of admin clients to try. Each new client may pick the stale broker again.
   */
  private static final int MAX_CLIENTS = 6;

  /**
   * The number of brokers that must report their leader epochs. If one broker is stale, at least
   * one of the two responses is up to date.
   */
  private static final int MIN_BROKERS = 2;

  /** Returns the verified log ends, omitting partitions that could not be verified. */
  public Map<Partition, LogEnd> verify(Set<Partition> partitions) {
    var verified = new HashMap<Partition, LogEnd>();
    try {
      var epochs = highestEpochs(partitions);
      Set<Partition> remaining = partitions;
      for (int clients = 0; clients < MAX_CLIENTS && !remaining.isEmpty(); clients++) {
        var stale = new HashSet<Partition>();
        readWithNewClient(remaining)
            .forEach(
                (partition, end) -> {
                  if (end.leaderEpoch() >= 0
                      && end.leaderEpoch() < epochs.getOrDefault(partition, -1)) {
                    stale.add(partition);
                  } else {
                    verified.put(partition, end);
                  }
                });
        remaining = stale;
      }
    } catch (KafkaException | KafkaCallException failed) {
      LOG.debug("cannot verify the log ends of {}", partitions, failed);
    }
    return verified;
  }

  /**
   * The highest leader epoch that any broker reports for each partition. Empty with an unsupported
   * kafka-clients version, so that any leader's response is accepted.
   */
  Map<Partition, Integer> highestEpochs(Set<Partition> partitions) {
    if (Linkage.problem().isPresent()) {
      return Map.of();
    }
    var topics = partitions.stream().map(Partition::topic).collect(Collectors.toSet());
    var brokers = brokers();
    var timeout = requestTimeout();
    long deadline = System.nanoTime() + MIN_BROKERS * timeout.toNanos();
    var epochs = new HashMap<Partition, Integer>();
    int responses = 0;
    for (int i = 0; i < brokers.size() && System.nanoTime() - deadline < 0; i++) {
      try (var connection = new BrokerConnection(settings.get(), brokers.get(i), timeout)) {
        connection
            .view(topics)
            .leaders()
            .forEach((partition, leader) -> epochs.merge(partition, leader.epoch(), Math::max));
        responses++;
      } catch (KafkaException failed) {
        LOG.debug("cannot read the leader epochs from {}", brokers.get(i), failed);
      } catch (LinkageError unsupported) {
        LOG.warn(
            "cannot detect stale leaders with this version of kafka-clients; use a supported version",
            unsupported);
        return Map.of();
      }
    }
    if (responses < Math.min(MIN_BROKERS, brokers.size())) {
      throw new KafkaException(responses + " of " + brokers.size() + " brokers responded");
    }
    return epochs;
  }

  /**
   * The brokers in random order, so that unresponsive ones cannot use up the time of every attempt.
   */
  private List<Node> brokers() {
    var admin = Admin.create(settings.get());
    try {
      var options = new DescribeClusterOptions().timeoutMs((int) firstCallTimeout().toMillis());
      var brokers =
          new ArrayList<>(KafkaOffsetReader.await(admin.describeCluster(options).nodes()));
      Collections.shuffle(brokers);
      return brokers;
    } finally {
      AdminClients.close(admin);
    }
  }

  private Duration requestTimeout() {
    return ClientProperties.requestTimeoutOf(settings.get());
  }

  /**
   * The timeout for a new admin client's first call. It allows for three logins: at the bootstrap
   * server, at an arbitrary broker, and possibly at a leader.
   */
  private Duration firstCallTimeout() {
    return requestTimeout().multipliedBy(3);
  }

  private Map<Partition, LogEnd> readWithNewClient(Set<Partition> partitions) {
    var admin = Admin.create(settings.get());
    try {
      return KafkaOffsetReader.logEnds(admin, partitions, firstCallTimeout());
    } finally {
      AdminClients.close(admin);
    }
  }
}
