package io.hamstring.recovery.loop;

import static org.assertj.core.api.Assertions.assertThat;

import io.hamstring.contract.report.ProblemCode;
import io.hamstring.contract.report.WorkerRole;
import io.hamstring.contract.settings.WorkerSettings.OffsetReset;
import io.hamstring.recovery.client.CommittedOffset;
import io.hamstring.recovery.client.Position;
import io.hamstring.recovery.simulation.RebalanceProtocol;
import io.hamstring.stage.Partition;
import io.hamstring.stage.StatefulStageProcessor;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What becomes of a state store when its worker, its topics or its offsets change. */
class StateRestoreTest extends StateScenario {

  @Test
  void nextOwnerContinuesTheCounts() {
    start(0);
    process("a", "b", "a", "-b", "throw", "reject");
    restart();

    assertThat(process("a", "b")).containsExactly("a=3", "b=1");
    assertThat(report().losses()).isZero();
    assertThat(report().entries()).isEqualTo(2);
    assertThat(report().restoreTime()).isPositive();
  }

  @Test
  void transactionWritesOnlyTheLastValueOfAKey() {
    start(0);
    process(Collections.nCopies(500, "a").toArray(String[]::new));

    long writes =
        scenario.kafka.changelog(new Partition(CHANGELOG, 0)).stream()
            .filter(record -> record.key()[0] == 'k')
            .count();
    scenario.runFor(Duration.ofSeconds(1));
    assertThat(writes).isBetween(1L, worker.processingLoop.report().counters().commits());
  }

  @Test
  void workerThatGetsItsPartitionBackDoesNotReadTheChangelog() {
    start(0);
    process("a");
    scenario.runFor(Duration.ofSeconds(1));
    int reads = scenario.kafka.changelogReads();
    scenario.kafka.removeStaticMember(worker.incarnation.instanceId());

    assertThat(process("a")).containsExactly("a=2");
    assertThat(scenario.kafka.changelogReads()).isEqualTo(reads);
  }

  @Test
  void otherPartitionsContinueDuringARestore() {
    start(0);
    process("-a");
    worker.restoresHang = true;
    addSecondPartition();
    scenario.write(1, "b");
    scenario.runFor(Duration.ofSeconds(5));
    scenario.write(0, "a", "a");
    scenario.runFor(Duration.ofSeconds(5));
    assertThat(scenario.outputs()).containsExactly("a=1", "a=2");

    worker.resumeRestores();
    assertThat(process()).containsExactly("b=1");
  }

  @Test
  void restoreUnderAQuotaNamesItAndReadsEachRecordOnce() {
    start(0);
    process(numbered("key", 300).toArray(String[]::new));
    stop();
    long before = scenario.kafka.changelogRecordsRead();
    scenario.kafka.changelogRecordsPerTurn(5);
    restart();

    scenario.runUntil(() -> scenario.kafka.changelogRecordsRead() > before + 100);
    assertThat(worker.loggedStateProblems).singleElement().asString().contains("a quota");
    scenario.kafka.changelogRecordsPerTurn(0);
    assertThat(awaitWait(0, ProblemCode.STATE_CHANGELOG)).contains("nothing arrives");
    scenario.kafka.changelogRecordsPerTurn(5);
    scenario.runUntil(() -> scenario.kafka.changelogRecordsRead() > before + 200);
    int stored = scenario.kafka.changelog(new Partition(CHANGELOG, 0)).size();

    assertThat(process("key298", "key299")).containsExactly("key298=2", "key299=2");
    assertThat(scenario.kafka.changelogRecordsRead() - before).isEqualTo(stored);
    assertThat(report().changelogProblem()).isNull();
  }

  @Test
  void handoverDuringARestoreKeepsTheNoteThatThereWasNoOffset() {
    start(0);
    process(numbered("key", 300).toArray(String[]::new));
    stop();
    scenario.kafka.setOffset(
        FIRST, new CommittedOffset(Position.at(0), "owner=earlier state=none"));
    scenario.kafka.changelogRecordsPerTurn(1);
    restart();
    scenario.runUntil(() -> scenario.kafka.changelogRecordsRead() > 10);

    stop();

    assertThat(scenario.kafka.offset(FIRST).orElseThrow().metadata())
        .doesNotContain("owner=earlier")
        .contains("state=none");
  }

  @Test
  void handoverBeforeTheFirstReadKeepsTheNoteThatThereWasNoOffset() {
    start(0);
    worker.restoresHang = true;
    scenario.runFor(Duration.ofSeconds(5));
    // The read of the second partition cannot begin until that of the first has ended.
    var second = Scenario.partition(1);
    scenario.kafka.setOffset(
        second, new CommittedOffset(Position.at(0), "owner=earlier state=none"));
    addSecondPartition();
    scenario.runFor(Duration.ofSeconds(5));

    stop();

    assertThat(scenario.kafka.offset(second).orElseThrow().metadata())
        .doesNotContain("owner=earlier")
        .contains("state=none");
  }

  @Test
  void changelogThatIsRecreatedDuringARestoreIsReadFromItsBeginning() {
    start(0);
    process(numbered("key", 300).toArray(String[]::new));
    stop();
    scenario.kafka.changelogRecordsPerTurn(5);
    restart();
    scenario.runUntil(() -> scenario.kafka.changelogRecordsRead() > 100);

    recreateChangelog();

    assertThat(awaitWait(0, ProblemCode.STATE_MISMATCH)).contains("the changelog is empty");
  }

  @Test
  void addedPartitionWaitsForItsPartOfTheChangelog() {
    start(0);
    scenario.kafka.addPartitions(Scenario.IN, 2);
    scenario.write(0, "a");
    scenario.write(1, "b");
    awaitWait(1, ProblemCode.STATE_CHANGELOG);
    assertThat(scenario.outputs()).containsExactly("a=1");

    scenario.kafka.addPartitions(CHANGELOG, 2);
    assertThat(process()).containsExactly("b=1");
    assertThat(report().changelogProblem()).isNull();
  }

  @Test
  void firstStartWarnsOnlyIfNobodyCreatesTheChangelog() {
    start(0);
    scenario.kafka.delete(CHANGELOG);
    scenario.runFor(Duration.ofSeconds(15));
    assertThat(worker.loggedStateProblems).isEmpty();

    scenario.runFor(Duration.ofMinutes(1));
    assertThat(worker.loggedStateProblems).singleElement().asString().contains(CHANGELOG);
  }

  @Test
  void runningWorkerLeavesTheChangelogOfARecreatedInputAlone() {
    start(0);
    process("a", "a");
    var before = List.copyOf(scenario.kafka.changelog(new Partition(CHANGELOG, 0)));
    scenario.kafka.recreateTopic(Scenario.IN);
    scenario.write(0, "a");
    scenario.runFor(Duration.ofMinutes(2));

    assertThat(awaitWait(0, ProblemCode.STATE_MISMATCH)).contains("input topic was recreated");
    assertThat(scenario.kafka.changelog(new Partition(CHANGELOG, 0))).isEqualTo(before);
    assertThat(scenario.outputs()).hasSize(2);
  }

  @Test
  void recreatedInputStartsEmptyWithALookBack() {
    start(2);
    process("a", "a");
    scenario.kafka.recreateTopic(Scenario.IN);
    scenario.runFor(Duration.ofMinutes(2));

    assertThat(process("a")).containsExactly("a=1");
    assertThat(report().losses()).isOne();
  }

  @Test
  void runningWorkerWritesADeletedChangelogAgain() {
    start(0);
    process("a", "b");
    recreateChangelog();
    process("b");
    scenario.runFor(Duration.ofMinutes(1));
    restart();

    assertThat(process("a", "b")).containsExactly("a=2", "b=3");
  }

  @Test
  void stateSurvivesAWriteToAMissingChangelog() {
    start(0);
    process("a", "b");
    scenario.kafka.delete(CHANGELOG);
    scenario.write(0, "a");
    awaitWait(0, ProblemCode.STATE_CHANGELOG);
    recreateChangelog();
    assertThat(process()).containsExactly("a=2");

    restart();
    assertThat(process("b")).containsExactly("b=2");
  }

  @Test
  void changelogThatLostItsContentIsReportedForAStageWithALookBack() {
    start(1);
    process("a", "a");
    recreateChangelog();
    restart();

    assertThat(process("a")).containsExactly("a=2");
    assertThat(report().lastLoss().wasStored()).isTrue();
  }

  @Test
  void offsetOfAnOlderWorkerIsFilledByTheLookBack() {
    start(2);
    process("a");
    scenario.write(0, "a", "a", "a");
    scenario.kafka.setOffset(FIRST, new CommittedOffset(Position.at(4), "of=1"));
    restart();
    assertThat(process("a", "a")).containsExactly("a=3", "a=4");
    assertThat(report().lastLoss().detail()).contains("from up to 2 earlier records");

    restart();
    assertThat(process("a")).containsExactly("a=5");
  }

  @Test
  void stageWithALookBackRunsWithoutChangelogAndUsesItWhenItAppears() {
    start(2);
    scenario.kafka.delete(CHANGELOG);
    process("a", "a", "a", "a");
    assertThat(report().changelogProblem()).contains(CHANGELOG);
    restart();
    assertThat(process("a", "a")).containsExactly("a=3", "a=4");

    recreateChangelog();
    scenario.runFor(Duration.ofSeconds(10));
    assertThat(report().changelogProblem()).isNull();
    restart();
    assertThat(process("a")).containsExactly("a=5");
  }

  @Test
  void restoreWaitsForTheOpenTransactionOfADeadOwner() {
    start(0);
    process("a");
    int reads = scenario.kafka.changelogReads();
    scenario.kafka.beginOffsetCommit(FIRST);
    restart();
    scenario.runFor(Duration.ofSeconds(10));
    assertThat(scenario.kafka.changelogReads()).isEqualTo(reads);

    assertThat(process("a")).containsExactly("a=2");
  }

  @Test
  void rejectedChangelogRecordIsNotTheFaultOfTheInput() {
    start(0);
    addSecondPartition();
    scenario.write(0, "+20000", "a");
    scenario.write(1, "b");
    assertThat(awaitWait(0, ProblemCode.STATE_CHANGELOG)).contains("max.message.bytes");
    assertThat(scenario.outputs()).containsExactly("b=1");

    scenario.kafka.rejectOutputs(record -> false);
    assertThat(process()).containsExactly("a=1");
    assertThat(scenario.texts(Scenario.DEAD)).isEmpty();
    assertThat(report().changelogProblem()).isNull();
  }

  @Test
  void storeAtTheLimitWaitsForMemory() {
    start(0);
    addSecondPartition();
    restartWithHeap(80_000);
    scenario.write(0, "a", "+6000", "+6000", "+6000", "+6000", "a");
    assertThat(awaitWait(0, ProblemCode.STATE_MEMORY)).contains("more memory");
    scenario.write(1, "b");
    scenario.runUntil(() -> scenario.outputs().contains("b=1"));
    assertThat(report().bytes()).isBetween(1L, report().limit());

    restartWithHeap(800_000);
    assertThat(process()).containsExactly("a=2");
    assertThat(scenario.texts(Scenario.DEAD)).isEmpty();
  }

  @Test
  void storeThatDoesNotFitIsNotRestoredAndNotLost() {
    start(0);
    process("a", "+9000", "+9000", "+9000");
    restartWithHeap(80_000);
    awaitWait(0, ProblemCode.STATE_MEMORY);
    worker.processingLoop.stop();
    scenario.runUntil(worker.processingLoop::isStopped);

    restartWithHeap(800_000);
    assertThat(process("a")).containsExactly("a=2");
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 1})
  void storeThatWasOnceLargeIsRestoredWithTheSameMemory(int shrunkPartition) {
    start(
        StatefulStageProcessor.of(
            (record, store, output) -> {
              var key = record.text().substring(1);
              store.put(key, record.text().startsWith("+") ? new byte[881] : null);
              output.sendText(Scenario.OUT, null, String.valueOf(store.size()));
            }));
    addSecondPartition();
    restartWithHeap(4_000_000);
    processIn(shrunkPartition, numbered("+", 900));
    processIn(shrunkPartition, numbered("-", 800));
    processIn(1 - shrunkPartition, numbered("+", 850));
    stop();
    restart();

    assertThat(processIn(shrunkPartition, List.of("-899"))).containsExactly("99");
    assertThat(processIn(1 - shrunkPartition, List.of("-0"))).containsExactly("849");
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 1000})
  void oneOfTwoStoresIsRestoredIfOnlyOneFits(int recordsPerTurn) {
    start(0);
    addSecondPartition();
    var values = List.of("a", "+3000", "+3000", "+3000", "+3000");
    processIn(0, values);
    processIn(1, values);
    stop();
    scenario.kafka.changelogRecordsPerTurn(recordsPerTurn);
    restartWithHeap(80_000);
    scenario.write(0, "a");
    scenario.write(1, "a");

    awaitWait(1, ProblemCode.STATE_MEMORY);
    assertThat(scenario.outputs()).containsExactly("a=1", "a=1", "a=2");
    assertThat(report().bytes()).isBetween(1L, report().limit());

    restartWithHeap(800_000);
    assertThat(process()).containsExactly("a=2");
  }

  @Test
  void longChangelogDoesNotDelayAShortOne() {
    start(0);
    addSecondPartition();
    processIn(0, numbered("key", 300));
    processIn(1, List.of("b"));
    stop();
    scenario.kafka.changelogRecordsPerTurn(1);
    scenario.write(0, "key299");
    scenario.write(1, "b");
    restart();

    assertThat(process()).containsExactly("b=2", "key299=2");
  }

  private static List<String> numbered(String prefix, int count) {
    return IntStream.range(0, count).mapToObj(number -> prefix + number).toList();
  }

  @Test
  void valueThatIsTooLargeFailsItsRecordAndNotThePartition() {
    start(0);

    assertThat(process("a", "+2000000", "a")).containsExactly("a=1", "a=2");
    assertThat(scenario.texts(Scenario.DEAD)).containsExactly("+2000000");
    assertThat(worker.loggedFailures.get(0).reason()).contains("at most 1048448");
  }

  @Test
  void binaryKeyBlocksAndInvalidValueIsRejected() {
    start(
        StatefulStageProcessor.of(
            (record, store, output) ->
                store.putText(record.key() == null ? record.text() : record.keyText(), "")));
    process("key-é=1");

    scenario.kafka.writeBytes(FIRST, "é".getBytes(StandardCharsets.ISO_8859_1));
    scenario.kafka.writeBytes(FIRST, "key-é=1".getBytes(StandardCharsets.ISO_8859_1));
    scenario.runFor(Duration.ofMinutes(3));

    assertThat(awaitWait(0, ProblemCode.UNDECIDED)).contains("use key()");
    assertThat(scenario.texts(Scenario.DEAD)).hasSize(1);
    assertThat(report().entries()).isEqualTo(1);
  }

  @Test
  void batchThatExceedsItsShareOfTheMemoryIsDivided() {
    start(0);
    addSecondPartition();
    restartWithHeap(80_000);
    process(Collections.nCopies(100, "-a").toArray(String[]::new));
    scenario.kafka.maxFetchRecords(1_000);

    assertThat(process("+3000", "+3000", "+3000", "+3000", "a")).containsExactly("a=1");
  }

  @Test
  void startAtTheEndIsCommittedWhileTheChangelogIsMissing() {
    scenario =
        new Scenario(
            RebalanceProtocol.CONSUMER, new CountingProcessor(0, false), OffsetReset.LATEST);
    scenario.kafka.create(Scenario.IN, 1, 1_000);
    scenario.write(0, "old");
    worker = scenario.start("pod");
    awaitWait(0, ProblemCode.STATE_CHANGELOG);
    scenario.write(0, "a");
    recreateChangelog();
    restart();

    assertThat(process()).containsExactly("a=1");
  }

  @Test
  void largeStoreIsWrittenAgainInSeveralTransactions() {
    start(0);
    process(Collections.nCopies(300, "+9000").toArray(String[]::new));
    process("a");
    recreateChangelog();
    var changelog = new Partition(CHANGELOG, 0);
    scenario.runUntil(() -> !scenario.kafka.changelog(changelog).isEmpty());
    assertThat(scenario.kafka.changelog(changelog)).hasSizeLessThan(100);

    process("a");
    restart();
    assertThat(process("a")).containsExactly("a=3");
    assertThat(report().entries()).isEqualTo(301);
  }

  @Test
  void keptStateReplacesWhatAnotherOwnerWroteBeforeAReset() {
    start(0);
    process("a");
    worker.processingLoop.assignRole(WorkerRole.STANDBY);
    scenario.runFor(Duration.ofSeconds(2));
    var other = scenario.start("other");
    process("b");
    other.processingLoop.stop();
    scenario.runUntil(other.processingLoop::isStopped);
    scenario.kafka.setOffset(FIRST, 1);
    // The record is not processed again, so nothing overwrites its key.
    scenario.kafka.truncate(FIRST, 1);
    worker.processingLoop.assignRole(WorkerRole.ACTIVE);
    process("a");
    restart();

    assertThat(process("a")).containsExactly("a=3");
  }

  @Test
  void evictionsAreCounted() {
    start(0);

    assertThat(process("a", "~a", "~unknown", "a")).containsExactly("a=1", "a=1");
    assertThat(report().evictions()).isOne();
  }

  @Test
  void lateEventsAreCounted() {
    start(0);

    assertThat(process("a", "late", "a")).containsExactly("a=1", "a=2");
    assertThat(report().lateEvents()).isEqualTo(2);
  }
}
