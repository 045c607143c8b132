package io.hamstring.e2e.scenario;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.hamstring.broker.BrokerOptions;
import io.hamstring.broker.BrokerProcess;
import io.hamstring.broker.BrokerSecurity;
import io.hamstring.broker.ChildProcess;
import io.hamstring.broker.ClickHouseServer;
import io.hamstring.operator.telemetry.TimeScale;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/**
 * Causes each problem with real workers and a real broker. The condition must become true with a
 * helpful message, and false again after the cause is removed. All waiting times are sixty times
 * shorter than in a cluster, and all pipelines run at the same time.
 */
@Execution(ExecutionMode.CONCURRENT)
@Tag("slow")
class ConditionScenariosTest {

  private static final String SHORT_ALERT_WINDOWS =
      """
      alerts:
        outputSilence: 10s
        lagGrowthWindow: 10s
        hangingTransaction: 10s
        membershipLoss: {count: 1, window: 20s}
      """;

  /** Timeouts so short that a foreign member is reported before the test gives up. */
  private static final String SHORT_TIMEOUTS =
      """
      kafka: {groupProtocol: classic}
      timeouts: {session: 6s, maxPollInterval: 6s, transaction: 4s, message: 3s, transactionApi: 2s}
      """;

  private static final String PASSWORD = "of-no-use-elsewhere";

  @TempDir static Path folder;

  private static ScenarioCluster scenarioCluster;
  private static BrokerProcess authenticatedBroker;

  private static ScenarioPipeline disconnected;
  private static ScenarioPipeline unavailable;
  private static ScenarioPipeline invalidTopicConfig;
  private static ScenarioPipeline older;
  private static ScenarioPipeline newer;
  private static ScenarioPipeline poisoned;
  private static ScenarioPipeline withoutDeadLetterTopic;
  private static ScenarioPipeline slow;
  private static ScenarioPipeline losingRecords;
  private static ScenarioPipeline aborting;
  private static ScenarioPipeline blocked;
  private static ScenarioPipeline stalled;
  private static ScenarioPipeline unauthorized;
  private static ScenarioPipeline operatorUnauthorized;

  @BeforeAll
  static void createPipelines() throws Exception {
    scenarioCluster = ScenarioCluster.start(folder, new TimeScale(60));
    disconnected =
        newPipeline("cutoff").createConfirmed("kafka: {bootstrapServers: '127.0.0.1:1'}");
    unavailable =
        newPipeline("unavailable")
            .create("stage: {config: {unavailable: the service on port 9000 returned status 500}}");
    invalidTopicConfig =
        newPipeline("refused").create("kafka: {topics: {config: {cleanup.policy: nonsense}}}");
    older = newPipeline("contested-a").create("stage: {group: contested}");
    withoutDeadLetterTopic =
        newPipeline("letterless")
            .create(
                "kafka: {topics: {create: false}}",
                "stage: {onPoison: {maxAttempts: 1, outageTolerance: 0s, deadLetterTopic: letterless-dlt}}");
    withoutDeadLetterTopic.createTopic("letterless-in");
    withoutDeadLetterTopic.createTopic("letterless-out");
    poisoned =
        newPipeline("poisoned")
            .create(
                SHORT_ALERT_WINDOWS,
                "stage: {onPoison: {maxAttempts: 1, outageTolerance: 0s, then: stop}}");
    blocked = newPipeline("blocked").create(SHORT_ALERT_WINDOWS);
    stalled =
        newPipeline("troubled")
            .create(
                SHORT_ALERT_WINDOWS,
                SHORT_TIMEOUTS,
                "timeouts: {maxPollInterval: 5m}",
                "stage: {concurrency: 2}");
    slow =
        newPipeline("slow")
            .create(
                "kafka: {groupProtocol: classic}",
                "timeouts: {session: 10s, maxPollInterval: 15s, transactionApi: 10s}",
                "alerts: {membershipLoss: {count: 1, window: 1m}}");
    losingRecords = newPipeline("lossy").create(SHORT_ALERT_WINDOWS);
    aborting =
        newPipeline("aborting")
            .create(
                // Only the broker refuses the large outputs, and that aborts their transactions.
                "kafka: {producerConfig: {max.request.size: '3000000'}}",
                SHORT_ALERT_WINDOWS,
                "batch: {size: 1}",
                "stage: {onPoison: {maxAttempts: 1, outageTolerance: 0s, then: skip}}");
    newer = newPipeline("contested-b").create("stage: {group: contested}");
    authenticatedBroker =
        BrokerProcess.start(
            BrokerOptions.forTests(folder.resolve("strict"))
                .with(BrokerSecurity.plain(Map.of("dns", PASSWORD))));
    unauthorized = newPipeline("unauthorized").setPassword("anything");
    unauthorized.createConfirmed(
        authenticatedKafka("authentication: " + authenticationWithSecret("unauthorized")));
    operatorUnauthorized = newPipeline("blind").setPassword("anything");
    newPipeline("known").setPassword(PASSWORD);
    operatorUnauthorized.createConfirmed(
        authenticatedKafka(
            "authentication: "
                + authenticationWithSecret("known")
                + ", admin: {authentication: "
                + authenticationWithSecret("blind")
                + "}"));
  }

  private static ScenarioPipeline newPipeline(String name) {
    return scenarioCluster.pipeline(name);
  }

  private static String authenticatedKafka(String access) {
    return "kafka: {bootstrapServers: '%s', %s}"
        .formatted(authenticatedBroker.bootstrapServers(), access);
  }

  private static String authenticationWithSecret(String secret) {
    return "{type: plain, username: dns, passwordSecret: {name: %s, key: password}}"
        .formatted(secret);
  }

  @AfterAll
  static void stop() {
    if (scenarioCluster != null) {
      scenarioCluster.close();
    }
    if (authenticatedBroker != null) {
      authenticatedBroker.close();
    }
  }

  @Test
  void kafkaUnreachable() {
    disconnected.awaitCondition(
        "KafkaUnreachable",
        "True",
        "WorkersDisconnected",
        "cannot reach Kafka",
        "network policies");

    disconnected.edit(
        "kafka: {bootstrapServers: '%s'}".formatted(scenarioCluster.cluster().bootstrapServers()));

    disconnected.awaitConditionFalse("KafkaUnreachable");
  }

  @Test
  void serviceRejectsEveryBatch() {
    unavailable.awaitConditionFalse("TopicMissing");
    unavailable.send(0, Stream.of("fine"));
    unavailable.awaitCondition(
        "ProcessorUnavailable",
        "True",
        "BatchesPostponed",
        "stage work",
        "the service on port 9000 returned status 500",
        "fix the reported cause");
    unavailable.awaitCondition("Ready", "False", "ProcessorUnavailable", "returned status 500");
    unavailable.awaitProblemOnStatusPage("ProcessorUnavailable", "fix the reported cause");

    unavailable.edit("stage: {config: {unavailable: null}}");

    unavailable.awaitConditionFalse("ProcessorUnavailable");
    unavailable.awaitCondition("Ready", "True", "AllStagesReady");
  }

  @Test
  void topicMissing() throws Exception {
    // Created only now, because workers check for a missing topic less and less often.
    var missing = newPipeline("missing").create("kafka: {topics: {create: false}}");
    missing.createTopic("missing-out");
    missing.awaitCondition(
        "TopicMissing", "True", "TopicDoesNotExist", "stage work", "missing-in", "create");
    missing.awaitProblemOnStatusPage("TopicMissing", "create");

    missing.createTopic("missing-in");

    missing.awaitConditionFalse("TopicMissing");
  }

  @Test
  void clickHouseUnreachable() {
    assumeTrue(
        ClickHouseServer.program().isPresent(), "there is no clickhouse-server on this machine");
    try (var server = new ClickHouseServer(folder.resolve("clickhouse"), "")) {
      server.start();
      server.stop();
      var monitored =
          newPipeline("monitored")
              .create("monitoring: {clickhouse: {url: '%s'}}".formatted(server.url()));
      monitored.awaitCondition(
          "SinkUnavailable",
          "True",
          "ClickHouseUnreachable",
          "stage monitoring",
          server.url().toString(),
          "spec.monitoring.clickhouse.url");

      server.start();

      monitored.awaitConditionFalse("SinkUnavailable");
      monitored.delete();
    }
  }

  @Test
  void topicSettingRejectedByKafka() {
    invalidTopicConfig.awaitCondition(
        "Misconfigured", "True", "TopicRejected", "refused-", "spec.kafka.topics");

    invalidTopicConfig.edit("kafka: {topics: {config: {cleanup.policy: delete}}}");

    invalidTopicConfig.awaitConditionFalse("Misconfigured");
  }

  @Test
  void consumerGroupUsedByTwoPipelines() {
    newer.awaitCondition(
        "IdentityConflict", "True", "UsedByAnotherPipeline", "contested", "default/contested-a");

    older.delete();

    newer.awaitConditionFalse("IdentityConflict");
  }

  @Test
  void poisonRecordBlocksAPartition() {
    poisoned.awaitConditionFalse("TopicMissing");
    poisoned.send(0, Stream.of("poison", "fine", "fine"));
    poisoned.awaitCondition(
        "PoisonRecords", "True", "PartitionBlocked", "poisoned-in-0", "deadLetterTopic");
    poisoned.awaitProblemOnStatusPage("PoisonRecords", "poisoned-in-0");
    poisoned.awaitCondition(
        "InputWithoutOutput", "True", "NothingCommitted", "stage work", "records are waiting");

    poisoned.edit("stage: {onPoison: {deadLetterTopic: poisoned-dlt}}");

    poisoned.awaitConditionFalse("InputWithoutOutput").awaitConditionFalse("PoisonRecords");
  }

  @Test
  void deadLetterTopicMissing() throws Exception {
    withoutDeadLetterTopic.send(1, Stream.of("poison"));
    withoutDeadLetterTopic.awaitCondition(
        "DeadLetterUnavailable", "True", "DeadLetterTopicUnavailable", "letterless-in-1", "create");

    withoutDeadLetterTopic.createTopic("letterless-dlt");

    withoutDeadLetterTopic.awaitConditionFalse("DeadLetterUnavailable");
  }

  @Test
  void slowBatchesAndExceededPollInterval() {
    slow.awaitConditionFalse("SlowBatches");
    slow.send(0, Stream.of("wait:9000"));
    slow.awaitCondition(
        "SlowBatches", "True", "BatchesNearMaxPollInterval", "slow-work", "maxPollInterval (15s)");
    slow.awaitNoLag();

    var pod = slow.podNames().get(0);
    scenarioCluster
        .cluster()
        .kubelet()
        .signal(ScenarioPipeline.NAMESPACE, pod, ChildProcess::pause);
    // The worker stays frozen for longer than maxPollInterval, and the kubelet does not replace it.
    await()
        .during(Duration.ofSeconds(18))
        .atMost(Duration.ofMinutes(1))
        .until(() -> slow.podNames().contains(pod));
    await()
        .atMost(Duration.ofMinutes(2))
        .until(
            () ->
                scenarioCluster
                    .admin()
                    .describeConsumerGroups(List.of(slow.group()))
                    .all()
                    .get()
                    .get(slow.group())
                    .members()
                    .stream()
                    .noneMatch(member -> member.clientId().contains(pod)));
    scenarioCluster
        .cluster()
        .kubelet()
        .signal(ScenarioPipeline.NAMESPACE, pod, ChildProcess::resume);

    slow.awaitCondition("MaxPollExceeded", "True", "PollTooLate", pod, "did not poll for");
    slow.awaitCondition(
        "RepeatedMembershipLoss", "True", "MembershipsLost", "1 times within 1m", pod);
    slow.awaitConditionFalse("SlowBatches")
        .awaitConditionFalse("RepeatedMembershipLoss")
        .awaitConditionFalse("MaxPollExceeded");
  }

  @Test
  void workerPasswordRejected() {
    // Kafka rejects the operator first. The reason changes when the workers report the same error.
    unauthorized.awaitCondition(
        "NotAuthorized", "True", "WorkersNotAuthorized", "stage work", "spec.kafka");

    unauthorized.setPassword(PASSWORD);

    unauthorized.awaitConditionFalse("NotAuthorized");
  }

  @Test
  void operatorPasswordRejected() {
    operatorUnauthorized.awaitCondition(
        "NotAuthorized", "True", "OperatorNotAuthorized", "denied access to the operator");

    operatorUnauthorized.setPassword(PASSWORD);

    operatorUnauthorized.awaitConditionFalse("NotAuthorized");
  }

  @Test
  void openTransactionBlocksAPartition() throws Exception {
    blocked.awaitConditionFalse("BlockedByTransaction");
    try (var stranger =
        new KafkaProducer<>(
            Map.of(
                "bootstrap.servers",
                scenarioCluster.cluster().bootstrapServers(),
                "transactional.id",
                "stranger"),
            new ByteArraySerializer(),
            new ByteArraySerializer())) {
      stranger.initTransactions();
      stranger.beginTransaction();
      stranger.send(new ProducerRecord<>("blocked-in", 1, null, "fine".getBytes())).get();

      blocked.awaitCondition(
          "BlockedByTransaction", "True", "TransactionOpen", "blocked-in-1", "id stranger");

      stranger.commitTransaction();
    }
    blocked.awaitConditionFalse("BlockedByTransaction");
  }

  @Test
  void stalledPartitionAndForeignGroupMember() {
    stalled.awaitConditionFalse("PartitionStalled");
    stalled.send(0, Stream.of("wait:30000"));
    // Another partition continues, which needs a second thread.
    var sender = Executors.newSingleThreadScheduledExecutor();
    sender.scheduleWithFixedDelay(() -> stalled.send(1, Stream.of("fine")), 0, 1, TimeUnit.SECONDS);
    try {
      stalled.awaitCondition(
          "PartitionStalled",
          "True",
          "PartitionNotProcessed",
          "troubled-in-0",
          "The consumer group assigns it to");
    } finally {
      sender.shutdown();
    }
    stalled.awaitConditionFalse("PartitionStalled");

    stalled.awaitConditionFalse("GhostMember");
    try (var guest =
        new KafkaConsumer<>(
            Map.of(
                "bootstrap.servers",
                scenarioCluster.cluster().bootstrapServers(),
                "group.id",
                stalled.group(),
                "client.id",
                "guest",
                "session.timeout.ms",
                "6000"),
            new ByteArrayDeserializer(),
            new ByteArrayDeserializer())) {
      guest.subscribe(List.of(stalled.input()));
      await()
          .atMost(Duration.ofMinutes(3))
          .until(
              () -> guest.poll(Duration.ofMillis(100)).isEmpty() && guest.assignment().size() > 0);
      stalled.awaitCondition(
          "GhostMember", "True", "ForeignMember", "guest", "not a worker of this stage");
    }
    stalled.awaitConditionFalse("GhostMember");
  }

  @Test
  void recordsDeletedBeforeTheyAreRead() throws Exception {
    losingRecords.awaitConditionFalse("DataLoss");
    losingRecords.send(0, Collections.nCopies(20, "fine").stream());
    losingRecords.awaitNoLag();
    losingRecords.edit("suspend: true");
    await().atMost(Duration.ofMinutes(5)).until(() -> losingRecords.podNames().isEmpty());
    losingRecords.send(0, Collections.nCopies(50, "fine").stream());
    scenarioCluster
        .admin()
        .deleteRecords(Map.of(new TopicPartition("lossy-in", 0), RecordsToDelete.beforeOffset(60)))
        .all()
        .get();

    losingRecords.awaitCondition(
        "DataLoss", "True", "RecordsDeleted", "40 records were deleted from lossy-in-0");

    losingRecords.edit("suspend: false");

    losingRecords.awaitCondition(
        "DataLoss", "True", "OffsetsLost", "stage work", "lost to this stage");
    losingRecords.awaitConditionFalse("DataLoss");
  }

  @Test
  void abortedTransactionsWhileLagGrows() {
    aborting.awaitConditionFalse("AbortsWhileLagGrows");
    // Each second brings five seconds of work, so the lag grows until the operator has seen it.
    var sender = Executors.newSingleThreadScheduledExecutor();
    sender.scheduleWithFixedDelay(
        () -> {
          aborting.send(0, Collections.nCopies(5, "big:2000000").stream());
          aborting.send(0, Collections.nCopies(1_000, "wait:5").stream());
        },
        0,
        1,
        TimeUnit.SECONDS);
    try {
      aborting.awaitCondition(
          "AbortsWhileLagGrows", "True", "LagGrowsWithAborts", "aborted", "lag grew");
    } finally {
      sender.shutdown();
    }

    aborting.edit("suspend: true");
    aborting.edit("suspend: false");
    aborting.awaitConditionFalse("AbortsWhileLagGrows");
  }
}
