package io.hamstring.recovery.loop;

import static org.assertj.core.api.Assertions.assertThat;

import io.hamstring.contract.report.LookupReport;
import io.hamstring.contract.report.ProblemCode;
import io.hamstring.contract.report.WorkerReport;
import io.hamstring.contract.report.WorkerRole;
import io.hamstring.contract.settings.LookupTableSettings;
import io.hamstring.recovery.client.MemoryBudget;
import io.hamstring.recovery.client.TableClient.Cleanup;
import io.hamstring.recovery.client.TableUnavailableException;
import io.hamstring.recovery.lookup.TableSource;
import io.hamstring.recovery.simulation.SimulatedTable;
import io.hamstring.stage.InputRecord;
import io.hamstring.stage.LookupTable;
import io.hamstring.stage.LookupTables;
import io.hamstring.stage.RecordOutput;
import io.hamstring.stage.StageProcessor;
import io.hamstring.stage.StatefulStageProcessor;
import io.hamstring.stage.internal.storage.LookupTableStore;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A worker whose tables and state share 100,000 bytes. A large row takes 1%. */
class LookupTablesTest {

  private static final String LARGE = "x".repeat(875);

  private final SimulatedTable topic = new SimulatedTable(1, 7);
  private final LookupTableStore store = new LookupTableStore("merchants");
  private final LookupTable table = LookupTables.of(List.of(store)).get("merchants");
  private LookupTableSettings settings = new LookupTableSettings("merchants", SimulatedTable.TOPIC);
  private Scenario scenario;
  private SimulatedWorker worker;

  private void enrich(InputRecord record, RecordOutput output) {
    output.sendText(Scenario.OUT, record.key(), String.valueOf(table.getText(record.text())));
  }

  private void prepare(StageProcessor<?> processor) {
    scenario = Scenario.of(processor, new String[0]);
    scenario.kafka.create(StateScenario.CHANGELOG, 1, 10_000);
    scenario.memoryBudget = new MemoryBudget(400_000);
    scenario.tables =
        List.of(new TableSource(store, new AtomicBoolean(), settings, topic.newClient()));
  }

  private void start() {
    prepare(StageProcessor.of(this::enrich));
    worker = scenario.start("pod");
  }

  private void startWithOneRow() {
    topic.write(0, "m1", "food");
    start();
    assertThat(process("m1")).isEqualTo("food");
  }

  private String process(String merchant) {
    scenario.write(0, merchant);
    return finish();
  }

  private String finish() {
    scenario.runUntilNoLag();
    return scenario.outputs().get(scenario.outputs().size() - 1);
  }

  private void writeLargeRows(int from, int to, String value) {
    for (int key = from; key < to; key++) {
      topic.write(0, "%03d".formatted(key), value);
    }
  }

  private WorkerReport report() {
    return worker.processingLoop.report();
  }

  private LookupReport lookupAfter(int seconds) {
    scenario.runFor(Duration.ofSeconds(seconds));
    return worker.processingLoop.report().extensions().lookup();
  }

  private LookupReport.Wait assertWaits(int seconds, ProblemCode cause) {
    var wait = lookupAfter(seconds).firstWait().orElseThrow();
    assertThat(wait.cause()).isEqualTo(cause);
    assertThat(wait.detail())
        .contains("lookup table merchants (topic table)")
        .containsOnlyOnce("; ")
        .hasSizeLessThan(230);
    return wait;
  }

  @Test
  void aStandbyLoadsItsTableBeforeItIsReady() {
    topic.writeInTransaction(0, "m1", "food");
    prepare(StageProcessor.of(this::enrich));
    worker = scenario.startStandby("pod");
    worker.processingLoop.assignRole(WorkerRole.STANDBY);
    assertWaits(5, ProblemCode.TABLE_OPEN_TRANSACTION);
    assertThat(report().ready()).isFalse();
    topic.writeMarker(0, true);
    scenario.runUntil(() -> report().ready());
    assertThat(report().role()).isEqualTo(WorkerRole.STANDBY);
    assertThat(table.getText("m1")).isEqualTo("food");
  }

  @Test
  void aWorkerThatWaitsForItsTableIsLiveAndCanStop() {
    topic.failure = TableUnavailableException.forbidden("User:shop");
    start();
    var since = assertWaits(10, ProblemCode.TABLE_FORBIDDEN).since();
    assertThat(assertWaits(600, ProblemCode.TABLE_FORBIDDEN).since()).isEqualTo(since);
    assertThat(report().live()).isTrue();
    assertThat(report().partitions()).isEmpty();
    worker.processingLoop.stop();
    scenario.runFor(Duration.ofSeconds(5));
    assertThat(worker.processingLoop.isStopped()).isTrue();
  }

  @Test
  void anOutageOfTheTableBlamesNoRecordAndCausesNoRecovery() {
    startWithOneRow();
    topic.failure = TableUnavailableException.unreachable("table-0 has no leader");
    scenario.write(0, "m1");
    scenario.runFor(Duration.ofMillis(900));
    assertThat(report().partitions().get(0).waiting()).isNull();
    assertWaits(600, ProblemCode.TABLE_UNAVAILABLE);
    assertThat(report().partitions().get(0).waiting().cause())
        .isEqualTo(ProblemCode.TABLE_UNAVAILABLE);
    topic.failure = null;
    assertThat(finish()).isEqualTo("food");
    assertThat(scenario.outputs()).hasSize(2);
    assertThat(worker.endedRecoveries).isEmpty();
    assertThat(lookupAfter(2).firstWait()).isEmpty();
    assertThat(report().diagnostics().state()).isNull();
  }

  @Test
  void checksAreLimitedUnderTrafficAndEndWithIt() {
    startWithOneRow();
    topic.highWatermarkRequests = 0;
    scenario.runFor(Duration.ofMinutes(2));
    assertThat(topic.highWatermarkRequests).isZero();
    long start = scenario.kafka.now();
    for (int i = 0; i < 2_000; i++) {
      scenario.write(0, "m1");
      scenario.kafka.advanceTime(Duration.ofMillis(1));
      for (int steps = 0; steps < 20; steps++) {
        worker.step();
      }
    }
    long millis = (scenario.kafka.now() - start) / 1_000_000;
    assertThat((long) topic.highWatermarkRequests).isBetween(1L, millis / 25 + 1);
  }

  @Test
  void aStaleLeaderDropsNoRowsButAVerifiedTruncationDoes() {
    startWithOneRow();
    topic.write(0, "m2", "travel");
    assertThat(process("m2")).isEqualTo("travel");
    topic.staleEnds.put(0, 1L);
    topic.canVerifyEnds = false;
    topic.write(0, "m3", "fuel");
    scenario.write(0, "m3");
    assertWaits(20, ProblemCode.TABLE_UNAVAILABLE);
    assertThat(lookupAfter(0).isLoaded()).isTrue();
    topic.canVerifyEnds = true;
    assertThat(finish()).isEqualTo("fuel");

    topic.staleEnds.clear();
    topic.truncate(0, 1);
    assertThat(process("m2")).isEqualTo("null");
    assertThat(process("m1")).isEqualTo("food");
  }

  @Test
  void aRunningCallKeepsTheOldRowsWhenTheTopicIsRecreated() {
    startWithOneRow();
    worker.batchesHang = true;
    scenario.write(0, "m1");
    scenario.runUntil(() -> worker.runningBatches() > 0);
    // The new log has the same length, so only its ID differs, which is compared once a second.
    topic.recreate(1);
    topic.write(0, "m2", "travel");
    scenario.runFor(Duration.ofSeconds(1));
    scenario.write(0, "m2");
    assertThat(assertWaits(60, ProblemCode.TABLE_LOADING).detail()).contains("running calls");
    worker.batchesHang = false;
    finish();
    assertThat(scenario.outputs()).containsExactly("food", "food", "travel");
    assertThat(worker.loggedFailures).isEmpty();
    assertThat(process("m1")).isEqualTo("null");
  }

  @Test
  void aRowThatIsCompactedWhileReadsFailIsNotMissed() {
    startWithOneRow();
    topic.readFailure = TableUnavailableException.forbidden("User:shop");
    topic.write(0, "m2", "travel");
    scenario.write(0, "m2");
    assertWaits(10, ProblemCode.TABLE_FORBIDDEN);
    topic.readFailure = null;

    assertThat(finishAfterCompactingSecondRow()).isEqualTo("fuel");
  }

  @Test
  void aRowThatIsCompactedDuringAReloadIsNotMissed() {
    startWithOneRow();
    topic.readableEnd = 0;
    topic.recreate(1);
    topic.write(0, "m1", "food");
    topic.write(0, "m2", "travel");
    scenario.runFor(Duration.ofSeconds(1));
    scenario.write(0, "m2");
    assertWaits(10, ProblemCode.TABLE_LOADING);

    assertThat(finishAfterCompactingSecondRow()).isEqualTo("fuel");
  }

  /** Replaces the row m2 at offset 1, and lets the reader pause just before the new value. */
  private String finishAfterCompactingSecondRow() {
    topic.write(0, "m2", "fuel");
    topic.compact(0, 1);
    topic.readableEnd = 2;
    scenario.runFor(Duration.ofSeconds(10));
    topic.readableEnd = Long.MAX_VALUE;
    return finish();
  }

  @Test
  void checksStopPilingUpBehindAHangingTransaction() {
    topic.write(0, "m1", "food");
    prepare(StageProcessor.of(this::enrich));
    scenario.memoryBudget = new MemoryBudget(256L << 20);
    worker = scenario.start("pod");
    process("m1");
    topic.writeInTransaction(0, "m2", "travel");
    writeRowsAndRecords(1_200);
    topic.highWatermarkRequests = 0;
    long start = scenario.kafka.now();
    writeRowsAndRecords(100);
    long millis = (scenario.kafka.now() - start) / 1_000_000;
    assertThat((long) topic.highWatermarkRequests).isBetween(1L, millis / 500 + 1);

    topic.write(0, "m3", "fuel");
    scenario.write(0, "m3");
    assertWaits(2, ProblemCode.TABLE_OPEN_TRANSACTION);
    topic.writeMarker(0, true);
    assertThat(finish()).isEqualTo("fuel");
    assertThat(scenario.outputs()).hasSize(1_302).containsOnly("food", "travel", "fuel");
  }

  /** Each record needs a check of its own, which finds a new high watermark. */
  private void writeRowsAndRecords(int count) {
    for (int i = 0; i < count; i++) {
      topic.write(0, "m1", "food");
      scenario.write(0, "m2");
      scenario.kafka.advanceTime(Duration.ofMillis(30));
      for (int steps = 0; steps < 20; steps++) {
        worker.step();
      }
    }
  }

  @Test
  void aTableThatDoesNotFitStopsLoadingUntilItIsSmaller() {
    writeLargeRows(0, 150, LARGE);
    start();
    assertThat(assertWaits(20, ProblemCode.TABLE_TOO_LARGE).detail())
        .contains("stateMemoryPercent");
    for (int i = 0; i < 100; i++) {
      assertWaits(2, ProblemCode.TABLE_TOO_LARGE);
      assertThat(lookupAfter(0).bytes()).isLessThanOrEqualTo(100_000);
      assertThat(report().ready()).isFalse();
    }
    topic.truncate(0, 50);
    assertThat(process("049")).isEqualTo(LARGE);
    assertThat(lookupAfter(2).firstWait()).isEmpty();
  }

  @Test
  void aTableThatOutgrowsItsMemoryHoldsTheInput() {
    startWithOneRow();
    writeLargeRows(0, 150, LARGE);
    scenario.write(0, "149");
    assertWaits(30, ProblemCode.TABLE_TOO_LARGE);
    assertThat(lookupAfter(0).bytes()).isBetween(99_000L, 100_000L);
    assertWaits(300, ProblemCode.TABLE_TOO_LARGE);
    assertThat(scenario.outputs()).hasSize(1);
  }

  @Test
  void tablesAndStateShareTheirMemoryAndItsWarning() {
    writeLargeRows(0, 50, LARGE);
    prepare(
        StatefulStageProcessor.of(
            (record, state, output) -> state.put(record.text(), new byte[881])));
    worker = scenario.start("pod");
    for (int key = 100; key < 129; key++) {
      scenario.write(0, Integer.toString(key));
    }
    scenario.runUntilNoLag();
    assertThat(lookupAfter(2).nearlyFull()).isFalse();
    assertThat(report().diagnostics().state().limit()).isEqualTo(50_000);
    writeLargeRows(50, 52, LARGE);
    assertThat(lookupAfter(2).nearlyFull()).isTrue();
    assertThat(worker.processingLoop.report().extensions().stateUsage().nearlyFull()).isTrue();
    writeLargeRows(0, 10, null);
    assertThat(lookupAfter(2).nearlyFull()).isFalse();

    writeLargeRows(100, 150, LARGE);
    assertThat(assertWaits(10, ProblemCode.TABLE_TOO_LARGE).detail())
        .contains("of state", "add workers");
    assertThat(lookupAfter(0).bytes() + report().diagnostics().state().bytes()).isLessThan(107_000);
  }

  @Test
  void inputWaitsForTheFirstKeyedRecordAlsoInARecreatedTopic() {
    topic.write(0, null, "no key");
    topic.writeInTransaction(0, "m1", "aborted");
    topic.writeMarker(0, false);
    start();
    assertThat(lookupAfter(10).firstWait()).isEmpty();
    assertThat(report().ready()).isTrue();
    scenario.write(0, "m1");
    assertThat(assertWaits(60, ProblemCode.TABLE_EMPTY).detail()).contains("optional");
    topic.write(0, "m1", "food");
    assertThat(finish()).isEqualTo("food");

    topic.recreate(1);
    scenario.runFor(Duration.ofSeconds(1));
    scenario.write(0, "m1");
    assertWaits(60, ProblemCode.TABLE_EMPTY);
    topic.write(0, "m1", null);
    assertThat(finish()).isEqualTo("null");
    assertThat(scenario.outputs()).hasSize(2);
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void aTableThatIsOptionalOrDependsOnItsReaderCanBeEmpty(boolean optional) {
    settings = new LookupTableSettings("merchants", SimulatedTable.TOPIC, optional, !optional);
    start();
    assertThat(process("m1")).isEqualTo("null");
  }

  @Test
  void aRowThatIsCompactedDuringASilentGapIsNotMissed() {
    startWithOneRow();
    topic.readableEnd = 1;
    topic.write(0, "m2", "travel");
    scenario.write(0, "m2");
    scenario.runFor(Duration.ofSeconds(20));

    assertThat(finishAfterCompactingSecondRow()).isEqualTo("fuel");
    assertThat(topic.loads).isOne();
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void aGapThatOutlastsTombstonesCausesAReload(boolean isLong) {
    topic.cleanup = new Cleanup(true, Duration.ofMinutes(1));
    startWithOneRow();
    topic.readableEnd = 1;
    topic.write(0, "m1", null);
    topic.write(0, "m2", "travel");
    scenario.runFor(Duration.ofSeconds(isLong ? 70 : 30));
    if (isLong) {
      topic.compact(0, 0);
      topic.compact(0, 1);
    }
    topic.readableEnd = Long.MAX_VALUE;

    assertThat(process("m1")).isEqualTo("null");
    assertThat(topic.loads).isEqualTo(isLong ? 2 : 1);
  }

  @ParameterizedTest
  @ValueSource(ints = {23, 25})
  void tombstonesAreAssumedToLastADayIfTheSettingsAreUnreadable(int hours) {
    topic.cleanup = null;
    startWithOneRow();
    topic.readableEnd = 1;
    topic.write(0, "m1", null);
    scenario.kafka.advanceTime(Duration.ofHours(hours));
    scenario.runFor(Duration.ofSeconds(1));
    topic.readableEnd = Long.MAX_VALUE;

    assertThat(process("m1")).isEqualTo("null");
    assertThat(topic.loads).isEqualTo(hours > 24 ? 2 : 1);
  }

  @Test
  void neitherAnIdleTableNorALongTransactionIsAGap() {
    topic.cleanup = new Cleanup(true, Duration.ZERO);
    startWithOneRow();
    scenario.runFor(Duration.ofMinutes(2));
    topic.writeInTransaction(0, "m2", "travel");
    scenario.runFor(Duration.ofMinutes(2));
    topic.writeMarker(0, true);

    assertThat(process("m2")).isEqualTo("travel");
    assertThat(topic.loads).isOne();
  }

  @Test
  void rowsThatRetentionRemovesAreDroppedAtMostEveryTenMinutes() {
    topic.write(0, "m0", "books");
    topic.write(0, "m2", "travel");
    startWithOneRow();
    topic.logStarts.put(0, 1L);
    scenario.runFor(Duration.ofSeconds(30));
    assertThat(process("m0")).isEqualTo("null");

    topic.logStarts.put(0, 2L);
    scenario.runFor(Duration.ofMinutes(9));
    assertThat(process("m2")).isEqualTo("travel");
    scenario.runFor(Duration.ofMinutes(1));
    assertThat(process("m2")).isEqualTo("null");
    scenario.runFor(Duration.ofMinutes(11));
    assertThat(process("m1")).isEqualTo("food");
    assertThat(topic.loads).isEqualTo(3);
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void anUncompactedTopicThatHasLostRecordsStopsTheStage(boolean isRunning) {
    topic.cleanup = new Cleanup(false, Duration.ofDays(1));
    topic.write(0, "m0", "books");
    if (isRunning) {
      startWithOneRow();
      topic.logStarts.put(0, 1L);
      scenario.runFor(Duration.ofSeconds(30));
    } else {
      topic.logStarts.put(0, 1L);
      start();
    }
    scenario.write(0, "m0");
    assertThat(assertWaits(100, ProblemCode.TABLE_INCOMPLETE).detail()).contains("table-0");
    assertThat(scenario.outputs()).hasSize(isRunning ? 1 : 0);

    topic.write(0, "m0", "rewritten");
    topic.cleanup = new Cleanup(true, Duration.ofDays(1));
    scenario.runFor(Duration.ofSeconds(31));
    assertThat(finish()).isEqualTo("rewritten");
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void lostRecordsDoNotStopAnOptionalTableOrOneWithUnreadableSettings(boolean optional) {
    settings = new LookupTableSettings("merchants", SimulatedTable.TOPIC, optional, false);
    topic.cleanup = optional ? new Cleanup(false, Duration.ofDays(1)) : null;
    topic.write(0, "m0", "books");
    topic.logStarts.put(0, 1L);
    startWithOneRow();
    assertThat(process("m0")).isEqualTo("null");
  }

  @Test
  void aKeyInTwoPartitionsHasItsLaterValueAndIsReported() {
    startWithOneRow();
    topic.addPartitions(2);
    topic.timestamp--;
    topic.write(1, "m1", "older");
    scenario.runFor(Duration.ofSeconds(2));

    assertThat(process("m1")).isEqualTo("food");
    assertThat(lookupAfter(2).tables().get(0).keysInSeveralPartitions()).isOne();
  }

  @Test
  void aStageReadsAheadDuringLongTransactionsAndReportsThem() {
    topic.write(0, "m1", "food");
    prepare(StageProcessor.of(this::enrich));
    scenario.kafka.create(Scenario.IN, 1, 1_000_000);
    scenario.kafka.create(Scenario.OUT, 1, 1_000_000);
    scenario.memoryBudget = new MemoryBudget(256L << 20);
    worker = scenario.start("pod");
    process("m1");
    topic.writeInTransaction(0, "m2", "travel");
    for (int i = 0; i < 18_000; i++) {
      scenario.write(0, "m1");
    }
    assertThat(lookupAfter(130).tables().get(0).delaysStage()).isTrue();
    topic.writeMarker(0, true);
    topic.writeInTransaction(0, "m2", "fuel");
    scenario.write(0, "m2");

    scenario.runFor(Duration.ofMinutes(2));
    assertThat(scenario.outputs().size()).isEqualTo(18_001);
    topic.writeMarker(0, true);
    assertThat(lookupAfter(130).tables().get(0).delaysStage()).isFalse();
  }
}
