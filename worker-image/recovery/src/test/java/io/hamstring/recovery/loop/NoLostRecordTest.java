package io.hamstring.recovery.loop;

import static org.assertj.core.api.Assertions.assertThat;

import io.hamstring.contract.report.ProblemCode;
import io.hamstring.contract.report.WorkerReport.PartitionWait;
import io.hamstring.contract.settings.WorkerSettings.OnPoison;
import io.hamstring.contract.settings.WorkerSettings.RecordLimits;
import io.hamstring.stage.InputRecord;
import io.hamstring.stage.RecordOutput;
import io.hamstring.stage.RecordRejectedException;
import io.hamstring.stage.StageProcessor;
import java.net.SocketTimeoutException;
import java.time.Duration;
import java.util.Objects;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests the failures that block a partition although the stage has a dead-letter topic. The first
 * word of a record says how its call ends; see {@link #process}.
 */
class NoLostRecordTest {

  private static final Duration TOLERANCE = OnPoison.Retry.DEFAULT.outageTolerance();
  private static final Duration SLOW_CALL = Duration.ofSeconds(60);

  private final Scenario scenario = Scenario.of(StageProcessor.of(this::process));
  private SimulatedWorker worker;
  private boolean isMended;
  private Exception replacement;
  private int slowCalls;

  NoLostRecordTest() {
    scenario.onPoison = OnPoison.DEFAULT.withDeadLetterTopic(Scenario.DEAD);
    scenario.kafka.create(Scenario.IN, 4, Integer.MAX_VALUE);
    scenario.kafka.create(Scenario.DEAD, 1, 20_000);
  }

  @ParameterizedTest
  @CsvSource({"500,0", "500,8", "401,0", "403,0", "408,0", "429,0", "503,8", "599,0", "timeout,0"})
  void aServiceFailureBlocksAfterTheToleranceAlthoughOtherRecordsSucceed(
      String ending, int parallel) {
    scenario.recordLimits = new RecordLimits(parallel, 0);
    scenario.write(0, "good", ending, "good");
    start();

    runWithTraffic(TOLERANCE.minusSeconds(10));
    assertThat(waitIn(0)).isNull();
    runWithTraffic(Duration.ofSeconds(30));

    assertBlocked(1, ProblemCode.UNDECIDED);
    assertEndsWithoutDeadLetters();
  }

  @ParameterizedTest
  @ValueSource(strings = {"400", "404", "bug"})
  void anotherFailureIsStillGivenUpIfOtherRecordsSucceed(String ending) {
    scenario.write(0, ending, ending);
    start();

    runWithTraffic(Duration.ofSeconds(20));

    assertThat(scenario.texts(Scenario.DEAD)).containsExactly(ending, ending);
  }

  @Test
  void neitherSkippingNorAZeroToleranceDiscardsARecordThatTimesOut() {
    scenario.onPoison = new OnPoison(3, null, OnPoison.Then.SKIP).withRetries(3, zeroTolerance());
    scenario.write(0, "timeout");
    start();

    scenario.runFor(Duration.ofSeconds(20));

    assertBlocked(0, ProblemCode.UNDECIDED);
  }

  @Test
  void serviceFailuresDoNotUseUpTheAttemptsOrTheToleranceOfARecord() {
    scenario.write(0, "503");
    start();
    scenario.runFor(TOLERANCE.plusSeconds(20));

    replacement = new IllegalStateException("half a response");
    scenario.runFor(Duration.ofSeconds(60));

    assertEndsWithoutDeadLetters();
  }

  @Test
  void slowRetriesOfBlockingRecordsLeaveTheThreadsToTheOtherPartitions() {
    IntStream.range(0, 3).forEach(partition -> scenario.write(partition, "slow"));
    start();
    scenario.runUntil(
        () -> IntStream.range(0, 3).mapToObj(this::waitIn).allMatch(Objects::nonNull));
    scenario.runFor(SLOW_CALL);

    int secondsWithOutput = 0;
    for (int second = 0; second < 600; second++) {
      long before = scenario.kafka.committed(Scenario.partition(3));
      runWithTraffic(Duration.ofSeconds(1));
      secondsWithOutput += scenario.kafka.committed(Scenario.partition(3)) > before ? 1 : 0;
    }

    assertThat(secondsWithOutput).isGreaterThan(420);
    assertEndsWithoutDeadLetters();
  }

  @Test
  void aSlowBlockingRecordKeepsItsBackoffWhileAThreadIsFree() {
    scenario.write(0, "slow");
    start();
    scenario.runUntil(() -> waitIn(0) != null);
    slowCalls = 0;

    scenario.runFor(Duration.ofMinutes(6));

    assertThat(slowCalls).isGreaterThanOrEqualTo(4);
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 8})
  void theToleranceDiscardsOnlyOneRecordOfASeriesEvenAcrossARestart(int parallel) {
    scenario.recordLimits = new RecordLimits(parallel, 0);
    scenario.write(0, "bug 1", "invalid", "bug 2", "bug 3");
    start();
    scenario.runUntil(() -> scenario.texts(Scenario.DEAD).size() == 2);

    worker = scenario.killAndRestart(worker);
    scenario.runFor(TOLERANCE.multipliedBy(2));

    assertBlocked(2, ProblemCode.POSSIBLE_OUTAGE);
    isMended = true;
    scenario.runUntilNoLag();
    assertThat(scenario.texts(Scenario.DEAD)).containsExactly("bug 1", "invalid");
  }

  @ParameterizedTest
  @ValueSource(strings = {"good", "filtered"})
  void aProcessedOrFilteredRecordEndsTheSeries(String between) {
    scenario.write(0, "bug 1", between, "bug 2");
    start();

    scenario.runUntilNoLag();

    assertThat(scenario.texts(Scenario.DEAD)).containsExactly("bug 1", "bug 2");
  }

  @Test
  void theSecondRecordOfASeriesIsGivenUpOnceOtherRecordsSucceed() {
    scenario.write(0, "bug 1", "bug 2");
    start();
    scenario.runUntil(() -> waitIn(0) != null);

    runWithTraffic(TOLERANCE);

    assertThat(scenario.texts(Scenario.DEAD)).containsExactly("bug 1", "bug 2");
    assertThat(waitIn(0)).isNull();
  }

  @Test
  void aZeroToleranceDiscardsConsecutiveRecords() {
    scenario.onPoison = scenario.onPoison.withRetries(3, zeroTolerance());
    scenario.write(0, "bug 1", "bug 2", "bug 3");
    start();

    scenario.runFor(Duration.ofSeconds(20));

    assertThat(scenario.texts(Scenario.DEAD)).hasSize(3);
  }

  @Test
  void theDefaultLimitIsOneHundredRecords() {
    IntStream.range(0, 150).forEach(number -> scenario.write(0, "invalid"));
    start();

    scenario.runFor(Duration.ofSeconds(20));

    assertThat(scenario.texts(Scenario.DEAD)).hasSize(100);
    assertThat(waitIn(0).detail()).startsWith("onPoison.maxConsecutive (100)");
  }

  @Test
  void killsDuringASlowCallBlockItsRecord() {
    scenario.write(0, "slow");
    start();
    for (int kills = 0; kills < 6; kills++) {
      scenario.runFor(Duration.ofSeconds(10));
      worker = scenario.killAndRestart(worker);
    }

    scenario.runFor(Duration.ofSeconds(20));

    assertBlocked(0, ProblemCode.WORKER_CRASHES);
    assertThat(scenario.texts(Scenario.DEAD)).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({
    "1800000, 0, max.request.size is",
    "1800000, 8, max.request.size is",
    "30000, 0, max.message.bytes",
    "30000, 8, max.message.bytes"
  })
  void aRecordThatDoesNotFitIntoItsDeadLetterBlocks(int bytes, int parallel, String limit) {
    scenario.recordLimits = new RecordLimits(parallel, 0);
    scenario.write(0, "good", "good", "good", "invalid", "invalid" + " ".repeat(bytes), "good");
    start();

    runWithTraffic(Duration.ofSeconds(40));

    assertBlocked(4, ProblemCode.DEAD_LETTER_REFUSED);
    assertThat(waitIn(0).detail()).contains(limit, "not an order");
    assertThat(scenario.texts(Scenario.DEAD)).containsExactly("invalid");
    assertThat(scenario.kafka.committed(Scenario.partition(3))).isGreaterThan(30);
  }

  @Test
  void aDeadLetterIsWrittenOnceItsTopicAcceptsIt() {
    var large = "invalid" + " ".repeat(30_000);
    scenario.write(0, large);
    start();
    scenario.runUntil(() -> waitIn(0) != null && waitIn(0).cause() != null);

    scenario.kafka.create(Scenario.DEAD, 1, 100_000);
    scenario.runUntilNoLag();

    assertThat(scenario.texts(Scenario.DEAD)).containsExactly(large);
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 8})
  void aCorruptBatchBlocksUntilKafkaServesAnIntactCopy(int parallel) {
    scenario.recordLimits = new RecordLimits(parallel, 0);
    scenario.write(0, "good", "good", "good", "good", "good");
    scenario.kafka.corrupt(Scenario.partition(0), 1, 4);
    start();

    scenario.runFor(Duration.ofSeconds(20));

    assertBlocked(1, ProblemCode.CORRUPT_BATCH);
    assertThat(waitIn(0).endOffset()).isEqualTo(4);
    scenario.kafka.corrupt(Scenario.partition(0), 1, 1);
    scenario.runFor(Duration.ofSeconds(61));
    assertThat(scenario.outputs()).hasSize(5);
    assertEndsWithoutDeadLetters();
  }

  @Test
  void theOffsetOfABlockingDeadLetterIsCommittedSoThatASkipCanBeVerified() {
    scenario.onPoison = scenario.onPoison.withDeadLetterTopic(Scenario.IN);
    scenario.write(0, "good");
    scenario.kafka.writeGap(Scenario.partition(0));
    scenario.write(0, "timeout");
    start();

    scenario.runFor(TOLERANCE.plusSeconds(20));

    assertBlocked(2, ProblemCode.UNDECIDED);
  }

  private void process(InputRecord record, RecordOutput output) throws Exception {
    var ending = record.text().split(" ")[0];
    if (ending.equals("invalid")) {
      throw new RecordRejectedException("not an order");
    }
    if (isMended || ending.equals("good")) {
      output.send(Scenario.OUT, null, record.value());
    } else if (!ending.equals("filtered")) {
      throw replacement == null ? failure(ending) : replacement;
    }
  }

  private Exception failure(String ending) {
    if (ending.equals("slow")) {
      slowCalls++;
      worker.takes(SLOW_CALL, () -> {});
    }
    return switch (ending) {
      case "timeout", "slow" -> new SocketTimeoutException();
      case "bug" -> new IllegalStateException("bug");
      default -> SimulatedService.status(Integer.parseInt(ending));
    };
  }

  private static OnPoison.Retry zeroTolerance() {
    return new OnPoison.Retry(Duration.ofMillis(100), Duration.ofSeconds(5), Duration.ZERO);
  }

  private void start() {
    worker = scenario.start("pod");
  }

  private void runWithTraffic(Duration time) {
    for (int second = 0; second < time.toSeconds(); second++) {
      scenario.write(3, "good");
      scenario.runFor(Duration.ofSeconds(1));
    }
  }

  private PartitionWait waitIn(int partition) {
    return worker
        .processingLoop
        .partitions()
        .find(Scenario.partition(partition))
        .map(state -> state.report().waiting())
        .orElse(null);
  }

  private void assertBlocked(long offset, ProblemCode cause) {
    assertThat(scenario.kafka.committed(Scenario.partition(0))).isEqualTo(offset);
    assertThat(waitIn(0))
        .isNotNull()
        .returns(cause, PartitionWait::cause)
        .returns(offset, PartitionWait::offset);
  }

  private void assertEndsWithoutDeadLetters() {
    isMended = true;
    scenario.runUntilNoLag();
    scenario.runFor(Duration.ofSeconds(1));
    assertThat(scenario.texts(Scenario.DEAD)).isEmpty();
    assertThat(waitIn(0)).isNull();
  }
}
