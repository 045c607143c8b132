package io.hamstring.recovery.loop;

import static org.assertj.core.api.Assertions.assertThat;

import io.hamstring.contract.FailureKind;
import io.hamstring.contract.report.WorkerProblem;
import io.hamstring.contract.settings.WorkerSettings.OffsetReset;
import io.hamstring.recovery.simulation.RebalanceProtocol;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Tests missing brokers and topics, and client IDs that are used twice. */
class OutagesTest {

  @Test
  void anIdleWorkerDetectsAnOutage() {
    var scenario = Scenario.of(CopyProcessor.everything(), "a");
    var worker = scenario.start("pod");
    scenario.runUntilNoLag();
    scenario.runFor(Duration.ofSeconds(30));
    var whileAllIsWell = Scenario.causes(worker);

    worker.client.cutOff(true);
    scenario.runFor(Duration.ofSeconds(30));
    var recovering = worker.processingLoop.recoveryState().unfinished().orElseThrow();
    var live = worker.processingLoop.isLive();
    scenario.write(0, "b");
    worker.client.cutOff(false);
    scenario.runUntilNoLag();

    assertThat(whileAllIsWell).isEmpty();
    assertThat(recovering.cause()).isEqualTo(FailureKind.TRANSPORT_LOST);
    assertThat(live).isTrue();
    assertThat(scenario.outputs()).containsExactly("a", "b");
  }

  @Test
  void anIdleWorkerReportsMissingAnswersLongBeforeItRecovers() {
    var scenario = Scenario.of(CopyProcessor.everything(), "a");
    var worker = scenario.start("pod");
    scenario.runUntilNoLag();

    worker.client.cutOff(true);
    scenario.runFor(Duration.ofSeconds(5));
    var early = worker.processingLoop.report();
    scenario.runFor(Duration.ofSeconds(3));
    var later = worker.processingLoop.report();
    worker.client.cutOff(false);
    scenario.runFor(Duration.ofSeconds(2));

    assertThat(early.diagnostics().problems()).isEmpty();
    assertThat(later.diagnostics().problem(WorkerProblem.Kind.NO_BROKER_ANSWERS)).isPresent();
    assertThat(later.recovery()).isNull();
    assertThat(worker.processingLoop.report().diagnostics().problems()).isEmpty();
  }

  @Test
  void aClockThatIsSetBackChangesNoDuration() {
    var scenario = Scenario.of(CopyProcessor.everything(), "a");
    var worker = scenario.start("pod");
    scenario.runUntilNoLag();

    worker.client.cutOff(true);
    scenario.runFor(Duration.ofSeconds(30));
    worker.clockChange = Duration.ofHours(-1);
    worker.client.cutOff(false);
    scenario.write(0, "b");
    scenario.runUntilNoLag();

    assertThat(worker.endedRecoveries)
        .singleElement()
        .satisfies(
            ended ->
                assertThat(ended.took()).isBetween(Duration.ofSeconds(5), Duration.ofMinutes(1)));
  }

  @Test
  void aWorkerWaitsForTheBrokersAtTheStart() {
    var scenario = Scenario.of(CopyProcessor.everything(), "a");
    var worker = scenario.start("pod");
    worker.client.cutOff(true);
    scenario.runFor(Duration.ofMinutes(15));

    var live = worker.processingLoop.isLive();
    worker.client.cutOff(false);
    long back = scenario.kafka.now();
    scenario.runUntilNoLag();

    assertThat(live).isTrue();
    assertThat(Duration.ofNanos(scenario.kafka.now() - back)).isLessThan(Duration.ofSeconds(30));
  }

  @Test
  void aWorkerCanStopDuringAnOutage() {
    var scenario = Scenario.of(CopyProcessor.everything(), "a");
    var worker = scenario.start("pod");
    scenario.runUntilNoLag();
    worker.client.cutOff(true);
    scenario.write(0, "b");

    long stopped = scenario.kafka.now();
    worker.processingLoop.stop();
    scenario.runUntil(worker.processingLoop::isStopped);

    assertThat(Duration.ofNanos(scenario.kafka.now() - stopped)).isLessThan(Duration.ofSeconds(30));
  }

  @Test
  void aWorkerWaitsForAMissingInputTopic() {
    var scenario = Scenario.of(CopyProcessor.everything());
    var worker = scenario.start("pod");
    scenario.runFor(Duration.ofMinutes(2));
    var recovering = worker.processingLoop.recoveryState().unfinished().orElseThrow();

    scenario.kafka.create(Scenario.IN, 1, 1_000_000);
    scenario.write(0, "a");
    scenario.runUntilNoLag();

    assertThat(recovering.cause()).isEqualTo(FailureKind.TOPIC_MISSING);
    assertThat(recovering.detail()).contains(Scenario.IN);
    assertThat(recovering.attempt()).as("the delay doubles from one second").isBetween(6, 8);
    scenario.runUntil(() -> scenario.outputs().contains("a"));
  }

  @Test
  void noOffsetIsCommittedWithoutTheOutputTopic() {
    var scenario = Scenario.of(CopyProcessor.everything(), "a");
    scenario.kafka.delete(Scenario.OUT);
    var worker = scenario.start("pod");
    scenario.runUntil(
        () ->
            worker
                .processingLoop
                .recoveryState()
                .unfinished()
                .filter(ongoingRecovery -> ongoingRecovery.cause() == FailureKind.TOPIC_MISSING)
                .isPresent());
    var committed = scenario.kafka.committed(Scenario.partition(0));

    scenario.kafka.create(Scenario.OUT, 1, 2_000);
    scenario.runUntilNoLag();

    assertThat(committed).isZero();
    assertThat(scenario.outputs()).containsExactly("a");
  }

  @Test
  void aFencedProducerIsReplacedWithoutLoss() {
    var scenario =
        Scenario.of(CopyProcessor.everything(), "0", "1", "2", "3", "4", "5", "6", "7", "8", "9");
    var worker = scenario.start("pod");
    scenario.runUntil(() -> worker.processingLoop.recoveryState().openClients().consumer());
    scenario.kafka.fenceProducer(worker.incarnation.transactionalId());

    scenario.runUntil(() -> Scenario.causes(worker).contains(FailureKind.PRODUCER_LOST));
    scenario.runUntilNoLag();

    assertThat(Scenario.causes(worker)).containsExactly(FailureKind.PRODUCER_LOST);
    assertThat(scenario.outputs()).hasSize(10).doesNotHaveDuplicates();
  }

  @ParameterizedTest
  @EnumSource
  void twoWorkersWithTheSameIdDoNotFenceEachOtherForever(RebalanceProtocol rebalanceProtocol) {
    var scenario =
        new Scenario(rebalanceProtocol, CopyProcessor.everything(), OffsetReset.EARLIEST);
    scenario.kafka.create(Scenario.IN, 2, 1_000_000);
    var workers = List.of(scenario.start("pod"), scenario.start("pod"));
    int minutes = 20;
    for (int i = 0; i < minutes * 6; i++) {
      scenario.write(i % 2, "v" + i);
      scenario.runFor(Duration.ofSeconds(10));
    }

    scenario.runUntilNoLag();

    assertThat(scenario.outputs()).hasSize(minutes * 6).doesNotHaveDuplicates();
    assertThat(recoveries(workers, FailureKind.INSTANCE_FENCED)).isPositive();
    long rebuilt =
        recoveries(workers, FailureKind.PRODUCER_LOST)
            + recoveries(workers, FailureKind.MEMBERSHIP_LOST)
            + recoveries(workers, FailureKind.INSTANCE_FENCED);
    assertThat(rebuilt).as("recoveries of both in %s minutes", minutes).isLessThan(minutes * 10L);
    assertThat(workers).allMatch(worker -> worker.processingLoop.isLive());
  }

  @ParameterizedTest
  @EnumSource
  void aWorkerThatIsFencedWhileFrozenDoesNotSuspectAnotherWithItsId(RebalanceProtocol protocol) {
    var scenario = new Scenario(protocol, CopyProcessor.everything(), OffsetReset.EARLIEST);
    scenario.kafka.create(Scenario.IN, 1, 1_000_000);
    var worker = scenario.start("pod");
    for (int freezes = 0; freezes < 5; freezes++) {
      scenario.runFor(Duration.ofSeconds(10));
      worker.paused = true;
      scenario.runFor(Duration.ofSeconds(25));
      scenario.kafka.fenceProducer(worker.client.incarnation().transactionalId());
      scenario.kafka.removeStaticMember(worker.client.incarnation().instanceId());
      worker.paused = false;
      scenario.write(0, "a");
      scenario.runUntilNoLag();
    }

    assertThat(scenario.outputs()).hasSize(5);
    assertThat(Scenario.causes(worker))
        .contains(FailureKind.PRODUCER_LOST)
        .doesNotContain(FailureKind.INSTANCE_FENCED);
  }

  private static long recoveries(List<SimulatedWorker> workers, FailureKind kind) {
    return workers.stream()
        .mapToLong(
            each -> each.processingLoop.report().counters().recoveries().getOrDefault(kind, 0L))
        .sum();
  }

  @ParameterizedTest
  @EnumSource
  void aWorkerThatWasFrozenReportsItsLostPartitions(RebalanceProtocol rebalanceProtocol) {
    var scenario =
        new Scenario(rebalanceProtocol, CopyProcessor.everything(), OffsetReset.EARLIEST);
    scenario.kafka.create(Scenario.IN, 2, 1_000_000);
    var frozen = scenario.start("frozen");
    scenario.start("other");
    scenario.runUntil(() -> frozen.processingLoop.report().partitions().size() == 1);

    frozen.paused = true;
    frozen.client.stopped(true);
    scenario.runFor(Duration.ofMinutes(1));
    frozen.paused = false;
    frozen.client.stopped(false);
    scenario.runUntil(() -> !frozen.endedRecoveries.isEmpty());

    assertThat(Scenario.causes(frozen)).containsExactly(FailureKind.MEMBERSHIP_LOST);
    assertThat(frozen.endedRecoveries.get(0).detail()).contains("lost its partitions: [in-");
  }

  @Test
  void aLostMembershipIsCountedIfATimeoutClosesTheConsumerFirst() {
    var scenario = Scenario.of(CopyProcessor.everything(), "a");
    var worker = scenario.start("pod");
    scenario.runUntilNoLag();
    worker.client.cutOff(true);
    scenario.write(0, "b");

    worker.paused = true;
    worker.client.stopped(true);
    scenario.runFor(Duration.ofMinutes(1));
    worker.paused = false;
    worker.client.stopped(false);
    scenario.runFor(Duration.ofMinutes(1));

    var report = worker.processingLoop.report();
    assertThat(report.recovery().cause()).isEqualTo(FailureKind.TRANSPORT_LOST);
    assertThat(report.counters().recoveries()).containsEntry(FailureKind.MEMBERSHIP_LOST, 1L);
    assertThat(report.recoveries())
        .singleElement()
        .satisfies(loss -> assertThat(loss.at()).isEqualTo(report.recovery().since()));
  }

  @Test
  void aLostMembershipStaysInTheReportIfAnOutageFollows() {
    var scenario = Scenario.of(CopyProcessor.everything(), "a");
    var worker = scenario.start("pod");
    scenario.runUntilNoLag();

    worker.paused = true;
    worker.client.stopped(true);
    scenario.runFor(Duration.ofMinutes(1));
    worker.paused = false;
    worker.client.stopped(false);
    scenario.runUntil(() -> worker.processingLoop.recoveryState().unfinished().isPresent());
    worker.client.cutOff(true);
    scenario.runFor(Duration.ofMinutes(2));

    var report = worker.processingLoop.report();
    assertThat(report.recovery().cause()).isEqualTo(FailureKind.TRANSPORT_LOST);
    assertThat(report.recoveries())
        .singleElement()
        .satisfies(loss -> assertThat(loss.cause()).isEqualTo(FailureKind.MEMBERSHIP_LOST))
        .satisfies(loss -> assertThat(loss.at()).isEqualTo(report.recovery().since()));
  }

  @ParameterizedTest
  @EnumSource
  void revokedPartitionsAreCommittedFirst(RebalanceProtocol rebalanceProtocol) {
    var scenario =
        new Scenario(rebalanceProtocol, CopyProcessor.everything(), OffsetReset.EARLIEST);
    scenario.kafka.create(Scenario.IN, 4, 1_000_000);
    var first = scenario.start("first");
    scenario.runUntil(() -> first.processingLoop.report().partitions().size() == 4);

    for (int round = 0; round < 10; round++) {
      var guest = scenario.start("guest-" + round);
      for (int i = 0; guest.processingLoop.report().partitions().isEmpty(); i++) {
        scenario.write(i % 4, round + "-" + i);
        scenario.runFor(Duration.ofMillis(10));
      }
      guest.processingLoop.stop();
      scenario.runUntil(guest.processingLoop::isStopped);
    }
    scenario.runUntilNoLag();

    var counters = first.processingLoop.report().counters();
    assertThat(counters.aborts()).isZero();
    assertThat(scenario.outputs()).doesNotHaveDuplicates();
  }

  @ParameterizedTest
  @EnumSource
  void aNewMemberDoesNotAbortRunningCommits(RebalanceProtocol rebalanceProtocol) {
    var scenario =
        new Scenario(rebalanceProtocol, CopyProcessor.everything(), OffsetReset.EARLIEST);
    scenario.kafka.create(Scenario.IN, 4, 1_000_000);
    var first = scenario.start("first");
    scenario.runUntil(() -> first.processingLoop.report().partitions().size() == 4);
    for (int number = 0; number < 4; number++) {
      scenario.write(number, "a" + number, "b" + number);
    }
    var second = scenario.start("second");

    scenario.runUntilNoLag();
    scenario.runUntil(() -> second.processingLoop.report().partitions().size() == 2);

    assertThat(scenario.outputs()).hasSize(8).doesNotHaveDuplicates();
    var report = second.processingLoop.report();
    assertThat(report.partitions())
        .allMatch(partition -> partition.assignedAt().isAfter(report.startedAt()));
    assertThat(first.processingLoop.report().rebalances().lost()).isZero();
  }
}
