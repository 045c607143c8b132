package io.hamstring.operator.controller;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.hamstring.broker.BrokerOptions;
import io.hamstring.broker.BrokerProcess;
import io.hamstring.broker.IsolatableBrokers;
import io.hamstring.contract.names.ChangelogTopics;
import io.hamstring.kafka.ExactlyOnceProcessor;
import io.hamstring.operator.HamstringOperator;
import io.hamstring.operator.controller.BrokerSteering.Route;
import io.hamstring.operator.kafka.KafkaCluster;
import io.hamstring.operator.replay.ReplayException;
import io.hamstring.operator.replay.StageGroup;
import io.hamstring.operator.replay.runtime.KafkaStageGroup;
import io.hamstring.operator.spec.TestSpecs;
import io.hamstring.operator.telemetry.Partition;
import io.hamstring.stage.Batch;
import io.hamstring.stage.DeliveryGap;
import io.hamstring.stage.InputPosition;
import io.hamstring.stage.OffsetStoringProcessor;
import io.hamstring.stage.Result;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.serialization.StringSerializer;
import org.awaitility.core.ConditionFactory;
import org.awaitility.core.ThrowingRunnable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * The coordinator of all groups, which also leads the input, is cut off from the controller. It
 * knows one record in the input, and the current leader has two.
 */
@Tag("nightly")
@Tag("routine")
class StaleBrokerScenarioTest {

  private static final TopicPartition INPUT = new TopicPartition("in", 0);
  private static final Partition PARTITION = new Partition("in", 0);
  private static final Duration TIMEOUT = Duration.ofSeconds(40);
  private static final ConditionFactory EVENTUALLY =
      await().atMost(TIMEOUT).ignoreException(NullPointerException.class);
  private static final Duration SEVERAL_POLLS = Duration.ofSeconds(5);

  // Pipelines, by what their groups have committed before and after the cut.
  private static final String ONE_THEN_TWO = "busy";
  private static final String NOTHING_THEN_TWO = "new";
  private static final String ONLY_ONE = "idle";

  private static final String LIBRARY_GROUP = "library";

  private static final String GROWING_CHAIN =
      """
      suspend: true
      kafka: {bootstrapServers: '%s', topics: {partitions: 2}}
      stages:
        - {name: first, type: custom, processor: {className: a.B}, inputs: {topics: [in]}}
        - {name: count, type: custom, processor: {className: a.B}, inputs: {stages: [first]}}
      """;

  private static final ExecutorService THREADS = Executors.newCachedThreadPool();
  private static IsolatableBrokers network;
  private static Admin admin;
  private static BrokerProcess healthy;
  private static String servers;
  private static int stale;
  private static String metadata;

  private final MockApiServer api = new MockApiServer();
  private BrokerSteering steering;
  private HamstringOperator operator;

  @BeforeAll
  static void isolateABroker(@TempDir Path folder) throws Exception {
    var options =
        BrokerOptions.forTests(folder)
            .with("offsets.topic.num.partitions", "1")
            .with("transaction.state.log.num.partitions", "1");
    network = new IsolatableBrokers(options, THREADS);
    var cluster = network.start();
    servers = cluster.bootstrapServers();
    admin = Admin.create(Map.of("bootstrap.servers", servers));
    int controller = admin.describeMetadataQuorum().quorumInfo().get().leaderId();
    stale = controller % 3 + 1;
    healthy = cluster.node(controller);
    var replicas = Map.of(0, List.of(stale, controller, stale % 3 + 1));
    var created =
        admin.createTopics(
            Stream.of("__consumer_offsets", INPUT.topic(), topicBetweenStages())
                .map(name -> new NewTopic(name, replicas))
                .toList());
    metadata =
        "cluster=%s topic=%s of=1"
            .formatted(
                admin.describeCluster().clusterId().get(), created.topicId(INPUT.topic()).get());
    write();
    commit(1, groupOf(ONE_THEN_TWO), groupOf(ONLY_ONE), LIBRARY_GROUP);

    network.isolate(stale);
    await().atMost(TIMEOUT).pollInterval(Duration.ofSeconds(1)).until(() -> leader() != stale);
    admin.close(Duration.ZERO);
    admin = Admin.create(Map.of("bootstrap.servers", healthy.bootstrapServers()));
    write();
    commit(2, groupOf(ONE_THEN_TWO), groupOf(NOTHING_THEN_TWO), LIBRARY_GROUP);
  }

  @AfterAll
  static void stopBrokers() {
    admin.close(Duration.ZERO);
    network.close();
    THREADS.shutdownNow();
  }

  @BeforeEach
  void startRelay() throws Exception {
    steering = new BrokerSteering(servers, stale, THREADS);
  }

  @AfterEach
  void stop() throws Exception {
    if (operator != null) {
      operator.close();
    }
    api.close();
    steering.close();
  }

  @Test
  void replayReadsTheOffsetsOfTheCurrentCoordinator() {
    steering.use(Route.STALE_ONCE);
    try (var group = stageGroup(ONE_THEN_TWO)) {
      assertThat(group.stableOffsets())
          .isEqualTo(Map.of(PARTITION, new StageGroup.Offset(2, metadata)));
    }
    assertThat(steering.staleReads()).isNotEmpty();
  }

  @Test
  void replayReadsTheEndOfTheCurrentLeader() {
    steering.use(Route.STALE_ONCE);
    try (var group = stageGroup(ONE_THEN_TWO)) {
      assertThat(group.logs(List.of(INPUT.topic())).get(PARTITION).end()).isEqualTo(2);
    }
  }

  @Test
  void replayWaitsWhileOnlyTheStaleBrokerResponds() {
    steering.use(Route.ONLY_STALE);
    try (var group = stageGroup(NOTHING_THEN_TWO)) {
      assertThatThrownBy(group::committed)
          .isInstanceOf(ReplayException.class)
          .hasMessageContaining("no other broker");
    }
  }

  @Test
  void olderOffsetsAndAMissingGroupAreNoDataLoss() {
    var pipelines = List.of(ONE_THEN_TWO, NOTHING_THEN_TWO);
    startOperator(Route.ONLY_CURRENT);
    pipelines.forEach(this::apply);
    for (var name : pipelines) {
      EVENTUALLY.untilAsserted(
          () -> assertThat(api.pipeline(name).getStatus().memory).contains("\"offset\":2"));
    }
    operator.close();

    startOperator(Route.STALE_LOOKUPS);

    holdsAfterStaleRead(
        ApiKeys.LIST_OFFSETS,
        () ->
            assertThat(pipelines)
                .extracting(name -> api.condition(name, "DataLoss"))
                .noneMatch(condition -> condition.startsWith("True")));
  }

  /** A drain ends, and a stage sleeps, at a lag of zero. */
  @Test
  void cachedStaleLeaderHidesNoRecord() {
    startOperator(Route.STALE_LOOKUPS);
    apply(ONLY_ONE);
    EVENTUALLY.untilAsserted(
        () -> assertThat(api.pipeline(ONLY_ONE).getStatus().stages).hasSize(1));
    holdsAfterStaleRead(
        ApiKeys.LIST_OFFSETS, () -> assertThat(lagOf(ONLY_ONE)).isNotEqualTo(Optional.of(0L)));

    steering.use(Route.ANY);

    EVENTUALLY.untilAsserted(() -> assertThat(lagOf(ONLY_ONE)).contains(1L));
  }

  @Test
  void changelogThatTheStaleBrokerLacksStillProtectsItsInput() throws Exception {
    var changelog = ChangelogTopics.name(groupOf("chain"), topicBetweenStages());
    admin.createTopics(List.of(new NewTopic(changelog, 1, (short) 2))).all().get();

    startOperator(Route.STALE_LOOKUPS);
    api.applyConfirmed("chain", GROWING_CHAIN.formatted(steering.bootstrapServers()));

    holdsAfterStaleRead(
        ApiKeys.OFFSET_FETCH, () -> assertThat(steering.partitionIncreases()).isZero());
  }

  @Test
  void libraryComparesItsDatabaseWithTheCurrentOffsets() throws Exception {
    steering.use(Route.STALE_ONCE);

    ExactlyOnceProcessor.builder(steering.bootstrapServers(), LIBRARY_GROUP)
        .from(INPUT.topic())
        .continueFromDatabase(new DatabaseWithOneRecord(), false);

    var offsets = admin.listConsumerGroupOffsets(LIBRARY_GROUP).partitionsToOffsetAndMetadata();
    assertThat(offsets.get().get(INPUT).offset()).isOne();
    assertThat(steering.staleReads()).isNotEmpty();
  }

  private static final class DatabaseWithOneRecord implements OffsetStoringProcessor {
    @Override
    public List<DeliveryGap> findGaps(List<InputPosition> positions) {
      return positions.stream()
          .filter(position -> position.committedOffset() > 1)
          .map(position -> new DeliveryGap(position.partition(), OptionalLong.of(1)))
          .toList();
    }

    @Override
    public Optional<String> findLostDeliveries(List<InputPosition> positions) {
      return findGaps(positions).stream().findFirst().map(DeliveryGap::toString);
    }

    @Override
    public Result<Void> process(Batch batch, Void state) {
      throw new AssertionError("the program is not started");
    }
  }

  private StageGroup stageGroup(String name) {
    var pipeline = TestSpecs.with("/stages/0/group", groupOf(name)).pipeline().orElseThrow();
    var cluster = new KafkaCluster(steering.bootstrapServers(), "", Map.of());
    return new KafkaStageGroup(cluster, pipeline, pipeline.stages().get(0), pod -> true);
  }

  private void startOperator(Route route) {
    steering.use(route);
    operator = HamstringOperator.start(api.client, MockApiServer.settings());
  }

  private void apply(String name) {
    api.applyConfirmed(
        name,
        """
        suspend: true
        kafka: {bootstrapServers: '%s', topics: {create: false}}
        stages: [{name: count, type: custom, processor: {className: a.B}, inputs: {topics: [in]}}]
        """
            .formatted(steering.bootstrapServers()));
  }

  private Optional<Long> lagOf(String name) {
    return Optional.ofNullable(api.pipeline(name).getStatus().stages.get(0).lag);
  }

  private void holdsAfterStaleRead(ApiKeys request, ThrowingRunnable assertion) {
    await().atMost(TIMEOUT).until(() -> steering.staleReads().contains(request));
    await().during(SEVERAL_POLLS).atMost(TIMEOUT).failFast(assertion).untilAsserted(assertion);
  }

  private static String topicBetweenStages() {
    var pipeline = TestSpecs.resolve(GROWING_CHAIN.formatted(servers)).pipeline().orElseThrow();
    return pipeline.stages().get(1).inputTopics().get(0);
  }

  private static String groupOf(String pipeline) {
    return "hamstring_security_" + pipeline + "_count";
  }

  private static void commit(long offset, String... groups) throws Exception {
    var offsets = Map.of(INPUT, new OffsetAndMetadata(offset, metadata));
    for (var group : groups) {
      admin.alterConsumerGroupOffsets(group, offsets).all().get();
    }
  }

  private static void write() throws Exception {
    try (var producer = newProducer()) {
      producer.send(new ProducerRecord<>(INPUT.topic(), "record")).get();
    }
  }

  private static int leader() {
    try (var producer = newProducer()) {
      return producer.partitionsFor(INPUT.topic()).get(0).leader().id();
    }
  }

  private static KafkaProducer<String, String> newProducer() {
    Map<String, Object> settings =
        Map.of("bootstrap.servers", healthy.bootstrapServers(), "enable.idempotence", false);
    return new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer());
  }
}
