package io.hamstring.e2e.scenario;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.hamstring.broker.CommittedRecords;
import io.hamstring.e2e.drill.FaultyStage;
import io.hamstring.operator.telemetry.TimeScale;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Canary trials of versions that fail on some records, with real workers and a real broker. */
@Tag("nightly")
class CanaryScenariosTest {

  private static final ConditionFactory EVENTUALLY =
      await().atMost(Duration.ofMinutes(4)).pollInterval(Duration.ofMillis(500));

  @TempDir static Path folder;

  private static ScenarioCluster cluster;

  @BeforeAll
  static void start() throws IOException {
    cluster = ScenarioCluster.start(folder, new TimeScale(6));
  }

  @AfterAll
  static void stop() {
    if (cluster != null) {
      cluster.close();
    }
  }

  @Test
  void versionThatRejectsRareRecordsIsRolledBackAfterItsSecondFailure() {
    var pipeline =
        start(
            "refunds",
            "stage: {onPoison: {deadLetterTopic: refunds-dead}, trial: {duration: 40s}}");
    var old = pipeline.podNames();
    var sent = new ArrayList<String>();

    pipeline.edit("stage: {config: {rejected: refund}}");
    EVENTUALLY.untilAsserted(
        () -> {
          var value = (sent.size() % 40 == 0 ? "refund-" : "order-") + sent.size();
          sent.add(value);
          pipeline.send(0, Stream.of(value));
          assertThat(versionState(pipeline)).isEqualTo("RolledBack");
        });

    pipeline.awaitCondition("Stalled", "True", "RolloutFailed", "failed twice on valid records");
    EVENTUALLY.untilAsserted(() -> assertThat(pipeline.podNames()).isEqualTo(old));
    EVENTUALLY.untilAsserted(() -> assertThat(pipeline.outputs()).isEqualTo(sent));
    pipeline.delete();
  }

  @Test
  void brokenFixOfABlockedPartitionDiscardsOnlyWithinAHundredOffsets() {
    var records =
        IntStream.range(0, 20_000)
            .mapToObj(offset -> (offset == 0 ? "bad-" : "order-") + offset)
            .toList();
    var pipeline = blockedBy("fix", records);

    pipeline.edit("stage: {onPoison: {deadLetterTopic: fix-dead}, config: {rejected: '[02468]$'}}");

    var discarded = IntStream.range(0, 50).mapToObj(half -> records.get(2 * half)).toList();
    var valid = records.stream().filter(value -> !discarded.contains(value)).toList();
    EVENTUALLY.untilAsserted(() -> assertThat(pipeline.outputs().size()).isEqualTo(valid.size()));
    assertThat(pipeline.outputs()).isEqualTo(valid);
    assertThat(CommittedRecords.of(pipeline.cluster().bootstrapServers(), "fix-dead"))
        .extracting(record -> new String(record.value(), StandardCharsets.UTF_8))
        .isEqualTo(discarded);
    pipeline.awaitCondition("Stalled", "True", "RolloutFailed", "fails at offset 100 ");
    pipeline.delete();
  }

  @ParameterizedTest
  @CsvSource({"skipping, then: skip", "keeping, deadLetterTopic: keeping-dead"})
  void onPoisonEditUnblocksBurstsOfBadRecordsInOneTrial(String name, String onPoison) {
    var records =
        IntStream.range(0, 1000)
            .mapToObj(offset -> (offset % 200 < 3 ? "bad-" : "order-") + offset)
            .toList();
    var pipeline = blockedBy(name, records);
    var states = new ArrayList<String>();

    pipeline.edit("stage: {onPoison: {%s}}".formatted(onPoison));

    EVENTUALLY.untilAsserted(
        () -> {
          states.add(versionState(pipeline));
          assertThat(states).containsSubsequence("OnTrial", "Proven");
        });
    assertThat(states).containsOnly("OnTrial", "Proven");
    var valid = records.stream().filter(value -> value.startsWith("order")).toList();
    EVENTUALLY.untilAsserted(() -> assertThat(pipeline.outputs()).isEqualTo(valid));
    pipeline.delete();
  }

  private static ScenarioPipeline blockedBy(String name, List<String> records) {
    var pipeline = start(name, "stage: {config: {rejected: bad}}");
    pipeline.send(0, records.stream());
    return pipeline.awaitCondition("PoisonRecords", "True", "PartitionBlocked");
  }

  private static ScenarioPipeline start(String name, String fields) {
    return cluster
        .pipeline(name)
        .create(
            "kafka: {topics: {partitions: 1}}",
            "stage: {processor: {className: %s}}".formatted(FaultyStage.class.getName()),
            fields)
        .awaitCondition("Ready", "True", "AllStagesReady");
  }

  private static String versionState(ScenarioPipeline pipeline) {
    return pipeline.pipeline().getStatus().stages.get(0).versionState;
  }
}
