package io.hamstring.e2e.scenario;

import static io.hamstring.e2e.scenario.BankPipeline.INPUT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.hamstring.broker.BrokerCluster;
import io.hamstring.broker.BrokerOptions;
import io.hamstring.broker.BrokerProcess;
import io.hamstring.broker.IsolatableBrokers;
import io.hamstring.broker.PostgresServer;
import io.hamstring.e2e.scenario.BankPipeline.Payment;
import io.hamstring.e2e.scenario.Isolation.Activity;
import io.hamstring.e2e.scenario.Isolation.Role;
import io.hamstring.operator.telemetry.TimeScale;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringSerializer;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Runs a stateful stage and a {@code sql} stage under the operator through broker operations that
 * lose no data. The results must be exact, without a data loss report or manual action.
 */
@Tag("nightly")
@Tag("routine")
class RoutineOperationsTest {

  private static final ConditionFactory EVENTUALLY =
      await().atMost(Duration.ofMinutes(3)).pollInterval(Duration.ofSeconds(1)).ignoreExceptions();

  private static final TopicPartition STALE_INPUT = new TopicPartition(INPUT, 0);
  private static final List<String> STAGES = List.of("counter", "balances");
  private static final Duration THIRD_OF_THE_ISOLATION = Duration.ofSeconds(35);
  private static final long FIRST_SEED = Long.getLong("hamstring.firstSeed", 1);
  private static final int SEEDS = Integer.getInteger("hamstring.routine.seeds", 2);

  @TempDir(cleanup = CleanupMode.ON_SUCCESS)
  Path folder;

  private final Deque<AutoCloseable> started = new ArrayDeque<>();
  private final ExecutorService threads = Executors.newCachedThreadPool();
  private final List<Payment> payments = new ArrayList<>();
  private PostgresServer database;
  private IsolatableBrokers network;
  private BrokerCluster brokers;
  private BrokerMaintenance maintenance;
  private KafkaProducer<String, String> producer;
  private ScenarioPipeline pipeline;
  private BankPipeline bank;
  private Set<String> dataLoss;

  /** An operation on the brokers or the workers. */
  private interface Operation {
    void run() throws Exception;
  }

  @BeforeEach
  void start() throws Exception {
    assumeTrue(PostgresServer.programs().isPresent(), "run .ci/tools first");
    database = closedLater(new PostgresServer(BankPipeline.PASSWORD).with("fsync", "off"));
    database.start();
    network =
        closedLater(
            new IsolatableBrokers(BrokerOptions.forTests(folder.resolve("kafka")), threads));
    brokers = network.start();
    Map<String, Object> client =
        Map.of(
            "bootstrap.servers", brokers.bootstrapServers(),
            "request.timeout.ms", 5_000,
            "delivery.timeout.ms", 600_000);
    maintenance = new BrokerMaintenance(brokers, closedLater(Admin.create(client)));
    maintenance
        .admin()
        .createTopics(List.of(new NewTopic(INPUT, BankPipeline.PARTITIONS, (short) 3)))
        .all()
        .get();
    producer =
        closedLater(new KafkaProducer<>(client, new StringSerializer(), new StringSerializer()));

    var cluster = closedLater(ScenarioCluster.start(folder, new TimeScale(1)));
    cluster.cluster().broker().kill();
    pipeline = cluster.pipeline("bank");
  }

  private void createPipeline(boolean isSuspended) {
    bank =
        new BankPipeline(
            pipeline,
            database,
            "suspend: " + isSuspended,
            "fencing: {enabled: true}",
            "kafka: {bootstrapServers: '%s', topics: {replicationFactor: 3}}"
                .formatted(brokers.bootstrapServers()));
    EVENTUALLY.untilAsserted(() -> assertThat(pipeline.pipeline().getStatus().stages).hasSize(2));
    dataLoss = ReportedProblems.recordDataLoss(pipeline);
    // Omits the invalid first payment, whose dead letter raises PoisonRecords for ten minutes.
    bank.next(1);
  }

  private void startPipeline() {
    createPipeline(false);
    scaleStagesTo(2);
    EVENTUALLY.untilAsserted(
        () ->
            assertThat(pipeline.pipeline().getStatus().stages)
                .allMatch(stage -> stage.readyReplicas == 2));
    pay();
    assertExactResults();
  }

  @AfterEach
  void stop() throws Exception {
    while (!started.isEmpty()) {
      started.pop().close();
    }
    threads.shutdownNow();
  }

  @Test
  void brokerMaintenanceAndAStaleLeaderDoNotHarmThePipeline() throws Exception {
    startPipeline();
    underTraffic(maintenance::rollingRestart);
    assertExactResults();

    int controller = maintenance.activeController();
    underTraffic(() -> maintenance.reassign(partition -> List.of(controller, controller % 3 + 1)));
    assertExactResults();

    runThrough(new Isolation(Set.of(Role.INPUT_LEADER), Activity.BUSY));
    EVENTUALLY.untilAsserted(
        () -> assertThat(ReportedProblems.problemsOf(pipeline.pipeline(), "Healthy")).isNotEmpty());
    assertThat(dataLoss).isEmpty();
  }

  static Stream<Arguments> isolations() {
    return LongStream.range(FIRST_SEED, FIRST_SEED + SEEDS)
        .mapToObj(seed -> Arguments.of(seed, Isolation.of(seed)));
  }

  @ParameterizedTest(name = "seed {0}: {1}")
  @MethodSource("isolations")
  void isolatedBrokerOnlyDelaysThePipeline(long seed, Isolation isolation) throws Exception {
    if (isolation.activity() == Activity.NEW) {
      createPipeline(true);
      // The first lookup of a coordinator creates its topic.
      maintenance.admin().listConsumerGroupOffsets("another-group").all().get();
      maintenance.admin().fenceProducers(List.of("another-producer")).all().get();
    } else {
      startPipeline();
    }

    runThrough(isolation);

    EVENTUALLY.untilAsserted(
        () -> assertThat(ReportedProblems.problemsOf(pipeline.pipeline(), "Ready")).isNotEmpty());
    assertThat(dataLoss).as("seed %d", seed).isEmpty();
  }

  private void runThrough(Isolation isolation) throws Exception {
    int controller = maintenance.activeController();
    int stale = controller % 3 + 1;
    int other = stale % 3 + 1;
    maintenance.reassign(
        partition ->
            isolation.leads(partition)
                ? List.of(stale, controller, other)
                : List.of(other, controller, stale));
    // The admin client caches the leader, as the clients of the workers and the operator do.
    var staleView = adminAt(brokers.node(stale));
    logEnd(staleView);
    if (isolation.activity() == Activity.SUSPENDED) {
      pipeline.edit("suspend: true");
      EVENTUALLY.untilAsserted(() -> assertThat(pipeline.podNames()).isEmpty());
    }
    Operation cut =
        () -> {
          assertNoDataLossFor(Duration.ofSeconds(5));
          network.isolate(stale);
          EVENTUALLY.untilAsserted(
              () -> assertThat(brokersKnownTo(brokers.node(other))).hasSize(2));
        };
    if (isolation.activity() == Activity.BUSY) {
      underTraffic(cut);
    } else {
      cut.run();
    }

    underTraffic(() -> changeWorkers(isolation));
    if (isolation.leads(STALE_INPUT)) {
      long currentEnd = logEnd(adminAt(brokers.node(other)));
      assertThat(logEnd(staleView)).as("log end at the stale leader").isLessThan(currentEnd);
    }
    network.reconnect(stale);
    underTraffic(maintenance::awaitInSync);
    assertExactResults();

    underTraffic(this::replaceWorkers);
    assertExactResults();
  }

  /** Each new owner of a partition can ask the isolated broker where to start. */
  private void changeWorkers(Isolation isolation) {
    if (!isolation.hasWorkersAtCut()) {
      pipeline.edit("suspend: false");
    }
    assertNoDataLossFor(THIRD_OF_THE_ISOLATION);
    scaleStagesTo(isolation.activity() == Activity.NEW ? 2 : 1);
    assertNoDataLossFor(THIRD_OF_THE_ISOLATION);
    replaceWorkers();
    assertNoDataLossFor(THIRD_OF_THE_ISOLATION);
  }

  private Admin adminAt(BrokerProcess broker) {
    return closedLater(Admin.create(Map.of("bootstrap.servers", broker.bootstrapServers())));
  }

  /** Only a new client is certain to ask this broker first. */
  private static Collection<Node> brokersKnownTo(BrokerProcess broker) throws Exception {
    try (var admin = Admin.create(Map.of("bootstrap.servers", broker.bootstrapServers()))) {
      return admin.describeCluster().nodes().get();
    }
  }

  /** The new workers must be able to restore the state that was written during the isolation. */
  private void replaceWorkers() {
    var pods = pipeline.podNames();
    pods.forEach(
        pod ->
            pipeline
                .client()
                .pods()
                .inNamespace(ScenarioPipeline.NAMESPACE)
                .withName(pod)
                .delete());
    EVENTUALLY.untilAsserted(
        () -> assertThat(pipeline.podNames()).doesNotContainAnyElementsOf(pods));
  }

  private void scaleStagesTo(int replicas) {
    var deployments =
        pipeline.client().apps().deployments().inNamespace(ScenarioPipeline.NAMESPACE);
    for (var stage : STAGES) {
      deployments
          .withName("bank-" + stage)
          .patch(
              PatchContext.of(PatchType.JSON_MERGE),
              "{\"spec\": {\"replicas\": %d}}".formatted(replicas));
    }
  }

  private static long logEnd(Admin admin) throws Exception {
    return admin
        .listOffsets(Map.of(STALE_INPUT, OffsetSpec.latest()))
        .partitionResult(STALE_INPUT)
        .get()
        .offset();
  }

  private void underTraffic(Operation operation) throws Exception {
    var running =
        threads.submit(
            () -> {
              operation.run();
              return null;
            });
    await()
        .pollInSameThread()
        .pollInterval(Duration.ofMillis(250))
        .atMost(Duration.ofMinutes(5))
        .until(
            () -> {
              pay();
              return running.isDone();
            });
    running.get();
  }

  private void pay() {
    for (var payment : bank.next(1)) {
      producer.send(payment.toRecord());
      payments.add(payment);
    }
  }

  private void assertNoDataLossFor(Duration time) {
    await()
        .during(time)
        .atMost(time.plusSeconds(10))
        .failFast(() -> assertThat(dataLoss).isEmpty())
        .until(dataLoss::isEmpty);
  }

  private void assertExactResults() {
    producer.flush();
    EVENTUALLY.untilAsserted(
        () -> {
          bank.assertBooked(payments);
          bank.assertCounted(brokers.node(1), payments);
        });
    assertThat(dataLoss).isEmpty();
  }

  private <T extends AutoCloseable> T closedLater(T part) {
    started.push(part);
    return part;
  }
}
