package io.hamstring.recovery.loop;

import static org.assertj.core.api.Assertions.assertThat;

import io.hamstring.contract.names.ChangelogTopics;
import io.hamstring.contract.offsets.ReplayMetadata;
import io.hamstring.contract.report.ProblemCode;
import io.hamstring.contract.report.WorkerReport.PartitionWait;
import io.hamstring.contract.report.WorkerReport.WaitReason;
import io.hamstring.contract.settings.WorkerSettings.OnPoison;
import io.hamstring.contract.settings.WorkerSettings.RecordLimits;
import io.hamstring.recovery.client.CommittedOffset;
import io.hamstring.recovery.client.Position;
import io.hamstring.stage.Batch;
import io.hamstring.stage.InputRecord;
import io.hamstring.stage.RecordOutcome;
import io.hamstring.stage.RecordOutput;
import io.hamstring.stage.RecordRejectedException;
import io.hamstring.stage.Result;
import io.hamstring.stage.StageProcessor;
import java.net.SocketTimeoutException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests {@code onPoison.maxConsecutive} with a limit of 3. Each letter is a record, see {@link
 * #process}.
 */
class MaxConsecutiveTest {

  private Scenario scenario = limited(StageProcessor.of(this::process));
  private boolean isMended;

  @ParameterizedTest
  @CsvSource({"r,0", "n,0", "t,0", "l,0", "r,8", "n,8", "t,8", "l,8"})
  void theNextFailingRecordBlocksAndNothingBehindItIsCommitted(String bad, int parallel) {
    scenario.recordLimits = new RecordLimits(parallel, 0);
    write(".".repeat(17) + bad.repeat(4) + "....");

    assertBlockedAt(scenario.start("pod"), 20);

    assertThat(sourcesIn(Scenario.DEAD)).containsExactly(17L, 18L, 19L);
    assertThat(sourcesIn(Scenario.OUT)).isEqualTo(offsets(0, 17));
  }

  @Test
  void theWaitNamesTheExceptionAndTheWaysOut() {
    write("n.".repeat(20) + "nnnn");
    var worker = scenario.start("pod");

    var wait = assertBlockedAt(worker, 43);

    assertThat(worker.loggedFailures)
        .as("the log, after many failures")
        .anyMatch(logged -> logged.reason().equals(wait.detail()));

    assertThat(wait.code()).isEqualTo(ProblemCode.FAILURE_LIMIT);
    assertThat(wait.detail())
        .startsWith("onPoison.maxConsecutive (3)")
        .contains(
            "NullPointerException: no amount", "; deploy a corrected version", "raise the limit")
        .doesNotContain("skip");
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 8})
  void aRecordThatSucceedsOrIsFilteredResetsTheCount(int parallel) {
    scenario.recordLimits = new RecordLimits(parallel, 0);
    write("rnr.rrrf".repeat(10) + "rrrr");

    assertBlockedAt(scenario.start("pod"), 83);

    assertThat(sourcesIn(Scenario.DEAD)).hasSize(63).doesNotHaveDuplicates();
  }

  @Test
  void skippedRecordsCount() {
    scenario.onPoison = new OnPoison(2, null, OnPoison.Then.SKIP).withMaxConsecutive(3);
    write(".rrrr.");

    assertBlockedAt(scenario.start("pod"), 4);
  }

  @Test
  void theCountOutlastsMarkersACrashAndAHandover() {
    write("rr");
    var first = scenario.start("pod");
    scenario.runUntilNoLag();
    scenario.kafka.writeGap(Scenario.partition(0));
    scenario.runFor(Duration.ofMinutes(1));
    var second = scenario.killAndRestart(first);
    write("r");
    scenario.runUntilNoLag();
    stop(second);
    write("r");

    assertBlockedAt(scenario.start("other"), 4);
  }

  @Test
  void replayedDeadLettersDoNotCount() {
    scenario.onPoison = scenario.onPoison.withDeadLetterTopic(Scenario.IN);
    write("rrrrrr");
    var worker = scenario.start("pod");

    scenario.runUntil(() -> worker.processingLoop.report().counters().deadLettered() >= 6);

    assertThat(metadata()).doesNotContain("consecutive");
  }

  /** Parallel records behind the blocking one were rejected before the fault was mended. */
  @ParameterizedTest
  @ValueSource(ints = {0, 8})
  void aMendedFaultCostsNoFurtherRecord(int parallel) {
    scenario.recordLimits = new RecordLimits(parallel, 0);
    write("n".repeat(40));
    assertBlockedAt(scenario.start("pod"), 3);

    isMended = true;
    scenario.runUntilNoLag();

    assertThat(sourcesIn(Scenario.OUT)).isEqualTo(offsets(3, 40));
  }

  @Test
  void aVersionThatHasReachedTheLimitGivesNothingUpUntilItSucceedsItself() {
    write("n".repeat(8));
    blockAndStop(3);
    isMended = true;
    var corrected = scenario.start("corrected");
    corrected.version = "second";
    scenario.runUntilNoLag();
    stop(corrected);

    isMended = false;
    write("nnnn");
    blockAndStop(8);

    isMended = true;
    var old = scenario.start("old");
    scenario.runUntilNoLag();
    isMended = false;
    write("nnnn");
    assertBlockedAt(old, 15);
    assertThat(sourcesIn(Scenario.DEAD)).containsExactly(0L, 1L, 2L, 12L, 13L, 14L);
  }

  @Test
  void aSkipAndARewindResetTheCount() {
    write("r".repeat(10));
    blockAndStop(3);

    moveTo(4, ReplayMetadata.skipped(metadata(), "skip", 3, 4));
    blockAndStop(7);

    moveTo(1, ReplayMetadata.rewound(metadata(), "back", 1, Instant.EPOCH));
    blockAndStop(4);
  }

  @Test
  void aVersionOnTrialContinuesOnlyTheSeriesAtWhichItMayGiveUp() {
    write("rrrr");
    blockAndStop(3);
    scenario.onPoison = scenario.onPoison.withMaxConsecutive(500);
    var worker = scenario.start("higher");
    worker.isOnTrial = true;
    assertBlockedAt(worker, 3);

    // A trial allows this for a record that blocks the proven version too.
    worker.isOnTrial = false;
    scenario.runUntilNoLag();
    worker.isOnTrial = true;
    write("r".repeat(300) + ".r");

    assertBlockedAt(worker, 305);
    assertThat(sourcesIn(Scenario.DEAD)).isEqualTo(offsets(0, 304));
  }

  /**
   * The old version may have been blocked by an outage, which the canary mistakes for bad records.
   */
  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aVersionOnTrialContinuesNoSeriesThatEndedBelowTheLimit(boolean reachedAnEarlierLimit) {
    write(reachedAnEarlierLimit ? "rrr" : "...");
    var first = scenario.start("first");
    scenario.runUntilNoLag();
    stop(first);
    scenario.onPoison = scenario.onPoison.withMaxConsecutive(100);
    write(".r");
    var proven = scenario.start("proven");
    scenario.runUntilNoLag();
    stop(proven);
    write("r".repeat(50));

    var canary = scenario.start("canary");
    canary.isOnTrial = true;
    canary.knownBadEnd = 6;

    assertBlockedAt(canary, 6);
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 50})
  void theStateHasNothingFromBehindTheBlockAndALookBackDoesNotCount(int lookBack) {
    scenario = limited(new CountingProcessor(lookBack, false));
    if (lookBack == 0) {
      scenario.kafka.create(ChangelogTopics.name("group", Scenario.IN), 1, 1_000_000);
    }
    scenario.write(0, "a a a a a a a reject reject reject reject a a".split(" "));
    blockAndStop(10);
    blockAndStop(10);

    scenario.onPoison = scenario.onPoison.withMaxConsecutive(4);
    scenario.start("higher");
    scenario.runUntilNoLag();

    assertThat(scenario.outputs()).hasSize(9).endsWith("a=7", "a=8", "a=9");
  }

  @Test
  void aLookBackThatBlocksDuringATrialIsNotBlamedOnTheLimit() {
    var timesOut = new AtomicBoolean();
    var rejecting = StageProcessor.of(this::process);
    scenario =
        limited(
            new StageProcessor<Void>() {
              @Override
              public int lookBack() {
                return 50;
              }

              @Override
              public Result<Void> process(Batch batch, Void none) throws Exception {
                if (timesOut.get()) {
                  throw new SocketTimeoutException("no response");
                }
                return rejecting.process(batch, none);
              }
            });
    write(".rrrr");
    blockAndStop(4);

    timesOut.set(true);
    var worker = scenario.start("canary");
    worker.isOnTrial = true;
    scenario.runFor(Duration.ofSeconds(30));

    var wait = worker.processingLoop.report().partitions().get(0).waiting();
    assertThat(wait.offset()).isZero();
    assertThat(wait.code()).isEqualTo(ProblemCode.BAD_RECORD);
    assertThat(wait.detail()).contains("no response").doesNotContain("maxConsecutive");
  }

  /** {@code JdbcSink.process} stores its offset behind a rejected record if the batch allows it. */
  @Test
  void aSinkMayNotPassARejectionThatCouldBlock() {
    var written = new TreeSet<Long>();
    StageProcessor<Void> sink = (batch, none) -> deliver(batch, written);
    scenario = limited(sink);
    write(".".repeat(17) + "rrrr....");

    assertBlockedAt(scenario.start("pod"), 20);

    assertThat(written).containsExactlyElementsOf(offsets(0, 17));
  }

  private static Result<Void> deliver(Batch batch, Set<Long> written) {
    var result = new Result.Builder();
    for (var record : batch.records()) {
      if (record.text().equals(".")) {
        written.add(record.offset());
        result.withoutOutput(record, RecordOutcome.DELIVERED, "sink");
      } else if (batch.mayReject()) {
        result.reject(record, "no amount");
      } else {
        throw new RecordRejectedException("no amount");
      }
    }
    return result.build();
  }

  private void process(InputRecord record, RecordOutput output) {
    switch (isMended ? "." : record.text()) {
      case "r" -> output.reject("no amount");
      case "n" -> throw new NullPointerException("no amount");
      case "t" -> throw new IllegalStateException("no amount");
      case "l" -> output.send(Scenario.OUT, null, new byte[3_000]);
      case "f" -> {}
      default -> output.send(Scenario.OUT, null, record.value());
    }
  }

  private static Scenario limited(StageProcessor<?> processor) {
    var limited = Scenario.of(processor);
    limited.kafka.create(Scenario.IN, 1, 1_000_000);
    var retry = new OnPoison.Retry(Duration.ofMillis(10), Duration.ofMillis(10), Duration.ZERO);
    limited.onPoison = new OnPoison(2, Scenario.DEAD, OnPoison.Then.STOP, retry, true, 3);
    return limited;
  }

  private void write(String letters) {
    scenario.write(0, letters.split(""));
  }

  /** The time includes further attempts of the record. */
  private PartitionWait assertBlockedAt(SimulatedWorker worker, long offset) {
    scenario.runFor(Duration.ofSeconds(30));
    assertThat(scenario.kafka.committed(Scenario.partition(0))).isEqualTo(offset);
    var wait = worker.processingLoop.report().partitions().get(0).waiting();
    assertThat(wait)
        .extracting(PartitionWait::reason, PartitionWait::cause, PartitionWait::offset)
        .containsExactly(WaitReason.POISON_RECORD, null, offset);
    return wait;
  }

  private void blockAndStop(long offset) {
    var worker = scenario.start("pod-" + scenario.workers.size());
    assertBlockedAt(worker, offset);
    stop(worker);
  }

  private void stop(SimulatedWorker worker) {
    worker.processingLoop.stop();
    scenario.runUntil(worker.processingLoop::isStopped);
  }

  private String metadata() {
    return scenario.kafka.offset(Scenario.partition(0)).orElseThrow().metadata();
  }

  private void moveTo(long offset, String metadata) {
    scenario.kafka.rewind(
        Scenario.partition(0), new CommittedOffset(Position.at(offset), metadata));
  }

  private List<Long> sourcesIn(String topic) {
    return scenario.kafka.outputs(topic).stream().map(one -> one.source().offset()).toList();
  }

  private static List<Long> offsets(long from, long end) {
    return LongStream.range(from, end).boxed().toList();
  }
}
