package io.hamstring.recovery.loop;

import static org.assertj.core.api.Assertions.assertThat;

import io.hamstring.contract.FailureKind;
import io.hamstring.contract.settings.WorkerSettings.OffsetReset;
import io.hamstring.recovery.simulation.RebalanceProtocol;
import java.time.Duration;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Tests batches that take long, too long, or never end. */
class SlowBatchesTest {

  private static final Duration THRICE_THE_HEARTBEAT = Duration.ofSeconds(15);

  @ParameterizedTest
  @EnumSource
  void aLongBatchDoesNotBlockRebalances(RebalanceProtocol rebalanceProtocol) {
    var scenario =
        new Scenario(rebalanceProtocol, CopyProcessor.everything(), OffsetReset.EARLIEST);
    scenario.kafka.create(Scenario.IN, 2, 1_000_000);
    scenario.write(0, "a");
    scenario.write(1, "b");
    var first = scenario.start("first");
    first.batchesHang = true;
    scenario.runFor(THRICE_THE_HEARTBEAT);
    var member = first.processingLoop.report().memberId();

    var second = scenario.start("second");
    long joined = scenario.kafka.now();
    scenario.runUntil(() -> second.processingLoop.report().partitions().size() == 1);
    var took = Duration.ofNanos(scenario.kafka.now() - joined);
    first.batchesHang = false;
    scenario.runUntilNoLag();

    assertThat(took).as("ten seconds for the running call").isLessThan(Duration.ofSeconds(12));
    assertThat(first.processingLoop.report().memberId()).isEqualTo(member);
    assertThat(first.processingLoop.report().rebalances().lost()).isZero();
    assertThat(Scenario.causes(first)).doesNotContain(FailureKind.MEMBERSHIP_LOST);
    assertThat(scenario.outputs()).containsExactlyInAnyOrder("a", "b");
  }

  @Test
  void aLongBatchIsFinishedBeforeTheWorkerTakesReleasedPartitions() {
    var scenario = Scenario.of(CopyProcessor.everything(), "a", "b", "c");
    var worker = scenario.start("pod");
    worker.batchesHang = true;
    scenario.runUntil(() -> worker.processingLoop.report().partitions().size() == 1);
    var member = worker.processingLoop.report().memberId();

    worker.client.hasReleasedPartitions = true;
    scenario.runFor(Duration.ofSeconds(5));
    assertThat(worker.processingLoop.report().memberId()).isEqualTo(member);
    worker.client.hasReleasedPartitions = false;
    worker.batchesHang = false;

    scenario.runUntilNoLag();
    assertThat(scenario.outputs()).containsExactly("a", "b", "c");
    assertThat(worker.processingLoop.report().counters().staleBatches()).isZero();
  }

  @Test
  void aBatchOverTheDeadlineIsInterruptedAndHalved() {
    var processor = CopyProcessor.everything();
    var scenario = Scenario.of(processor, "0", "1", "2", "3", "4", "5", "6", "7", "8", "9");
    var worker = scenario.start("pod");
    // The first batches have one and two records. The next has four, then two, then one.
    scenario.runUntil(() -> processor.batchSizes.size() == 2);
    worker.batchesHang = true;

    for (int interrupts = 1; interrupts <= 3; interrupts++) {
      int seen = interrupts;
      scenario.runUntil(() -> worker.interrupts == seen);
      worker.batchesHang = false;
      scenario.runUntil(() -> processor.batchSizes.size() == 2 + seen);
      worker.batchesHang = true;
    }
    worker.batchesHang = false;
    scenario.runUntilNoLag();

    assertThat(processor.batchSizes.subList(0, 5)).containsExactly(1, 2, 4, 2, 1);
    assertThat(worker.loggedCancellations)
        .extracting(call -> call.records() + " from " + call.offset())
        .containsExactly("4 from 3", "2 from 3", "1 from 3");
    assertThat(scenario.outputs()).hasSize(10);
    assertThat(worker.processingLoop.report().rebalances().lost()).isZero();
    assertThat(worker.processingLoop.hasAbandonedBatch()).isFalse();
  }

  @Test
  void aWorkerLeavesItsGroupIfABatchNeverEnds() {
    var scenario = Scenario.of(CopyProcessor.everything(), "a");
    var stuck = scenario.start("stuck");
    stuck.batchesHang = true;
    scenario.runUntil(() -> stuck.interrupts > 0);
    var interrupted = Duration.ofNanos(scenario.kafka.now());
    var other = scenario.start("other");

    scenario.runUntil(stuck.processingLoop::isStopped);
    var over = Duration.ofNanos(scenario.kafka.now());
    scenario.runUntilNoLag();

    assertThat(stuck.processingLoop.hasAbandonedBatch()).isTrue();
    assertThat(interrupted).isGreaterThan(Scenario.POLL_INTERVAL);
    assertThat(over.minus(interrupted))
        .isBetween(Scenario.SHUTDOWN, Scenario.SHUTDOWN.plusSeconds(5));
    assertThat(other.processingLoop.report().partitions()).hasSize(1);
    assertThat(scenario.outputs()).containsExactly("a");
  }

  @Test
  void noBatchStartsAfterAStop() {
    var processor = CopyProcessor.everything();
    var values = IntStream.range(0, 500).mapToObj(Integer::toString).toArray(String[]::new);
    var scenario = Scenario.of(processor, values);
    var worker = scenario.start("pod");
    scenario.runUntil(() -> processor.batchSizes.size() > 5);

    int before = processor.batchSizes.size();
    worker.processingLoop.stop();
    scenario.runUntil(worker.processingLoop::isStopped);

    assertThat(processor.batchSizes.size() - before)
        .as("running when it was stopped")
        .isLessThan(2);
    assertThat(scenario.kafka.lag()).isPositive();
  }

  @Test
  void aStopWaitsForABatchUntilTheTimeout() {
    var scenario = Scenario.of(CopyProcessor.everything(), "a");
    var worker = scenario.start("pod");
    worker.batchesHang = true;
    scenario.runFor(Duration.ofSeconds(5));

    long stopped = scenario.kafka.now();
    worker.processingLoop.stop();
    scenario.runUntil(worker.processingLoop::isStopped);
    var took = Duration.ofNanos(scenario.kafka.now() - stopped);

    assertThat(took).isBetween(Scenario.SHUTDOWN, Scenario.SHUTDOWN.plusSeconds(5));
    assertThat(scenario.outputs()).isEmpty();
    assertThat(scenario.kafka.committed(Scenario.partition(0))).isZero();
  }
}
