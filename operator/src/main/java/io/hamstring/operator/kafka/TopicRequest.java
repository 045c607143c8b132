package io.hamstring.operator.kafka;

import io.hamstring.operator.spec.RequiredTopic;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.clients.admin.NewTopic;

/**
 * One attempt to create a topic.
 *
 * @param defaults the settings that the operator adds to those of the spec
 * @param attempts the subsets of {@code defaults} that Kafka has not refused yet, the current one
 *     first
 */
record TopicRequest(
    RequiredTopic topic,
    int replicas,
    Map<String, String> defaults,
    List<Map<String, String>> attempts) {

  static final String MIN_IN_SYNC = "min.insync.replicas";

  /** With fewer replicas, a second in-sync replica would stop writes during each broker restart. */
  private static final int REPLICAS_FOR_TWO_IN_SYNC = 3;

  private static final List<String> LEAST_IMPORTANT_FIRST =
      List.of(TopicConfigs.SIZE_LIMIT, MIN_IN_SYNC, TopicConfigs.RETENTION);

  /** The first attempt with this number of replicas. */
  static TopicRequest of(
      RequiredTopic topic, int replicas, RetentionInheritance retention, BrokerDefaults brokers) {
    var defaults = new HashMap<>(retention.settingsOf(topic));
    if (replicas >= REPLICAS_FOR_TWO_IN_SYNC && !topic.config().containsKey(MIN_IN_SYNC)) {
      brokers
          .minInSyncReplicas()
          .overrideFor(2)
          .ifPresent(count -> defaults.put(MIN_IN_SYNC, count.toString()));
    }
    var attempts = new ArrayList<Map<String, String>>(List.of(defaults));
    for (var setting : LEAST_IMPORTANT_FIRST) {
      if (defaults.containsKey(setting)) {
        attempts.addAll(attempts.stream().map(attempt -> without(setting, attempt)).toList());
      }
    }
    return new TopicRequest(topic, replicas, defaults, attempts);
  }

  private static Map<String, String> without(String setting, Map<String, String> settings) {
    var rest = new HashMap<>(settings);
    rest.remove(setting);
    return rest;
  }

  /** The attempt with fewer of the operator's defaults; empty if this one has none. */
  Optional<TopicRequest> withFewerDefaults() {
    return attempts.size() == 1
        ? Optional.empty()
        : Optional.of(
            new TopicRequest(topic, replicas, defaults, attempts.subList(1, attempts.size())));
  }

  /** Whether this attempt leaves out the operator's default for {@code setting}. */
  boolean omits(String setting) {
    return defaults.containsKey(setting) && !attempts.getFirst().containsKey(setting);
  }

  NewTopic toNewTopic() {
    var config = new HashMap<>(topic.config());
    config.putAll(attempts.getFirst());
    return new NewTopic(topic.name(), topic.partitions(), (short) replicas).configs(config);
  }
}
