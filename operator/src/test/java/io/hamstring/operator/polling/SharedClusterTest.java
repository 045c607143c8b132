package io.hamstring.operator.polling;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.hamstring.broker.BrokerOptions;
import io.hamstring.broker.BrokerProcess;
import io.hamstring.contract.names.ChangelogTopics;
import io.hamstring.contract.settings.WorkerSettings.GroupProtocol;
import io.hamstring.contract.settings.WorkerSettings.OffsetReset;
import io.hamstring.operator.kafka.KafkaCluster;
import io.hamstring.operator.kafka.PipelinePollConfig;
import io.hamstring.operator.kafka.PipelinePollConfig.StagePollConfig;
import io.hamstring.operator.kafka.SortedTopics;
import io.hamstring.operator.runtime.NameIndex;
import io.hamstring.operator.spec.RequiredTopics;
import io.hamstring.operator.telemetry.PipelineKey;
import io.hamstring.operator.telemetry.SharedName;
import io.hamstring.operator.telemetry.StageObservation;
import io.hamstring.operator.telemetry.TelemetryStore;
import io.hamstring.operator.telemetry.TopicClaims.Claim;
import io.hamstring.operator.telemetry.TopicProblem;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Pipelines that share a real broker with others. */
@Tag("nightly")
class SharedClusterTest {

  private static final Duration PATIENCE = Duration.ofSeconds(30);

  @TempDir private static Path folder;
  private static BrokerProcess broker;

  private final TelemetryStore store = new TelemetryStore();
  private final TelemetryPoller poller =
      new TelemetryPoller(
          store,
          new NameIndex(),
          (asking, topicName, clusterId) -> Claim.NONE,
          stage -> List.of(),
          polled -> {},
          Clock.systemUTC(),
          Duration.ofMillis(200));

  @BeforeAll
  static void startBroker() {
    broker = BrokerProcess.start(BrokerOptions.forTests(folder));
  }

  @AfterAll
  static void stopBroker() {
    broker.close();
  }

  @AfterEach
  void stopPolling() {
    poller.close();
  }

  /** Watches a stage with state that reads NAME-in, and writes NAME-out and NAME-dead. */
  private void watch(String name, int partitions, Map<String, String> config) {
    watch(name, partitions, config, broker.bootstrapServers(), Set.of());
  }

  private void watch(
      String name,
      int partitions,
      Map<String, String> config,
      String servers,
      Set<String> exclusive) {
    var key = new PipelineKey("security", name);
    poller.watch(
        new PipelinePollConfig(
            key,
            new KafkaCluster(servers, "", Map.of()),
            GroupProtocol.CLASSIC,
            Duration.ZERO,
            Stream.of("-in", "-out", "-dead")
                .map(suffix -> RequiredTopics.of(name + suffix, partitions, (short) 1, config))
                .toList(),
            List.of(
                new StagePollConfig(
                    key.stage("work"),
                    name,
                    OffsetReset.EARLIEST,
                    List.of(name + "-in"),
                    List.of(name + "-out", name + "-dead"),
                    Duration.ofMinutes(10),
                    true,
                    exclusive)),
            Set.of(),
            SortedTopics.NONE));
  }

  private void eventually(String name, Consumer<StageObservation> assertion) {
    var stage = new PipelineKey("security", name).stage("work");
    await()
        .atMost(PATIENCE)
        .untilAsserted(
            () ->
                assertThat(store.of(stage)).hasValueSatisfying(w -> assertion.accept(w.latest())));
  }

  private static void hasItsTopics(StageObservation seen) {
    assertThat(seen.topicProblems()).isEmpty();
    assertThat(seen.changelogs().failures()).isEmpty();
    assertThat(seen.lag().isComplete()).isTrue();
  }

  private static void isRejected(StageObservation seen) {
    assertThat(seen.topicProblems().values())
        .extracting(TopicProblem::kind)
        .containsOnly(TopicProblem.Kind.NOT_CREATED);
  }

  @Test
  void tooManyPartitionsOfANeighbourDoNotPreventSmallTopics() {
    watch("huge", 10_000, Map.of());
    watch("small", 1, Map.of());

    eventually("small", SharedClusterTest::hasItsTopics);
    eventually("huge", SharedClusterTest::isRejected);
  }

  @Test
  void settingOfANeighbourThatFitsIntoNoRequestStopsNoPoll() {
    watch("wordy", 1, Map.of("retention.ms", "1".repeat(40_000)));
    watch("plain", 1, Map.of());

    eventually("plain", SharedClusterTest::hasItsTopics);
    eventually("wordy", SharedClusterTest::isRejected);
  }

  @Test
  void pipelinesThatShareATopicUnderTwoAddressesKnowOfEachOther() {
    var first = new PipelineKey("security", "first");
    var second = new PipelineKey("security", "second");
    var otherAddress = broker.bootstrapServers().replace("127.0.0.1", "localhost");
    watch("first", 1, Map.of(), broker.bootstrapServers(), Set.of("topic t", "topic own"));
    watch("second", 1, Map.of(), otherAddress, Set.of("topic t"));

    eventually(
        "first",
        seen -> assertThat(seen.sharedNames()).containsExactly(new SharedName("topic t", second)));
    eventually(
        "second",
        seen -> assertThat(seen.sharedNames()).containsExactly(new SharedName("topic t", first)));

    poller.forget(second);
    eventually("first", seen -> assertThat(seen.sharedNames()).isEmpty());
  }

  @Test
  void openTransactionIsFoundInOutputsDeadLettersAndChangelogs() {
    watch("open", 1, Map.of());
    eventually("open", SharedClusterTest::hasItsTopics);
    var written = List.of("open-out", "open-dead", ChangelogTopics.name("open", "open-in"));
    var settings =
        Map.<String, Object>of(
            "bootstrap.servers", broker.bootstrapServers(), "transactional.id", "forgetful");
    try (var producer =
        new KafkaProducer<>(settings, new ByteArraySerializer(), new ByteArraySerializer())) {
      producer.initTransactions();
      producer.beginTransaction();
      written.forEach(
          topic -> producer.send(new ProducerRecord<>(topic, new byte[] {1}, new byte[] {1})));
      producer.flush();

      eventually(
          "open",
          seen ->
              assertThat(seen.transactions().blockedPartitions())
                  .allMatch(one -> one.transactions().get(0).transactionalId().equals("forgetful"))
                  .extracting(one -> one.partition().topic())
                  .containsExactlyInAnyOrderElementsOf(written));

      producer.commitTransaction();
    }
    eventually("open", seen -> assertThat(seen.transactions().blockedPartitions()).isEmpty());
  }
}
