package io.hamstring.recovery.loop;

import static org.assertj.core.api.Assertions.assertThat;

import io.hamstring.contract.offsets.ReplayMetadata;
import io.hamstring.contract.records.StateDecision;
import io.hamstring.contract.report.ProblemCode;
import io.hamstring.recovery.client.CommittedOffset;
import io.hamstring.recovery.client.Position;
import io.hamstring.recovery.simulation.ResponseTimes.Request;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Added partitions separate keys from their state, so the whole input waits for a decision. */
class AddedPartitionsTest extends StateScenario {

  @ParameterizedTest
  @ValueSource(ints = {0, 10})
  void allPartitionsWaitThroughRestarts(int lookBack) {
    start(lookBack);
    process("a", "b");
    stop();
    growTo(3);
    scenario.write(0, "b");
    scenario.write(2, "a");

    for (int run = 0; run < 2; run++) {
      restart();
      assertAllWait(3, "from 1 to 3 partitions");
      stop();
    }

    assertThat(scenario.outputs()).containsExactly("a=1", "b=1");
  }

  @Test
  void runningWorkerStopsWithinASecondWhileRecordsFlow() {
    start(0);
    flow(Duration.ofSeconds(3));
    scenario.kafka.addPartitionsUnnoticed(Scenario.IN, 2);
    flow(Duration.ofMillis(1_300));
    int outputs = scenario.outputs().size();

    flow(Duration.ofSeconds(3));

    assertThat(scenario.outputs()).hasSize(outputs);
    assertThat(awaitWait(0, ProblemCode.STATE_MISMATCH))
        .contains("from 1 to 2 partitions", "exact results", "type repartition", "keepState");
  }

  @Test
  void commitsDoNotWaitForThePeriodicCheck() {
    start(0);
    process("a");
    scenario.kafka.responseTimes.set(Request.ADMIN_OFFSETS, Duration.ofSeconds(3));

    for (int round = 0; round < 20; round++) {
      int before = scenario.outputs().size();
      scenario.write(0, "a");
      scenario.runFor(Duration.ofMillis(500));
      assertThat(scenario.outputs()).hasSize(before + 1);
    }
  }

  @Test
  void workerWithOnlyAnEmptyPartitionWaitsToo() {
    start(0);
    process("a");
    scenario.start("second");
    growTo(2);
    scenario.write(1, "a");
    scenario.runFor(Duration.ofMinutes(2));

    assertThat(scenario.workers)
        .allSatisfy(
            each ->
                assertThat(each.processingLoop.report().partitions())
                    .singleElement()
                    .returns(ProblemCode.STATE_MISMATCH, report -> report.waiting().cause()));
    assertThat(scenario.outputs()).containsExactly("a=1");
  }

  @Test
  void oneDecisionResumesAllPartitionsButDoesNotCoverTheNextGrowth() {
    start(0);
    process("a", "b");
    growTo(3);
    assertAllWait(3, "from 1 to 3");
    stop();
    change(0, metadata -> ReplayMetadata.decided(metadata, "id", StateDecision.KEEP, 2));
    restart();

    assertThat(processIn(2, List.of("a"))).containsExactly("a=1");
    restart();
    assertThat(process("b")).containsExactly("b=2");
    assertThat(processIn(1, List.of("c"))).containsExactly("c=1");

    growTo(4);
    assertAllWait(4, "from 3 to 4");
  }

  @Test
  void libraryAcceptsTheGrowthWithOneStartEvenWithoutRecords() {
    start(0);
    process("a");
    stop();
    growTo(2);
    scenario.onStateMismatch = StateDecision.KEEP;
    restart();
    scenario.runFor(Duration.ofSeconds(5));
    assertThat(worker.loggedStateWarnings).anyMatch(text -> text.contains("2 partitions"));

    scenario.onStateMismatch = null;
    restart();

    assertThat(process("a")).containsExactly("a=2");
  }

  @Test
  void libraryThatDiscardsMismatchesNeitherAcceptsNorDiscards() {
    start(0);
    process("a");
    stop();
    growTo(2);
    scenario.onStateMismatch = StateDecision.DISCARD;
    restart();

    assertAllWait(2, "from 1 to 2");
    assertThat(report().entries()).isEqualTo(1);
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void emptyStoresNeedNoDecision(boolean isRunning) {
    start(0);
    process("-a");
    if (!isRunning) {
      stop();
    }
    growTo(2);
    if (!isRunning) {
      restart();
    }
    scenario.runFor(Duration.ofSeconds(35));

    assertThat(process("a")).containsExactly("a=1");
    assertThat(processIn(1, List.of("b"))).containsExactly("b=1");
    restart();
    assertThat(process("a")).containsExactly("a=2");
  }

  @Test
  void rewoundStageHasNoStateAndNeedsNoDecision() {
    start(0);
    process("a");
    stop();
    growTo(2);
    var stored = scenario.kafka.offset(FIRST).orElseThrow().metadata();
    var rewound = ReplayMetadata.rewound(stored, "id", 0, Instant.EPOCH);
    scenario.kafka.setOffset(FIRST, new CommittedOffset(Position.at(0), rewound));
    restart();

    assertThat(process()).containsExactly("a=1");
  }

  @Test
  void growthThatAnEarlierReleaseHasProcessedNeedsNoDecision() {
    start(0);
    growTo(2);
    process("a");
    processIn(1, List.of("b"));
    stop();
    change(0, AddedPartitionsTest::ofEarlierRelease);
    change(1, AddedPartitionsTest::ofEarlierRelease);
    restart();

    assertThat(process("a")).containsExactly("a=2");
    assertThat(processIn(1, List.of("b"))).containsExactly("b=2");
  }

  @Test
  void growthAfterTheLastCommitOfAnEarlierReleaseWaits() {
    start(0);
    process("a");
    stop();
    change(0, AddedPartitionsTest::ofEarlierRelease);
    growTo(2);

    for (int run = 0; run < 2; run++) {
      restart();
      assertAllWait(2, "from 1 to 2");
    }
  }

  @Test
  void mismatchOfAPartitionIsReportedBeforeTheGrowth() {
    start(0);
    process("a");
    stop();
    recreateChangelog();
    growTo(2);
    restart();

    assertThat(awaitWait(0, ProblemCode.STATE_MISMATCH)).contains("the changelog is empty");
    assertThat(awaitWait(1, ProblemCode.STATE_MISMATCH)).contains("from 1 to 2");
  }

  private void growTo(int partitions) {
    scenario.kafka.addPartitions(CHANGELOG, partitions);
    scenario.kafka.addPartitions(Scenario.IN, partitions);
  }

  private void flow(Duration time) {
    for (long millis = 0; millis < time.toMillis(); millis += 100) {
      scenario.write(0, "a");
      scenario.runFor(Duration.ofMillis(100));
    }
  }

  private void assertAllWait(int partitions, String growth) {
    scenario.runFor(Duration.ofMinutes(1));
    assertThat(worker.processingLoop.report().partitions())
        .hasSize(partitions)
        .allSatisfy(
            partition -> {
              assertThat(partition.waiting().cause()).isEqualTo(ProblemCode.STATE_MISMATCH);
              assertThat(partition.waiting().code()).isEqualTo(ProblemCode.PARTITIONS_ADDED);
              assertThat(partition.waiting().detail()).contains(growth);
              assertThat(partition.waiting().offset()).isEqualTo(partition.committed());
            });
  }

  private void change(int number, UnaryOperator<String> change) {
    var stored = scenario.kafka.offset(Scenario.partition(number)).orElseThrow();
    scenario.kafka.setOffset(
        Scenario.partition(number),
        new CommittedOffset(stored.position(), change.apply(stored.metadata())));
  }

  /** The metadata of a 0.7.0 worker whose group began with one partition. */
  private static String ofEarlierRelease(String metadata) {
    return metadata.replaceAll(" partitions=\\d+", "").replaceAll(" of=\\d+", " of=1");
  }
}
