package io.hamstring.worker.rollout;

import static org.assertj.core.api.Assertions.assertThat;

import io.hamstring.contract.report.RolloutState;
import io.hamstring.contract.report.RolloutState.Baseline;
import io.hamstring.contract.report.Tolerance;
import io.hamstring.contract.report.TrialPolicy;
import io.hamstring.contract.report.TrialPolicy.Flag;
import io.hamstring.contract.report.WorkerReport;
import io.hamstring.contract.report.WorkerReport.PartitionReport;
import io.hamstring.contract.report.WorkerReport.PartitionWait;
import io.hamstring.contract.report.WorkerReport.WaitReason;
import io.hamstring.contract.report.WorkerRole;
import io.hamstring.kafka.membership.PartitionHandover.Offsets;
import io.hamstring.stage.Partition;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

/** Runs trials of versions that fail on some records, with random throughput and terms. */
class RandomTrialTest {

  private static final Partition INPUT = new Partition("in", 0);

  @Test
  void versionDiscardsOnlyKnownBadRecordsAndPassesOnlyAfterACleanPeriod() {
    int passed = 0;
    for (int seed = 0; seed < 200; seed++) {
      var canary = new Canary(seed);
      canary.run();
      passed += canary.trial.isPassed() ? 1 : 0;
    }
    assertThat(passed).as("both outcomes are covered").isBetween(40, 160);
  }

  /** A canary with one partition. The proven version takes over while it is on standby. */
  private static final class Canary implements VersionTrial.Worker {

    private final VersionTrial trial = new VersionTrial("new", Duration.ZERO, "dead", this);
    private final String name;
    private final int recordsPerSecond;
    private final int failsOneIn;
    private final int duration;
    private final boolean filters;
    private final boolean startsBlocked;
    private final Tolerance tolerance;

    private WorkerRole role = WorkerRole.ACTIVE;
    private boolean hasFailed;
    private long offset;
    private long good;
    private long discarded;
    private int cleanSeconds;
    private int blockedSeconds;

    Canary(int seed) {
      var random = new Random(seed);
      name = "seed " + seed;
      recordsPerSecond = List.of(1, 7, 300).get(random.nextInt(3));
      failsOneIn = List.of(1, 2, 30, 200, 9000, Integer.MAX_VALUE).get(random.nextInt(6));
      duration = List.of(10, 45, 300).get(random.nextInt(3));
      filters = random.nextInt(4) == 0;
      startsBlocked = random.nextBoolean();
      var failsEarly = failsOneIn < Integer.MAX_VALUE && random.nextBoolean();
      offset = startsBlocked ? 0 : failsEarly ? failsOneIn : 1;
      tolerance = Tolerance.ofRecordsPerFailure(List.of(0, 100, 10_000).get(random.nextInt(3)));
    }

    void run() {
      var blocked = new TreeSet<>(startsBlocked ? List.of("in-0@0") : List.<String>of());
      var rollout =
          new RolloutState(
              "old",
              new Baseline(blocked, new TreeSet<>(), tolerance, Duration.ZERO),
              new TrialPolicy(Duration.ofSeconds(duration), "new", Set.of(Flag.JUDGED), Map.of()));
      for (int second = 0; second < 900 && !trial.isPassed(); second++) {
        var partitions = process().stream().toArray(PartitionReport[]::new);
        var counters =
            new WorkerReport.Counters(
                good + discarded, filters ? 0 : good, 0, 0, 0, 0, 0, 0, 0, discarded, 0, Map.of());
        trial.update(
            TrialReports.of(second, role, null, counters, partitions),
            rollout,
            Duration.ofSeconds(second));
        if (!mayTolerate()) {
          assertThat(blockedSeconds).as("%s: time until the handback", name).isLessThanOrEqualTo(7);
        }
      }
      if (!trial.isPassed()) {
        assertThat(failsOneIn)
            .as("%s: a healthy version passes", name)
            .isLessThan(Integer.MAX_VALUE);
      } else if (!mayTolerate()) {
        // The second in which the last record was discarded can count towards the period.
        assertThat(cleanSeconds + 1)
            .as("%s: time without failures", name)
            .isGreaterThanOrEqualTo(hasFailed ? 300 : Math.max(duration, filters ? 30 : 0));
      }
    }

    /** No failure is ever excused, so only the first attempt has a tolerance. */
    private boolean mayTolerate() {
      return !hasFailed && tolerance.allows(1, good);
    }

    private Optional<PartitionReport> process() {
      if (role == WorkerRole.STANDBY) {
        offset += recordsPerSecond;
        blockedSeconds = 0;
        return Optional.empty();
      }
      cleanSeconds++;
      for (int i = 0; i < recordsPerSecond; i++) {
        if (offset % failsOneIn != 0) {
          good++;
        } else if (trial.mayGiveUpRecord(INPUT, offset)) {
          assertThat(offset).as("%s: discarded offset", name).isLessThan(startsBlocked ? 100 : 0);
          discarded++;
          cleanSeconds = 0;
        } else {
          cleanSeconds = 0;
          blockedSeconds++;
          return Optional.of(
              report(new PartitionWait(WaitReason.POISON_RECORD, offset, "refund", Instant.EPOCH)));
        }
        offset++;
        blockedSeconds = 0;
      }
      return Optional.of(report(null));
    }

    private PartitionReport report(PartitionWait wait) {
      return new PartitionReport(
          "in", 0, 1, Instant.EPOCH, offset, offset, 0, 0, false, null, wait);
    }

    @Override
    public void assignRole(WorkerRole assigned) {
      role = assigned;
      hasFailed |= assigned == WorkerRole.STANDBY;
    }

    @Override
    public Optional<Map<Partition, Offsets>> activity() {
      return Optional.of(Map.of(INPUT, new Offsets(offset, offset, offset)));
    }

    @Override
    public void takeOver(Partition partition) {
      throw new AssertionError(name + ": the canary already owns " + partition);
    }
  }
}
