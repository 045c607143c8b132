package io.hamstring.operator.kafka;

import io.hamstring.operator.kafka.StaleBrokerGuard.Verdict;
import io.hamstring.operator.telemetry.KafkaFacts;
import io.hamstring.operator.telemetry.MaybeUnknownLong;
import io.hamstring.operator.telemetry.Partition;
import io.hamstring.operator.telemetry.TopicRetention;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.function.BiFunction;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ListConsumerGroupOffsetsOptions;
import org.apache.kafka.clients.admin.ListOffsetsOptions;
import org.apache.kafka.clients.admin.ListOffsetsResult.ListOffsetsResultInfo;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;

/**
 * Reads from Kafka for decisions that cannot be undone. It has a dedicated admin client, and all
 * calls block.
 *
 * <p>It discards responses from stale brokers, which are cut off from the controller but keep
 * responding. Otherwise, the operator could act on outdated data: a stale broker cannot complete a
 * write, but the current coordinator would accept it.
 */
public final class VerifiedReader implements AutoCloseable {

  /** Each attempt excludes the stale brokers that responded to earlier attempts. */
  private static final int MAX_READ_ATTEMPTS = 3;

  private final StaleBrokerGuard staleGuard = new StaleBrokerGuard();
  private final BiFunction<Cause, String, RuntimeException> failures;
  private final Admin admin;

  /** Why a call has failed. */
  public enum Cause {
    NOT_AUTHORIZED,
    MISSING_TOPIC,
    TEMPORARY
  }

  /**
   * Creates the client.
   *
   * @param failures creates the exception that this class throws, from its cause and its message
   */
  public VerifiedReader(
      KafkaCluster cluster, String clientId, BiFunction<Cause, String, RuntimeException> failures) {
    this.failures = failures;
    try {
      this.admin = cluster.createPatientClient(clientId, staleGuard);
    } catch (KafkaException unavailable) {
      throw failures.apply(
          Cause.TEMPORARY,
          "cannot connect to Kafka: "
              + AdminErrorClassifier.connectivityWithoutClient(unavailable).detail());
    }
  }

  /** The client, for requests that are passed to {@link #read} or {@link #await}. */
  public Admin admin() {
    return admin;
  }

  /**
   * Answers a query. The topics are read before the groups, so that the offsets of a running writer
   * are found whenever its records are.
   */
  public KafkaFacts facts(KafkaFacts.Query query, Instant now) {
    var existing = existing(query.topics());
    var partitions = partitionsOf(existing.values());
    var ends = offsets(partitions, OffsetSpec.latest());
    var retentions = retentions(existing.keySet());
    var firsts = offsets(keptLongerThanOthers(partitions, retentions), OffsetSpec.forTimestamp(0));
    var starts = offsets(partitions, OffsetSpec.earliest());
    var filled =
        partitions.stream()
            .filter(partition -> ends.get(partition).offset() > starts.get(partition).offset())
            .collect(Collectors.groupingBy(Partition::topic));
    var topics = new HashMap<String, KafkaFacts.Topic>();
    existing.keySet().forEach(topic -> topics.put(topic, new KafkaFacts.Topic(false, null)));
    filled.forEach(
        (topic, withRecords) -> {
          var oldest =
              withRecords.stream()
                  .filter(firsts::containsKey)
                  .map(partition -> firsts.get(partition).timestamp())
                  .filter(timestamp -> timestamp >= 0)
                  .min(Long::compare)
                  .map(Instant::ofEpochMilli);
          topics.put(topic, new KafkaFacts.Topic(true, oldest.orElse(null)));
        });
    var offsets = new HashMap<String, Map<Partition, Long>>();
    for (var group : query.groups()) {
      var ofGroup = new HashMap<Partition, Long>();
      committed(group, new ListConsumerGroupOffsetsOptions())
          .forEach((partition, stored) -> ofGroup.put(partition, stored.offset()));
      offsets.put(group, ofGroup);
    }
    return new KafkaFacts(offsets, topics, retentions, now);
  }

  /** Only their age matters, and a search by time is slow in tiered storage. */
  private static Set<Partition> keptLongerThanOthers(
      Set<Partition> partitions, Map<String, TopicRetention> retentions) {
    return partitions.stream()
        .filter(
            one ->
                TopicRetention.shorterThan(one.topic(), retentions.keySet(), retentions)
                    .isPresent())
        .collect(Collectors.toSet());
  }

  private Map<String, TopicDescription> existing(Collection<String> topics) {
    Supplier<Future<Map<String, TopicDescription>>> described =
        () ->
            PartialResults.collect(admin.describeTopics(topics).topicNameValues())
                .thenApply(VerifiedReader::withoutMissingTopics);
    return read("describe " + String.join(", ", topics), described);
  }

  private static <V> Map<String, V> withoutMissingTopics(PartialResults<String, V> results) {
    for (var failure : results.failed().values()) {
      if (!AdminErrorClassifier.isMissingTopic(failure)) {
        throw new CompletionException(Objects.requireNonNullElse(failure.getCause(), failure));
      }
    }
    return results.succeeded();
  }

  public static Set<Partition> partitionsOf(Collection<TopicDescription> topics) {
    return topics.stream()
        .flatMap(
            topic ->
                topic.partitions().stream()
                    .map(info -> new Partition(topic.name(), info.partition())))
        .collect(Collectors.toSet());
  }

  /** Omits the topics that do not exist, and those whose settings Kafka refuses to describe. */
  public Map<String, TopicRetention> retentions(Collection<String> topics) {
    var configs = await("describe the settings of topics", TopicConfigs.describe(admin, topics));
    for (var failure : configs.failed().values()) {
      if (!AdminErrorClassifier.isMissingTopic(failure)
          && AdminErrorClassifier.refusalOf(failure, "", "").isEmpty()) {
        throw failed("describe the settings of topics", failure);
      }
    }
    var retentions = new HashMap<String, TopicRetention>();
    configs
        .succeeded()
        .forEach(
            (topic, config) -> {
              var isStamped =
                  TopicConfigs.text(config, "message.timestamp.type").equals("LogAppendTime");
              TopicConfigs.retentionMillis(config)
                  .ifPresent(
                      millis ->
                          retentions.put(topic, new TopicRetention(topic, millis, !isStamped)));
            });
    return retentions;
  }

  /** Looks up offsets as a {@code read_committed} consumer sees them. */
  public Map<Partition, ListOffsetsResultInfo> offsets(Set<Partition> partitions, OffsetSpec spec) {
    var offsets = new HashMap<Partition, ListOffsetsResultInfo>();
    if (!partitions.isEmpty()) {
      var request =
          partitions.stream().collect(Collectors.toMap(VerifiedReader::toKafka, _ -> spec));
      var options = new ListOffsetsOptions(IsolationLevel.READ_COMMITTED);
      read("list offsets", () -> admin.listOffsets(request, options).all())
          .forEach((partition, found) -> offsets.put(fromKafka(partition), found));
    }
    return offsets;
  }

  public Map<Partition, OffsetAndMetadata> committed(
      String group, ListConsumerGroupOffsetsOptions options) {
    return read(
            "read the offsets of group " + group,
            () -> admin.listConsumerGroupOffsets(group, options).partitionsToOffsetAndMetadata())
        .entrySet()
        .stream()
        .filter(stored -> stored.getValue() != null)
        .collect(Collectors.toMap(stored -> fromKafka(stored.getKey()), Map.Entry::getValue));
  }

  /**
   * Sends a read request and waits for the result. The request is repeated if a stale broker has
   * answered it. If the broker check is inconclusive, the read fails temporarily.
   */
  public <T> T read(String what, Supplier<Future<T>> request) {
    var verdict = Verdict.STALE;
    for (int attempt = 0; attempt < MAX_READ_ATTEMPTS && verdict == Verdict.STALE; attempt++) {
      staleGuard.reset();
      var response = request.get();
      if (!mayBeStale(response)) {
        return await(what, response);
      }
      var brokers = await(what, admin.describeCluster().nodes());
      verdict = await(what, staleGuard.check(brokers, () -> admin.describeCluster().nodes()));
      if (verdict == Verdict.CURRENT) {
        return await(what, response);
      }
    }
    throw failures.apply(Cause.TEMPORARY, "cannot " + what + ": " + MaybeUnknownLong.UNVERIFIED);
  }

  /**
   * Waits for the response, and returns whether it would be misleading if it came from a broker
   * with outdated metadata. That is true of every successful response. It is also true of a
   * missing-topic error, because such a broker may not know a new topic.
   */
  private boolean mayBeStale(Future<?> response) {
    try {
      response.get();
      return true;
    } catch (ExecutionException failed) {
      return AdminErrorClassifier.isMissingTopic(failed);
    } catch (InterruptedException _) {
      throw stopped();
    }
  }

  /** Waits for the result. The admin client's own timeout limits the waiting time. */
  public <T> T await(String what, Future<T> answer) {
    try {
      return answer.get();
    } catch (ExecutionException failure) {
      throw failed(what, failure);
    } catch (InterruptedException _) {
      throw stopped();
    }
  }

  private RuntimeException failed(String what, Exception failure) {
    var cause =
        AdminErrorClassifier.isNotAuthorized(failure)
            ? Cause.NOT_AUTHORIZED
            : AdminErrorClassifier.isMissingTopic(failure) ? Cause.MISSING_TOPIC : Cause.TEMPORARY;
    return failures.apply(cause, "cannot " + what + ": " + AdminErrorClassifier.messageOf(failure));
  }

  private RuntimeException stopped() {
    Thread.currentThread().interrupt();
    return failures.apply(Cause.TEMPORARY, "the operator was stopped");
  }

  public static TopicPartition toKafka(Partition partition) {
    return new TopicPartition(partition.topic(), partition.number());
  }

  public static Partition fromKafka(TopicPartition partition) {
    return new Partition(partition.topic(), partition.partition());
  }

  @Override
  public void close() {
    admin.close(Duration.ZERO);
  }
}
