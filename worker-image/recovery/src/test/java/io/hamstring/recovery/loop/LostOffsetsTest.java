package io.hamstring.recovery.loop;

import static org.assertj.core.api.Assertions.assertThat;

import io.hamstring.contract.FailureKind;
import io.hamstring.contract.report.ProblemCode;
import io.hamstring.contract.settings.WorkerSettings.OffsetReset;
import io.hamstring.recovery.client.CommittedOffset;
import io.hamstring.recovery.client.Position;
import io.hamstring.recovery.simulation.RebalanceProtocol;
import java.time.Duration;
import java.util.Collections;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/**
 * Tests positions that no longer exist and groups without offsets: lost records must be reported.
 */
class LostOffsetsTest {

  @Test
  void recordsDeletedByRetentionAreReported() {
    var scenario = Scenario.of(CopyProcessor.everything(), "a", "b", "c", "d", "e");
    scenario.kafka.setOffset(Scenario.partition(0), 1);
    scenario.kafka.deleteRecordsBefore(Scenario.partition(0), 4);
    var worker = scenario.start("pod");

    scenario.runUntilNoLag();

    assertThat(scenario.outputs()).containsExactly("e");
    assertThat(Scenario.causes(worker)).containsExactly(FailureKind.OFFSETS_LOST);
    assertThat(worker.endedRecoveries.get(0).detail())
        .contains("in-0", "offset 4", "3 offsets no longer exist");
    assertThat(worker.endedRecoveries.get(0).code()).isEqualTo(ProblemCode.RECORDS_DELETED);
  }

  @Test
  void anEmptyLogHasNoLag() {
    var scenario = Scenario.of(CopyProcessor.everything(), "a", "b", "c", "d", "e");
    scenario.kafka.setOffset(Scenario.partition(0), 1);
    scenario.kafka.deleteRecordsBefore(Scenario.partition(0), 5);
    var worker = scenario.start("pod");

    scenario.runUntilNoLag();

    assertThat(scenario.outputs()).isEmpty();
    assertThat(worker.endedRecoveries.get(0).detail()).contains("4 offsets no longer exist");
  }

  @Test
  void aTruncatedLogContinuesAtItsEnd() {
    for (boolean restart : new boolean[] {false, true}) {
      var scenario = Scenario.of(CopyProcessor.everything(), "a", "b", "c", "d", "e");
      var worker = scenario.start("pod");
      scenario.runUntilNoLag();
      if (restart) {
        worker.processingLoop.stop();
        scenario.runUntil(worker.processingLoop::isStopped);
      }

      scenario.kafka.truncate(Scenario.partition(0), 3);
      var next = restart ? scenario.start("pod", 2) : worker;
      scenario.runUntil(() -> !next.endedRecoveries.isEmpty());
      scenario.write(0, "new");
      scenario.runUntilNoLag();

      assertThat(scenario.outputs()).containsExactly("a", "b", "c", "d", "e", "new");
      assertThat(next.endedRecoveries.get(0).detail())
          .contains("offset 3 instead of 5", "the log ends there");
      assertThat(next.endedRecoveries.get(0).code()).isEqualTo(ProblemCode.LOG_END);
    }
  }

  @Test
  void aRecreatedTopicIsReadFromItsStart() {
    var scenario = Scenario.of(CopyProcessor.everything(), "a", "b", "c", "d", "e");
    var worker = scenario.start("pod");
    scenario.runUntilNoLag();

    scenario.kafka.recreateTopic(Scenario.IN);
    scenario.write(0, "x", "y");
    scenario.runUntil(() -> scenario.outputs().contains("y") && scenario.kafka.lag() == 0);

    assertThat(scenario.outputs()).containsExactly("a", "b", "c", "d", "e", "x", "y");
    assertThat(worker.endedRecoveries)
        .anySatisfy(recovery -> assertThat(recovery.detail()).contains("recreated topic"));
    assertThat(worker.endedRecoveries)
        .anyMatch(recovery -> recovery.code() == ProblemCode.TOPIC_REPLACED);
  }

  @Test
  void aRecreatedTopicIsReadFromItsStartWithLatestToo() {
    var scenario =
        new Scenario(RebalanceProtocol.CONSUMER, CopyProcessor.everything(), OffsetReset.LATEST);
    scenario.kafka.create(Scenario.IN, 1, 1_000_000);
    scenario.write(0, "old", "older");
    var worker = scenario.start("pod");
    scenario.runUntilNoLag();
    scenario.write(0, "a");
    scenario.runUntilNoLag();

    scenario.kafka.recreateTopic(Scenario.IN);
    scenario.write(0, "x", "y");
    scenario.runUntil(() -> scenario.outputs().contains("y"));

    assertThat(scenario.outputs()).containsExactly("a", "x", "y");
    assertThat(Scenario.causes(worker))
        .containsExactlyInAnyOrder(FailureKind.TOPIC_RECREATED, FailureKind.OFFSETS_LOST);
  }

  @Test
  void aTopicRecreatedWhileTheWorkerWasFrozenIsReadFromItsStart() {
    var scenario = Scenario.of(CopyProcessor.everything(), "a", "b", "c");
    var worker = scenario.start("pod");
    scenario.runUntilNoLag();

    worker.paused = true;
    scenario.runFor(Duration.ofSeconds(5));
    scenario.kafka.recreateTopic(Scenario.IN);
    scenario.write(0, "1", "2", "3", "4", "5");
    worker.paused = false;
    scenario.runUntilNoLag();

    assertThat(scenario.outputs()).containsExactly("a", "b", "c", "1", "2", "3", "4", "5");
    assertThat(Scenario.causes(worker))
        .containsExactlyInAnyOrder(FailureKind.TOPIC_RECREATED, FailureKind.OFFSETS_LOST);
  }

  @Test
  void aRunningWorkerReadsAnotherClusterOnlyOnceItHasOffsets() {
    var scenario = Scenario.of(CopyProcessor.everything(), "a", "b");
    var worker = scenario.start("pod");
    scenario.runUntilNoLag();

    scenario.kafka.replaceCluster(Scenario.IN);
    scenario.kafka.removeStaticMember(worker.incarnation.instanceId());
    scenario.write(0, "a", "b", "c");
    scenario.runFor(Duration.ofMinutes(5));
    assertThat(scenario.outputs()).containsExactly("a", "b");
    assertThat(worker.processingLoop.report().toString()).contains("another Kafka cluster");
    assertThat(worker.processingLoop.report().toString()).contains("CLUSTER_REPLACED");

    scenario.kafka.setOffset(Scenario.partition(0), 2);
    scenario.runUntilNoLag();
    assertThat(scenario.outputs()).containsExactly("a", "b", "c");
  }

  @Test
  void aRunningWorkerContinuesInAnEmptyCluster() {
    var scenario = Scenario.of(CopyProcessor.everything(), "a", "b");
    var worker = scenario.start("pod");
    scenario.runUntilNoLag();

    scenario.kafka.replaceCluster(Scenario.IN);
    scenario.kafka.removeStaticMember(worker.incarnation.instanceId());
    scenario.runFor(Duration.ofMinutes(2));
    scenario.write(0, "c");
    scenario.runUntilNoLag();

    assertThat(scenario.outputs()).containsExactly("a", "b", "c");
  }

  @Test
  void anOffsetThatWasCopiedFromAnotherClusterIsTrusted() {
    var scenario = Scenario.of(CopyProcessor.everything(), "a", "b", "c", "d");
    var position = Position.at(2);
    scenario.kafka.setOffset(
        Scenario.partition(0), new CommittedOffset(position, "cluster=other topic=other-id of=1"));
    var worker = scenario.start("pod");

    scenario.runUntilNoLag();

    assertThat(scenario.outputs()).containsExactly("c", "d");
    assertThat(Scenario.causes(worker)).isEmpty();
  }

  @Test
  void aTopicThatIsNotDescribedIsNotTakenForARecreatedOne() {
    var scenario =
        new Scenario(RebalanceProtocol.CONSUMER, CopyProcessor.everything(), OffsetReset.LATEST);
    scenario.kafka.create(Scenario.IN, 1, 1_000_000);
    scenario.write(0, "old");
    scenario.kafka.describesTopics(false);
    var worker = scenario.start("pod");
    scenario.runUntilNoLag();

    scenario.write(0, "new");
    scenario.runUntilNoLag();

    assertThat(scenario.outputs()).containsExactly("new");
    assertThat(Scenario.causes(worker)).isEmpty();
  }

  @Test
  void anUnstableOffsetDelaysOnlyItsPartition() {
    var scenario = Scenario.of(CopyProcessor.everything());
    scenario.kafka.create(Scenario.IN, 2, 1_000_000);
    scenario.kafka.setOffset(Scenario.partition(0), 0);
    scenario.kafka.setOffset(Scenario.partition(1), 0);
    scenario.kafka.beginOffsetCommit(Scenario.partition(0));
    scenario.write(0, "blocked");
    scenario.write(1, "a", "b");
    var worker = scenario.start("pod");

    scenario.runUntil(() -> scenario.outputs().size() == 2);
    var takeoverTook = Duration.ofNanos(scenario.kafka.now());
    scenario.write(1, "c");
    scenario.runUntilNoLag();

    assertThat(takeoverTook).isLessThan(Duration.ofSeconds(2));
    assertThat(scenario.outputs()).containsExactly("a", "b", "c", "blocked");
    assertThat(Scenario.causes(worker)).isEmpty();
  }

  @Test
  void recordsFetchedBeforeAnOffsetBecameUnstableAreProcessedOnce() {
    var scenario = Scenario.of(CopyProcessor.everything(), "a", "b", "c");
    scenario.kafka.setOffset(Scenario.partition(0), 0);
    var worker = scenario.start("pod");
    scenario.runUntil(() -> worker.processingLoop.usedMemory() > 0);
    var beforeTheStart = scenario.outputs();

    scenario.kafka.beginOffsetCommit(Scenario.partition(0));
    scenario.runUntilNoLag();
    scenario.runFor(Duration.ofSeconds(5));

    assertThat(beforeTheStart).isEmpty();
    assertThat(scenario.outputs()).containsExactly("a", "b", "c");
  }

  @Test
  void offsetsOfADeletedTopicAreIgnored() {
    var scenario = Scenario.of(CopyProcessor.everything(), "a", "b", "c");
    var worker = scenario.start("pod");
    scenario.runUntilNoLag();
    worker.processingLoop.stop();
    scenario.runUntil(worker.processingLoop::isStopped);
    var offset = scenario.kafka.offset(Scenario.partition(0)).orElseThrow();

    scenario.kafka.recreateTopic(Scenario.IN);
    scenario.kafka.setOffset(Scenario.partition(0), offset);
    scenario.write(0, "x", "y", "z", "last");
    var next = scenario.start("pod", 2);
    scenario.runUntil(() -> scenario.outputs().contains("last"));

    assertThat(scenario.outputs()).containsExactly("a", "b", "c", "x", "y", "z", "last");
    assertThat(Scenario.causes(next)).contains(FailureKind.OFFSETS_LOST);
  }

  @Test
  void anAddedPartitionIsReadFromItsStartWithLatestToo() {
    var scenario =
        new Scenario(RebalanceProtocol.CONSUMER, CopyProcessor.everything(), OffsetReset.LATEST);
    scenario.kafka.create(Scenario.IN, 3, 1_000_000);
    IntStream.range(0, 3).forEach(number -> scenario.write(number, "old"));
    scenario.start("pod");
    scenario.runUntilNoLag();
    scenario.write(0, "later");
    scenario.runUntilNoLag();

    scenario.kafka.addPartitions(Scenario.IN, 6);
    IntStream.range(3, 6)
        .forEach(
            number ->
                scenario.write(number, Collections.nCopies(50, "new").toArray(String[]::new)));
    scenario.runUntilNoLag();

    assertThat(scenario.outputs()).hasSize(151).doesNotContain("old");
  }

  @Test
  void aGroupWithoutOffsetsAndResetPolicyIsMisconfigured() {
    var scenario =
        new Scenario(RebalanceProtocol.CONSUMER, CopyProcessor.everything(), OffsetReset.NONE);
    scenario.kafka.create(Scenario.IN, 1, 1_000_000);
    scenario.write(0, "a", "b");
    var worker = scenario.start("pod");

    scenario.runFor(Duration.ofMinutes(10));
    var counters = worker.processingLoop.report().counters();
    var recovering = worker.processingLoop.recoveryState().unfinished().orElseThrow();
    scenario.kafka.setOffset(Scenario.partition(0), 1);
    scenario.runUntilNoLag();

    assertThat(recovering.cause()).isEqualTo(FailureKind.MISCONFIGURED);
    assertThat(recovering.detail()).contains("autoOffsetReset");
    assertThat(recovering.attempt()).isLessThan(8);
    assertThat(counters.commits()).isZero();
    assertThat(scenario.outputs()).containsExactly("b");
  }
}
