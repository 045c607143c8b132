package io.hamstring.recovery.loop;

import static org.assertj.core.api.Assertions.assertThat;

import io.hamstring.contract.settings.WorkerSettings.OffsetReset;
import io.hamstring.contract.settings.WorkerSettings.RecordLimits;
import io.hamstring.recovery.simulation.RebalanceProtocol;
import io.hamstring.stage.InputRecord;
import io.hamstring.stage.Result;
import io.hamstring.stage.StageProcessor;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

/** Tests what a service sees that the stage calls: one call of a lane at a time, and in order. */
class CallOrderTest {

  private final List<String> started = new ArrayList<>();

  /** The calls that have returned, which is when the service has applied them. */
  private final List<String> applied = new ArrayList<>();

  private Function<InputRecord, Duration> duration = record -> Duration.ofMillis(20);
  private int mostAtOnce;
  private Scenario scenario;

  private SimulatedWorker start(RebalanceProtocol protocol, int partitions, int parallelRecords) {
    StageProcessor<Void> stage =
        (batch, state) -> {
          var texts = batch.records().stream().map(InputRecord::text).toList();
          var result = new Result.Builder();
          var time = Duration.ZERO;
          for (var record : batch.records()) {
            time = time.plus(duration.apply(record));
            result.output(Scenario.OUT, null, record.value(), record);
          }
          mostAtOnce = Math.max(mostAtOnce, scenario.caller().runningBatches() + 1);
          started.addAll(texts);
          scenario.caller().takes(time, () -> applied.addAll(texts));
          return result.build();
        };
    scenario = new Scenario(protocol, stage, OffsetReset.EARLIEST);
    scenario.kafka.create(Scenario.IN, partitions, 1_000_000);
    scenario.recordLimits = new RecordLimits(parallelRecords, 0);
    return scenario.start("first");
  }

  @ParameterizedTest
  @EnumSource
  void aLaneStaysBusyAfterAnAbort(RebalanceProtocol protocol) {
    duration = record -> Duration.ofSeconds(record.offset() == 1 && started.size() < 3 ? 30 : 0);
    var worker = start(protocol, 1, 0);
    scenario.kafka.rejectOutputs(
        output -> output.topic().equals(Scenario.OUT) && output.source().offset() == 0);
    scenario.writeNumbers(0, 20);
    scenario.runUntil(() -> !started.isEmpty());
    worker.commitsHang = true;
    scenario.runUntil(() -> started.contains("1"));
    worker.commitsHang = false;

    scenario.runUntilNoLag();
    scenario.runFor(Duration.ofMinutes(1));

    assertThat(scenario.texts(Scenario.DEAD)).containsExactly("0");
    assertThat(mostAtOnce).isOne();
    assertThat(applied).last().isEqualTo("19");
    assertThat(worker.interrupts).isZero();
  }

  @ParameterizedTest
  @EnumSource
  void aLaneStaysBusyIfItsPartitionIsLostAndComesBack(RebalanceProtocol protocol) {
    duration = record -> Duration.ofSeconds(started.isEmpty() ? 30 : 0);
    var worker = start(protocol, 1, 0);
    scenario.write(0, "created", "paid");
    scenario.runUntil(() -> !started.isEmpty());

    scenario.kafka.removeStaticMember(worker.incarnation.instanceId());
    scenario.runFor(Duration.ofMinutes(1));

    assertThat(applied).containsExactly("created", "created", "paid");
    assertThat(scenario.outputs()).containsExactly("created", "paid");
    assertThat(worker.interrupts).isZero();
  }

  static Stream<Arguments> protocolsAndLanes() {
    return Stream.of(RebalanceProtocol.values())
        .flatMap(protocol -> Stream.of(Arguments.of(protocol, 0), Arguments.of(protocol, 8)));
  }

  @ParameterizedTest
  @MethodSource("protocolsAndLanes")
  void aRevocationWaitsForRunningCallsAndCommitsThem(RebalanceProtocol protocol, int parallel) {
    duration = record -> Duration.ofSeconds(scenario.workers.size() == 1 ? 5 : 0);
    var first = start(protocol, 2, parallel);
    scenario.write(0, "key-a=created", "key-a=paid");
    scenario.write(1, "key-b=created", "key-b=paid");
    scenario.runUntil(() -> started.size() == 2);

    var second = scenario.start("second");
    scenario.runFor(Duration.ofSeconds(30));

    assertThat(second.processingLoop.report().counters().recordsIn()).isOne();
    assertThat(applied)
        .hasSize(4)
        .containsSubsequence("key-a=created", "key-a=paid")
        .containsSubsequence("key-b=created", "key-b=paid");
    assertThat(first.interrupts).isZero();
  }

  @ParameterizedTest
  @MethodSource("protocolsAndLanes")
  void aRevocationWaitsTenSecondsAtMostAndInterruptsNothing(
      RebalanceProtocol protocol, int parallel) {
    duration = record -> Duration.ofSeconds(scenario.workers.size() == 1 ? 60 : 0);
    var first = start(protocol, 2, parallel);
    scenario.write(0, "a");
    scenario.write(1, "b");
    scenario.runUntil(() -> started.size() == 2);
    long joinedAt = scenario.kafka.now();

    var second = scenario.start("second");
    scenario.runUntil(() -> !second.processingLoop.report().partitions().isEmpty());
    var took = Duration.ofNanos(scenario.kafka.now() - joinedAt);
    scenario.runUntilNoLag();

    assertThat(took).isBetween(Duration.ofSeconds(10), Duration.ofSeconds(12));
    assertThat(first.interrupts).isZero();
    assertThat(first.processingLoop.report().rebalances().lost()).isZero();
    assertThat(scenario.outputs()).containsExactlyInAnyOrder("a", "b");
  }

  @Test
  void aBatchOfSlowRecordsEndsBetweenThemAndKeepsTheFinishedOnes() {
    var timeoutOfTheService = Duration.ofSeconds(50);
    scenario =
        Scenario.of(
            StageProcessor.of(
                (record, output) -> {
                  started.add(record.text());
                  if (record.offset() >= 16) {
                    scenario.runFor(timeoutOfTheService);
                  }
                  output.send(Scenario.OUT, null, record.value());
                }),
            new String[0]);
    scenario.kafka.maxFetchRecords(1_000);
    scenario.writeNumbers(0, 26);
    var worker = scenario.start("pod");

    scenario.runUntil(() -> scenario.kafka.lag() == 0 || worker.processingLoop.isStopped());

    assertThat(worker.processingLoop.hasAbandonedBatch()).isFalse();
    assertThat(worker.interrupts).isZero();
    assertThat(started).hasSize(26).isEqualTo(scenario.outputs());
  }

  @Test
  void aStopFinishesTheRecordsInFrontOfFinishedWork() {
    var worker = startWithFrequentKey(Duration.ofMillis(300));

    worker.processingLoop.stop();
    scenario.runUntil(worker.processingLoop::isStopped);

    assertThat(started).hasSizeLessThan(600).hasSameSizeAs(scenario.outputs());
  }

  @ParameterizedTest
  @EnumSource
  void aRevocationFinishesTheRecordsInFrontOfFinishedWork(RebalanceProtocol protocol) {
    duration = record -> Duration.ofMillis(record.offset() % 10 == 0 ? 2_000 : 0);
    var first = start(protocol, 2, 8);
    scenario.kafka.maxFetchRecords(1_000);
    for (int i = 0; i < 120; i++) {
      scenario.write(i % 2, "key-" + (i / 2 % 10 == 0 ? "frequent" : i) + "=" + i);
    }
    scenario.runUntil(() -> started.size() > 100);

    var second = scenario.start("second");
    scenario.runUntilNoLag();
    scenario.runFor(Duration.ofSeconds(1));

    assertThat(second.processingLoop.report().partitions()).hasSize(1);
    assertThat(started).hasSize(120).doesNotHaveDuplicates();
    assertThat(first.interrupts).isZero();
  }

  @Test
  void aStopThatCannotFinishAllOfThemLeavesNoCallRunning() {
    var worker = startWithFrequentKey(Duration.ofSeconds(3));
    long stoppedAt = scenario.kafka.now();

    worker.processingLoop.stop();
    scenario.runUntil(worker.processingLoop::isStopped);

    assertThat(Duration.ofNanos(scenario.kafka.now() - stoppedAt)).isLessThan(Scenario.SHUTDOWN);
    assertThat(applied).hasSameSizeAs(started).hasSizeGreaterThan(scenario.outputs().size());
  }

  /** Runs until the other keys are far ahead of the one that every tenth record has. */
  private SimulatedWorker startWithFrequentKey(Duration perCall) {
    duration = record -> record.key() == null ? Duration.ZERO : perCall;
    var worker = start(RebalanceProtocol.CONSUMER, 1, 32);
    scenario.kafka.maxFetchRecords(100);
    for (int i = 0; i < 600; i++) {
      scenario.write(0, i % 10 == 0 ? "key-a=" + i : String.valueOf(i));
    }
    scenario.runUntil(() -> started.size() >= 300);
    return worker;
  }
}
