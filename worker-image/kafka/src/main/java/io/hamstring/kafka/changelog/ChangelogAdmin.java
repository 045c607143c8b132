package io.hamstring.kafka.changelog;

import io.hamstring.contract.FailureKind;
import io.hamstring.contract.names.ChangelogSettings;
import io.hamstring.contract.names.ChangelogTopics;
import io.hamstring.contract.settings.WorkerSettings;
import io.hamstring.kafka.admin.AdminClients;
import io.hamstring.kafka.admin.KafkaOffsetReader;
import io.hamstring.kafka.admin.LeaderWaits;
import io.hamstring.kafka.common.AuthorizationHints;
import io.hamstring.kafka.common.KafkaErrorClassifier;
import io.hamstring.kafka.common.KafkaTypeConverter;
import io.hamstring.recovery.client.AdaptiveTimeout;
import io.hamstring.recovery.client.ChangelogReader;
import io.hamstring.recovery.client.KafkaCallException;
import io.hamstring.recovery.client.LogEnd;
import io.hamstring.recovery.client.OffsetSnapshot;
import io.hamstring.stage.Partition;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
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

/** Checks the changelog topics of a stage, and creates them if no operator manages them. */
public final class ChangelogAdmin {

  private static final Logger LOG = LoggerFactory.getLogger(ChangelogAdmin.class);
  private static final int DEFAULT_MAX_REQUEST_BYTES = 1 << 20;

  /** How long a topic's configuration is cached, so that its partitions share one request. */
  private static final Duration SETTINGS_LIFETIME = Duration.ofSeconds(20);

  /** How long to wait before repeating a denied request, because brokers log each denial. */
  private static final Duration DENIAL_LIFETIME = Duration.ofMinutes(10);

  private record KnownSettings(String topicId, ChangelogSettings settings, long until) {}

  /**
   * The timeouts of the admin requests. They are kept outside the admin client, which is replaced
   * after a failure.
   *
   * @param topics for requests about a topic and its configuration
   * @param ranges for reading offset ranges; also limits one run of {@link ChangelogFetch}
   * @param logEnds for reading log ends, which restores wait for
   */
  public record Timeouts(AdaptiveTimeout topics, AdaptiveTimeout ranges, LeaderWaits logEnds) {

    Timeouts() {
      this(
          new AdaptiveTimeout(Duration.ofSeconds(5)),
          new AdaptiveTimeout(Duration.ofSeconds(5)),
          new LeaderWaits());
    }
  }

  private final Admin admin;
  private final Timeouts timeouts;
  private final WorkerSettings.Stage stage;
  private final Map<String, String> producerConfig;
  private final String user;
  private final Map<String, KnownSettings> knownSettings = new HashMap<>();

  /**
   * The partitions that had no leader in their topic's latest description. Their slow requests do
   * not raise the timeouts, because more time would not help.
   */
  private final Set<TopicPartition> withoutLeader = new HashSet<>();

  /**
   * @param producerConfig the user's producer configuration
   * @param user the worker's Kafka principal, for messages
   */
  public ChangelogAdmin(
      Admin admin,
      Timeouts timeouts,
      WorkerSettings.Stage stage,
      Map<String, String> producerConfig,
      String user) {
    this.timeouts = timeouts;
    this.admin = admin;
    this.stage = stage;
    this.producerConfig = producerConfig;
    this.user = user;
  }

  /**
   * Checks that a changelog partition exists and that the worker is allowed to read and write it.
   * See {@link ChangelogReader#check}.
   *
   * @param ownsTopic whether the worker is allowed to update a config set by an earlier release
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

  /**
   * Reads the topic's configuration. The DescribeConfigs permission is optional; without it, the
   * configuration is unknown.
   */
  private KnownSettings readSettings(String topic, String id, boolean ownsTopic) {
    var resource = new ConfigResource(ConfigResource.Type.TOPIC, topic);
    var settings = new ChangelogSettings(Map.of());
    var lifetime = SETTINGS_LIFETIME;
    try {
      settings = describeConfig(resource);
    } catch (KafkaException failed) {
      LOG.debug("cannot read the settings of topic {}", topic, failed);
      lifetime =
          AuthorizationHints.isTopicAuthorizationFailure(failed) ? DENIAL_LIFETIME : Duration.ZERO;
    }
    if (ownsTopic && settings.hasFormerTombstoneRetention()) {
      if (raiseTombstoneRetention(resource)) {
        settings = settings.withRaisedTombstoneRetention();
      } else {
        lifetime = DENIAL_LIFETIME;
      }
    }
    return new KnownSettings(id, settings, System.nanoTime() + lifetime.toNanos());
  }

  private ChangelogSettings describeConfig(ConfigResource topic) {
    var options = new DescribeConfigsOptions().timeoutMs(timeouts.topics.millis());
    var values = new HashMap<String, String>();
    KafkaOffsetReader.await(admin.describeConfigs(List.of(topic), options).all())
        .get(topic)
        .entries()
        .stream()
        .filter(entry -> entry.value() != null)
        .forEach(entry -> values.put(entry.name(), entry.value()));
    return new ChangelogSettings(values);
  }

  private boolean raiseTombstoneRetention(ConfigResource topic) {
    var entry = new ConfigEntry(ChangelogSettings.TOMBSTONE_RETENTION, ChangelogSettings.ONE_DAY);
    var change = List.of(new AlterConfigOp(entry, AlterConfigOp.OpType.SET));
    try {
      var options = new AlterConfigsOptions().timeoutMs(timeouts.topics.millis());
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

  /**
   * The maximum changelog record size. The topic's limit applies after compression, so it is
   * ignored if the producer compresses.
   */
  private int maxRecordBytes(ChangelogSettings settings) {
    var requestSize = producerConfig.get("max.request.size");
    int ofProducer =
        requestSize == null ? DEFAULT_MAX_REQUEST_BYTES : Integer.parseInt(requestSize.strip());
    boolean compresses = !producerConfig.getOrDefault("compression.type", "none").equals("none");
    long ofTopic = settings.number("max.message.bytes").orElse(Long.MAX_VALUE);
    return compresses ? ofProducer : (int) Math.min(ofProducer, ofTopic);
  }

  /** Creates the changelog topic, or adds partitions to match its input topic. */
  void provide(String changelog) {
    var input = describe(inputOf(changelog)).orElseThrow(() -> missing(changelog, null));
    boolean exists = describe(changelog).isPresent();
    try {
      if (exists) {
        var more = Map.of(changelog, NewPartitions.increaseTo(input.partitions().size()));
        KafkaOffsetReader.await(admin.createPartitions(more).all());
      } else {
        create(changelog, input);
      }
    } catch (KafkaException refused) {
      // If another instance has created the topic or its partitions first, the next check succeeds.
      throw missing(changelog, refused);
    }
  }

  /** Tries all compaction settings before it gives up any part of the input's replication. */
  private void create(String changelog, TopicDescription input) {
    var partitions = Optional.of(input.partitions().size());
    var replications = ChangelogReplication.attempts(input.partitions(), minInSyncOf(input.name()));
    KafkaException refusal = null;
    for (var replication : replications) {
      for (var settings : ChangelogSettings.attempts()) {
        var topic =
            new NewTopic(changelog, partitions, replication.replicas())
                .configs(replication.addTo(settings.values()));
        var refused = tryToCreate(topic);
        if (refused.isPresent()) {
          refusal = refused.get();
          continue;
        }
        if (!replication.equals(replications.getFirst())) {
          warnOfFallback(changelog, replication.describeFallback(), refusal);
        }
        if (!settings.equals(ChangelogSettings.PREFERRED)) {
          warnOfFallback(changelog, settings.describeFallback(), refusal);
        }
        return;
      }
    }
    throw refusal;
  }

  /** Returns a refusal that other settings might avoid, and throws any other failure. */
  private Optional<KafkaException> tryToCreate(NewTopic topic) {
    try {
      KafkaOffsetReader.await(admin.createTopics(List.of(topic)).all());
      return Optional.empty();
    } catch (KafkaException refused) {
      if (AuthorizationHints.isTopicAuthorizationFailure(refused)
          || KafkaErrorClassifier.isTimeout(refused)) {
        throw refused;
      }
      return Optional.of(refused);
    }
  }

  private static void warnOfFallback(String changelog, String fallback, KafkaException refusal) {
    LOG.warn("topic {}: {} ({})", changelog, fallback, refusal.getMessage());
  }

  /** A topic's {@code min.insync.replicas}; empty if the brokers refuse to tell it. */
  private Optional<Long> minInSyncOf(String topic) {
    try {
      return describeConfig(new ConfigResource(ConfigResource.Type.TOPIC, topic))
          .number(ChangelogReplication.MIN_IN_SYNC);
    } catch (KafkaException failed) {
      if (KafkaErrorClassifier.isRefusal(failed)) {
        return Optional.empty();
      }
      throw failed;
    }
  }

  /** The number of partitions of a topic; 0 if it does not exist. */
  int partitionCount(String topic) {
    return describe(topic).map(found -> found.partitions().size()).orElse(0);
  }

  /**
   * Requests the log start offsets and high watermarks, with one future per partition because each
   * leader responds independently.
   */
  Map<TopicPartition, Future<OffsetSnapshot.Range>> ranges(Set<TopicPartition> partitions) {
    var starts = listOffsets(partitions, OffsetSpec.earliest(), timeouts.ranges.millis());
    var ends = listOffsets(partitions, OffsetSpec.latest(), timeouts.ranges.millis());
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

  /**
   * The timeout of {@link #ranges}. The caller must report how long the leaders took, so that the
   * timeout adapts.
   */
  AdaptiveTimeout rangeTimeout() {
    return timeouts.ranges;
  }

  boolean hasLeader(TopicPartition partition) {
    return !withoutLeader.contains(partition);
  }

  /** See {@link ChangelogReader#logEnds}. */
  Map<Partition, LogEnd> logEnds(Set<Partition> changelogs) {
    var withLeader = new HashSet<>(changelogs);
    withLeader.removeAll(KafkaTypeConverter.fromKafka(withoutLeader));
    return KafkaOffsetReader.logEnds(admin, withLeader, timeouts.logEnds);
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
        new DescribeTopicsOptions()
            .timeoutMs(timeouts.topics.millis())
            .includeAuthorizedOperations(true);
    long start = System.nanoTime();
    try {
      var description =
          KafkaOffsetReader.await(
              admin.describeTopics(List.of(topic), options).topicNameValues().get(topic));
      noteLeaders(description);
      return Optional.of(description);
    } catch (KafkaException failed) {
      if (AuthorizationHints.isTopicAuthorizationFailure(failed)) {
        throw forbidden(topic, failed);
      }
      if (KafkaErrorClassifier.isMissingOrForbiddenTopic(failed)) {
        return Optional.empty();
      }
      throw failed;
    } finally {
      timeouts.topics.endedAfter(Duration.ofNanos(System.nanoTime() - start));
    }
  }

  private void noteLeaders(TopicDescription topic) {
    withoutLeader.removeIf(partition -> partition.topic().equals(topic.name()));
    topic.partitions().stream()
        .filter(info -> info.leader() == null || info.leader().isEmpty())
        .forEach(info -> withoutLeader.add(new TopicPartition(topic.name(), info.partition())));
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
