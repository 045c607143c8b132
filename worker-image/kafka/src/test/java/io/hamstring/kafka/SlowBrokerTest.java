package io.hamstring.kafka;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.hamstring.broker.BrokerCluster;
import io.hamstring.broker.BrokerOptions;
import io.hamstring.broker.BrokerRelay;
import io.hamstring.contract.settings.WorkerSettings.GroupProtocol;
import io.hamstring.kafka.admin.KafkaOffsetReader;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestInstance.Lifecycle;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * One of three brokers needs seconds for each response while a worker takes over from another. All
 * programs run at the same time, because they mostly wait.
 */
@Tag("nightly")
@Tag("routine")
@TestInstance(Lifecycle.PER_CLASS)
class SlowBrokerTest {

  private static final Duration TIMEOUT =
      Duration.ofSeconds(Long.getLong("hamstring.slowBroker.seconds", 240));

  private final ExecutorService threads = Executors.newCachedThreadPool();
  private final List<BrokerRelay> relays = new CopyOnWriteArrayList<>();
  private final Map<Program, Future<Set<String>>> takeovers = new ConcurrentHashMap<>();
  private Path folder;
  private BrokerCluster cluster;
  private TestKafka kafka;

  /** What the slow broker does. The first broker coordinates transactions and has the outputs. */
  enum Role {
    INPUT_AND_CHANGELOG_LEADER(2),
    GROUP_COORDINATOR(3);

    private final int broker;

    Role(int broker) {
      this.broker = broker;
    }
  }

  /** A program with its own group and topics. It counts its records in a state store. */
  record Program(GroupProtocol protocol, Role slow, int responseMillis) {

    String group() {
      return "%s-%d-%d".formatted(protocol.id(), slow.broker, responseMillis);
    }

    String input() {
      return "in-" + group();
    }

    String output() {
      return "out-" + group();
    }
  }

  List<Program> programs() {
    var programs = new ArrayList<Program>();
    for (var protocol : GroupProtocol.values()) {
      programs.add(new Program(protocol, Role.GROUP_COORDINATOR, 1_200));
      programs.add(new Program(protocol, Role.GROUP_COORDINATOR, 3_000));
      programs.add(new Program(protocol, Role.INPUT_AND_CHANGELOG_LEADER, 3_000));
    }
    return programs;
  }

  @BeforeAll
  void startTakeovers(@TempDir Path sharedFolder) throws IOException {
    folder = sharedFolder;
    cluster =
        BrokerCluster.start(
            BrokerOptions.forTests(folder.resolve("brokers"))
                .with("offsets.topic.num.partitions", "1")
                .with("transaction.state.log.num.partitions", "1"),
            3);
    createTopics();
    kafka = TestKafka.connect(cluster.node(1));
    for (var program : programs()) {
      kafka.write(program.input(), 0, "a", "b");
      processUpTo(2, program, cluster.bootstrapServers());
      kafka.write(program.input(), 0, "c", "d");
    }
    programs().forEach(program -> takeovers.put(program, threads.submit(() -> takeOver(program))));
  }

  private void createTopics() {
    var leader = List.of(Role.INPUT_AND_CHANGELOG_LEADER.broker, 1);
    var topics = new ArrayList<NewTopic>();
    topics.add(
        new NewTopic("__consumer_offsets", Map.of(0, List.of(Role.GROUP_COORDINATOR.broker, 1))));
    topics.add(new NewTopic("__transaction_state", Map.of(0, List.of(1, 2))));
    for (var program : programs()) {
      topics.add(new NewTopic(program.input(), Map.of(0, leader)));
      topics.add(new NewTopic(program.output(), Map.of(0, List.of(1, 2))));
      topics.add(
          new NewTopic(program.group() + "-changelog-" + program.input(), Map.of(0, leader))
              .configs(Map.of("cleanup.policy", "compact")));
    }
    try (var admin = Admin.create(Map.of("bootstrap.servers", cluster.bootstrapServers()))) {
      KafkaOffsetReader.await(admin.createTopics(topics).all());
    }
  }

  @AfterAll
  void stop() throws IOException {
    try {
      kafka.disconnect();
      for (var relay : relays) {
        relay.close();
      }
    } finally {
      cluster.close();
      threads.shutdownNow();
    }
  }

  @ParameterizedTest
  @MethodSource("programs")
  void slowBrokerOnlyDelaysTheTakeover(Program program) throws Exception {
    var reportedWaits = takeovers.get(program).get();

    assertThat(reportedWaits).noneMatch(wait -> wait.contains("former coordinator"));
    await()
        .untilAsserted(
            () ->
                assertThat(kafka.values(program.output()))
                    .containsExactly("a 1", "b 2", "c 3", "d 4"));
  }

  private Set<String> takeOver(Program program) throws IOException {
    var relay =
        BrokerRelay.intercepting(
            cluster.bootstrapServers(),
            cluster.node(program.slow().broker).bootstrapServers(),
            BrokerRelay.slowNetwork(Duration.ofMillis(program.responseMillis())),
            threads);
    relays.add(relay);
    return processUpTo(4, program, relay.bootstrapServers());
  }

  /** Runs a new worker until it has committed this offset, and returns the waits it reported. */
  private Set<String> processUpTo(long offset, Program program, String servers) throws IOException {
    Set<String> waits = ConcurrentHashMap.newKeySet();
    try (var worker = start(program, servers)) {
      await()
          .pollInSameThread()
          .atMost(TIMEOUT)
          .untilAsserted(
              () -> {
                var report = worker.report();
                report.partitions().stream()
                    .filter(partition -> partition.waiting() != null)
                    .forEach(partition -> waits.add(String.valueOf(partition.waiting().detail())));
                assertThat(report.partitions())
                    .as("%s with the recovery %s", program, report.recovery())
                    .anyMatch(partition -> partition.committed() == offset);
              });
    }
    return waits;
  }

  private ExactlyOnceProcessor start(Program program, String servers) throws IOException {
    return ExactlyOnceProcessor.builder(servers, program.group())
        .from(program.input())
        .to(program.output())
        .clientProperties(Map.of("group.protocol", program.protocol().id()))
        .stateFolder(folder.resolve(program.group()))
        .startWithState(
            (record, store, output) -> {
              var before = store.getText("count");
              var count = Long.toString(before == null ? 1 : Long.parseLong(before) + 1);
              store.putText("count", count);
              output.send(null, record.text() + " " + count);
            });
  }
}
