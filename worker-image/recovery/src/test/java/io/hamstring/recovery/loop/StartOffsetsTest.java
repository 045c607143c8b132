package io.hamstring.recovery.loop;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.hamstring.contract.report.OffsetJump;
import io.hamstring.contract.report.OffsetJump.Kind;
import io.hamstring.contract.settings.WorkerSettings.OnPoison;
import io.hamstring.stage.Partition;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests that committed offsets stay valid, and that each other start is reported. */
class StartOffsetsTest {

  private static final Partition PARTITION = Scenario.partition(0);

  private final Scenario scenario = Scenario.of(CopyProcessor.everything(), "a", "b", "c");

  @Test
  void anIdleOffsetSurvivesAKillWithTheShortestRetention() {
    var worker = caughtUp();
    long commits = worker.processingLoop.report().counters().commits();
    scenario.runFor(Duration.ofMinutes(5));

    scenario.kafka.expireOffsets(Duration.ofMinutes(1));
    scenario.killAndRestart(worker);
    scenario.runUntilNoLag();

    assertThat(scenario.outputs()).containsExactly("a", "b", "c");
    assertThat(worker.processingLoop.report().counters().commits())
        .as("a refresh is no progress")
        .isEqualTo(commits);
  }

  @Test
  void theOffsetOfABlockedPartitionIsRefreshedToo() {
    var blocked = Scenario.of(CopyProcessor.except(record -> record.offset() == 1), "a", "b");
    blocked.onPoison = OnPoison.DEFAULT;
    blocked.start("pod");
    blocked.runFor(Duration.ofMinutes(5));

    blocked.kafka.expireOffsets(Duration.ofMinutes(1));

    assertThat(blocked.kafka.committed(PARTITION)).isEqualTo(1);
  }

  @Test
  void aWorkerRefreshesAnInheritedOffsetBeforeItLeaves() {
    scenario.kafka.setOffset(PARTITION, 3);
    var worker = scenario.start("pod");
    scenario.runFor(Duration.ofSeconds(20));

    worker.processingLoop.stop();
    scenario.runUntil(worker.processingLoop::isStopped);
    scenario.kafka.expireOffsets(Duration.ofSeconds(5));

    assertThat(scenario.kafka.committed(PARTITION)).isEqualTo(3);
  }

  @Test
  void anOffsetThatVanishesDuringAnOutageIsRestoredAndReported() {
    var worker = caughtUp();
    worker.client.cutOff(true);
    scenario.runFor(Duration.ofMinutes(2));
    scenario.kafka.expireOffsets(Duration.ofMinutes(1));
    scenario.write(0, "d");

    worker.client.cutOff(false);
    scenario.runUntilNoLag();

    assertThat(scenario.outputs()).containsExactly("a", "b", "c", "d");
    assertLastJump(worker, Kind.OFFSET_VANISHED, 3, 3);
  }

  @Test
  void anOffsetBehindAnOpenTransactionIsKept() {
    long upstream = scenario.kafka.beginWrite(PARTITION, List.of("d", "e"));
    scenario.kafka.setOffset(PARTITION, 4);
    var worker = scenario.start("pod");
    scenario.runFor(Duration.ofSeconds(5));

    scenario.kafka.endWrite(PARTITION, upstream, true);
    scenario.runUntilNoLag();

    assertThat(scenario.outputs()).containsExactly("e");
    assertThat(Scenario.causes(worker)).isEmpty();
  }

  @Test
  void theNewEndOfATruncatedLogIsCommitted() {
    var worker = caughtUp();
    scenario.kafka.truncate(PARTITION, 1);
    scenario.runFor(Duration.ofSeconds(5));

    scenario.killAndRestart(worker);
    scenario.write(0, "x", "y", "z");
    scenario.runUntilNoLag();

    assertThat(scenario.outputs()).containsExactly("a", "b", "c", "x", "y", "z");
    assertLastJump(worker, Kind.LOG_TRUNCATED, 3, 1);
  }

  @Test
  void recordsDeletedBeforeTheFirstCommitAreReported() {
    scenario.kafka.deleteRecordsBefore(PARTITION, 2);

    assertLastJump(caughtUp(), Kind.DELETED_BEFORE_FIRST_READ, 0, 2);
  }

  @Test
  void recordsDeletedLaterAreReported() {
    scenario.kafka.setOffset(PARTITION, 1);
    scenario.kafka.deleteRecordsBefore(PARTITION, 2);

    assertLastJump(caughtUp(), Kind.RECORDS_DELETED, 1, 2);
  }

  @Test
  void aStartWithoutAnOffsetIsReported() {
    assertLastJump(caughtUp(), Kind.NO_COMMITTED_OFFSET, -1, 0);
  }

  @Test
  void theAgeOfCommittedRecordsIsReportedForAMinute() {
    scenario.kafka.advanceTime(Duration.ofDays(6));
    var loop = caughtUp().processingLoop;
    var age = loop.report().diagnostics().recordAgeMax();
    scenario.runFor(Duration.ofSeconds(61));

    assertThat(age.toDays()).isEqualTo(6);
    assertThat(loop.report().diagnostics().recordAgeMax()).isZero();
  }

  private SimulatedWorker caughtUp() {
    var worker = scenario.start("pod");
    scenario.runUntilNoLag();
    scenario.runFor(Duration.ofSeconds(1));
    return worker;
  }

  private void assertLastJump(SimulatedWorker worker, Kind kind, long from, long to) {
    scenario.runFor(Duration.ofSeconds(1));
    assertThat(worker.processingLoop.report().diagnostics().offsetJumps())
        .extracting(OffsetJump::kind, OffsetJump::from, OffsetJump::to)
        .endsWith(tuple(kind, from, to));
  }
}
