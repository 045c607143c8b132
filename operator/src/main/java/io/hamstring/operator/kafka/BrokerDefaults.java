package io.hamstring.operator.kafka;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.Config;
import org.apache.kafka.clients.admin.CreateTopicsOptions;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.common.config.ConfigResource;

/**
 * The settings that the brokers apply to a topic without overrides. They are read on first use.
 *
 * <p>Reading them requires DescribeConfigs on the cluster. Without it, they are estimated from a
 * validate-only topic creation. That returns the controller's defaults, which can differ from those
 * of the brokers. Not thread-safe.
 */
final class BrokerDefaults {

  private static final Duration KAFKA_RETENTION = Duration.ofDays(7);

  private final Admin admin;
  private final String missingTopic;
  private List<Config> ofBrokers;
  private Config ofController;

  /**
   * The default of one setting.
   *
   * @param value the lowest value among the brokers, or an estimate
   */
  record Default(long value, boolean isEstimate) {

    /**
     * The override that guarantees at least {@code minimum}; empty if the default does. An estimate
     * guarantees nothing, but is not lowered, because it may be right.
     */
    Optional<Long> overrideFor(long minimum) {
      return isEstimate || minimum > value
          ? Optional.of(Math.max(minimum, value))
          : Optional.empty();
    }
  }

  BrokerDefaults(Admin admin, String missingTopic) {
    this.admin = admin;
    this.missingTopic = missingTopic;
  }

  /** In milliseconds, or {@link TopicConfigs#UNLIMITED}. */
  Default retention() {
    return read(
        BrokerDefaults::retentionOf, TopicConfigs::retentionMillis, KAFKA_RETENTION.toMillis());
  }

  Default minInSyncReplicas() {
    Function<Config, Optional<Long>> setting =
        config -> TopicConfigs.number(config, TopicRequest.MIN_IN_SYNC);
    return read(setting, setting, 1);
  }

  private Default read(
      Function<Config, Optional<Long>> ofBroker,
      Function<Config, Optional<Long>> ofTopic,
      long kafkaDefault) {
    var values = ofBrokers().stream().flatMap(config -> ofBroker.apply(config).stream()).toList();
    return values.stream()
        .min(Long::compare)
        .filter(_ -> values.size() == ofBrokers().size())
        .map(lowest -> new Default(lowest, false))
        .orElseGet(() -> new Default(ofTopic.apply(ofController()).orElse(kafkaDefault), true));
  }

  /** A broker reports each unit separately, and uses the finest one that is set. */
  private static Optional<Long> retentionOf(Config broker) {
    return TopicConfigs.number(broker, "log.retention.ms")
        .or(
            () ->
                TopicConfigs.number(broker, "log.retention.minutes")
                    .map(TimeUnit.MINUTES::toMillis))
        .or(() -> TopicConfigs.number(broker, "log.retention.hours").map(TimeUnit.HOURS::toMillis))
        .map(millis -> millis < 0 ? TopicConfigs.UNLIMITED : millis);
  }

  /** Empty unless every broker has responded. */
  private List<Config> ofBrokers() {
    if (ofBrokers == null) {
      var brokers =
          PartialResults.await(admin.describeCluster().nodes()).orElse(List.of()).stream()
              .map(node -> new ConfigResource(ConfigResource.Type.BROKER, node.idString()))
              .toList();
      var configs = PartialResults.awaitAll(admin.describeConfigs(brokers).values());
      ofBrokers =
          configs.failed().isEmpty() ? List.copyOf(configs.succeeded().values()) : List.of();
    }
    return ofBrokers;
  }

  private Config ofController() {
    if (ofController == null) {
      var dryRun =
          admin.createTopics(
              List.of(new NewTopic(missingTopic, Optional.empty(), Optional.empty())),
              new CreateTopicsOptions().validateOnly(true));
      ofController =
          PartialResults.await(dryRun.config(missingTopic)).orElse(new Config(List.of()));
    }
    return ofController;
  }
}
