package io.hamstring.kafka.producer;

import static io.hamstring.kafka.admin.KafkaOffsetReader.await;

import io.hamstring.kafka.common.KafkaErrorClassifier;
import io.hamstring.kafka.config.ClientProperties;
import io.hamstring.kafka.internals.BrokerConnection;
import io.hamstring.kafka.internals.Linkage;
import io.hamstring.recovery.client.TransactionAdmin.BrokerKind;
import io.hamstring.stage.Partition;
import java.time.Duration;
import java.util.Collection;
import java.util.HashSet;
import java.util.Set;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.DescribeClusterOptions;
import org.apache.kafka.clients.admin.DescribeFeaturesOptions;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.Node;

/**
 * Determines whether the brokers can lose transaction markers (KAFKA-20734). A broker does not
 * report its release, but its highest supported metadata version reveals it, even before an upgrade
 * is finalized.
 */
public record BrokerReleases(Admin admin, ClientProperties properties) {
  private static final String METADATA_VERSION = "metadata.version";

  /**
   * The {@code metadata.version} level of 4.3-IV0, the first release that can lose markers. All
   * later releases count as affected too, because none is known to contain the fix.
   */
  private static final int FIRST_AFFECTED = 30;

  BrokerKind askOne(Duration timeout) {
    var options = new DescribeFeaturesOptions().timeoutMs((int) timeout.toMillis());
    var levels =
        await(admin.describeFeatures(options).featureMetadata())
            .supportedFeatures()
            .get(METADATA_VERSION);
    if (levels == null) {
      return BrokerKind.OTHER;
    }
    return levels.maxVersion() < FIRST_AFFECTED ? BrokerKind.OLDER : BrokerKind.AFFECTED;
  }

  /**
   * Whether every broker is known to run a release older than 4.3, which cannot lose transaction
   * markers. Returns false if a broker is offline or unresponsive, because that broker may have
   * been upgraded.
   */
  boolean areAllOlder(Set<Partition> written) {
    try {
      var brokers = brokers(written);
      return !brokers.isEmpty()
          && brokers.stream().noneMatch(broker -> broker.isEmpty() || broker.isFenced())
          && Linkage.problem().isEmpty()
          && brokers.stream().allMatch(this::isOlder);
    } catch (KafkaException unanswered) {
      return false;
    }
  }

  private Collection<Node> brokers(Set<Partition> written) {
    try {
      return await(
          admin.describeCluster(new DescribeClusterOptions().includeFencedBrokers(true)).nodes());
    } catch (KafkaException failed) {
      if (!KafkaErrorClassifier.isUnsupported(failed)) {
        throw failed;
      }
    }
    // Kafka 3 lists an offline broker only as a replica without an address.
    var brokers = new HashSet<>(await(admin.describeCluster().nodes()));
    var topics = written.stream().map(Partition::topic).distinct().toList();
    for (var topic : await(admin.describeTopics(topics).allTopicNames()).values()) {
      topic.partitions().forEach(partition -> brokers.addAll(partition.replicas()));
    }
    return brokers;
  }

  /**
   * Reads a broker's version from a direct connection's handshake, because the 4.1 admin client
   * cannot query a specific broker.
   */
  private boolean isOlder(Node broker) {
    try (var connection =
        new BrokerConnection(properties.admin(), broker, properties.adminRequestTimeout())) {
      return connection.highestLevelOf(METADATA_VERSION) < FIRST_AFFECTED;
    }
  }
}
