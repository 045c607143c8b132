package io.hamstring.e2e.scenario;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.hamstring.api.v1alpha1.ReplayStatus;
import io.hamstring.operator.symptom.TimeScale;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.stream.Stream;
import org.awaitility.core.ThrowingRunnable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Rollouts and replays with real workers and a real broker. */
@Tag("nightly")
class ChangeScenariosTest {

  private static final String ONE_PARTITION = "kafka: {topics: {partitions: 1}}";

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
  void versionThatFailsOnEverythingGivesItsOnlyPartitionBack() {
    var pipeline =
        start("tried", "stage: {onPoison: {deadLetterTopic: tried-dead, outageTolerance: 1s}}");
    var old = pipeline.podNames();
    var sent = new ArrayList<String>();

    pipeline.edit("stage: {config: {failing: 'a wrong setting'}}");
    eventually(
        () -> {
          sent.add("record " + sent.size());
          pipeline.send(0, Stream.of(sent.get(sent.size() - 1)));
          assertThat(pipeline.pipeline().getStatus().conditions)
              .anyMatch(one -> one.reason.equals("RolloutFailed"));
        });

    pipeline.awaitCondition(
        "Stalled", "True", "RolloutFailed", "the setting stage.config.failing", "a wrong setting");
    eventually(() -> assertThat(pipeline.outputs()).isEqualTo(sent));
    pipeline.edit("stage: {config: null}");
    eventually(() -> assertThat(pipeline.podNames()).isEqualTo(old));
    pipeline.delete();
  }

  @Test
  void blockingRecordIsSkippedAndEarlierOnesAreProcessedAgain() {
    var pipeline = start("moved");
    pipeline.send(0, Stream.of("a", "poison", "b"));
    pipeline.awaitCondition("PoisonRecords", "True", "PartitionBlocked");

    replay(pipeline, "one", "action: skip, offsets: [{topic: moved-in, partition: 0, offset: 1}]");
    eventually(() -> assertThat(pipeline.outputs()).containsExactly("a", "b"));

    var rewind = replay(pipeline, "two", "action: fromTime, time: '2000-01-01T00:00:00Z'");

    assertThat(rewind.partitions)
        .extracting(one -> one.formerOffset + " to " + one.offset)
        .containsExactly("3 to 0");
    eventually(() -> assertThat(pipeline.outputs()).containsExactly("a", "b", "a"));
    pipeline.delete();
  }

  @Test
  void deadLettersAreProcessedOnceByEachRequest() {
    var pipeline =
        start("cured", "stage: {onPoison: {deadLetterTopic: cured-dead, outageTolerance: 1s}}");
    pipeline.send(0, Stream.of("poison:1", "poison:2", "a"));
    eventually(() -> assertThat(pipeline.outputs()).containsExactly("a"));
    replay(pipeline, "too-early", "action: deadLetters");
    assertThat(pipeline.outputs()).containsExactly("a");

    pipeline.edit("stage: {config: {cured: true}}");
    replay(pipeline, "after-the-fix", "action: deadLetters");

    assertThat(pipeline.outputs()).containsExactly("a", "poison:1", "poison:2");
    assertThat(replay(pipeline, "nothing-left", "action: deadLetters").records).isZero();
    pipeline.delete();
  }

  private static ScenarioPipeline start(String name, String... edits) {
    var all = Stream.concat(Stream.of(ONE_PARTITION), Stream.of(edits)).toArray(String[]::new);
    return cluster.pipeline(name).create(all).awaitCondition("Ready", "True", "AllStagesReady");
  }

  private static ReplayStatus replay(ScenarioPipeline pipeline, String id, String fields) {
    pipeline.edit("replays: [{stage: work, id: %s, %s}]".formatted(id, fields));
    eventually(
        () ->
            assertThat(pipeline.pipeline().getStatus().replays)
                .extracting(one -> one.id + " " + one.phase + ": " + one.message)
                .anyMatch(text -> text.startsWith(id + " Completed")));
    return pipeline.pipeline().getStatus().replays.stream()
        .filter(one -> one.id.equals(id))
        .findFirst()
        .orElseThrow();
  }

  private static void eventually(ThrowingRunnable assertion) {
    await()
        .atMost(Duration.ofSeconds(90))
        .pollInterval(Duration.ofMillis(500))
        .untilAsserted(assertion);
  }
}
