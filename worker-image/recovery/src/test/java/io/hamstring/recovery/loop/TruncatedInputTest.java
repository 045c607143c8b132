package io.hamstring.recovery.loop;

import static org.assertj.core.api.Assertions.assertThat;

import io.hamstring.contract.report.WorkerReport.RecoveryReport;
import io.hamstring.recovery.client.CommittedOffset;
import io.hamstring.recovery.client.Position;
import io.hamstring.recovery.client.TransactionAdmin;
import io.hamstring.recovery.simulation.ResponseTimes;
import io.hamstring.recovery.simulation.ResponseTimes.Request;
import io.hamstring.recovery.simulation.SimulatedKafka.CommitFault;
import io.hamstring.stage.StageProcessor;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** An input that has lost the last six of ten processed records, and gets new ones. */
class TruncatedInputTest extends StateScenario {

  private static final String EXACT =
      "in-0 continues at offset 4 instead of 10: the log was truncated there";

  /** The log then ends before the committed offset, at it, or behind it. */
  @ParameterizedTest
  @CsvSource({"0, 0", "2, 0", "6, 0", "9, 0", "2, 3", "9, 3"})
  void nextWorkerContinuesWhereTheLogsDiverge(int newRecords, int lookBack) {
    processTenRecords(lookBack);
    stop();
    scenario.kafka.electUncleanLeader(FIRST, 4);
    writeNew(newRecords);

    restart();

    assertThat(newOutputs()).isEqualTo(counts(newRecords));
    assertThat(reported()).containsExactly(EXACT);
    restart();
    assertThat(process("old")).containsExactly("old=11");
    assertThat(reported()).isEmpty();
  }

  /** The leader misses most offset reads while the consumer asks it where the logs diverge. */
  @ParameterizedTest
  @CsvSource({"2, 0, 0", "2, 0, 3", "9, 3, 0", "9, 3, 3"})
  void slowLeaderOnlyDelaysTheNextWorker(int newRecords, int lookBack, int coordinatorSeconds) {
    processTenRecords(lookBack);
    stop();
    scenario.kafka.electUncleanLeader(FIRST, 4);
    writeNew(newRecords);
    var times = scenario.kafka.responseTimes;
    times.set(Request.LEADER_OFFSETS, ResponseTimes.MAX);
    times.set(Request.FETCH, ResponseTimes.MAX);
    times.set(Request.MEMBER_OFFSETS, Duration.ofSeconds(coordinatorSeconds));

    restart();
    scenario.runFor(Duration.ofMinutes(2));

    assertThat(newOutputs()).isEqualTo(counts(newRecords));
    assertThat(reported()).containsExactly(EXACT);
  }

  @ParameterizedTest
  @ValueSource(ints = {2, 9})
  void runningWorkerContinuesWhereTheLogsDiverge(int newRecords) {
    processTenRecords(0);

    scenario.kafka.electUncleanLeader(FIRST, 4);
    writeNew(newRecords);

    assertThat(newOutputs()).isEqualTo(counts(newRecords));
    assertThat(reported()).containsExactly(EXACT);
  }

  /** A look-back moves the consumer, which then forgets to ask the leader. */
  @Test
  void lookBackDoesNotTakeNewRecordsForProcessedOnes() {
    processTenRecords(3);
    scenario.kafka.delete(CHANGELOG);

    for (int round = 1; round <= 10; round++) {
      stop();
      scenario.kafka.electUncleanLeader(FIRST, scenario.kafka.committed(FIRST) - 6);
      writeNew(9);
      restart();

      assertThat(newOutputs()).hasSize(9 * round);
    }
  }

  @Test
  void partitionThatHasWaitedForItsOffsetAlsoAsksTheLeader() {
    processTenRecords(0);
    stop();
    scenario.kafka.electUncleanLeader(FIRST, 4);
    writeNew(2);
    scenario.kafka.beginOffsetCommit(FIRST);
    restart();
    scenario.runFor(Duration.ofSeconds(5));

    scenario.kafka.fenceProducer("dead-worker");

    assertThat(newOutputs()).isEqualTo(counts(2));
    assertThat(reported()).containsExactly(EXACT);
  }

  /** Kafka still has the higher offset, which must not be taken for that of a later owner. */
  @ParameterizedTest
  @CsvSource({"true, 0", "true, 2", "false, 0", "false, 2"})
  void lostAbortMarkerOfTheLowerOffsetIsWrittenAgain(boolean restarts, int newRecords) {
    processTenRecords(0);
    if (restarts) {
      stop();
      restart();
    }
    scenario.kafka.electUncleanLeader(FIRST, 4);
    writeNew(newRecords);

    scenario.kafka.loseAbortMarkers(1, new Random(0));
    scenario.kafka.beforeNextCommit(() -> CommitFault.REQUEST_IS_LOST);

    assertThat(newOutputs()).isEqualTo(counts(newRecords));
    assertThat(scenario.kafka.hasHangingTransaction(TransactionAdmin.GROUP_OFFSETS)).isFalse();
    assertThat(scenario.kafka.committed(FIRST)).isEqualTo(4 + newRecords);
  }

  @Test
  void withoutAHigherEpochItSaysThatRecordsMayHaveBeenSkipped() {
    processTenRecords(0);
    stop();
    scenario.kafka.truncate(FIRST, 4);
    writeNew(2);

    restart();

    assertThat(newOutputs()).isEmpty();
    assertThat(reported())
        .containsExactly(
            "in-0 continues at offset 6 instead of 10: the log ends there, and new records before"
                + " this offset may have been skipped");
  }

  /** The epochs of two clusters have nothing to do with each other. */
  @Test
  void epochOfAnotherClusterRewindsNothing() {
    scenario = Scenario.of(CopyProcessor.everything(), new String[0]);
    scenario.kafka.electLeader(FIRST);
    writeNew(3);
    scenario.kafka.setOffset(FIRST, new CommittedOffset(new Position(10, 0), "cluster=other"));

    worker = scenario.start("pod");
    scenario.runFor(Duration.ofSeconds(5));

    assertThat(scenario.outputs()).isEmpty();
    assertThat(reported()).singleElement().asString().contains("at offset 3", "may have been");
  }

  @Test
  void ordinaryElectionsReportNothing() {
    processTenRecords(0);
    scenario.kafka.electLeader(FIRST);
    assertThat(process("old")).containsExactly("old=11");
    assertThat(reported()).isEmpty();

    scenario.kafka.electLeader(FIRST);
    restart();

    assertThat(process("old")).containsExactly("old=12");
    assertThat(reported()).isEmpty();
  }

  @Test
  void oversizedOutputOfANewRecordNeverTakesTheMemory() {
    start(
        StageProcessor.of(
            (record, output) ->
                output.sendText(
                    Scenario.OUT,
                    null,
                    "new".equals(record.text()) ? " ".repeat(1 << 20) : "small")));
    processIn(0, Collections.nCopies(10, "old"));

    scenario.kafka.electUncleanLeader(FIRST, 4);
    writeNew(1);
    scenario.runUntil(() -> scenario.kafka.committed(FIRST) == 4);
    worker.commitsHang = true;
    scenario.runFor(Duration.ofSeconds(5));

    assertThat(worker.processingLoop.usedMemory()).isBetween(1L, 100_000L);
    worker.commitsHang = false;
    assertThat(newOutputs()).isEmpty();
    assertThat(scenario.texts(Scenario.DEAD)).hasSize(1);
  }

  private void processTenRecords(int lookBack) {
    start(lookBack);
    processIn(0, Collections.nCopies(10, "old"));
  }

  private void writeNew(int count) {
    scenario.kafka.write(FIRST, Collections.nCopies(count, "new"));
  }

  private List<String> newOutputs() {
    scenario.runFor(Duration.ofSeconds(5));
    return scenario.outputs().stream().skip(10).toList();
  }

  private static List<String> counts(int records) {
    return IntStream.rangeClosed(1, records).mapToObj(count -> "new=" + count).toList();
  }

  private List<String> reported() {
    return worker.endedRecoveries.stream().map(RecoveryReport::detail).toList();
  }
}
