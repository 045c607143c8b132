package io.hamstring.recovery.loop;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.hamstring.contract.offsets.OffsetMetadata;
import io.hamstring.contract.offsets.ReplayMetadata;
import io.hamstring.contract.offsets.TimeMark;
import io.hamstring.contract.records.TimeHeader;
import io.hamstring.contract.records.TimerId;
import io.hamstring.contract.report.BlockedTimer;
import io.hamstring.contract.report.ProblemCode;
import io.hamstring.contract.report.TimeReport;
import io.hamstring.contract.report.WorkerReport.PartitionWait;
import io.hamstring.contract.settings.BatchSettings;
import io.hamstring.contract.settings.BatchSettings.GroupCommit;
import io.hamstring.contract.settings.TimeChain;
import io.hamstring.contract.settings.WorkerSettings.RecordLimits;
import io.hamstring.recovery.client.CommittedOffset;
import io.hamstring.recovery.client.MemoryBudget;
import io.hamstring.recovery.client.Position;
import io.hamstring.stage.Batch;
import io.hamstring.stage.OutputRecord;
import io.hamstring.stage.Partition;
import io.hamstring.stage.ProcessorUnavailableException;
import io.hamstring.stage.RecordHeader;
import io.hamstring.stage.Result;
import io.hamstring.stage.StageProcessor;
import io.hamstring.stage.StateSnapshot;
import io.hamstring.stage.StateStore;
import io.hamstring.stage.StatefulRecordProcessor;
import io.hamstring.stage.StatefulStageProcessor;
import io.hamstring.stage.Timer;
import io.hamstring.stage.UndecidedFailureException;
import io.hamstring.stage.internal.DueCall;
import io.hamstring.stage.internal.DueProcessor;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A stage with timers that reads a sorted topic, on the real loop. */
class TimersTest {

  private static final Partition FIRST = Scenario.partition(0);
  private static final Duration A_WHILE = Duration.ofSeconds(5);
  private static final Duration A_MINUTE = Duration.ofMinutes(1);

  private final TimerCommands commands = new TimerCommands();
  private final Scenario scenario = Scenario.of(commands.asStage());
  private final SortedTopic input = SortedTopic.create(scenario.kafka, 1);
  private TimeChain chain = SortedTopic.chain(true);
  private SimulatedWorker worker;

  private void start() {
    scenario.workers.clear();
    worker = worker == null ? scenario.start("pod") : scenario.killAndRestart(worker);
    worker.processingLoop.follow(() -> Optional.of(chain));
  }

  /** Sets the timers a, b and c for 100, 200 and 300. */
  private void startWithThreeTimers() {
    input.write(0, 1, "c", "set t 300");
    input.write(0, 2, "a", "set t 100");
    input.write(0, 3, "b", "set t 200");
    start();
    scenario.runUntilNoLag();
  }

  private void advanceTo(long time) {
    input.publish(time);
    scenario.runFor(A_WHILE);
  }

  private void deploy(StageProcessor<?> version) {
    scenario.processor = version;
    start();
    scenario.runFor(A_MINUTE);
  }

  /** Commits what the operator commits for a replay request, between two workers. */
  private void request(long offset, UnaryOperator<String> change) {
    scenario.kafka.setOffset(
        FIRST, new CommittedOffset(Position.at(offset), change.apply(metadata())));
    start();
    scenario.runFor(A_MINUTE);
  }

  private void skip(String timer) {
    request(
        scenario.kafka.committed(FIRST),
        metadata -> ReplayMetadata.timerSkipped(metadata, "r", timer));
  }

  private void runWithRestarts(Duration time) {
    for (long second = 0; second < time.toSeconds(); second++) {
      scenario.runFor(Duration.ofSeconds(1));
      if (worker.dead) {
        start();
      }
    }
  }

  private String metadata() {
    return scenario.kafka.offset(FIRST).orElseThrow().metadata();
  }

  private PartitionWait waiting() {
    return worker.processingLoop.report().partitions().getFirst().waiting();
  }

  private TimeReport.Timers timers() {
    return worker.processingLoop.report().extensions().time().partitions().getFirst().timers();
  }

  private static String idOf(String key, long time) {
    return TimerId.of(key.getBytes(UTF_8), "t", time);
  }

  @Test
  void aTimerFiresOnceWithoutInputWhenTimeReachesIt() {
    startWithThreeTimers();
    advanceTo(199);
    assertThat(scenario.outputs()).containsExactly("a t 100");
    assertThat(timers()).isEqualTo(new TimeReport.Timers(2, 0, 1, null));

    start();
    advanceTo(200);

    assertThat(scenario.outputs()).containsExactly("a t 100", "b t 200");
    assertThat(TimeMark.in(metadata())).hasValue(200);
  }

  /** The queue has more records than the progress keeps marks for. */
  @Test
  void timersFireBetweenTheRecordsOfALongBacklog() {
    scenario.batch = BatchSettings.defaults();
    scenario.kafka.maxFetchRecords(10_000);
    var expected = new ArrayList<String>();
    for (long time = 100; time < 10_000; time++) {
      input.write(0, time, "k", time % 37 == 0 ? "set t " + (time + 2) : "echo");
      if (time % 37 == 2 && time > 102) {
        expected.add("k t " + time);
      }
      if (time % 37 != 0) {
        expected.add("k echo " + time);
      }
    }

    start();
    scenario.runUntilNoLag();

    assertThat(scenario.outputs()).isEqualTo(expected);
  }

  @Test
  void aFailingTimerBlocksAfterTheEarlierWorkUntilItIsSkipped() {
    commands.afterTimer =
        timer -> {
          if (timer.keyText().equals("b")) {
            throw new IllegalStateException("no such shop");
          }
        };
    startWithThreeTimers();
    input.write(0, 400, "next", "echo");
    scenario.runFor(Duration.ofMinutes(10));

    assertThat(scenario.outputs()).containsExactly("a t 100");
    assertThat(waiting().code()).isEqualTo(ProblemCode.TIMER_FAILED);
    assertThat(waiting().detail()).contains("'t'", "'b'", idOf("b", 200), "no such shop");
    var blocked = new BlockedTimer(idOf("b", 200), "b", "t", Instant.ofEpochMilli(200));
    assertThat(timers()).isEqualTo(new TimeReport.Timers(2, 2, 1, blocked));
    assertThat(TimeMark.in(metadata()).orElseThrow()).isLessThanOrEqualTo(200);

    skip(idOf("c", 300));
    assertThat(timers().blocked()).isEqualTo(blocked);

    skip(blocked.id());
    assertThat(scenario.outputs()).containsExactly("a t 100", "c t 300", "next echo 400");
    assertThat(scenario.texts(Scenario.DEAD)).isEmpty();
    assertThat(OffsetMetadata.parse(metadata()).skippedTimer()).isEmpty();
  }

  @Test
  void aTimerThatSucceedsWithinItsAttemptsNeverBlocks() {
    int[] failures = {2};
    commands.afterTimer =
        _ -> {
          if (failures[0]-- > 0) {
            throw new IllegalStateException("once more");
          }
        };
    startWithThreeTimers();
    input.publish(300);

    scenario.runUntil(
        () -> {
          assertThat(
                  worker.processingLoop.partitions().find(FIRST).orElseThrow().report().waiting())
              .isNull();
          return scenario.outputs().size() == 3;
        });
  }

  @Test
  void aRefusedOutputBlocksAtItsTimer() {
    scenario.kafka.rejectOutputs(
        output -> output.topic().equals(Scenario.OUT) && output.timestamp() == 200);
    startWithThreeTimers();
    input.write(0, 400, "next", "echo");
    scenario.runFor(Duration.ofMinutes(2));
    assertThat(scenario.outputs()).containsExactly("a t 100");
    assertThat(waiting().detail()).contains(idOf("b", 200), "max.message.bytes");

    scenario.kafka.rejectOutputs(_ -> false);
    scenario.runFor(A_MINUTE);

    assertThat(scenario.outputs())
        .containsExactly("a t 100", "b t 200", "c t 300", "next echo 400");
    assertThat(waiting()).isNull();
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void crashesAreBlamedOnTheirTimer(boolean hasLag) {
    commands.afterTimer =
        timer -> {
          if (timer.keyText().equals("b")) {
            throw new SimulatedWorker.ProcessCrash();
          }
        };
    startWithThreeTimers();
    if (hasLag) {
      input.write(0, 400, "next", "cancel t");
    }
    input.publish(400);
    runWithRestarts(Duration.ofMinutes(3));

    assertThat(worker.incarnation.restart()).isLessThan(10);
    assertThat(scenario.outputs()).containsExactly("a t 100");
    assertThat(waiting().detail()).contains(idOf("b", 200), "crashed or was killed 2 times");
    assertThat(OffsetMetadata.parse(metadata()).crashMark().timer()).isEqualTo(idOf("b", 200));

    skip(timers().blocked().id());
    assertThat(scenario.outputs()).containsExactly("a t 100", "c t 300");
    assertThat(OffsetMetadata.parse(metadata()).crashMark().crashes()).isZero();
    assertThat(scenario.kafka.lag()).isZero();
  }

  @Test
  void aTimerThatCrashesItsSidecarBlocksAfterItsAttempts() {
    scenario.batch = BatchSettings.defaults();
    var sidecar = new CrashingSidecar(timer -> timer.time() == 130);
    scenario.processor = sidecar;
    for (int time = 100; time < 200; time++) {
      input.write(0, 1, "k" + time, "set t " + time);
    }
    start();
    scenario.runUntilNoLag();

    input.publish(200);
    scenario.runUntil(
        () ->
            worker.processingLoop.report().partitions().stream()
                .anyMatch(partition -> partition.waiting() != null));

    assertThat(waiting().detail()).contains(idOf("k130", 130), "the sidecar ended");
    assertThat(sidecar.crashes).isEqualTo(1 + scenario.onPoison.maxAttempts());
    assertThat(scenario.outputs()).hasSize(30).doesNotHaveDuplicates();
  }

  /** A crash fails all running calls, so a timer beside the one at fault would be blamed too. */
  @Test
  void aTimerThatWasInACrashFiresAlone() {
    var twoPartitions = Scenario.of(commands.asStage());
    var topic = SortedTopic.create(twoPartitions.kafka, 2);
    var crashed = new HashSet<String>();
    var othersRunning = new ArrayList<Integer>();
    commands.afterTimer =
        timer -> {
          if (crashed.add(timer.keyText())) {
            throw UndecidedFailureException.ofCrash("the sidecar ended", null);
          }
          othersRunning.add(twoPartitions.caller().runningBatches());
          twoPartitions.caller().takes(Duration.ofSeconds(2), () -> {});
        };
    topic.write(0, 1, "a", "set t 100");
    topic.write(1, 1, "b", "set t 100");
    twoPartitions.start("pod").processingLoop.follow(() -> Optional.of(chain));
    twoPartitions.runUntilNoLag();

    topic.publish(100);
    twoPartitions.runUntil(() -> twoPartitions.outputs().size() == 2);

    assertThat(othersRunning).containsExactly(0, 0);
  }

  /** Like a sidecar, it loses all results of a call in a crash, and is then down for a while. */
  private final class CrashingSidecar implements StatefulStageProcessor, DueProcessor {

    private final StatefulStageProcessor stage = (StatefulStageProcessor) commands.asStage();
    private int crashes;
    private long downUntil;

    CrashingSidecar(Predicate<Timer> isFatal) {
      commands.afterTimer =
          timer -> {
            if (isFatal.test(timer)) {
              crashes++;
              downUntil = scenario.kafka.now() + Duration.ofSeconds(3).toNanos();
            }
          };
    }

    @Override
    public void prepare() throws ProcessorUnavailableException {
      if (scenario.kafka.now() < downUntil) {
        throw new ProcessorUnavailableException("the sidecar is down", null);
      }
    }

    @Override
    public Result<Void> process(Batch batch, StateStore store) throws Exception {
      return stage.process(batch, store);
    }

    @Override
    public Result<StateSnapshot> processDue(DueCall call, StateSnapshot state) throws Exception {
      prepare();
      int before = crashes;
      var result = ((DueProcessor) stage).processDue(call, state);
      if (crashes > before) {
        throw UndecidedFailureException.ofCrash("the sidecar ended", null);
      }
      return result;
    }

    @Override
    public boolean firesTimers() {
      return true;
    }

    @Override
    public Duration lateness() {
      return Duration.ZERO;
    }
  }

  @Test
  void timersCountTowardsTheRateLimit() {
    scenario.recordLimits = new RecordLimits(0, 100);
    for (int key = 0; key < 1_000; key++) {
      input.write(0, 1, "k" + key, "set t 100");
    }
    start();
    scenario.runUntilNoLag();

    advanceTo(100);
    assertThat(scenario.outputs()).hasSizeBetween(300, 510);

    scenario.runFor(A_MINUTE);
    assertThat(scenario.outputs()).hasSize(1_000);
  }

  @Test
  void killsOfAnIdleStageMakeNoTimerASuspect() {
    startWithThreeTimers();
    for (long time = 50; time <= 300; time += 50) {
      start();
      advanceTo(time);
      assertThat(OffsetMetadata.parse(metadata()).crashMark().crashes()).isZero();
    }
    assertThat(scenario.outputs()).hasSize(3);
  }

  @Test
  void anOutageBlamesNoTimer() {
    commands.afterTimer =
        _ -> {
          throw new ProcessorUnavailableException("the service is down", null);
        };
    startWithThreeTimers();
    input.publish(300);
    scenario.runFor(Duration.ofMinutes(5));
    assertThat(waiting()).isNull();
    assertThat(worker.processingLoop.report().recovery().detail()).contains("the service is down");
    assertThat(worker.turns).isLessThan(200);

    commands.afterTimer = _ -> {};
    scenario.runFor(A_MINUTE);

    assertThat(scenario.outputs()).hasSize(3);
    assertThat(worker.processingLoop.report().recovery()).isNull();
  }

  @Test
  void aVersionWithoutTimersKeepsThemAndHoldsTime() {
    startWithThreeTimers();
    StatefulRecordProcessor withoutTimers = (_, _, _) -> {};
    input.publish(400);
    input.write(0, 400, "next", "echo");

    deploy(StatefulStageProcessor.of(withoutTimers));
    assertThat(waiting().code()).isEqualTo(ProblemCode.TIMERS_UNSUPPORTED);
    assertThat(worker.loggedStateProblems).containsExactly(waiting().detail());
    assertThat(timers().pending()).isEqualTo(3);
    assertThat(TimeMark.in(metadata()).orElse(0)).isLessThanOrEqualTo(100);

    deploy(commands.asStage());
    assertThat(scenario.outputs())
        .containsExactly("a t 100", "b t 200", "c t 300", "next echo 400");
  }

  @Test
  void inputThatIsNotSortedIsNotProcessed() {
    chain = SortedTopic.chain(false);
    input.write(0, 1, "a", "echo");
    start();
    scenario.runFor(A_MINUTE);
    assertThat(waiting().code()).isEqualTo(ProblemCode.UNSORTED_INPUT);
    assertThat(scenario.outputs()).isEmpty();

    chain = SortedTopic.chain(true);
    scenario.runFor(A_WHILE);

    assertThat(scenario.outputs()).containsExactly("a echo 1");
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void inputThatGoesBackInTimeBlocksUntilTheStageStartsOver(boolean isBacklog) {
    scenario.kafka.maxFetchRecords(100);
    for (int time = 1; time <= 20; time++) {
      input.write(0, time, "a", "set t 100");
    }
    if (!isBacklog) {
      start();
      advanceTo(50);
      start();
    }
    input.write(0, 10, "b", "set t 15");
    input.write(0, 20, "b", "echo");
    start();
    scenario.runFor(A_MINUTE);
    assertThat(waiting().code()).isEqualTo(ProblemCode.TIME_WENT_BACK);
    assertThat(waiting().offset()).isEqualTo(scenario.kafka.committed(FIRST)).isEqualTo(20);

    request(20, metadata -> ReplayMetadata.rewound(metadata, "r", 20, Instant.EPOCH));
    advanceTo(1_000);

    assertThat(scenario.outputs()).containsExactly("b t 15", "b echo 20");
  }

  @Test
  void aMoveForwardAlsoStartsOverInTime() {
    startWithThreeTimers();
    advanceTo(50);
    input.write(0, 10, "x", "echo");
    input.write(0, 11, "y", "echo");
    scenario.runFor(A_WHILE);

    request(4, metadata -> ReplayMetadata.moved(metadata, "r", 4));

    assertThat(scenario.outputs()).containsExactly("y echo 11");
  }

  @Test
  void aRecordOfAnotherProducerMovesNoTime() {
    startWithThreeTimers();
    input.write(0, 1_000, "foreign", "echo", List.of());
    input.write(0, 4, "a", "cancel t");

    advanceTo(100);

    assertThat(scenario.outputs()).containsExactly("foreign echo 1000");
    assertThat(timers().pending()).isEqualTo(2);
  }

  @Test
  void aRecordWithoutRoomForItsTimeHeaderKeepsItsPlace() {
    var padding = new RecordHeader("padding", new byte[(1 << 20) - 200]);
    input.write(0, 1, "a", "set t 100");
    input.write(0, 150, "a", "cancel t", List.of(padding));
    input.write(0, 160, "a", "echo");
    start();
    scenario.runUntilNoLag();

    assertThat(scenario.outputs()).containsExactly("a t 100", "a echo 160");
  }

  @Test
  void aRepublishedDeadLetterDoesNotBlock() {
    input.write(0, 1, "a", "reject");
    start();
    advanceTo(500);
    var deadLetter = scenario.kafka.outputs(Scenario.DEAD).getFirst();

    input.write(0, 1, "a", "set t 100", deadLetter.headers());
    scenario.runFor(A_WHILE);

    assertThat(scenario.outputs()).containsExactly("a t 500");
  }

  @Test
  void outputsTowardsAnotherSortPromiseNoTimeBeyondAnUnfiredTimer() {
    // The wall clock limits the time in a header too.
    scenario.kafka.advanceTime(Duration.ofDays(1));
    chain = SortedTopic.chain(true, Scenario.OUT);
    startWithThreeTimers();
    input.write(0, 300, "c", "echo");
    scenario.runFor(A_WHILE);

    var outputs = scenario.kafka.outputs(Scenario.OUT);
    assertThat(outputs)
        .extracting(output -> TimeHeader.time(timeHeaderOf(output)))
        .containsExactly(99L, 99L, 99L, 300L);
    assertThat(outputs.subList(2, 4))
        .extracting(output -> new String(TimeHeader.originIn(timeHeaderOf(output)), UTF_8))
        .isSorted()
        .first()
        .asString()
        .startsWith("!");
  }

  private static byte[] timeHeaderOf(OutputRecord output) {
    return output.headers().getLast().value();
  }

  @Test
  void manyDueTimersFireInBoundedTransactions() {
    int count = 20_000;
    var limits = GroupCommit.DEFAULT;
    scenario.batch =
        new BatchSettings(
            BatchSettings.DEFAULT_LIMITS,
            Map.of(),
            Map.of(),
            new GroupCommit(true, 1_000, limits.maxBytes(), limits.maxDelay(), limits.interval()));
    scenario.memoryBudget = new MemoryBudget(16 << 20);
    scenario.kafka.maxFetchRecords(1_000);
    for (int key = 0; key < count; key++) {
      input.write(0, 1, "k" + key, "set t 100");
    }
    start();
    scenario.runUntilNoLag();
    int[] visible = {0};

    input.publish(100);
    scenario.runUntil(
        () -> {
          int committed = scenario.kafka.outputs(Scenario.OUT).size();
          assertThat(committed - visible[0]).isLessThanOrEqualTo(1_000);
          assertThat(worker.processingLoop.usedMemory()).isLessThan(2 << 20);
          visible[0] = committed;
          return committed == count;
        });

    assertThat(scenario.outputs()).doesNotHaveDuplicates();
    assertThat(worker.endedRecoveries).isEmpty();
  }

  @Test
  void aStoreThatIsFullOfTimersIsNoSortBuffer() {
    scenario.memoryBudget = new MemoryBudget(60_000);
    for (int key = 0; key < 2_000; key++) {
      input.write(0, 1, "k" + key, "set t 100");
    }
    start();
    scenario.runFor(A_MINUTE);

    assertThat(waiting().code()).isEqualTo(ProblemCode.STATE_MEMORY);
  }

  @Test
  void aTimerThatFillsTheStoreWaitsForMemory() {
    scenario.memoryBudget = new MemoryBudget(60_000);
    commands.storedBytes = 1_000;
    for (int key = 0; key < 100; key++) {
      input.write(0, 1, "k" + key, "set t 100");
    }
    start();
    scenario.runUntilNoLag();
    input.publish(100);
    scenario.runFor(A_MINUTE);
    assertThat(waiting().code()).isEqualTo(ProblemCode.STATE_MEMORY);
    assertThat(scenario.outputs()).hasSizeBetween(1, 99);

    scenario.memoryBudget = new MemoryBudget(16 << 20);
    start();
    scenario.runFor(A_MINUTE);

    assertThat(scenario.outputs()).hasSize(100).doesNotHaveDuplicates();
  }

  @Test
  void timersTowardsAnotherSortArePacedUntilTheSlowestPartitionContinues() {
    var twoPartitions = Scenario.of(commands.asStage());
    var topic = SortedTopic.create(twoPartitions.kafka, 2);
    twoPartitions.kafka.advanceTime(Duration.ofDays(1));
    var paced =
        new TimeChain(
            List.of(),
            chain.upstream(),
            List.of(Scenario.OUT),
            20_000,
            false,
            OptionalLong.empty());
    for (int time = 100; time < 2_100; time++) {
      topic.write(time % 2, 1, "k" + time, "set t " + time);
    }
    commands.afterTimer =
        timer -> {
          if (timer.time() == 101) {
            throw new IllegalStateException("no such shop");
          }
        };
    twoPartitions.start("pod").processingLoop.follow(() -> Optional.of(paced));
    twoPartitions.runUntilNoLag();
    topic.publish(3_000);
    twoPartitions.runFor(A_MINUTE);
    assertThat(twoPartitions.outputs()).hasSizeBetween(1, 200);

    commands.afterTimer = _ -> {};
    twoPartitions.runFor(Duration.ofMinutes(2));

    assertThat(twoPartitions.outputs()).hasSize(2_000).doesNotHaveDuplicates();
    long promised = 0;
    for (var output : twoPartitions.kafka.outputs(Scenario.OUT)) {
      promised = Math.max(promised, TimeHeader.time(timeHeaderOf(output)));
      assertThat(output.timestamp()).isGreaterThanOrEqualTo(promised);
    }
  }
}
