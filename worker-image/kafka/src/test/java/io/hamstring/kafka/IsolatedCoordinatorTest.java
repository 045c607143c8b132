package io.hamstring.kafka;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.hamstring.broker.BrokerOptions;
import io.hamstring.broker.BrokerProcess;
import io.hamstring.broker.IsolatableBrokers;
import io.hamstring.contract.report.WorkerReport.PartitionReport;
import io.hamstring.contract.settings.WorkerSettings.GroupProtocol;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestInstance.Lifecycle;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * The coordinator of all groups is cut off from the controller, and keeps serving clients. A relay
 * decides whether the admin clients of the workers ask it.
 */
@Tag("nightly")
@Tag("routine")
@TestInstance(Lifecycle.PER_CLASS)
class IsolatedCoordinatorTest {

  private static final Duration TIMEOUT = Duration.ofSeconds(60);

  private final ExecutorService threads = Executors.newCachedThreadPool();
  private Path folder;
  private IsolatableBrokers network;
  private BrokerProcess stale;
  private CoordinatorSteering steering;
  private TestKafka kafka;

  /** A program with its own group and topics. Its group is stopped or does not exist at the cut. */
  record Program(GroupProtocol protocol, boolean hasState, boolean isNewAtCut) {

    String group() {
      return "%s-%b-%b".formatted(protocol.id(), hasState, isNewAtCut);
    }

    String input() {
      return "in-" + group();
    }

    String output() {
      return "out-" + group();
    }
  }

  /** The release of the brokers, or null for the newest one. */
  String release() {
    return null;
  }

  List<GroupProtocol> protocols() {
    return List.of(GroupProtocol.values());
  }

  List<Program> programs() {
    var programs = new ArrayList<Program>();
    for (var protocol : protocols()) {
      for (boolean hasState : List.of(false, true)) {
        programs.add(new Program(protocol, hasState, true));
        programs.add(new Program(protocol, hasState, false));
      }
    }
    return programs;
  }

  @BeforeAll
  void isolateTheCoordinator(@TempDir Path sharedFolder) throws Exception {
    folder = sharedFolder;
    var options =
        TestKafka.ofRelease(BrokerOptions.forTests(folder.resolve("brokers")), release())
            .with("offsets.topic.num.partitions", "1")
            .with("transaction.state.log.num.partitions", "1");
    network = new IsolatableBrokers(options, threads);
    var cluster = network.start();
    try (var admin =
        Admin.create(Map.of("bootstrap.servers", cluster.node(1).bootstrapServers()))) {
      int controller = admin.describeMetadataQuorum().quorumInfo().get().leaderId();
      stale = cluster.node(controller % 3 + 1);
      var healthy = List.of(controller, stale.id() % 3 + 1);
      createTopics(admin, healthy);
      steering =
          new CoordinatorSteering(
              cluster.bootstrapServers(), cluster.node(controller), stale, threads);
      kafka = TestKafka.connect(cluster.node(controller));
    }
    for (var program : programs()) {
      if (!program.isNewAtCut()) {
        processWithNewWorker(program);
      }
    }
    kafka.disconnect();
    network.isolate(stale.id());
    var current = cluster.node(stale.id() % 3 + 1);
    await().atMost(TIMEOUT).ignoreExceptions().until(() -> brokerCountAt(current) == 2);
    kafka = TestKafka.connect(current);
  }

  private void createTopics(Admin admin, List<Integer> healthy) throws Exception {
    var topics = new ArrayList<NewTopic>();
    topics.add(
        new NewTopic(
            "__consumer_offsets", Map.of(0, List.of(stale.id(), healthy.get(0), healthy.get(1)))));
    topics.add(new NewTopic("__transaction_state", Map.of(0, healthy)));
    for (var program : programs()) {
      Stream.of(program.input(), program.output())
          .forEach(name -> topics.add(new NewTopic(name, Map.of(0, healthy))));
      topics.add(
          new NewTopic(program.group() + "-changelog-" + program.input(), Map.of(0, healthy))
              .configs(Map.of("cleanup.policy", "compact")));
    }
    admin.createTopics(topics).all().get();
  }

  private static int brokerCountAt(BrokerProcess broker) throws Exception {
    try (var admin =
        Admin.create(
            Map.of("bootstrap.servers", broker.bootstrapServers(), "request.timeout.ms", 2_000))) {
      return admin.describeCluster().nodes().get().size();
    }
  }

  @AfterAll
  void stop() throws IOException {
    try {
      kafka.disconnect();
      steering.close();
    } finally {
      network.close();
      threads.shutdownNow();
    }
  }

  @ParameterizedTest
  @MethodSource("programs")
  void workerThatAsksTheFormerCoordinatorRepeatsNothing(Program program) throws IOException {
    steering.stopMisleading();
    processWithNewWorker(program);
    var committed = awaitOffsetAtTheEnd(program);

    steering.misleadAdminClients();
    try (var worker = start(program)) {
      var partition =
          await()
              .atMost(TIMEOUT)
              .until(() -> worker.report().partitions(), IsolatedCoordinatorTest::hasDecided)
              .get(0);
      assertThat(partition.committed()).as("start offset").isNegative();
      assertThat(partition.waiting().detail()).contains("former coordinator");
      assertThat(kafka.committedOffsets(program.group(), program.input())).isEqualTo(committed);

      steering.stopMisleading();
      processTwoRecords(program, worker);
      assertThat(worker.report().diagnostics().offsetJumps()).isEmpty();
    }

    var inputs = kafka.values(program.input());
    assertThat(kafka.values(program.output()))
        .containsExactlyElementsOf(
            IntStream.range(0, inputs.size())
                .mapToObj(i -> inputs.get(i) + (program.hasState() ? " " + (i + 1) : ""))
                .toList());
  }

  /** The group's offsets, as soon as the test's own admin client sees the worker's last commit. */
  private Map<Integer, OffsetAndMetadata> awaitOffsetAtTheEnd(Program program) {
    int end = kafka.values(program.input()).size();
    return await()
        .atMost(TIMEOUT)
        .until(
            () -> kafka.committedOffsets(program.group(), program.input()),
            offsets -> offsets.containsKey(0) && offsets.get(0).offset() == end);
  }

  private static boolean hasDecided(List<PartitionReport> partitions) {
    return partitions.stream()
        .anyMatch(
            one ->
                one.committed() >= 0
                    || String.valueOf(one.waiting()).contains("two responses differ"));
  }

  private void processWithNewWorker(Program program) throws IOException {
    try (var worker = start(program)) {
      processTwoRecords(program, worker);
    }
  }

  private void processTwoRecords(Program program, ExactlyOnceProcessor worker) {
    int before = kafka.values(program.input()).size();
    kafka.write(program.input(), 0, "record-" + before, "record-" + (before + 1));
    await()
        .atMost(TIMEOUT)
        .until(
            () -> worker.report().partitions(),
            partitions -> partitions.stream().anyMatch(one -> one.committed() == before + 2));
  }

  private ExactlyOnceProcessor start(Program program) throws IOException {
    var builder =
        ExactlyOnceProcessor.builder(steering.bootstrapServers(), program.group())
            .from(program.input())
            .to(program.output())
            .clientProperties(Map.of("group.protocol", program.protocol().id()))
            .stateFolder(folder.resolve(program.group()));
    if (!program.hasState()) {
      return builder.start((record, output) -> output.send(null, record.text()));
    }
    return builder.startWithState(
        (record, store, output) -> {
          var before = store.getText("count");
          var count = Long.toString(before == null ? 1 : Long.parseLong(before) + 1);
          store.putText("count", count);
          output.send(null, record.text() + " " + count);
        });
  }
}
