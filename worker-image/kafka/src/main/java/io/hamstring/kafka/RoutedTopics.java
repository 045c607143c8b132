package io.hamstring.kafka;

import io.hamstring.contract.FailureKind;
import io.hamstring.contract.StageType;
import io.hamstring.contract.names.ChangelogTopics;
import io.hamstring.contract.names.TopicNames;
import io.hamstring.recovery.client.OutputRecordRejectedException;
import io.hamstring.stage.OutputRecord;
import java.util.HashSet;
import java.util.Set;
import java.util.function.Predicate;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.common.KafkaException;

/**
 * Checks topics that a custom stage names in its code but not in its settings. If one does not
 * exist, the fault is with the record that was sent there. The producer itself would wait for the
 * topic and then fail for all partitions. Used by one thread at a time.
 */
final class RoutedTopics {

  /** Brokers that create topics on demand get this long, once for each topic. */
  private static final int CREATION_TIMEOUT_MILLIS = 3_000;

  private final ClientProperties properties;
  private final Predicate<String> exists;
  private final boolean isCustom;
  private final Set<String> accepted = new HashSet<>();
  private final Set<String> missing = new HashSet<>();

  RoutedTopics(ClientProperties properties, Predicate<String> exists) {
    this.properties = properties;
    this.exists = exists;
    var stage = properties.worker().stage();
    isCustom = stage.type() == StageType.CUSTOM || stage.className() != null;
    accepted.addAll(stage.outputTopics(reader -> true));
    accepted.add(stage.onPoison().deadLetterTopic());
    accepted.add(properties.worker().audit().topic());
    stage.inputs().forEach(input -> accepted.add(ChangelogTopics.name(stage.group(), input)));
  }

  /**
   * Checks the topic of an output.
   *
   * @throws OutputRecordRejectedException if it does not exist
   */
  void check(OutputRecord output) {
    var topic = output.topic();
    if (!isCustom || topic == null || accepted.contains(topic)) {
      return;
    }
    if (!TopicNames.isValid(topic)
        || (missing.contains(topic) ? !exists.test(topic) : isMissing(topic))) {
      missing.add(topic);
      throw new OutputRecordRejectedException(
          topic,
          output.source(),
          "missing topic: the stage sent a record to '"
              + topic
              + "', which does not exist; correct the name, or list the topic in outputs.topics",
          null);
    }
    accepted.add(topic);
  }

  /** Other failures, such as a missing right, are left to the worker's own producer. */
  private boolean isMissing(String topic) {
    var config = properties.producer();
    config.remove("transactional.id");
    config.put("enable.idempotence", false);
    config.put("client.id", properties.incarnation().instanceId() + "-topics");
    config.put("retry.backoff.ms", 100);
    config.put("max.block.ms", CREATION_TIMEOUT_MILLIS);
    try (var producer = new KafkaProducer<byte[], byte[]>(config)) {
      producer.partitionsFor(topic);
      return false;
    } catch (KafkaException failure) {
      return KafkaErrorClassifier.kind(KafkaOperation.SEND, failure) == FailureKind.TOPIC_MISSING;
    }
  }
}
