package io.hamstring.kafka.producer;

import io.hamstring.contract.FailureKind;
import io.hamstring.contract.StageType;
import io.hamstring.contract.names.ChangelogTopics;
import io.hamstring.contract.names.TopicNames;
import io.hamstring.kafka.common.KafkaErrorClassifier;
import io.hamstring.kafka.common.KafkaOperation;
import io.hamstring.kafka.config.ClientProperties;
import io.hamstring.recovery.client.OutputRecordRejectedException;
import io.hamstring.stage.Destinations;
import io.hamstring.stage.OutputRecord;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.common.KafkaException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Resolves the destination names that a custom stage uses to topics. An existing topic takes
 * precedence over a downstream stage of the same name. Used by one thread at a time.
 *
 * <p>If neither exists, only the record with that destination is rejected. Without this check, the
 * producer would wait for the topic and then fail for all partitions.
 */
public final class RoutedTopics {

  private static final Logger LOG = LoggerFactory.getLogger(RoutedTopics.class);

  /** How long to wait, once per topic, for brokers that create topics automatically. */
  private static final int CREATION_TIMEOUT_MILLIS = 3_000;

  private final ClientProperties properties;
  private final Predicate<String> exists;
  private final boolean isCustom;
  private final Destinations destinations;
  private final Map<String, String> topicsByStage = new HashMap<>();
  private final Set<String> accepted = new HashSet<>();
  private final Set<String> missing = new HashSet<>();

  public RoutedTopics(ClientProperties properties, Predicate<String> exists) {
    this.properties = properties;
    this.exists = exists;
    var stage = properties.worker().stage();
    isCustom = stage.type() == StageType.CUSTOM || stage.className() != null;
    destinations = Destinations.of(stage.outputTopics(_ -> true));
    accepted.addAll(stage.outputTopics(_ -> true));
    accepted.add(stage.onPoison().deadLetterTopic());
    accepted.add(properties.worker().audit().topic());
    stage.inputs().forEach(input -> accepted.add(ChangelogTopics.name(stage.group(), input)));
  }

  /**
   * Returns the output with the topic that it is written to.
   *
   * @throws OutputRecordRejectedException if there is no such topic
   */
  public OutputRecord route(OutputRecord output) {
    var name = output.topic();
    if (!isCustom || name == null || accepted.contains(name)) {
      return output;
    }
    if (destinations.topicOf(name).isPresent()) {
      return output.withTopic(topicsByStage.computeIfAbsent(name, this::topicOfStage));
    }
    requireTopic(output);
    return output;
  }

  /**
   * Returns the input topic of the downstream stage {@code name}, or {@code name} itself if a topic
   * with that name exists. The producer is not used for this check, because its metadata request
   * could auto-create the topic.
   */
  private String topicOfStage(String name) {
    var topic = destinations.topicOf(name).orElseThrow();
    if (!exists.test(name)) {
      return topic;
    }
    LOG.warn(
        "destination '{}' matches both an existing topic and a downstream stage, and the"
            + " topic takes precedence; to send to the stage, use its input topic '{}'",
        name,
        topic);
    return name;
  }

  private void requireTopic(OutputRecord output) {
    var topic = output.topic();
    if (!TopicNames.isValid(topic)
        || (missing.contains(topic) ? !exists.test(topic) : isMissing(topic))) {
      missing.add(topic);
      throw new OutputRecordRejectedException(
          topic,
          output.source(),
          "missing topic: the stage sent a record to '"
              + topic
              + "', which does not exist; correct the name, or list the topic in outputs.topics; the stage's destinations are "
              + destinations.names(),
          null);
    }
    accepted.add(topic);
  }

  /**
   * Whether the topic is still missing after the brokers had a chance to auto-create it. Other
   * failures, such as a missing ACL, are left to the worker's own producer.
   */
  private boolean isMissing(String topic) {
    var config = properties.producer();
    config.remove("transactional.id");
    config.put("enable.idempotence", false);
    config.put("client.id", properties.incarnation().instanceId() + "-topics");
    config.put("retry.backoff.ms", 100);
    config.put("max.block.ms", CREATION_TIMEOUT_MILLIS);
    try (var producer = new KafkaProducer<byte[], byte[]>(config)) {
      return isMissing(
          () -> lookUp(producer, topic), properties.worker().timeouts().transactionApi());
    } catch (KafkaException noClient) {
      return false;
    }
  }

  /**
   * Whether {@code lookUp} finds that the topic is missing. If the first lookup times out, it is
   * repeated for up to {@code extraTime}, because the brokers may be slow.
   *
   * @param lookUp looks up the topic's partitions, and returns the failure, or empty on success
   */
  static boolean isMissing(Supplier<Optional<KafkaException>> lookUp, Duration extraTime) {
    var failure = lookUp.get();
    if (failure.filter(KafkaErrorClassifier::isTimeout).isPresent()) {
      long deadline = System.nanoTime() + extraTime.toNanos();
      while (failure.filter(RoutedTopics::mayPass).isPresent()
          && System.nanoTime() - deadline < 0) {
        failure = lookUp.get();
      }
    }
    return failure.filter(RoutedTopics::isTopicMissing).isPresent();
  }

  private static boolean mayPass(KafkaException failure) {
    return KafkaErrorClassifier.isTimeout(failure) || isTopicMissing(failure);
  }

  private static boolean isTopicMissing(KafkaException failure) {
    return KafkaErrorClassifier.kind(KafkaOperation.SEND, failure) == FailureKind.TOPIC_MISSING;
  }

  private static Optional<KafkaException> lookUp(KafkaProducer<?, ?> producer, String topic) {
    try {
      producer.partitionsFor(topic);
      return Optional.empty();
    } catch (KafkaException failure) {
      return Optional.of(failure);
    }
  }
}
