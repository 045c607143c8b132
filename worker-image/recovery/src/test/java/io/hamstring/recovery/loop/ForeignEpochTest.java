package io.hamstring.recovery.loop;

import static org.assertj.core.api.Assertions.assertThat;

import io.hamstring.contract.report.WorkerReport.RecoveryReport;
import io.hamstring.recovery.client.CommittedOffset;
import io.hamstring.recovery.client.Position;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Another client has processed three records of leader epoch 1, and committed epoch 0. */
class ForeignEpochTest extends StateScenario {

  @ParameterizedTest
  @ValueSource(strings = {"", "member-1", "cluster=other topic=other"})
  void nothingIsReprocessedAfterTwoHandovers(String metadata) {
    takeOver(3, metadata);
    stop();
    assertThat(worker.endedRecoveries).isEmpty();
    assertThat(scenario.kafka.offset(FIRST).orElseThrow().position()).isEqualTo(Position.at(3));

    restart();
    process("new");

    assertThat(scenario.outputs()).containsExactly("new");
    assertThat(worker.endedRecoveries).isEmpty();
    assertThat(worker.replacedConsumers).isZero();
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "cluster=other topic=other"})
  void epochAboveTheLeadersCostsOneConsumer(String metadata) {
    takeOver(new Position(3, 57), metadata);

    assertThat(process("new")).containsExactly("new");
    assertThat(worker.replacedConsumers).isOne();
    assertThat(worker.endedRecoveries).isEmpty();
  }

  @ParameterizedTest(name = "look-back: {0}")
  @ValueSource(ints = {0, 5})
  void ownEpochThatARestoreHasRemovedKeepsTheState(int lookBack) {
    start(lookBack);
    process("a", "a");
    stop();
    var committed = scenario.kafka.offset(FIRST).orElseThrow();
    scenario.kafka.setOffset(FIRST, new CommittedOffset(new Position(2, 57), committed.metadata()));
    if (lookBack > 0) {
      recreateChangelog();
    }

    restart();

    assertThat(process("a")).containsExactly("a=3");
    assertThat(worker.replacedConsumers).isOne();
    assertThat(worker.endedRecoveries).isEmpty();
  }

  /** A look-back waits for the consumer's validation, which needs the leader. */
  @Test
  void epochFromAnEarlierAssignmentCostsOneConsumer() {
    start(5);
    process("a");
    stop();
    scenario.kafka.electLeader(FIRST);
    scenario.write(0, "a");
    restart();
    worker.client.epochsOfNextConsumer.put(FIRST, 57);

    scenario.runUntilNoLag();

    assertThat(scenario.outputs()).containsExactly("a=1", "a=2");
    assertThat(worker.replacedConsumers).isOne();
  }

  @Test
  void consumerIsKeptUntilTheEpochIsRemovedFromTheOffset() {
    takeOver(3, "");
    stop();
    scenario.kafka.setOffset(FIRST, new CommittedOffset(new Position(3, 57), ""));
    restart();
    scenario.runUntil(() -> worker.replacedConsumers > 0);

    assertThat(scenario.kafka.offset(FIRST).orElseThrow().position()).isEqualTo(Position.at(3));
  }

  @Test
  void lowerEpochOfAStaleLeaderCostsNoConsumer() {
    start(0);
    process("a");
    scenario.kafka.staleLeaders.isolateInputLeader(FIRST);
    process("a");

    restart();

    assertThat(process("a")).containsExactly("a=3");
    assertThat(worker.replacedConsumers).isZero();
  }

  @Test
  void divergenceThatTheConsumerFoundBeforeTheSeekIsIgnored() {
    takeOver(3, "");

    worker.client.lateTruncations.put(FIRST, 0L);
    scenario.runFor(Duration.ofSeconds(5));
    process("new");

    assertThat(scenario.outputs()).containsExactly("new");
    assertThat(worker.endedRecoveries).isEmpty();
  }

  @Test
  void offsetBeyondTheLogEndIsStillATruncation() {
    takeOver(5, "");

    assertThat(scenario.outputs()).isEmpty();
    assertThatLossIs("at offset 3 instead of 5: the log ends there");
  }

  @Test
  void laterUncleanElectionIsStillDetected() {
    takeOver(3, "");
    process("lost");

    scenario.kafka.electUncleanLeader(FIRST, 2);
    process("a", "b", "c");
    scenario.runFor(Duration.ofSeconds(1));

    assertThat(scenario.outputs()).containsExactly("lost", "a", "b", "c");
    assertThatLossIs("at offset 2 instead of 4: the log was truncated there");
  }

  private void assertThatLossIs(String detail) {
    assertThat(worker.endedRecoveries)
        .extracting(RecoveryReport::detail)
        .singleElement()
        .asString()
        .contains(detail);
  }

  private void takeOver(long offset, String metadata) {
    takeOver(new Position(offset, 0), metadata);
  }

  private void takeOver(Position position, String metadata) {
    scenario = Scenario.of(CopyProcessor.everything(), new String[0]);
    scenario.kafka.electLeader(FIRST);
    scenario.write(0, "old", "old", "old");
    scenario.kafka.setOffset(FIRST, new CommittedOffset(position, metadata));
    worker = scenario.start("pod");
    scenario.runFor(Duration.ofSeconds(40));
  }
}
