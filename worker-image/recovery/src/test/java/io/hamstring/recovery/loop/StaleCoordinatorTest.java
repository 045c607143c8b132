package io.hamstring.recovery.loop;

import static org.assertj.core.api.Assertions.assertThat;

import io.hamstring.contract.report.WorkerReport.PartitionReport;
import io.hamstring.contract.settings.WorkerSettings.OffsetReset;
import io.hamstring.recovery.client.CommittedOffset;
import io.hamstring.recovery.simulation.RebalanceProtocol;
import io.hamstring.recovery.simulation.StaleCoordinator;
import io.hamstring.stage.Partition;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A former coordinator reports outdated offsets, although Kafka has lost nothing. */
class StaleCoordinatorTest extends StateScenario {

  private static final String WAIT = "coordinator has not confirmed the committed offset of in-";

  @Test
  void groupThatWasNewAtTheCutDoesNotStartAgain() {
    start(CopyProcessor.everything());
    isolate();
    process("a", "b");

    restartWithStaleResponses();

    assertThat(awaitWait(0, null)).contains(WAIT);
    coordinator().reconnect();
    process("c");
    assertThat(scenario.outputs()).containsExactly("a", "b", "c");
    assertThat(worker.processingLoop.report().diagnostics().offsetJumps()).isEmpty();
  }

  @Test
  void committedOffsetOfAStoreIsNotMovedBack() {
    start(0);
    process("a");
    stop();
    isolate();
    restart();
    process("a", "a");

    restartWithStaleResponses();

    assertThat(awaitWait(0, null)).contains(WAIT);
    assertThat(scenario.kafka.committed(FIRST)).isEqualTo(3);
    coordinator().isAsked = () -> false;
    assertThat(process("a")).containsExactly("a=4");
    assertThat(worker.endedRecoveries).isEmpty();
  }

  @Test
  void outdatedMetadataAtTheSameOffsetIsNotUsed() {
    start(0);
    process("a");
    stop();
    var current = scenario.kafka.offset(FIRST).orElseThrow();
    scenario.kafka.setOffset(FIRST, new CommittedOffset(current.position(), ""));
    isolate();
    scenario.kafka.setOffset(FIRST, current);

    restartWithStaleResponses();

    assertThat(awaitWait(0, null)).contains(WAIT);
    coordinator().reconnect();
    assertThat(process("a")).containsExactly("a=2");
  }

  @Test
  void partitionWhoseOffsetIsUnchangedContinues() {
    start(CopyProcessor.everything());
    addSecondPartition();
    processIn(1, List.of("b"));
    stop();
    isolate();
    var unchanged = scenario.kafka.offset(Scenario.partition(1)).orElseThrow();
    restart();
    process("a");
    stop();
    scenario.kafka.setOffset(Scenario.partition(1), unchanged);

    restartWithStaleResponses();

    assertThat(processIn(1, List.of("c"))).containsExactly("c");
    assertThat(awaitWait(0, null)).contains(WAIT);
  }

  @Test
  void addedPartitionIsNotTakenForOneOfANewGroup() {
    scenario =
        new Scenario(RebalanceProtocol.CONSUMER, CopyProcessor.everything(), OffsetReset.LATEST);
    scenario.kafka.create(Scenario.IN, 1, 1_000);
    isolate();
    worker = scenario.start("pod");
    scenario.runFor(Duration.ofSeconds(5));
    process("a");
    stop();
    scenario.kafka.addPartitions(Scenario.IN, 2);
    scenario.write(1, "added");

    restartWithStaleResponses();

    scenario.runFor(Duration.ofSeconds(10));
    coordinator().reconnect();
    scenario.runUntilNoLag();
    assertThat(scenario.outputs()).containsExactly("a", "added");
  }

  @Test
  void storeIsKeptIfOnlyTheFormerCoordinatorHasAnEarlierOffset() {
    var log = new Partition(CHANGELOG, 0);
    start(0);
    process("a");
    long earlierEnd = scenario.kafka.changelogPartition(log).end();
    isolate();
    process("a", "a");
    scenario.runFor(Duration.ofSeconds(1));

    coordinator().isAsked = () -> true;
    scenario.kafka.truncateChangelog(log, earlierEnd);
    scenario.runFor(Duration.ofSeconds(70));
    coordinator().reconnect();
    scenario.runFor(Duration.ofSeconds(70));

    assertThat(worker.endedRecoveries).isEmpty();
    restart();
    assertThat(process("a")).containsExactly("a=4");
  }

  @Test
  void missingResponseDoesNotMeanThatThereIsNoOffset() {
    start(CopyProcessor.everything());
    coordinator().membersGetResponse = () -> false;

    assertThat(awaitWait(0, null)).contains("has not answered").doesNotContain("former");
    assertThat(scenario.kafka.offset(FIRST)).isEmpty();

    coordinator().membersGetResponse = () -> true;
    assertThat(process("a")).containsExactly("a");
  }

  @Test
  void slowCoordinatorIsNotReported() {
    start(CopyProcessor.everything());
    process("a");
    restart();
    coordinator().membersGetResponse = () -> false;
    scenario.runUntil(() -> !worker.processingLoop.partitions().all().isEmpty());

    scenario.runFor(Duration.ofMillis(150));

    assertThat(worker.processingLoop.partitions().all())
        .extracting(partition -> partition.report())
        .extracting(PartitionReport::waiting)
        .containsOnlyNulls();
    coordinator().membersGetResponse = () -> true;
    assertThat(process("b")).containsExactly("b");
  }

  private void isolate() {
    coordinator().isolate();
    coordinator().isAsked = () -> false;
  }

  private void restartWithStaleResponses() {
    coordinator().isAsked = () -> true;
    restart();
  }

  private StaleCoordinator coordinator() {
    return scenario.kafka.staleCoordinator;
  }
}
