package io.hamstring.kafka.tables;

import io.hamstring.contract.FailureKind;
import io.hamstring.kafka.common.KafkaErrorClassifier;
import io.hamstring.kafka.common.KafkaOperation;
import io.hamstring.kafka.config.ClientProperties;
import io.hamstring.kafka.leader.CurrentLogEndReader;
import io.hamstring.recovery.client.LogEnd;
import io.hamstring.recovery.client.TableClient;
import io.hamstring.recovery.client.TableUnavailableException;
import io.hamstring.stage.Partition;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import org.apache.kafka.common.IsolationLevel;

/**
 * Accesses the topics of a worker's lookup tables. Offsets are requested with an admin client,
 * because on the consumer's connection they would wait behind a pending fetch.
 */
public final class KafkaTableClient implements TableClient {

  private final TableAdmin admin;
  private final TableConsumer consumer;
  private final CurrentLogEndReader currentLogEnds;
  private final String user;

  /**
   * @param user the worker's Kafka user, for messages
   */
  public KafkaTableClient(
      TableAdmin admin,
      Supplier<ClientProperties> properties,
      CurrentLogEndReader currentLogEnds,
      String user) {
    this.admin = admin;
    this.currentLogEnds = currentLogEnds;
    this.user = user;
    this.consumer =
        new TableConsumer(
            () -> consumerSettings(properties.get()),
            topics -> classified(admin.topicIds(topics)),
            this::classify);
    admin.onNewLeaders(consumer::follow);
  }

  private static Map<String, Object> consumerSettings(ClientProperties properties) {
    var settings = properties.changelogConsumer();
    settings.put("client.id", TableAdmin.clientId(properties));
    // Fetch from the leader, because a follower learns the high watermark later, which would delay
    // the input.
    settings.remove("client.rack");
    // Return a fetch as soon as there is a new row or transaction marker. While all tables are
    // idle, the broker holds each fetch for a second.
    settings.put("fetch.min.bytes", 1);
    settings.put("fetch.max.wait.ms", 1_000);
    settings.put("retry.backoff.ms", 100);
    settings.put("metadata.max.age.ms", 15_000);
    return settings;
  }

  private <T> ByTopic<T> classified(ByTopic<T> response) {
    return topic -> {
      try {
        return response.of(topic);
      } catch (RuntimeException failure) {
        throw classify(failure);
      }
    };
  }

  private TableUnavailableException classify(RuntimeException failure) {
    if (failure instanceof LeaderTracker.LeaderUnknownException) {
      return TableUnavailableException.unreachable(failure.getMessage());
    }
    if (KafkaErrorClassifier.isMissingOrForbiddenTopic(failure)) {
      var kind = KafkaErrorClassifier.toFailedCall(KafkaOperation.OPEN_CONSUMER, failure).kind();
      return kind == FailureKind.NOT_AUTHORIZED
          ? TableUnavailableException.forbidden(user)
          : TableUnavailableException.missing();
    }
    var cause = failure.getCause() == null ? "" : ": " + failure.getCause().getMessage();
    return TableUnavailableException.unreachable(
        KafkaErrorClassifier.isTimeout(failure)
            ? "the brokers do not respond"
            : "the topic cannot be read (%s%s)".formatted(failure.getMessage(), cause));
  }

  @Override
  public ByTopic<Topic> describe(Set<String> topics) {
    return classified(admin.describe(topics));
  }

  @Override
  public ByTopic<Map<Partition, Long>> highWatermarks(Set<Partition> partitions) {
    return classified(admin.endOffsets(partitions, IsolationLevel.READ_UNCOMMITTED));
  }

  @Override
  public ByTopic<Map<Partition, Long>> logStartOffsets(Set<Partition> partitions) {
    return classified(admin.startOffsets(partitions));
  }

  @Override
  public ByTopic<Optional<Cleanup>> cleanup(Set<String> topics) {
    return classified(admin.cleanup(topics));
  }

  @Override
  public ByTopic<Map<Partition, Long>> lastStableOffsets(Set<Partition> partitions) {
    return classified(admin.endOffsets(partitions, IsolationLevel.READ_COMMITTED));
  }

  @Override
  public Map<Partition, LogEnd> verifiedLogEnds(Set<Partition> partitions) {
    // The admin client may have cached a stale leader.
    admin.reconnect();
    return currentLogEnds.verify(partitions);
  }

  @Override
  public Map<Cursor, Read> read(Set<Cursor> cursors) {
    return consumer.read(cursors);
  }

  @Override
  public void wakeUp() {
    consumer.wakeUp();
  }

  @Override
  public void close() {
    consumer.close();
    admin.close();
  }
}
