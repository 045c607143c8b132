package io.hamstring.recovery.loop;

import static io.hamstring.recovery.loop.DisturbedSort.LATENESS;
import static org.assertj.core.api.Assertions.assertThat;

import io.hamstring.contract.offsets.OffsetMetadata;
import io.hamstring.contract.offsets.TimeMark;
import io.hamstring.contract.report.ProblemCode;
import io.hamstring.contract.report.WorkerReport.PartitionWait;
import io.hamstring.contract.settings.BatchSettings;
import io.hamstring.contract.settings.BatchSettings.GroupCommit;
import io.hamstring.contract.settings.TimeChain;
import io.hamstring.contract.settings.WorkerSettings.OnPoison;
import io.hamstring.recovery.client.MemoryBudget;
import io.hamstring.stage.OutputRecord;
import io.hamstring.stage.Partition;
import io.hamstring.stage.RecordRejectedException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Calls without records, with the real sort. A final time sets the progress of its input. */
class DueWorkTest {

  private static final String CHANGELOG = "group-changelog-in";
  private static final Partition FIRST = Scenario.partition(0);
  private static final Duration A_WHILE = Duration.ofSeconds(5);

  private DisturbedSort sort;
  private Scenario scenario;
  private SimulatedWorker worker;
  private long clock = 1;
  private boolean drains;

  private void create(boolean isNonBlocking, int partitions) {
    sort = new DisturbedSort(isNonBlocking);
    scenario = Scenario.of(sort);
    scenario.kafka.create(Scenario.IN, partitions, 1_000_000);
    scenario.kafka.create(CHANGELOG, partitions, 1_000_000);
  }

  private void start() {
    scenario.workers.clear();
    worker = worker == null ? scenario.start("pod") : scenario.killAndRestart(worker);
    worker.processingLoop.follow(
        () ->
            Optional.of(
                new TimeChain(
                    List.of(Scenario.IN),
                    List.of(),
                    List.of(),
                    0,
                    drains,
                    OptionalLong.of(clock + LATENESS.toMillis()))));
  }

  private void startWith(boolean isNonBlocking, String... values) {
    create(isNonBlocking, 1);
    scenario.write(0, values);
    start();
    scenario.runUntilNoLag();
  }

  private void advanceTo(long time) {
    clock = time;
    scenario.runFor(A_WHILE);
  }

  private static String[] records(int count, int firstTime) {
    return IntStream.range(0, count).mapToObj(i -> "r@" + (firstTime + i)).toArray(String[]::new);
  }

  private String metadata() {
    return scenario.kafka.offset(FIRST).orElseThrow().metadata();
  }

  private PartitionWait waiting() {
    return worker.processingLoop.report().partitions().getFirst().waiting();
  }

  /** Runs for some time, and restarts the worker after each crash. */
  private void runWithRestarts(Duration time) {
    for (long second = 0; second < time.toSeconds(); second++) {
      scenario.runFor(Duration.ofSeconds(1));
      if (worker.dead) {
        start();
      }
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void dueRecordsAreWrittenWithoutInputAndOnlyOnce(boolean isNonBlocking) {
    startWith(isNonBlocking, "c@300", "a@100", "b@200");
    assertThat(scenario.outputs()).isEmpty();

    advanceTo(201);
    assertThat(scenario.outputs()).containsExactly("a@100", "b@200");
    assertThat(scenario.kafka.committed(FIRST)).isEqualTo(3);
    assertThat(TimeMark.in(metadata())).hasValue(201);

    start();
    advanceTo(301);
    assertThat(scenario.outputs()).containsExactly("a@100", "b@200", "c@300");
    assertThat(worker.processingLoop.report().counters().recordsIn()).isZero();
  }

  @Test
  void aRunningCallHoldsTheCommittedTime() {
    startWith(false, "a@5000");
    worker.batchesHang = true;
    scenario.write(0, "b@150");
    scenario.runUntil(() -> worker.runningBatches() > 0);

    // A high watermark that was read before the record was written arrives during its call.
    var partition = worker.processingLoop.partitions().find(FIRST).orElseThrow();
    partition.progress.mark(1, 1_000 + LATENESS.toMillis());
    partition.requestCommit();
    scenario.runFor(A_WHILE);
    assertThat(TimeMark.in(metadata()).orElse(0)).isLessThanOrEqualTo(150);

    worker.batchesHang = false;
    scenario.runFor(A_WHILE);
    assertThat(scenario.outputs()).containsExactly("b@150");
    assertThat(TimeMark.in(metadata())).hasValue(1_000);
  }

  @Test
  void anIdleSortMakesNoCallWhileNothingIsDue() {
    startWith(false, "a@100");
    int turns = worker.turns;

    advanceTo(100);

    assertThat(worker.turns).isEqualTo(turns);
  }

  @Test
  void manyDueRecordsAreWrittenInSeveralTransactionsAndDelayNoOtherPartition() {
    create(true, 2);
    var limits = GroupCommit.DEFAULT;
    scenario.batch =
        new BatchSettings(
            BatchSettings.DEFAULT_LIMITS,
            Map.of(),
            Map.of(),
            new GroupCommit(true, 500, limits.maxBytes(), limits.maxDelay(), limits.interval()));
    scenario.kafka.maxFetchRecords(500);
    scenario.write(0, records(5_000, 100));
    scenario.write(1, "other@100");
    start();
    scenario.runUntilNoLag();
    var visible = new ArrayList<>(List.of(0));

    clock = 1_000_000;
    scenario.runUntil(
        () -> {
          int count = scenario.outputs().size();
          assertThat(count - visible.getLast()).isLessThanOrEqualTo(500);
          visible.add(count);
          return count == 5_001;
        });

    assertThat(scenario.outputs().indexOf("other@100")).isLessThanOrEqualTo(500);
    assertThat(scenario.kafka.outputs(Scenario.OUT).stream().filter(one -> one.partition() == 0))
        .extracting(OutputRecord::timestamp)
        .hasSize(5_000)
        .isSorted();
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void aRefusedOutputBlocksAfterTheEarlierOnesAndIsNotLost(boolean isNonBlocking) {
    startWith(isNonBlocking, records(100, 100));
    scenario.kafka.rejectOutputs(
        output -> output.topic().equals(Scenario.OUT) && output.timestamp() == 150);

    clock = 1_000;
    scenario.runFor(Duration.ofMinutes(2));
    scenario.write(0, "next@2000");
    scenario.runFor(Duration.ofMinutes(1));

    assertThat(scenario.outputs()).containsExactly(records(50, 100));
    assertThat(waiting().code()).isEqualTo(ProblemCode.DUE_WORK_FAILED);
    assertThat(waiting().detail()).contains("offset 50", "max.message.bytes");
    assertThat(TimeMark.in(metadata())).hasValue(150);
    assertThat(scenario.texts(Scenario.DEAD)).isEmpty();

    scenario.kafka.rejectOutputs(_ -> false);
    scenario.runFor(Duration.ofMinutes(1));
    assertThat(scenario.outputs()).containsExactly(records(100, 100));
    assertThat(waiting()).isNull();
    assertThat(scenario.kafka.lag()).isZero();
  }

  @Test
  void aFailingCallDiscardsNothingEvenIfItRejects() {
    startWith(false, records(10, 100));
    sort.afterDueWork =
        result -> {
          if (result.outputs().stream().anyMatch(output -> output.timestamp() == 105)) {
            throw new RecordRejectedException("bad entry");
          }
        };

    advanceTo(1_000);
    scenario.runFor(Duration.ofMinutes(5));
    assertThat(scenario.outputs()).containsExactly(records(5, 100));
    assertThat(waiting().detail()).contains("bad entry");

    sort.afterDueWork = _ -> {};
    scenario.runFor(Duration.ofMinutes(1));
    assertThat(scenario.outputs()).containsExactly(records(10, 100));
    assertThat(scenario.texts(Scenario.DEAD)).isEmpty();
  }

  @Test
  void crashesOfDueWorkAreNotBlamedOnTheNextRecord() {
    startWith(false, "a@100");
    sort.afterDueWork =
        _ -> {
          scenario.write(0, "next@5000");
          throw new SimulatedWorker.ProcessCrash();
        };
    clock = 1_000;
    scenario.runUntil(() -> worker.dead);
    // Without a lag, the crashes would not be counted. The drain makes the entry due regardless.
    drains = true;

    runWithRestarts(Duration.ofMinutes(2));
    assertThat(worker.incarnation.restart()).isGreaterThan(10);
    var mark = OffsetMetadata.parse(metadata()).crashMark();
    assertThat(mark.crashes()).isEqualTo(3);
    assertThat(mark.failedAttempts()).isZero();
    assertThat(mark.isAttempting()).isFalse();

    sort.afterDueWork = _ -> {};
    drains = false;
    runWithRestarts(Duration.ofMinutes(1));
    assertThat(scenario.outputs()).containsExactly("a@100");
    assertThat(scenario.kafka.lag()).isZero();
  }

  @Test
  void dueWorkDoesNotGiveACrashingRecordNewAttempts() {
    startWith(false, "a@100");
    sort.beforeRecords =
        _ -> {
          throw new SimulatedWorker.ProcessCrash();
        };
    scenario.write(0, "crash@5000");
    runWithRestarts(Duration.ofMinutes(2));
    assertThat(waiting().code()).isEqualTo(ProblemCode.WORKER_CRASHES);

    drains = true;
    scenario.runFor(A_WHILE);

    assertThat(scenario.outputs()).containsExactly("a@100");
    assertThat(OffsetMetadata.parse(metadata()).crashMark().failedAttempts()).isEqualTo(2);
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void lateRecordsPassTheLimitAndATrial(boolean hasDeadLetterTopic) {
    create(true, 1);
    scenario.onPoison =
        new OnPoison(
            2,
            hasDeadLetterTopic ? Scenario.DEAD : null,
            hasDeadLetterTopic ? OnPoison.Then.STOP : OnPoison.Then.SKIP,
            OnPoison.Retry.DEFAULT,
            false,
            2);
    start();
    worker.isOnTrial = true;
    advanceTo(1_000);

    scenario.write(0, records(25, 100));
    scenario.runUntilNoLag();
    scenario.runFor(A_WHILE);

    var report = worker.processingLoop.report();
    assertThat(scenario.texts(Scenario.DEAD)).hasSize(hasDeadLetterTopic ? 25 : 0);
    assertThat(report.diagnostics().state().lateEvents()).isEqualTo(25);
    assertThat(report.counters().deadLettered() + report.counters().skipped()).isZero();
    assertThat(report.lastPoisonRecord()).isNull();
    assertThat(OffsetMetadata.parse(metadata()).series().count()).isZero();
  }

  @Test
  void aFullBufferStatesItsNeedAndStillReleasesRecords() {
    create(true, 1);
    scenario.memoryBudget = new MemoryBudget(60_000);
    scenario.write(0, records(2_000, 100));
    start();
    scenario.runFor(Duration.ofMinutes(1));

    long buffered = scenario.kafka.committed(FIRST);
    assertThat(buffered).isBetween(1L, 1_999L);
    assertThat(waiting().code()).as(waiting().detail()).isEqualTo(ProblemCode.SORT_BUFFER_FULL);
    assertThat(waiting().detail()).containsPattern("require about \\d+ MiB");

    drains = true;
    scenario.runFor(A_WHILE);
    assertThat(scenario.outputs()).hasSize((int) buffered);
  }

  @Test
  void aRemovedSortWritesItsBufferAndTimeDoesNotGoBackIfThatIsUndone() {
    startWith(true, "b@200", "a@100");

    drains = true;
    scenario.runFor(A_WHILE);
    scenario.write(0, "late@150", "c@250");
    scenario.runFor(A_WHILE);
    assertThat(scenario.outputs()).containsExactly("a@100", "b@200");
    assertThat(scenario.kafka.lag()).isEqualTo(2);

    drains = false;
    start();
    scenario.runUntilNoLag();
    advanceTo(300);
    assertThat(scenario.outputs()).containsExactly("a@100", "b@200", "c@250");
    assertThat(scenario.texts(Scenario.DEAD)).containsExactly("late@150");
  }

  @Test
  void aBufferIsNotDiscardedWhenItsOffsetIsMoved() {
    startWith(true, "a@100", "b@200");

    scenario.kafka.setOffset(FIRST, 1);
    start();
    scenario.runFor(Duration.ofMinutes(1));

    assertThat(waiting().cause()).isEqualTo(ProblemCode.STATE_MISMATCH);
  }
}
