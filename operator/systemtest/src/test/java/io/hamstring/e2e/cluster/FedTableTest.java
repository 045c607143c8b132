package io.hamstring.e2e.cluster;

import static io.hamstring.e2e.cluster.Waits.within;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.parallel.ExecutionMode.CONCURRENT;

import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.parallel.Execution;

/**
 * The {@code feed} stage writes the lookup table of the {@code work} stage. Both read the same
 * input, so each record races with its own row, and becomes a dead letter if it misses that row.
 */
@Tag("nightly")
@Tag("rollouts")
@Execution(CONCURRENT)
class FedTableTest {

  @RegisterExtension static final TestCluster CLUSTER = new TestCluster();

  /** The kubelet updates a mounted ConfigMap every 60 to 90 seconds. The rest is for processing. */
  private static final int OPT_OUT_SECONDS = 90 + 15;

  /** The rate limit makes a rewound feeder write outdated rows for several seconds. */
  private static Manifest manifest(String name) {
    return Manifest.of(name, 1)
        .with(
            """
            template: {%1$s},
            stages: [
              {name: feed, type: custom, processor: {className: %2$s}, replicas: 1,
               inputs: {topics: [%3$s-in]}, outputs: {topics: [%3$s-table]},
               maxRecordsPerSecond: 150},
              {name: work, type: custom, processor: {className: %2$s}, replicas: 1,
               inputs: {topics: [%3$s-in]}, outputs: {topics: [%3$s-out]},
               onPoison: {deadLetterTopic: %3$s-dead}, config: {table: rows},
               lookupTables: [{name: rows, topic: %3$s-table, waitForFeeder: true}]}]
            """
                .formatted(Manifest.STAGE_JARS, LatestRowStage.class.getName(), name));
  }

  @Test
  void noRecordMissesItsRowThroughKillsASuspensionAndARewind() {
    var pipeline = CLUSTER.start(manifest("fed"));
    pipeline.assertContinuesExactly("the start");

    for (var stage : List.of("feed", "work")) {
      pipeline.killWorker(stage);
      pipeline.assertContinuesExactly("a kill of " + stage);
    }

    suspendFeeder(pipeline);
    pipeline.replace("stages/0/suspend", "false");
    pipeline.assertContinuesExactly("a suspension of the feeder");

    rewindFeeder(pipeline);

    pipeline.traffic().drain();
    RecordChecks.assertOneOutputEach(pipeline.traffic().counts());
  }

  @Test
  void theConditionNamesTheFeederAndItsRemedyReachesTheRunningWorker() {
    var pipeline = CLUSTER.start(manifest("opt-out").with("alerts: {outputSilence: 10s}"));
    pipeline.assertContinuesExactly("the start");
    var reader = pipeline.worker("work").name();
    suspendFeeder(pipeline);
    pipeline.awaitReason("StateDegraded", "LookupTableFeederBehind", 120);
    pipeline.awaitMessage("StateDegraded", "stage feed feeds the table", 10);
    RecordChecks.assertOneOutputEach(pipeline.traffic().counts());

    long editedAt = System.nanoTime();
    pipeline.replace("stages/1/lookupTables/0/waitForFeeder", "false");

    pipeline.traffic().await(OPT_OUT_SECONDS, counts -> assertThat(counts.dead()).isPositive());
    long seconds = Duration.ofNanos(System.nanoTime() - editedAt).toSeconds();
    TestCluster.report(pipeline.name(), "the reader continues " + seconds + " s after the edit");
    assertThat(pipeline.worker("work")).matches(pod -> pod.name().equals(reader));
  }

  /** Returns when the reader has held the records of five seconds. */
  private static void suspendFeeder(TestPipeline pipeline) {
    pipeline.kubectl(
        "patch",
        "--type=json",
        "--patch",
        "[" + Manifest.parse("op: add, path: /spec/stages/0/suspend, value: true") + "]");
    within(90, () -> assertThat(pipeline.workers("feed")).isEmpty());
    var traffic = pipeline.traffic();
    traffic.awaitSent(50, 60);
    RecordChecks.assertOneOutputEach(traffic.counts());
    assertThat(traffic.counts().waiting()).as("held records").isGreaterThanOrEqualTo(30);
  }

  private static void rewindFeeder(TestPipeline pipeline) {
    pipeline.edit("replays: [{stage: feed, id: again, action: fromBeginning}]");
    within(120, () -> assertThat(pipeline.replay(0).phase).isEqualTo("Completed"));
    var partition = pipeline.replay(0).partitions.get(0);
    assertThat(partition.offset).isZero();
    assertThat(partition.formerOffset).isPositive();
    pipeline.assertContinuesExactly("a rewind of the feeder from " + partition.formerOffset);
  }
}
