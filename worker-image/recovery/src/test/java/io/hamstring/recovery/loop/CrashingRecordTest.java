package io.hamstring.recovery.loop;

import static org.assertj.core.api.Assertions.assertThat;

import io.hamstring.contract.report.ProblemCode;
import io.hamstring.contract.report.WorkerReport.WaitReason;
import io.hamstring.contract.settings.WorkerSettings.OffsetReset;
import io.hamstring.contract.settings.WorkerSettings.OnPoison;
import io.hamstring.recovery.simulation.RebalanceProtocol;
import io.hamstring.stage.InputRecord;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests records that end the process, and kills for which no record is to blame. */
class CrashingRecordTest {

  @Tag("slow")
  @ParameterizedTest
  @CsvSource({"1, 0, 1", "1, 200, 1", "3, 200, 1", "1, 777, 3", "2, 4999, 3"})
  void aRecordCausesAtMostThreeCrashesBesidesItsAttempts(
      int maxAttempts, int offset, int partitions) {
    for (var protocol : RebalanceProtocol.values()) {
      var scenario =
          new Scenario(protocol, crashingAt(Set.of("in-0-" + offset)), OffsetReset.EARLIEST);
      scenario.onPoison = attempts(maxAttempts);
      scenario.kafka.create(Scenario.IN, partitions, 1_000);
      IntStream.range(0, partitions).forEach(number -> scenario.writeNumbers(number, 5_000));

      assertThat(crashesUntilBlockedWithLag(scenario, 5_000 - offset, Set.of("in-0-" + offset)))
          .isBetween(maxAttempts, maxAttempts + 3);
      assertThat(scenario.outputs()).hasSize(5_000 * (partitions - 1) + offset);
    }
  }

  @Tag("slow")
  @Test
  void aCrashIsNeverBlamedOnARecordOfAnotherPartition() {
    for (int offset = 0; offset < 200; offset += 7) {
      var poison = Set.of("in-0-20", "in-1-" + offset);
      var scenario = Scenario.of(crashingAt(poison));
      scenario.onPoison = attempts(1);
      scenario.kafka.create(Scenario.IN, 3, 1_000);
      IntStream.range(0, 3).forEach(number -> scenario.writeNumbers(number, 200));

      assertThat(crashesUntilBlockedWithLag(scenario, 180 + 200 - offset, poison))
          .isLessThanOrEqualTo(8);
    }
  }

  @Test
  void killsOfAnIdleWorkerCostNoRecord() {
    var scenario = Scenario.of(CopyProcessor.everything(), new String[0]);
    scenario.onPoison = attempts(1);
    var worker = scenario.start("pod");
    for (int kills = 0; kills < 6; kills++) {
      scenario.runFor(Duration.ofSeconds(5));
      worker = scenario.killAndRestart(worker);
      scenario.write(0, "good");
    }

    scenario.runUntilNoLag();

    assertThat(scenario.outputs()).hasSize(6);
  }

  @Test
  void killsWhileTheOutputCannotBeWrittenCostNoRecord() {
    var scenario = Scenario.of(CopyProcessor.everything(), "good");
    scenario.kafka.writeQuota(1);
    scenario.write(0, "too long for the quota");
    var worker = scenario.start("pod");
    for (int kills = 0; kills < 8; kills++) {
      var running = worker;
      scenario.runUntil(() -> running.processingLoop.report().counters().aborts() > 0);
      worker = scenario.killAndRestart(worker);
    }
    scenario.kafka.writeQuota(0);

    scenario.runUntilNoLag();

    assertThat(scenario.outputs()).containsExactly("good", "too long for the quota");
  }

  @Test
  void oneKillDoesNotSlowTheCatchUp() {
    var scenario = Scenario.of(CopyProcessor.onLoopThread(), new String[0]);
    scenario.kafka.maxFetchRecords(1_000);
    scenario.writeNumbers(0, 50_000);
    var first = scenario.start("pod");
    scenario.runUntil(() -> scenario.kafka.lag() < 45_000);

    var second = scenario.killAndRestart(first);
    scenario.runUntilNoLag();

    var counters = second.processingLoop.report().counters();
    assertThat(counters.recordsIn() / counters.commits())
        .as("records per commit")
        .isGreaterThan(300);
  }

  /** A crash before that commit would count against no record, and so repeat for ever. */
  @Test
  void aSuspectedRecordWaitsUntilItsAttemptIsCommitted() {
    var failing =
        new AtomicReference<Predicate<InputRecord>>(
            record -> {
              throw new SimulatedWorker.ProcessCrash();
            });
    var scenario =
        Scenario.of(CopyProcessor.except(record -> failing.get().test(record)), new String[0]);
    scenario.writeNumbers(0, 20);
    scenario.start("pod");
    for (int crashes = 0; crashes < 3; crashes++) {
      var worker = scenario.workers.get(crashes);
      scenario.runUntil(() -> worker.dead);
      scenario.killAndRestart(worker);
    }
    var committed = new ArrayList<String>();
    failing.set(
        record -> {
          committed.add(scenario.kafka.offset(record.partition()).orElseThrow().metadata());
          return false;
        });

    scenario.runUntilNoLag();

    assertThat(committed).hasSize(20).allMatch(metadata -> metadata.contains("attempting=1"));
  }

  @Test
  void theAttemptsOfADeletedRecordDoNotPassToTheNext() {
    var scenario = Scenario.of(crashingAt(Set.of("in-0-0")), "crash", "good");
    scenario.onPoison = attempts(1);
    scenario.start("pod");
    for (int crashes = 0; crashes < 4; crashes++) {
      var worker = scenario.workers.get(crashes);
      scenario.runUntil(() -> worker.dead);
      scenario.killAndRestart(worker);
    }

    scenario.kafka.deleteRecordsBefore(Scenario.partition(0), 1);
    scenario.runUntilNoLag();

    assertThat(scenario.outputs()).containsExactly("good");
  }

  @Test
  void aNewVersionTriesTheRecordThatBlockedTheOldOne() {
    var crashing = new HashSet<>(Set.of("in-0-0"));
    var scenario = Scenario.of(crashingAt(crashing), "crash", "good");
    scenario.onPoison = OnPoison.DEFAULT;
    var blocked = crashUntilBlocked(scenario, List.of("first"));
    crashing.clear();

    var same = scenario.killAndRestart(blocked);
    scenario.runFor(Duration.ofMinutes(1));
    assertThat(scenario.outputs()).isEmpty();
    scenario.killAndRestart(same).version = "mended";
    scenario.runFor(Duration.ofSeconds(10));

    assertThat(scenario.outputs()).containsExactly("crash", "good");
  }

  @Test
  void versionsThatTakeTurnsDoNotCrashForEver() {
    var scenario = Scenario.of(crashingAt(Set.of("in-0-0")), "crash");
    scenario.onPoison = OnPoison.DEFAULT;

    crashUntilBlocked(scenario, List.of("small", "large"));

    assertThat(scenario.workers).hasSizeLessThan(10);
  }

  private static SimulatedWorker crashUntilBlocked(Scenario scenario, List<String> versions) {
    var worker = scenario.start("pod");
    for (int crashes = 0; crashes < 20; crashes++) {
      worker.version = versions.get(crashes % versions.size());
      scenario.runFor(Duration.ofSeconds(10));
      if (!worker.dead) {
        break;
      }
      worker = scenario.killAndRestart(worker);
    }
    assertThat(worker.processingLoop.report().partitions())
        .singleElement()
        .matches(partition -> partition.waitsFor(WaitReason.POISON_RECORD));
    return worker;
  }

  private static Set<String> blockingRecords(SimulatedWorker worker) {
    return worker.processingLoop.report().partitions().stream()
        .filter(one -> one.waiting() != null && one.waiting().cause() == ProblemCode.WORKER_CRASHES)
        .map(one -> one.topic() + "-" + one.partition() + "-" + one.waiting().offset())
        .collect(Collectors.toSet());
  }

  private static OnPoison attempts(int count) {
    return new OnPoison(count, Scenario.DEAD, OnPoison.Then.STOP);
  }

  private static CopyProcessor crashingAt(Set<String> ids) {
    return CopyProcessor.except(
        record -> {
          if (ids.contains(record.id())) {
            throw new SimulatedWorker.ProcessCrash();
          }
          return false;
        });
  }

  private static int crashesUntilBlockedWithLag(Scenario scenario, long lag, Set<String> ids) {
    scenario.start("pod");
    for (int crashes = 0; ; crashes++) {
      var worker = scenario.workers.get(crashes);
      scenario.runUntil(
          () ->
              worker.dead || (scenario.kafka.lag() == lag && blockingRecords(worker).equals(ids)));
      if (!worker.dead) {
        assertThat(scenario.texts(Scenario.DEAD)).isEmpty();
        return crashes;
      }
      scenario.killAndRestart(worker);
    }
  }
}
