package io.hamstring.operator.polling;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.hamstring.broker.BrokerOptions;
import io.hamstring.broker.BrokerProcess;
import io.hamstring.contract.names.ChangelogTopics;
import io.hamstring.contract.settings.WorkerSettings.GroupProtocol;
import io.hamstring.contract.settings.WorkerSettings.OffsetReset;
import io.hamstring.operator.kafka.KafkaCluster;
import io.hamstring.operator.kafka.PartitionIncrease;
import io.hamstring.operator.kafka.PipelinePollConfig;
import io.hamstring.operator.kafka.PipelinePollConfig.StagePollConfig;
import io.hamstring.operator.kafka.SortedTopics;
import io.hamstring.operator.polling.TelemetryPoller.PollListener;
import io.hamstring.operator.runtime.NameIndex;
import io.hamstring.operator.spec.RequiredTopic;
import io.hamstring.operator.spec.RequiredTopic.Growth;
import io.hamstring.operator.spec.RequiredTopics;
import io.hamstring.operator.telemetry.ClusterConnectivity;
import io.hamstring.operator.telemetry.GroupMembers;
import io.hamstring.operator.telemetry.MaybeUnknownLong;
import io.hamstring.operator.telemetry.ObservationWindow;
import io.hamstring.operator.telemetry.Partition;
import io.hamstring.operator.telemetry.PersistedWindow;
import io.hamstring.operator.telemetry.PipelineKey;
import io.hamstring.operator.telemetry.TelemetryStore;
import io.hamstring.operator.telemetry.TopicClaims.Claim;
import io.hamstring.operator.telemetry.TopicProblem;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewPartitions;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Polling of a real broker. */
@Tag("slow")
class TelemetryPollerTest {

  private static final Duration PATIENCE = Duration.ofSeconds(60);

  @TempDir static Path folder;

  private static BrokerProcess broker;
  private static Admin admin;

  private final TelemetryStore telemetryStore = new TelemetryStore();
  private final List<String> warnings = new CopyOnWriteArrayList<>();
  private final List<String> grown = new CopyOnWriteArrayList<>();
  private final List<String> createdInputs = new CopyOnWriteArrayList<>();
  private final TelemetryPoller telemetryPoller =
      new TelemetryPoller(
          telemetryStore,
          new NameIndex(),
          (asking, topicName, clusterId) -> Claim.NONE,
          noPods -> List.of(),
          new PollListener() {
            @Override
            public void onPolled(Set<PipelineKey> pipelines) {}

            @Override
            public void onInputCreated(PipelineKey pipeline, String topic) {
              createdInputs.add(topic);
            }

            @Override
            public void onTopicWarning(PipelineKey pipeline, String reason, String message) {
              warnings.add(pipeline.name() + " " + reason + " " + message);
            }

            @Override
            public void onPartitionsAdded(Set<PipelineKey> pipelines, PartitionIncrease topic) {
              pipelines.forEach(pipeline -> grown.add(pipeline.name() + " " + topic));
            }
          },
          Clock.systemUTC(),
          Duration.ofMillis(200));

  @BeforeAll
  static void startBroker() {
    broker = BrokerProcess.start(BrokerOptions.forTests(folder));
    admin = Admin.create(Map.of("bootstrap.servers", broker.bootstrapServers()));
  }

  @AfterAll
  static void stopBroker() {
    admin.close(Duration.ZERO);
    broker.close();
  }

  @AfterEach
  void stopWatching() {
    telemetryPoller.close();
  }

  private static KafkaCluster cluster() {
    return new KafkaCluster(broker.bootstrapServers(), "", Map.of());
  }

  private static PipelinePollConfig pipeline(
      String name,
      KafkaCluster kafkaCluster,
      OffsetReset start,
      List<String> kept,
      List<String> inputs) {
    var key = new PipelineKey("security", name);
    return new PipelinePollConfig(
        key,
        kafkaCluster,
        GroupProtocol.CLASSIC,
        Duration.ZERO,
        kept.stream()
            .map(topic -> RequiredTopics.of(topic, 2, (short) 3, Map.of("retention.ms", "60000")))
            .toList(),
        List.of(
            new StagePollConfig(
                key.stage("detector"),
                "group-" + name,
                start,
                inputs,
                List.of(),
                Duration.ofMinutes(10),
                false,
                Set.of())),
        Set.of(),
        SortedTopics.NONE);
  }

  @Test
  void historyOfAStageThatWasRemovedWhileNoOperatorRanIsDropped() {
    var pipeline = pipeline("renamed", cluster(), OffsetReset.EARLIEST, List.of(), List.of("in"));
    var removed = pipeline.key().stage("former-name");
    telemetryStore.restoreWindow(removed, new PersistedWindow(Instant.EPOCH, List.of(), 3L));

    telemetryPoller.watch(pipeline);

    await()
        .atMost(PATIENCE)
        .untilAsserted(() -> assertThat(telemetryStore.persistedWindowOf(removed)).isEmpty());
  }

  private ObservationWindow seen(String pipeline, Predicate<ObservationWindow> condition) {
    var key = new PipelineKey("security", pipeline).stage("detector");
    await()
        .atMost(PATIENCE)
        .untilAsserted(
            () ->
                assertThat(telemetryStore.of(key))
                    .hasValueSatisfying(window -> assertThat(window).matches(condition)));
    return telemetryStore.of(key).orElseThrow();
  }

  private static KafkaProducer<byte[], byte[]> producer(String transactionalId) {
    var settings = new HashMap<String, Object>();
    settings.put("bootstrap.servers", broker.bootstrapServers());
    settings.put("transactional.id", transactionalId);
    var producer =
        new KafkaProducer<>(settings, new ByteArraySerializer(), new ByteArraySerializer());
    producer.initTransactions();
    return producer;
  }

  private static void send(KafkaProducer<byte[], byte[]> producer, String topic, int records) {
    for (int i = 0; i < records; i++) {
      producer.send(new ProducerRecord<>(topic, 0, null, new byte[] {1}));
    }
    producer.flush();
  }

  private static TopicDescription describe(String topic) throws Exception {
    return admin.describeTopics(List.of(topic)).allTopicNames().get().get(topic);
  }

  @Test
  void topicsAreCreatedAndEnlargedButNeverReduced() throws Exception {
    telemetryPoller.watch(
        pipeline("made", cluster(), OffsetReset.EARLIEST, List.of("made"), List.of("made")));

    var seen = seen("made", window -> window.latest().lag().isComplete());
    assertThat(seen.latest().partitions().keySet())
        .containsExactly(new Partition("made", 0), new Partition("made", 1));
    assertThat(describe("made").partitions().get(0).replicas()).hasSize(1);
    assertThat(createdInputs).containsExactly("made");
    assertThat(seen.topicCreation().at()).isNotNull();
    assertThat(warnings)
        .singleElement()
        .asString()
        .startsWith(
            "made ReplicationFactorReduced topic made: created with replication factor 1 instead of 3");

    var larger = pipeline("made", cluster(), OffsetReset.EARLIEST, List.of(), List.of("made"));
    telemetryPoller.watch(
        new PipelinePollConfig(
            larger.key(),
            larger.kafkaCluster(),
            GroupProtocol.CLASSIC,
            Duration.ZERO,
            List.of(RequiredTopics.of("made", 4, (short) 1, Map.of())),
            larger.stages(),
            Set.of(),
            SortedTopics.NONE));
    seen("made", window -> window.latest().partitions().size() == 4);
    assertThat(grown).containsExactly("made PartitionIncrease[topic=made, from=2, to=4]");
    telemetryPoller.watch(
        pipeline("made", cluster(), OffsetReset.EARLIEST, List.of("made"), List.of("made")));
    telemetryPoller.watch(
        pipeline("other", cluster(), OffsetReset.EARLIEST, List.of(), List.of("made")));
    var other = seen("other", window -> window.latest().lag().isComplete());
    assertThat(other.topicCreation().at()).isNull();
    assertThat(describe("made").partitions()).hasSize(4);
  }

  @Test
  void commitMarkersAndOpenTransactionsAreNotLag() {
    telemetryPoller.watch(
        pipeline("tx", cluster(), OffsetReset.EARLIEST, List.of("tx"), List.of("tx")));
    seen("tx", window -> window.latest().lag().isComplete());
    try (var producer = producer("tx-1")) {
      for (int i = 0; i < 10; i++) {
        producer.beginTransaction();
        send(producer, "tx", 1);
        producer.commitTransaction();
      }
      seen("tx", window -> window.latest().lag().total().equals(MaybeUnknownLong.of(20)));

      consumeAll("tx", "group-tx", 10);
      var caughtUp =
          seen("tx", window -> window.latest().lag().total().equals(MaybeUnknownLong.of(0)));
      assertThat(caughtUp.latest().partitions().get(new Partition("tx", 0)).committed())
          .isEqualTo(MaybeUnknownLong.of(20));

      producer.beginTransaction();
      send(producer, "tx", 50);
      var open = seen("tx", window -> window.latest().lag().blockedByTransaction() >= 50);
      assertThat(open.latest().lag().blockedByTransaction()).isEqualTo(50);
      assertThat(open.latest().lag().total()).isEqualTo(MaybeUnknownLong.of(0));
      producer.abortTransaction();
    }
    seen("tx", window -> window.latest().lag().total().equals(MaybeUnknownLong.of(51)));
  }

  /** Reads all records like a worker and commits the offsets. */
  private static void consumeAll(String topic, String group, int records) {
    var settings = new HashMap<String, Object>();
    settings.put("bootstrap.servers", broker.bootstrapServers());
    settings.put("group.id", group);
    settings.put("isolation.level", "read_committed");
    settings.put("auto.offset.reset", "earliest");
    settings.put("enable.auto.commit", "false");
    var partition = new TopicPartition(topic, 0);
    try (var consumer =
        new KafkaConsumer<>(settings, new ByteArrayDeserializer(), new ByteArrayDeserializer())) {
      consumer.assign(List.of(partition));
      var next = new ArrayList<OffsetAndMetadata>();
      await()
          .atMost(PATIENCE)
          .until(
              () -> {
                consumer.poll(Duration.ofMillis(100));
                next.add(new OffsetAndMetadata(consumer.position(partition)));
                return consumer.position(partition) >= 2L * records;
              });
      consumer.commitSync(Map.of(partition, next.get(next.size() - 1)));
    }
  }

  @Test
  void deletedTopicDoesNotAffectOthers() throws Exception {
    telemetryPoller.watch(
        pipeline("part", cluster(), OffsetReset.EARLIEST, List.of("good"), List.of("good")));
    seen("part", window -> window.latest().lag().isComplete());

    telemetryPoller.watch(
        pipeline(
            "part", cluster(), OffsetReset.EARLIEST, List.of("good"), List.of("good", "gone")));

    var seen = seen("part", window -> !window.latest().lag().isComplete());
    assertThat(seen.latest().lag().total()).isEqualTo(MaybeUnknownLong.of(0));
    assertThat(seen.latest().lag().unknownPartitions()).containsExactly("gone");
    assertThat(seen.latest().topicProblems().get("gone").kind())
        .isEqualTo(TopicProblem.Kind.MISSING);
    assertThat(admin.listTopics().names().get()).doesNotContain("gone");
  }

  @Test
  void groupWithoutCommitsStartsAtItsOffsetReset() {
    for (var start : OffsetReset.values()) {
      telemetryPoller.watch(
          pipeline("start-" + start, cluster(), start, List.of("start"), List.of("start")));
    }
    seen("start-NONE", window -> !window.latest().partitions().isEmpty());
    try (var producer = producer("start-1")) {
      producer.beginTransaction();
      send(producer, "start", 5);
      producer.commitTransaction();
    }

    seen("start-EARLIEST", window -> window.latest().lag().total().equals(MaybeUnknownLong.of(6)));
    seen("start-LATEST", window -> window.latest().lag().total().equals(MaybeUnknownLong.of(0)));
    var none = seen("start-NONE", window -> !window.latest().lag().total().isKnown());
    assertThat(none.latest().lag().total().unknownReason()).contains("autoOffsetReset is none");
    assertThat(none.latest().group()).isEqualTo(GroupMembers.of(List.of()));
  }

  @Test
  void timeWithoutCommitStartsWhenWorkersAreWanted() {
    var wanted = new AtomicBoolean();
    var stage = new PipelineKey("security", "rest").stage("detector");
    try (var suspended =
            new TelemetryPoller(
                telemetryStore,
                new NameIndex(),
                (asking, topicName, clusterId) -> Claim.NONE,
                noPods -> List.of(),
                pipelines -> {
                  if (!wanted.get()) {
                    telemetryStore.markWithoutWorkers(stage);
                  }
                },
                Clock.systemUTC(),
                Duration.ofMillis(200));
        var producer = producer("rest-1")) {
      suspended.watch(
          pipeline("rest", cluster(), OffsetReset.EARLIEST, List.of("rest"), List.of("rest")));
      seen("rest", window -> window.latest().lag().isComplete());
      producer.beginTransaction();
      send(producer, "rest", 5);
      producer.commitTransaction();

      seen(
          "rest",
          window ->
              window.latest().lag().total().equals(MaybeUnknownLong.of(6))
                  && window.noCommitSince().isEmpty());
      wanted.set(true);
      seen("rest", window -> window.noCommitSince().isPresent());
    }
  }

  @Test
  void unresponsiveClusterDelaysNoOtherCluster() throws Exception {
    try (var mute = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      var deaf = new KafkaCluster("127.0.0.1:" + mute.getLocalPort(), "", Map.of());
      telemetryPoller.watch(pipeline("deaf", deaf, OffsetReset.EARLIEST, List.of(), List.of("x")));
      telemetryPoller.watch(
          pipeline(
              "lost",
              new KafkaCluster("no-such-host.invalid:9092", "", Map.of()),
              OffsetReset.EARLIEST,
              List.of(),
              List.of("x")));
      telemetryPoller.watch(
          pipeline("fine", cluster(), OffsetReset.EARLIEST, List.of("f"), List.of("f")));

      seen("fine", window -> window.latest().lag().isComplete());
      var cutOff = seen("deaf", window -> !window.latest().cluster().isReachable());
      assertThat(cutOff.latest().cluster().state())
          .isEqualTo(ClusterConnectivity.State.UNREACHABLE);
      assertThat(cutOff.latest().lag().total().isKnown()).isFalse();
      var lost = seen("lost", window -> !window.latest().cluster().isReachable());
      assertThat(lost.latest().cluster().state()).isEqualTo(ClusterConnectivity.State.UNREACHABLE);
    }
  }

  @Test
  void invalidClientSettingIsNotAnOutage() {
    var refused =
        new KafkaCluster(broker.bootstrapServers(), "", Map.of("security.protocol", "NONSENSE"));
    telemetryPoller.watch(pipeline("bad", refused, OffsetReset.EARLIEST, List.of(), List.of("x")));

    var seen = seen("bad", window -> !window.latest().cluster().isReachable());

    assertThat(seen.latest().cluster().state()).isEqualTo(ClusterConnectivity.State.MISCONFIGURED);
    assertThat(seen.latest().cluster().detail()).contains("security.protocol");
  }

  @Test
  void oneClientPollsAllPipelinesOfACluster() {
    telemetryPoller.watch(
        pipeline("one", cluster(), OffsetReset.EARLIEST, List.of("c"), List.of("c")));
    seen("one", window -> window.latest().lag().isComplete());
    assertThat(adminThreads()).isEqualTo(1);

    for (int i = 0; i < 20; i++) {
      telemetryPoller.watch(
          pipeline("many-" + i, cluster(), OffsetReset.EARLIEST, List.of(), List.of("c")));
    }
    seen("many-19", window -> window.latest().lag().isComplete());
    assertThat(adminThreads()).isEqualTo(1);

    for (int i = 0; i < 20; i++) {
      telemetryPoller.forget(new PipelineKey("security", "many-" + i));
    }
    telemetryPoller.forget(new PipelineKey("security", "one"));
    await().atMost(PATIENCE).until(() -> adminThreads() == 0);
    assertThat(telemetryStore.of(new PipelineKey("security", "many-3").stage("detector")))
        .isEmpty();
  }

  private static long adminThreads() {
    return Thread.getAllStackTraces().keySet().stream()
        .filter(thread -> thread.getName().startsWith("kafka-admin-client-thread | hamstring-"))
        .count();
  }

  private static PipelinePollConfig managing(String name, RequiredTopic... topics) {
    var plain =
        pipeline(
            name,
            cluster(),
            OffsetReset.EARLIEST,
            List.of(),
            Stream.of(topics).map(RequiredTopic::name).toList());
    return new PipelinePollConfig(
        plain.key(),
        cluster(),
        GroupProtocol.CLASSIC,
        Duration.ZERO,
        List.of(topics),
        plain.stages(),
        Set.of(),
        SortedTopics.NONE);
  }

  private static void create(String topic, Map<String, String> config) throws Exception {
    admin.createTopics(List.of(new NewTopic(topic, 2, (short) 1).configs(config))).all().get();
    await().atMost(PATIENCE).ignoreExceptions().until(() -> describe(topic) != null);
  }

  private static String setting(String topic, String name) throws Exception {
    var resource = new ConfigResource(ConfigResource.Type.TOPIC, topic);
    return admin.describeConfigs(List.of(resource)).all().get().get(resource).get(name).value();
  }

  @Test
  void existingTopicOfOthersKeepsItsPartitions() throws Exception {
    create("theirs", Map.of());

    telemetryPoller.watch(
        managing(
            "guest",
            RequiredTopics.of("theirs", 6, (short) 1, Map.of(), Growth.FORBIDDEN, List.of()),
            RequiredTopics.of("absent", 6, (short) 1, Map.of(), Growth.FORBIDDEN, List.of())));
    telemetryPoller.watch(managing("owner", RequiredTopics.of("theirs", 2, (short) 1, Map.of())));

    seen("guest", window -> window.latest().partitions().size() >= 8);
    assertThat(describe("theirs").partitions()).hasSize(2);
    assertThat(describe("absent").partitions()).hasSize(6);
    assertThat(warnings)
        .singleElement()
        .asString()
        .startsWith("guest PartitionsNotAdded topic theirs");
  }

  @Test
  void newTopicKeepsRecordsAtLeastAsLongAsItsSources() throws Exception {
    create("hour", Map.of("retention.ms", "3600000"));
    create("month", Map.of("retention.ms", "2592000000"));
    create("ever", Map.of("retention.ms", "-1"));
    create("table", Map.of("cleanup.policy", "compact"));
    create("aging-table", Map.of("cleanup.policy", "compact,delete"));

    telemetryPoller.watch(
        managing(
            "heir",
            RequiredTopics.of(
                "after-hour", 1, (short) 3, Map.of(), Growth.ALLOWED, List.of("hour")),
            RequiredTopics.of(
                "after-month",
                1,
                (short) 3,
                Map.of(),
                Growth.ALLOWED,
                List.of("after-hour", "hour", "month")),
            RequiredTopics.of(
                "after-ever", 1, (short) 3, Map.of(), Growth.ALLOWED, List.of("ever", "month")),
            RequiredTopics.of(
                "after-table", 1, (short) 3, Map.of(), Growth.ALLOWED, List.of("table")),
            RequiredTopics.of(
                "after-aging", 1, (short) 3, Map.of(), Growth.ALLOWED, List.of("aging-table")),
            RequiredTopics.of(
                "stated",
                1,
                (short) 3,
                Map.of("retention.ms", "60000"),
                Growth.ALLOWED,
                List.of("month"))));

    seen("heir", window -> window.latest().partitions().size() == 6);
    assertThat(setting("after-table", "retention.ms")).isEqualTo("-1");
    assertThat(setting("after-aging", "retention.ms")).isEqualTo("604800000");
    assertThat(setting("after-month", "retention.ms")).isEqualTo("2592000000");
    assertThat(setting("after-hour", "retention.ms"))
        .as("the broker's default")
        .isEqualTo("604800000");
    assertThat(setting("after-ever", "retention.ms")).isEqualTo("-1");
    assertThat(setting("stated", "retention.ms")).isEqualTo("60000");
  }

  @Test
  void inheritedRetentionIsAnnouncedWithTheLimitsThatWereLeftOut() throws Exception {
    create("capped", Map.of("retention.ms", "-1", "retention.bytes", "1073741824"));
    create("keyed", Map.of("cleanup.policy", "compact", "retention.bytes", "1000000"));
    create("long", Map.of("retention.ms", "2592000000"));
    create("short", Map.of("retention.ms", "3600000", "retention.bytes", "1000000"));

    telemetryPoller.watch(
        managing(
            "growing",
            after("capped", "from-capped", Map.of()),
            after("keyed", "from-keyed", Map.of()),
            after("long", "from-long", Map.of()),
            after("short", "from-short", Map.of()),
            after("capped", "own-size", Map.of("retention.bytes", "5000000")),
            after("capped", "own-time", Map.of("retention.ms", "-1"))));

    seen("growing", window -> window.latest().partitions().size() == 6);
    assertThat(setting("from-capped", "retention.bytes")).isEqualTo("-1");
    assertThat(warnings)
        .allSatisfy(
            warning ->
                assertThat(warning)
                    .startsWith("growing RetentionInherited topic ")
                    .contains("brokers' default of 604800000", "spec.kafka.topics.config"))
        .satisfiesExactlyInAnyOrder(
            capped ->
                assertThat(capped)
                    .contains(
                        "from-capped:", "retention.ms=-1", "retention.bytes=1073741824 of capped"),
            keyed ->
                assertThat(keyed)
                    .contains("from-keyed:", "cleanup.policy=compact of keyed")
                    .doesNotContain("1000000"),
            month ->
                assertThat(month)
                    .contains("from-long:", "retention.ms=2592000000")
                    .doesNotContain("not inherited"),
            sized -> assertThat(sized).contains("own-size:").doesNotContain("not inherited"));
  }

  @Test
  void lookupTableWhoseRowsCanExpireIsAnnouncedAndAMissingOneIsNotCreated() throws Exception {
    create("by-time", Map.of("cleanup.policy", "compact,delete"));
    create("by-size", Map.of("retention.ms", "-1", "retention.bytes", "1000000"));
    create("compacted", Map.of("cleanup.policy", "compact", "retention.ms", "1000"));
    create("endless", Map.of("retention.ms", "-1"));
    var plain = managing("tables", after("compacted", "tables-in", Map.of("retention.ms", "9000")));

    telemetryPoller.watch(
        new PipelinePollConfig(
            plain.key(),
            plain.kafkaCluster(),
            plain.groupProtocol(),
            plain.transactionTimeout(),
            plain.managedTopics(),
            plain.stages(),
            Set.of("by-time", "by-size", "compacted", "endless", "misspelled"),
            SortedTopics.NONE));

    await().atMost(PATIENCE).until(() -> warnings.size() >= 2);
    var announcedAt = Instant.now();
    var window = seen("tables", later -> later.latest().at().isAfter(announcedAt.plusSeconds(1)));
    assertThat(window.latest().topicProblems()).isEmpty();
    assertThat(warnings)
        .allMatch(warning -> warning.startsWith("tables LookupTableNotCompacted topic "))
        .satisfiesExactlyInAnyOrder(
            warning -> assertThat(warning).contains("by-time:", "retention.ms=604800000"),
            warning -> assertThat(warning).contains("by-size:", "retention.bytes=1000000"));
    assertThat(admin.listTopics().names().get()).doesNotContain("misspelled");
  }

  private static RequiredTopic after(String source, String name, Map<String, String> config) {
    return RequiredTopics.of(name, 1, (short) 1, config, Growth.ALLOWED, List.of(source));
  }

  @Test
  void oldRecordsAndDeletedOffsetsAreFoundWithoutWorkers() throws Exception {
    create("aged", Map.of("retention.ms", "36000000"));
    try (var producer = producer("aged-1")) {
      producer.beginTransaction();
      for (int hours : new int[] {9, 9, 9, 7}) {
        producer.send(
            new ProducerRecord<>(
                "aged",
                0,
                Instant.now().minus(Duration.ofHours(hours)).toEpochMilli(),
                null,
                new byte[1]));
      }
      producer.commitTransaction();
    }
    admin
        .alterConsumerGroupOffsets(
            "group-aged", Map.of(new TopicPartition("aged", 0), new OffsetAndMetadata(1)))
        .all()
        .get();
    telemetryPoller.watch(
        pipeline("aged", cluster(), OffsetReset.EARLIEST, List.of(), List.of("aged")));

    var retention =
        seen("aged", window -> window.group().unusedSince().isPresent()).latest().retention();
    assertThat(retention.offsets()).isEqualTo(Duration.ofDays(7));
    assertThat(retention.inputs()).isEqualTo(Map.of("aged", Duration.ofHours(10)));
    assertThat(retention.firstYoungOffsets()).isEqualTo(Map.of(new Partition("aged", 0), 3L));

    admin.deleteConsumerGroups(List.of("group-aged")).all().get();
    seen("aged", window -> window.group().obstacle().isPresent());
  }

  @Test
  void changelogFollowsItsInputAndIsCreatedAgain() throws Exception {
    create("orders", Map.of());
    create("refunds", Map.of());
    create("g-changelog-refunds", Map.of("cleanup.policy", "compact,delete"));
    var stage = new PipelineKey("security", "stateful").stage("detector");
    telemetryPoller.watch(
        new PipelinePollConfig(
            stage.pipeline(),
            cluster(),
            GroupProtocol.CLASSIC,
            Duration.ZERO,
            List.of(
                RequiredTopics.of(
                    "orders",
                    6,
                    (short) 3,
                    Map.of("cleanup.policy", "delete"),
                    Growth.FORBIDDEN,
                    List.of())),
            List.of(
                new StagePollConfig(
                    stage,
                    "g",
                    OffsetReset.EARLIEST,
                    List.of("orders", "refunds"),
                    List.of(),
                    Duration.ofMinutes(10),
                    true,
                    Set.of())),
            Set.of(),
            SortedTopics.NONE));
    var changelog = "g-changelog-orders";
    var patiently = await().atMost(PATIENCE).ignoreExceptions();

    patiently.until(() -> describe(changelog).partitions().size() == 2);
    for (var wanted : ChangelogTopics.CONFIG.entrySet()) {
      assertThat(setting(changelog, wanted.getKey())).isEqualTo(wanted.getValue());
    }
    seen(
        "stateful",
        window ->
            window.latest().changelogs().notCompacted().equals(List.of("g-changelog-refunds")));

    admin.createPartitions(Map.of("orders", NewPartitions.increaseTo(3))).all().get();
    patiently.until(() -> describe(changelog).partitions().size() == 3);

    var deleted = describe(changelog).topicId();
    admin.deleteTopics(List.of(changelog)).all().get();
    patiently.until(() -> !describe(changelog).topicId().equals(deleted));
  }

  private void watchCounter(String input, Growth growth) {
    var counter = pipeline(input, cluster(), OffsetReset.EARLIEST, List.of(), List.of(input));
    telemetryPoller.watch(
        new PipelinePollConfig(
            counter.key(),
            cluster(),
            GroupProtocol.CLASSIC,
            Duration.ZERO,
            List.of(RequiredTopics.of(input, 4, (short) 1, Map.of(), growth, List.of())),
            counter.stages(),
            Set.of(),
            SortedTopics.NONE));
  }

  @Test
  void inputOfAStoppedStageWithStateGrowsOnlyWithConsent() throws Exception {
    for (var topic :
        List.of("counted", "uncounted", ChangelogTopics.name("group-counted", "counted"))) {
      create(topic, Map.of());
    }
    watchCounter("counted", Growth.UNLESS_READ_WITH_STATE);
    watchCounter("uncounted", Growth.UNLESS_READ_WITH_STATE);

    seen("uncounted", window -> window.latest().partitions().size() == 4);
    assertThat(describe("counted").partitions()).hasSize(2);
    assertThat(warnings)
        .singleElement()
        .asString()
        .contains("PartitionsNotAdded topic counted", "a stateful stage", "growExisting");

    watchCounter("counted", Growth.ALLOWED);
    seen("counted", window -> window.latest().partitions().size() == 4);
  }
}
