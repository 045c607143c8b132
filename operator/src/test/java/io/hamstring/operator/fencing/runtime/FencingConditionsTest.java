package io.hamstring.operator.fencing.runtime;

import static io.hamstring.operator.fencing.runtime.FencingTestGroup.awaitAssignment;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.hamstring.broker.BrokerOptions;
import io.hamstring.broker.BrokerProcess;
import io.hamstring.contract.ProcessorKind;
import io.hamstring.operator.spec.Pipeline.AlertSettings;
import io.hamstring.operator.symptom.ConditionStatus;
import io.hamstring.operator.symptom.ObservedCondition;
import io.hamstring.operator.symptom.StagePace;
import io.hamstring.operator.symptom.SymptomEvaluator;
import io.hamstring.operator.symptom.SymptomEvaluator.MonitoredStage;
import io.hamstring.operator.symptom.SymptomType;
import io.hamstring.operator.telemetry.SymptomThresholds;
import io.hamstring.operator.telemetry.WorkerPod.ContainerPhase;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.MemberToRemove;
import org.apache.kafka.clients.admin.RemoveMembersFromConsumerGroupOptions;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Conditions about ghost members, blocked partitions and stalled partitions with a real broker. */
@Tag("slow")
class FencingConditionsTest {

  private static final Duration BOUND = Duration.ofSeconds(6);
  private static final SymptomThresholds THRESHOLDS =
      new SymptomThresholds(
          new AlertSettings(
              3, Duration.ofMinutes(10), Duration.ofMinutes(5), Duration.ofMinutes(5), BOUND, 0),
          BOUND,
          Duration.ofMinutes(5),
          Duration.ofSeconds(30),
          Duration.ofMinutes(10));

  @TempDir static Path folder;

  private static BrokerProcess broker;
  private static Admin admin;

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

  private static FencingTestGroup group(boolean enabled, Duration session) throws Exception {
    return FencingTestGroup.of(broker.bootstrapServers(), admin, enabled, session);
  }

  private static KafkaProducer<byte[], byte[]> producer(String transactionalId) {
    var producer =
        new KafkaProducer<>(
            Map.of(
                "bootstrap.servers",
                broker.bootstrapServers(),
                "transactional.id",
                transactionalId),
            new ByteArraySerializer(),
            new ByteArraySerializer());
    producer.initTransactions();
    return producer;
  }

  private static void begin(KafkaProducer<byte[], byte[]> producer, String topic) throws Exception {
    producer.beginTransaction();
    var sent = producer.send(new ProducerRecord<>(topic, 0, null, new byte[] {1}));
    producer.flush();
    sent.get();
  }

  private static ObservedCondition verdict(FencingTestGroup group, SymptomType type) {
    return group
        .telemetryStore
        .of(group.key())
        .map(
            window ->
                SymptomEvaluator.evaluate(
                        new MonitoredStage(
                            "dns",
                            group.name,
                            group.name,
                            null,
                            ProcessorKind.JAVA,
                            StagePace.UNLIMITED),
                        window,
                        THRESHOLDS,
                        Instant.now(),
                        Map.of())
                    .get(type))
        .orElse(ObservedCondition.unknown("", ""));
  }

  private static ObservedCondition becomes(
      ConditionStatus status, FencingTestGroup group, SymptomType type) {
    await().atMost(Duration.ofSeconds(60)).until(() -> verdict(group, type).status() == status);
    return verdict(group, type);
  }

  @Test
  void foreignTransactionIsReportedAndNotFenced() throws Exception {
    try (var group = group(true, Duration.ofSeconds(45));
        var stranger = producer("somebody-" + Long.toString(System.nanoTime(), 36))) {
      begin(stranger, group.input());
      group.poll();
      // Only workers see unstable offsets, so without them the condition is never false.
      await()
          .atMost(Duration.ofSeconds(60))
          .until(
              () ->
                  verdict(group, SymptomType.BLOCKED_BY_TRANSACTION)
                      .reason()
                      .equals(SymptomEvaluator.NO_WORKERS));

      var alert = becomes(ConditionStatus.TRUE, group, SymptomType.BLOCKED_BY_TRANSACTION);

      assertThat(alert.reason()).isEqualTo("TransactionOpen");
      assertThat(alert.message())
          .contains(group.input() + "-0", "transactional id somebody-", "at offset 0");
      stranger.commitTransaction();
      await()
          .atMost(Duration.ofSeconds(60))
          .until(() -> verdict(group, SymptomType.BLOCKED_BY_TRANSACTION).ends(alert));
      assertThat(group.ended).isEmpty();
    }
  }

  @Test
  void deadWorkersTransactionIsFencedAfterItsMembershipEnded() throws Exception {
    try (var group = group(true, Duration.ofSeconds(45))) {
      var dead = producer(group.incarnation("b", 2).transactionalId());
      begin(dead, group.input());
      dead.close(Duration.ZERO);
      group.pods.add(group.podState("b", ContainerPhase.RUNNING, 2));
      group.poll();

      await().atMost(Duration.ofSeconds(60)).until(() -> !group.ended.isEmpty());

      assertThat(group.ended.get(0).deadWorker().restart()).isEqualTo(2);
      await()
          .atMost(Duration.ofSeconds(20))
          .until(
              () ->
                  group
                      .telemetryStore
                      .of(group.key())
                      .filter(w -> w.latest().transactions().blockedPartitions().isEmpty())
                      .isPresent());
    }
  }

  @Test
  void memberOlderThanItsSessionIsAGhostUntilItIsRemoved() throws Exception {
    // Fencing is off, so the member stays.
    try (var group = group(false, Duration.ofSeconds(2));
        var survivor = group.join("classic", "a", 1)) {
      var dead = group.join("classic", "b", 1);
      awaitAssignment(survivor, dead);
      dead.die();
      group.pods.add(group.podState("a", ContainerPhase.RUNNING, 0));
      group.pods.add(group.podState("b", ContainerPhase.RUNNING, 1));
      group.poll();

      var alert = becomes(ConditionStatus.TRUE, group, SymptomType.GHOST_MEMBER);

      assertThat(alert.message()).contains(group.incarnation("b", 1).instanceId());
      assertThat(group.ended).isEmpty();
      group.isWatchingPods = false;
      assertThat(becomes(ConditionStatus.UNKNOWN, group, SymptomType.GHOST_MEMBER).reason())
          .isEqualTo("PodsNotWatched");
      group.isWatchingPods = true;
      admin
          .removeMembersFromConsumerGroup(
              group.group(),
              new RemoveMembersFromConsumerGroupOptions(
                  List.of(new MemberToRemove(group.incarnation("b", 1).instanceId()))))
          .all()
          .get();
      becomes(ConditionStatus.FALSE, group, SymptomType.GHOST_MEMBER);
    }
  }

  @Test
  void stalledPartitionIsReportedWhileOthersContinue() throws Exception {
    try (var group = group(true, Duration.ofSeconds(45));
        var feed = producer("feed-" + Long.toString(System.nanoTime(), 36))) {
      feed.beginTransaction();
      for (int n = 0; n < 2000; n++) {
        feed.send(new ProducerRecord<>(group.input(), n % 2, null, new byte[] {1}));
      }
      feed.commitTransaction();
      commit(group, 0, 1);
      commit(group, 1, 1);
      group.poll();
      var offset = new long[] {1};
      await()
          .atMost(Duration.ofSeconds(60))
          .pollInterval(Duration.ofMillis(300))
          .until(
              () -> {
                commit(group, 1, ++offset[0]);
                return verdict(group, SymptomType.PARTITION_STALLED).status()
                    == ConditionStatus.TRUE;
              });

      assertThat(verdict(group, SymptomType.PARTITION_STALLED).message())
          .contains(group.input() + "-0", "has not assigned it");
      commit(group, 0, 500);
      becomes(ConditionStatus.FALSE, group, SymptomType.PARTITION_STALLED);
    }
  }

  private static void commit(FencingTestGroup group, int partition, long offset) throws Exception {
    admin
        .alterConsumerGroupOffsets(
            group.group(),
            Map.of(new TopicPartition(group.input(), partition), new OffsetAndMetadata(offset)))
        .all()
        .get();
  }
}
