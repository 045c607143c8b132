package io.hamstring.e2e.scenario;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.hamstring.operator.telemetry.TimeScale;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** Follows the remedies for new consumer groups to an exact result, with real workers. */
@Tag("nightly")
class ContinuityScenariosTest {

  private static final ConditionFactory EVENTUALLY =
      await().atMost(Duration.ofMinutes(2)).pollInterval(Duration.ofMillis(500));

  private static final String ONE_PARTITION = "kafka: {topics: {partitions: 1}}";

  @TempDir(cleanup = CleanupMode.ON_SUCCESS)
  static Path folder;

  private static ScenarioCluster cluster;
  private static Admin admin;

  @BeforeAll
  static void start() throws Exception {
    cluster = ScenarioCluster.start(folder, new TimeScale(6));
    admin = cluster.admin();
  }

  @AfterAll
  static void stop() {
    cluster.close();
  }

  @Test
  void renamedPipelineContinuesInItsFormerGroup() throws Exception {
    var former = cluster.pipeline("former");
    createTopic(former.input(), "-1");
    pay(former, 0, 5, Instant.now());
    former.create(ONE_PARTITION);
    EVENTUALLY.untilAsserted(() -> assertThat(former.outputs()).hasSize(5));
    deleteAndAwaitWorkers(former);
    pay(former, 5, 10, Instant.now());

    var renamed =
        cluster
            .pipeline("renamed")
            .create(
                ONE_PARTITION,
                "stage: {inputs: {topics: [former-in]}, outputs: {topics: [former-out]}}");
    assertThat(refusalOf(renamed, "SpecInvalid")).contains("former group");
    assertThat(renamed.deployment()).isNull();
    renamed.edit("stage: {group: %s}".formatted(former.group()));

    EVENTUALLY.untilAsserted(() -> assertThat(former.outputs()).isEqualTo(payments(0, 10)));
    renamed.delete();
  }

  @Test
  void chainThatReturnsWithoutOffsetsContinuesExactlyFromAStartPosition() throws Exception {
    var chain = cluster.pipeline("chain");
    var stages =
        """
        stages:
          - {name: work, type: custom, replicas: 1, inputs: {topics: [chain-in]},
             processor: {className: io.hamstring.e2e.scenario.KeyCounter}}
          - {name: totals, type: custom, replicas: 1, inputs: {stages: [work]},
             outputs: {topics: [chain-out]},
             processor: {className: io.hamstring.e2e.scenario.KeyCounter}}
        """;
    createTopic(chain.input(), "-1");
    pay(chain, 0, 5, Instant.now());
    chain.create(ONE_PARTITION, stages);
    EVENTUALLY.untilAsserted(() -> assertThat(chain.outputs()).hasSize(5));
    deleteAndAwaitWorkers(chain);
    var groups = List.of(chain.group(), "hamstring_default_chain_totals");
    EVENTUALLY.ignoreExceptions().untilAsserted(() -> deleteGroups(groups));
    var stoppedAt = Instant.now();
    pay(chain, 5, 10, stoppedAt);

    chain.create(ONE_PARTITION, stages);
    var positions = find("\\[--group (\\S+) --topic (\\S+)]", refusalOf(chain, "IdentityConflict"));
    assertThat(positions).extracting(position -> position.group(1)).isEqualTo(groups.reversed());
    for (var position : positions) {
      resetToDatetime(position.group(1), new TopicPartition(position.group(2), 0), stoppedAt);
    }
    chain.awaitCondition("StateDegraded", "True", "StateMismatch", "keepState");
    // A request fails if its stage has not reported the mismatch yet.
    EVENTUALLY.untilAsserted(
        () ->
            assertThat(chain.pipeline().getStatus().stages)
                .allSatisfy(
                    stage ->
                        assertThat(stage.problems)
                            .anyMatch(problem -> problem.reason.equals("StateMismatch"))));
    chain.edit(
        "replays: [{stage: work, id: keep, action: keepState}, {stage: totals, id: keep, action: keepState}]");

    var totals =
        IntStream.range(0, 10).mapToObj(n -> "payment-%d %d %<d".formatted(n, n + 1)).toList();
    EVENTUALLY.untilAsserted(() -> assertThat(chain.outputs()).isEqualTo(totals));
    chain.delete();
  }

  @Test
  void backfillStartsOnceTheOutputKeepsItsResults() throws Exception {
    var backfill = cluster.pipeline("backfill");
    createTopic(backfill.input(), "-1");
    createTopic("backfill-out", "3600000");
    pay(backfill, 0, 5, Instant.now().minus(Duration.ofDays(2)));

    backfill.create(ONE_PARTITION);
    var remedy = find("set (\\S+)=(\\S+) on ([\\w-]+)", refusalOf(backfill, "SpecInvalid"));
    var setting = new ConfigEntry(remedy.getFirst().group(1), remedy.getFirst().group(2));
    var topic = new ConfigResource(ConfigResource.Type.TOPIC, remedy.getFirst().group(3));
    var change = new AlterConfigOp(setting, AlterConfigOp.OpType.SET);
    admin.incrementalAlterConfigs(Map.of(topic, List.of(change))).all().get();

    EVENTUALLY.untilAsserted(() -> assertThat(backfill.outputs()).isEqualTo(payments(0, 5)));
    backfill.delete();
  }

  /** Fails at once if a worker starts instead. */
  private static String refusalOf(ScenarioPipeline pipeline, String reason) {
    return EVENTUALLY
        .failFast("the stage was started", () -> pipeline.deployment() != null)
        .until(
            () ->
                pipeline.pipeline().getStatus() == null
                        || pipeline.pipeline().getStatus().conditions == null
                    ? ""
                    : pipeline.pipeline().getStatus().conditions.stream()
                        .filter(one -> one.type.equals("Stalled") && one.reason.equals(reason))
                        .map(one -> one.message)
                        .findFirst()
                        .orElse(""),
            message -> !message.isEmpty());
  }

  private static List<MatchResult> find(String pattern, String message) {
    return Pattern.compile(pattern).matcher(message).results().toList();
  }

  /** Like {@code --to-datetime}, it takes the end of a partition without a later record. */
  private static void resetToDatetime(String group, TopicPartition partition, Instant time)
      throws Exception {
    long offset = offsetOf(partition, OffsetSpec.forTimestamp(time.toEpochMilli()));
    var start = offset < 0 ? offsetOf(partition, OffsetSpec.latest()) : offset;
    admin
        .alterConsumerGroupOffsets(group, Map.of(partition, new OffsetAndMetadata(start)))
        .all()
        .get();
  }

  private static long offsetOf(TopicPartition partition, OffsetSpec spec) throws Exception {
    return admin.listOffsets(Map.of(partition, spec)).partitionResult(partition).get().offset();
  }

  private static void deleteGroups(List<String> groups) throws Exception {
    var existing = admin.listGroups().all().get().stream().map(group -> group.groupId());
    admin.deleteConsumerGroups(existing.filter(groups::contains).toList()).all().get();
  }

  private static void deleteAndAwaitWorkers(ScenarioPipeline pipeline) {
    pipeline.delete();
    EVENTUALLY.until(() -> pipeline.podNames().isEmpty());
  }

  private static void createTopic(String name, String retention) throws Exception {
    var topic = new NewTopic(name, 1, (short) 1).configs(Map.of("retention.ms", retention));
    admin.createTopics(List.of(topic)).all().get();
  }

  private static List<String> payments(int from, int to) {
    return IntStream.range(from, to).mapToObj(number -> "payment-" + number).toList();
  }

  private static void pay(ScenarioPipeline pipeline, int from, int to, Instant time) {
    Map<String, Object> settings =
        Map.of(
            "bootstrap.servers",
            pipeline.cluster().bootstrapServers(),
            "enable.idempotence",
            false);
    try (var producer =
        new KafkaProducer<>(settings, new ByteArraySerializer(), new ByteArraySerializer())) {
      for (var payment : payments(from, to)) {
        producer.send(
            new ProducerRecord<>(
                pipeline.input(),
                0,
                time.toEpochMilli(),
                "ada".getBytes(UTF_8),
                payment.getBytes(UTF_8)));
      }
    }
  }
}
