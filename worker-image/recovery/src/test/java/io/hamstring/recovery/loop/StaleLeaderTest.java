package io.hamstring.recovery.loop;

import static org.assertj.core.api.Assertions.assertThat;

import io.hamstring.contract.FailureKind;
import io.hamstring.contract.report.ProblemCode;
import io.hamstring.recovery.simulation.StaleLeaders;
import io.hamstring.stage.Partition;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A former leader reports an outdated log end, although Kafka has lost nothing. */
class StaleLeaderTest extends StateScenario {

  private static final Partition LOG = new Partition(CHANGELOG, 0);

  private final StaleLeaders leaders;

  StaleLeaderTest() {
    start(0);
    leaders = scenario.kafka.staleLeaders;
    process("a");
  }

  @Test
  void newOwnerDoesNotRewind() {
    leaders.isolateInputLeader(FIRST);
    process("a", "a");

    restart();

    assertThatNothingIsLostOrRepeated();
  }

  @Test
  void onlyTheSuspectPartitionWaitsForOtherBrokers() {
    addAndAcceptSecondPartition();
    leaders.isolateInputLeader(FIRST);
    process("a", "a");
    leaders.otherBrokersRespond = false;

    restart();

    assertThat(processIn(1, List.of("b"))).containsExactly("b=1");
    assertThat(awaitWait(0, null)).contains("ends at offset 1", "other brokers");
    leaders.otherBrokersRespond = true;
    assertThatNothingIsLostOrRepeated();
  }

  @Test
  void responseFromTheCurrentLeaderEndsTheWaitForOtherBrokers() {
    leaders.isolateInputLeader(FIRST);
    process("a", "a");
    leaders.otherBrokersRespond = false;
    restart();
    assertThat(awaitWait(0, null)).contains("other brokers");

    leaders.reconnect();

    assertThatNothingIsLostOrRepeated();
  }

  @Test
  void expiredOffsetIsNotLoweredToTheStaleEnd() {
    leaders.isolateInputLeader(FIRST);
    process("a", "a");
    worker.client.cutOff(true);
    scenario.runFor(Duration.ofSeconds(60));
    scenario.kafka.expireOffsets(Duration.ZERO);
    worker.client.cutOff(false);

    assertThatNothingIsLostOrRepeated();
  }

  @Test
  void changelogIsNotRewritten() {
    leaders.isolateChangelogLeader(LOG);
    process("a", "a");
    int reads = scenario.kafka.changelogReads();

    scenario.runFor(Duration.ofSeconds(70));

    assertThat(scenario.kafka.changelogReads()).isEqualTo(reads);
    assertThatNothingIsLostOrRepeated();
  }

  @ParameterizedTest(name = "handover: {0}")
  @ValueSource(booleans = {true, false})
  void unverifiedChangelogEndIsNeitherALossNorAMismatch(boolean hasHandover) {
    leaders.isolateChangelogLeader(LOG);
    process("a", "a");
    leaders.otherBrokersRespond = false;
    if (hasHandover) {
      restart();
    }

    assertThat(awaitWait(0, ProblemCode.STATE_CHANGELOG)).contains(CHANGELOG, "other brokers");

    leaders.otherBrokersRespond = true;
    assertThatNothingIsLostOrRepeated();
  }

  @Test
  void lookBackStageKeepsItsStore() {
    start(1);
    process("a");
    scenario.kafka.staleLeaders.isolateChangelogLeader(LOG);
    process("a", "a");

    restart();

    assertThatNothingIsLostOrRepeated();
  }

  private void assertThatNothingIsLostOrRepeated() {
    assertThat(process("a")).containsExactly("a=4");
    assertThat(Scenario.causes(worker)).doesNotContain(FailureKind.OFFSETS_LOST);
    assertThat(worker.loggedStateWarnings).noneMatch(warning -> warning.contains(CHANGELOG));
    assertThat(report().losses()).isZero();
    assertThat(worker.processingLoop.report().partitions().get(0).waiting()).isNull();
  }
}
