package io.hamstring.recovery.loop;

import static org.assertj.core.api.Assertions.assertThat;

import io.hamstring.contract.FailureKind;
import io.hamstring.contract.report.ProblemCode;
import io.hamstring.recovery.client.CommittedOffset;
import io.hamstring.recovery.simulation.ChangelogWriter;
import io.hamstring.recovery.simulation.SimulatedChangelog;
import io.hamstring.recovery.simulation.SimulatedKafka.CommitFault;
import io.hamstring.stage.Partition;
import java.time.Duration;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A changelog that loses its latest records while a worker has the right store. */
class TruncatedChangelogTest extends StateScenario {

  private static final Partition LOG = new Partition(CHANGELOG, 0);

  /** Longer than the time between two checks of a changelog. */
  private static final Duration CHECK = Duration.ofSeconds(35);

  private final long earlierEnd;
  private final CommittedOffset earlierOffset;
  private final Map<String, String> earlierContent;

  /** After the earlier end, one key changes, one is deleted and one is added. */
  TruncatedChangelogTest() {
    start(0);
    process("changed", "deleted");
    earlierEnd = log().end();
    earlierOffset = scenario.kafka.offset(FIRST).orElseThrow();
    earlierContent = log().contentFrom(0);
    process("changed", "-deleted", "added");
    scenario.runFor(Duration.ofSeconds(1));
  }

  @Test
  void nextWriteShowsIt() {
    truncate();

    process("other");
    scenario.runFor(Duration.ofSeconds(2));

    assertThatNextWorkerHasTheStore();
  }

  @Test
  void idleWorkerFindsIt() {
    truncate();

    scenario.runFor(CHECK);

    assertThatNextWorkerHasTheStore();
  }

  @Test
  void workerFindsItWhileItsCommitsChangeNoState() {
    var content = log().contentFrom(0);
    scenario.kafka.commitLatency(Duration.ofSeconds(1));
    scenario.kafka.whileWaiting(
        () -> {
          scenario.kafka.writeGap(FIRST);
          worker.step();
        });
    scenario.kafka.writeGap(FIRST);
    truncate();

    scenario.runFor(CHECK.plusSeconds(5));

    assertThat(log().contentFrom(0)).isEqualTo(content);
  }

  /** An outage usually comes with the truncation, so the worker has left its group. */
  @Test
  void workerThatGetsItsPartitionBackFindsIt() {
    worker.client.cutOff(true);
    scenario.runFor(Duration.ofSeconds(60));
    truncate();
    worker.client.cutOff(false);

    scenario.runUntil(() -> !worker.endedRecoveries.isEmpty());
    scenario.runFor(Duration.ofSeconds(2));

    assertThatNextWorkerHasTheStore();
  }

  /** Afterwards the changelog is longer than before. */
  @Test
  void abortedWriteShowsItToo() {
    truncate();
    scenario.kafka.beforeNextCommit(() -> CommitFault.REQUEST_IS_LOST);

    processIn(0, IntStream.range(0, 9).mapToObj(key -> "key" + key).toList());
    scenario.runFor(Duration.ofSeconds(2));

    assertThatNextWorkerHasTheStore();
  }

  @Test
  void markOfALostCopyIsDropped() {
    new ChangelogWriter(scenario.kafka, LOG).writeMarkers(40_000);
    restart();
    scenario.runUntil(() -> SimulatedCopies.markOf(scenario.kafka, FIRST).isPresent());
    truncate();

    scenario.runFor(CHECK);

    assertThat(SimulatedCopies.markOf(scenario.kafka, FIRST)).isEmpty();
    assertThatNextWorkerHasTheStore();
  }

  /** The offset is committed again from time to time, before or after the changelog's check. */
  @ParameterizedTest
  @ValueSource(ints = {0, 10, 20, 29})
  void workerReturnsToAnOffsetThatWentBackWithTheChangelog(int idleSeconds) {
    scenario.runFor(Duration.ofSeconds(idleSeconds));
    truncate();
    scenario.kafka.setOffset(FIRST, earlierOffset);

    scenario.runUntil(() -> !worker.endedRecoveries.isEmpty() || scenario.kafka.lag() == 0);

    assertThat(log().contentFrom(0)).isEqualTo(earlierContent);
    assertThat(Scenario.causes(worker)).containsExactly(FailureKind.MEMBERSHIP_LOST);
    assertThat(worker.endedRecoveries.get(0).detail()).contains("in-0 went back from 5 to 2");
    assertThat(process()).containsExactly("changed=2", "added=1");
    assertThat(worker.loggedStateWarnings).isEmpty();
  }

  @Test
  void offsetThatWentBackAloneIsCommittedAgain() {
    scenario.kafka.setOffset(FIRST, earlierOffset);

    scenario.runFor(CHECK.multipliedBy(2));

    assertThat(scenario.kafka.lag()).isZero();
    assertThat(scenario.outputs()).hasSize(4);
    assertThat(worker.endedRecoveries).isEmpty();
    assertThat(worker.loggedStateWarnings).isEmpty();
  }

  @Test
  void repairThatCannotReadTheChangelogIsReported() {
    truncate();
    scenario.kafka.changelogRecordsPerTurn(0);

    assertThat(process("other")).containsExactly("other=1");
    assertThat(report().changelogProblem()).contains("cannot read the changelog");

    scenario.kafka.changelogRecordsPerTurn(Integer.MAX_VALUE);
    scenario.runFor(Duration.ofSeconds(10));
    assertThat(report().changelogProblem()).isNull();
    assertThatNextWorkerHasTheStore();
  }

  @Test
  void batchesBehindTheRevealingWriteWaitForTheRewrite() {
    truncate();
    scenario.kafka.changelogRecordsPerTurn(0);
    scenario.kafka.beforeNextCommit(
        () -> {
          scenario.write(0, "other", "other");
          for (int step = 0; step < 50; step++) {
            scenario.kafka.advanceTime(Duration.ofMillis(10));
            worker.step();
          }
          return CommitFault.NONE;
        });
    scenario.write(0, "other");

    assertThat(awaitWait(0, ProblemCode.STATE_CHANGELOG)).contains(CHANGELOG);
    assertThat(scenario.kafka.lag()).isEqualTo(2);

    scenario.kafka.changelogRecordsPerTurn(Integer.MAX_VALUE);
    assertThat(process()).containsExactly("other=2", "other=3");
    assertThatNextWorkerHasTheStore();
    assertThat(process("other")).containsExactly("other=4");
  }

  @Test
  void lookBackStageContinuesDuringTheRewrite() {
    start(3);
    process("a", "b");
    long end = log().end();
    process("c");
    scenario.kafka.truncateChangelog(LOG, end);
    scenario.kafka.changelogRecordsPerTurn(0);
    scenario.runFor(CHECK);

    assertThat(worker.loggedStateWarnings).hasSize(1);
    assertThat(process("c")).containsExactly("c=2");
  }

  @Test
  void withoutTheStoreAPersonDecides() {
    truncate();

    restart();

    assertThat(awaitWait(0, ProblemCode.STATE_MISMATCH)).contains("lost a record");
  }

  @Test
  void missingLeaderAndAbortsAreNoTruncation() {
    int reads = scenario.kafka.changelogReads();
    scenario.kafka.setLeader(LOG, false);
    scenario.runFor(CHECK);
    scenario.kafka.setLeader(LOG, true);
    scenario.kafka.beforeNextCommit(() -> CommitFault.REQUEST_IS_LOST);
    process("other");
    scenario.runFor(CHECK);

    assertThat(worker.loggedStateWarnings).isEmpty();
    assertThat(scenario.kafka.changelogReads()).isEqualTo(reads);
  }

  private void truncate() {
    scenario.kafka.truncateChangelog(LOG, earlierEnd);
  }

  private void assertThatNextWorkerHasTheStore() {
    assertThat(worker.loggedStateWarnings).singleElement().asString().contains(CHANGELOG, "lost");
    assertThat(Scenario.causes(worker)).doesNotContain(FailureKind.OFFSETS_LOST);
    restart();
    assertThat(process("changed", "deleted", "added"))
        .containsExactly("changed=3", "deleted=1", "added=2");
  }

  private SimulatedChangelog log() {
    return scenario.kafka.changelogPartition(LOG);
  }
}
