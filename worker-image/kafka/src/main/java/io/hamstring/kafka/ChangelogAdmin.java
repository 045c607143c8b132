package io.hamstring.kafka;

import io.hamstring.contract.FailureKind;
import io.hamstring.contract.names.ChangelogSettings;
import io.hamstring.contract.names.ChangelogTopics;
import io.hamstring.contract.settings.WorkerSettings;
import io.hamstring.recovery.client.ChangelogReader;
import io.hamstring.recovery.client.KafkaCallException;
import io.hamstring.recovery.client.LogEnd;
import io.hamstring.recovery.client.OffsetSnapshot;
import io.hamstring.stage.Partition;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Future;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.AlterConfigsOptions;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.DescribeConfigsOptions;
import org.apache.kafka.clients.admin.DescribeTopicsOptions;
import org.apache.kafka.clients.admin.ListOffsetsOptions;
import org.apache.kafka.clients.admin.ListOffsetsResult;
import org.apache.kafka.clients.admin.NewPartitions;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.config.ConfigResource;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Checks the changelog topics of a stage, and creates them where no operator does. */
final class ChangelogAdmin {

  private static final Logger LOG = LoggerFactory.getLogger(ChangelogAdmin.class);
  private static final int TIMEOUT_MILLIS = 5_000;

  /** Restores wait for this request, so a partition without a leader must not delay it long. */
  private static final int QUICK_TIMEOUT_MILLIS = 1_000;

  private static final int DEFAULT_MAX_REQUEST_BYTES = 1 << 20;

  /** The partitions of a topic share one answer. */
  private static final Duration SETTINGS_LIFETIME = Duration.ofSeconds(20);

  /** Brokers log each request that they deny. */
  private static final Duration DENIAL_LIFETIME = Duration.ofMinutes(10);

  private record KnownSettings(String topicId, ChangelogSettings settings, long until) {}

  private final Admin admin;
  private final WorkerSettings.Stage stage;
  private final Map<String, String> producerConfig;
  private final String user;
  private final Map<String, KnownSettings> knownSettings = new HashMap<>();

  /**
   * @param producerConfig the user's settings of the producer
   * @param user the worker's Kafka principal, for messages
   */
  ChangelogAdmin(
      Admin admin, WorkerSettings.Stage stage, Map<String, String> producerConfig, String user) {
    this.admin = admin;
    this.stage = stage;
    this.producerConfig = producerConfig;
    this.user = user;
  }

  /**
   * See {@link ChangelogReader#check}.
   *
   * @param ownsTopic whether it may correct a setting that an earlier release has chosen
   */
  ChangelogReader.Topic check(Partition changelog, boolean ownsTopic) {
    var topic =
        describe(changelog.topic())
            .filter(found -> changelog.number() < found.partitions().size())
            .orElseThrow(() -> missing(changelog.topic(), null));
    var allowed = topic.authorizedOperations();
    if (allowed != null
        && !allowed.isEmpty()
        && !allowed.containsAll(Set.of(AclOperation.READ, AclOperation.WRITE))) {
      throw forbidden(changelog.topic(), null);
    }
    var id = Uuid.ZERO_UUID.equals(topic.topicId()) ? "" : topic.topicId().toString();
    var known = knownSettings.get(topic.name());
    if (known == null || !known.topicId.equals(id) || System.nanoTime() - known.until > 0) {
      known = readSettings(topic.name(), id, ownsTopic);
      knownSettings.put(topic.name(), known);
    }
    return new ChangelogReader.Topic(
        id, maxRecordBytes(known.settings), known.settings.problemOf(topic.name()).orElse(null));
  }

  /** The worker needs no permission for this; without it, the settings are unknown. */
  private KnownSettings readSettings(String topic, String id, boolean ownsTopic) {
    var resource = new ConfigResource(ConfigResource.Type.TOPIC, topic);
    var values = new HashMap<String, String>();
    var lifetime = SETTINGS_LIFETIME;
    try {
      var options = new DescribeConfigsOptions().timeoutMs(TIMEOUT_MILLIS);
      KafkaOffsetReader.await(admin.describeConfigs(List.of(resource), options).all())
          .get(resource)
          .entries()
          .stream()
          .filter(entry -> entry.value() != null)
          .forEach(entry -> values.put(entry.name(), entry.value()));
    } catch (KafkaException failed) {
      LOG.debug("cannot read the settings of topic {}", topic, failed);
      lifetime =
          AuthorizationHints.isTopicAuthorizationFailure(failed) ? DENIAL_LIFETIME : Duration.ZERO;
    }
    var settings = new ChangelogSettings(values);
    if (ownsTopic && settings.hasFormerTombstoneRetention()) {
      if (raiseTombstoneRetention(resource)) {
        settings = settings.withRaisedTombstoneRetention();
      } else {
        lifetime = DENIAL_LIFETIME;
      }
    }
    return new KnownSettings(id, settings, System.nanoTime() + lifetime.toNanos());
  }

  private boolean raiseTombstoneRetention(ConfigResource topic) {
    var entry = new ConfigEntry(ChangelogSettings.TOMBSTONE_RETENTION, ChangelogSettings.ONE_DAY);
    var change = List.of(new AlterConfigOp(entry, AlterConfigOp.OpType.SET));
    try {
      var options = new AlterConfigsOptions().timeoutMs(TIMEOUT_MILLIS);
      KafkaOffsetReader.await(admin.incrementalAlterConfigs(Map.of(topic, change), options).all());
      LOG.info("increased {} of changelog topic {} to 1 day", entry.name(), topic.name());
      return true;
    } catch (KafkaException refused) {
      LOG.warn(
          "cannot increase {} of changelog topic {}: {}",
          entry.name(),
          topic.name(),
          refused.getMessage());
      return false;
    }
  }

  /** The topic's limit counts after compression, so it proves nothing about a compressed record. */
  private int maxRecordBytes(ChangelogSettings settings) {
    var requestSize = producerConfig.get("max.request.size");
    int ofProducer =
        requestSize == null ? DEFAULT_MAX_REQUEST_BYTES : Integer.parseInt(requestSize.strip());
    boolean compresses = !producerConfig.getOrDefault("compression.type", "none").equals("none");
    long ofTopic = settings.number("max.message.bytes").orElse(Long.MAX_VALUE);
    return compresses ? ofProducer : (int) Math.min(ofProducer, ofTopic);
  }

  /** Creates the topic, or adds the partitions that its input topic has got. */
  void provide(String changelog) {
    int partitions =
        describe(inputOf(changelog))
            .orElseThrow(() -> missing(changelog, null))
            .partitions()
            .size();
    boolean exists = describe(changelog).isPresent();
    try {
      if (exists) {
        var more = Map.of(changelog, NewPartitions.increaseTo(partitions));
        KafkaOffsetReader.await(admin.createPartitions(more).all());
      } else {
        create(changelog, partitions);
      }
    } catch (KafkaException refused) {
      // If another instance was faster, the next check finds the topic.
      throw missing(changelog, refused);
    }
  }

  private void create(String changelog, int partitions) {
    KafkaException refusal = null;
    for (var settings : ChangelogSettings.attempts()) {
      var topic =
          new NewTopic(changelog, Optional.of(partitions), Optional.empty())
              .configs(settings.values());
      try {
        KafkaOffsetReader.await(admin.createTopics(List.of(topic)).all());
        if (refusal != null) {
          LOG.warn(
              "topic {}: {} ({})", changelog, settings.describeFallback(), refusal.getMessage());
        }
        return;
      } catch (KafkaException refused) {
        if (AuthorizationHints.isTopicAuthorizationFailure(refused)
            || KafkaErrorClassifier.isTimeout(refused)) {
          throw refused;
        }
        refusal = refused;
      }
    }
    throw refusal;
  }

  /** The number of partitions of a topic; 0 if it does not exist. */
  int partitionCount(String topic) {
    return describe(topic).map(found -> found.partitions().size()).orElse(0);
  }

  /** Asks for the first offsets and the high watermarks. Each leader responds in its own time. */
  Map<TopicPartition, Future<OffsetSnapshot.Range>> ranges(Set<TopicPartition> partitions) {
    var starts = listOffsets(partitions, OffsetSpec.earliest(), TIMEOUT_MILLIS);
    var ends = listOffsets(partitions, OffsetSpec.latest(), TIMEOUT_MILLIS);
    var ranges = new HashMap<TopicPartition, Future<OffsetSnapshot.Range>>();
    for (var partition : partitions) {
      var start = starts.partitionResult(partition).toCompletionStage();
      var end = ends.partitionResult(partition).toCompletionStage();
      var range =
          start.thenCombine(
              end, (first, last) -> new OffsetSnapshot.Range(first.offset(), last.offset()));
      ranges.put(partition, range.toCompletableFuture());
    }
    return ranges;
  }

  /** See {@link ChangelogReader#logEnds}. */
  Map<Partition, LogEnd> logEnds(Set<Partition> changelogs) {
    return KafkaOffsetReader.logEnds(admin, changelogs, Duration.ofMillis(QUICK_TIMEOUT_MILLIS));
  }

  private ListOffsetsResult listOffsets(
      Set<TopicPartition> partitions, OffsetSpec offset, int millis) {
    var options = new ListOffsetsOptions(IsolationLevel.READ_UNCOMMITTED).timeoutMs(millis);
    var requests = new HashMap<TopicPartition, OffsetSpec>();
    partitions.forEach(partition -> requests.put(partition, offset));
    return admin.listOffsets(requests, options);
  }

  void close() {
    AdminClients.close(admin);
  }

  private Optional<TopicDescription> describe(String topic) {
    var options =
        new DescribeTopicsOptions().timeoutMs(TIMEOUT_MILLIS).includeAuthorizedOperations(true);
    try {
      return Optional.of(
          KafkaOffsetReader.await(
              admin.describeTopics(List.of(topic), options).topicNameValues().get(topic)));
    } catch (KafkaException failed) {
      if (AuthorizationHints.isTopicAuthorizationFailure(failed)) {
        throw forbidden(topic, failed);
      }
      if (KafkaErrorClassifier.isMissingOrForbiddenTopic(failed)) {
        return Optional.empty();
      }
      throw failed;
    }
  }

  private String inputOf(String changelog) {
    return stage.inputs().stream()
        .filter(input -> ChangelogTopics.name(stage.group(), input).equals(changelog))
        .findFirst()
        .orElseThrow();
  }

  private KafkaCallException missing(String changelog, KafkaException refusal) {
    var detail =
        "the changelog topic %s is missing or has too few partitions; it needs cleanup.policy=compact and as many partitions as %s"
            .formatted(changelog, inputOf(changelog));
    return new KafkaCallException(
        FailureKind.TOPIC_MISSING,
        refusal == null ? detail : detail + "; creating it failed: " + refusal.getMessage(),
        refusal);
  }

  private KafkaCallException forbidden(String topic, RuntimeException cause) {
    return new KafkaCallException(
        FailureKind.NOT_AUTHORIZED,
        "the worker may not use its changelog; grant Describe, Read and Write on topic %s to %s"
            .formatted(topic, user),
        cause);
  }
}
