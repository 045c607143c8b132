package io.hamstring.operator.polling;

import io.hamstring.contract.settings.WorkerSettings.GroupProtocol;
import io.hamstring.operator.kafka.AdminErrorClassifier;
import io.hamstring.operator.kafka.PartialResults;
import io.hamstring.operator.kafka.TopicConfigs;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.Config;
import org.apache.kafka.clients.admin.FinalizedVersionRange;
import org.apache.kafka.clients.admin.SupportedVersionRange;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.config.ConfigResource;

/**
 * The Kafka version and limits of a cluster. A value that the operator cannot read stays as it was;
 * an unknown one never counts as a problem. One poll at a time uses it.
 */
final class ClusterCapabilities {

  /** Frequent enough to notice an upgrade of the brokers. */
  private static final Duration REFRESH_INTERVAL = Duration.ofMinutes(1);

  /** The highest level that the brokers support, which tells their Kafka version. */
  static final String METADATA_VERSION = "metadata.version";

  /** The finalized level; 1 or higher supports KIP-848. */
  static final String GROUP_VERSION = "group.version";

  static final String MAX_TRANSACTION = "transaction.max.timeout.ms";

  private static final String OFFSETS_RETENTION = "offsets.retention.minutes";

  /** The level of {@code 3.7-IV4}, the highest metadata version of Kafka 3.7. */
  private static final long METADATA_VERSION_3_7 = 19;

  /** The level of {@code 4.0-IV3}, the first metadata version of Kafka 4.0. */
  private static final long METADATA_VERSION_4_0 = 25;

  private final Map<String, Long> values = new HashMap<>();
  private Instant askedAt = Instant.EPOCH;
  private Optional<String> refusal = Optional.empty();

  CompletableFuture<Void> refresh(Admin admin, Instant now) {
    if (now.isBefore(askedAt.plus(REFRESH_INTERVAL))) {
      return CompletableFuture.completedFuture(null);
    }
    askedAt = now;
    return PartialResults.collectOne(admin.describeFeatures().featureMetadata())
        .thenAccept(
            features ->
                features.ifPresent(
                    answer -> update(answer.supportedFeatures(), answer.finalizedFeatures())))
        .thenCompose(updated -> PartialResults.collectOne(admin.describeCluster().nodes()))
        .thenCompose(nodes -> askForLimits(admin, nodes.orElse(List.of())));
  }

  private CompletableFuture<Void> askForLimits(Admin admin, Collection<Node> brokers) {
    if (brokers.isEmpty()) {
      return CompletableFuture.completedFuture(null);
    }
    var broker =
        new ConfigResource(ConfigResource.Type.BROKER, brokers.iterator().next().idString());
    return PartialResults.collect(admin.describeConfigs(List.of(broker)).values())
        .thenAccept(answer -> onLimits(broker, answer));
  }

  private void onLimits(ConfigResource broker, PartialResults<ConfigResource, Config> answer) {
    answer.of(broker).ifPresent(this::readLimits);
    refusal =
        answer
            .failureOf(broker)
            .flatMap(
                failure ->
                    AdminErrorClassifier.refusalOf(
                        failure, "DescribeConfigs", "DescribeConfigs on the cluster"));
  }

  Optional<String> unavailableFeature() {
    return refusal.map("spec.timeouts.transaction and offset expiration are not checked: "::concat);
  }

  private void readLimits(Config broker) {
    for (var name : List.of(MAX_TRANSACTION, OFFSETS_RETENTION)) {
      TopicConfigs.number(broker, name).ifPresent(value -> update(name, value));
    }
  }

  /** How long a group without members keeps its offsets; null if unknown. */
  Duration offsetsRetention() {
    return values.containsKey(OFFSETS_RETENTION)
        ? Duration.ofMinutes(values.get(OFFSETS_RETENTION))
        : null;
  }

  void update(
      Map<String, SupportedVersionRange> supported, Map<String, FinalizedVersionRange> finalized) {
    if (supported.containsKey(METADATA_VERSION)) {
      update(METADATA_VERSION, supported.get(METADATA_VERSION).maxVersion());
    }
    if (supported.containsKey(GROUP_VERSION)) {
      // A feature that is off is not among the finalized features.
      var group = finalized.get(GROUP_VERSION);
      update(GROUP_VERSION, group == null ? 0 : group.maxVersionLevel());
    }
  }

  void update(String name, long value) {
    values.put(name, value);
  }

  /** Why the cluster does not meet the needs of a pipeline, and what to do; empty if it does. */
  String incompatibilityWith(GroupProtocol protocol, Duration transactionTimeout) {
    if (isBelow(METADATA_VERSION, METADATA_VERSION_3_7)) {
      return "the brokers are older than Kafka 3.7, the oldest version that the workers support; upgrade them";
    }
    if (protocol == GroupProtocol.CONSUMER && isBelow(METADATA_VERSION, METADATA_VERSION_4_0)) {
      return "groupProtocol consumer requires Kafka 4.0, and the brokers are older; upgrade them, or"
          + " set spec.kafka.groupProtocol to classic";
    }
    if (protocol == GroupProtocol.CONSUMER && isBelow(GROUP_VERSION, 1)) {
      return "the brokers support groupProtocol consumer, but the group.version feature is disabled;"
          + " run kafka-features.sh upgrade --feature group.version=1, or set"
          + " spec.kafka.groupProtocol to classic";
    }
    return isBelow(MAX_TRANSACTION, transactionTimeout.toMillis())
        ? ("spec.timeouts.transaction is %sms, above transaction.max.timeout.ms of the brokers"
                + " (%s); lower it, or increase the broker limit")
            .formatted(transactionTimeout.toMillis(), values.get(MAX_TRANSACTION))
        : "";
  }

  private boolean isBelow(String name, long bound) {
    return values.getOrDefault(name, Long.MAX_VALUE) < bound;
  }
}
