package io.hamstring.operator.kafka;

import java.util.Collection;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.Config;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.common.config.ConfigResource;

/** Reads the settings of topics. */
public final class TopicConfigs {

  static final String RETENTION = "retention.ms";
  static final String SIZE_LIMIT = "retention.bytes";
  static final String CLEANUP = "cleanup.policy";

  /** The retention of a topic that keeps records forever. */
  public static final long UNLIMITED = Long.MAX_VALUE;

  private TopicConfigs() {}

  public static CompletableFuture<PartialResults<String, Config>> describe(
      Admin admin, Collection<String> topics) {
    if (topics.isEmpty()) {
      return CompletableFuture.completedFuture(new PartialResults<>(Map.of(), Map.of()));
    }
    var asked =
        admin.describeConfigs(topics.stream().map(TopicConfigs::resource).toList()).values();
    return PartialResults.collect(topics, topic -> asked.get(resource(topic)));
  }

  private static ConfigResource resource(String topic) {
    return new ConfigResource(ConfigResource.Type.TOPIC, topic);
  }

  /**
   * How long the topic keeps records. A topic whose cleanup policy is {@code compact} or empty
   * ignores its {@code retention.ms}.
   */
  public static Optional<Long> retentionMillis(Config config) {
    var policy = config.get(CLEANUP);
    if (policy != null && policy.value() != null && !policy.value().contains("delete")) {
      return Optional.of(UNLIMITED);
    }
    return number(config, RETENTION).map(millis -> millis < 0 ? UNLIMITED : millis);
  }

  /**
   * The retention setting that lets Kafka delete even a key's latest value, such as {@code
   * retention.ms=1000}; empty if there is none.
   */
  public static Optional<String> deletionLimit(Config config) {
    if (!text(config, CLEANUP).contains("delete")) {
      return Optional.empty();
    }
    return Stream.of(RETENTION, SIZE_LIMIT)
        .filter(name -> number(config, name).orElse(-1L) >= 0)
        .findFirst()
        .map(name -> name + "=" + text(config, name));
  }

  /** The numeric value of a setting; empty if the broker returned none. */
  public static Optional<Long> number(Config config, String name) {
    try {
      return Optional.of(Long.parseLong(text(config, name)));
    } catch (NumberFormatException missing) {
      return Optional.empty();
    }
  }

  public static String text(Config config, String name) {
    return Optional.ofNullable(config.get(name)).map(ConfigEntry::value).orElse("");
  }
}
