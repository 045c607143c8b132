package io.hamstring.worker.rollout;

import static org.assertj.core.api.Assertions.assertThat;

import io.hamstring.contract.report.ProblemCode;
import io.hamstring.contract.report.RolloutState;
import io.hamstring.contract.report.WorkerProblem;
import io.hamstring.contract.report.WorkerReport.Counters;
import io.hamstring.contract.report.WorkerReport.PartitionReport;
import io.hamstring.contract.report.WorkerReport.PartitionWait;
import io.hamstring.contract.report.WorkerRole;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** The canary trial of a worker that waits for a lookup table. */
class TableWaitTrialTest {

  private final VersionProof proof = new VersionProof(Duration.ZERO);
  private long second;
  private long committed;

  private void run(int seconds, boolean commits, boolean waits) {
    var criteria = TrialCriteria.of("new", RolloutState.accepting("old"), Optional.empty());
    for (int i = 0; i < seconds; i++) {
      committed += commits ? 1 : 0;
      var wait =
          waits ? PartitionWait.of(ProblemCode.TABLE_UNAVAILABLE, -1, "", Instant.EPOCH) : null;
      var partition =
          new PartitionReport(
              "in",
              0,
              1,
              Instant.EPOCH,
              committed + 1,
              committed,
              1,
              0,
              false,
              Instant.EPOCH,
              wait);
      var counters = new Counters(committed, committed, 0, 0, 0, 0, 0, 0, 0, 0, 0, Map.of());
      var problem = new WorkerProblem(WorkerProblem.Kind.LOOKUP_TABLE, "", Instant.EPOCH);
      var report =
          TrialReports.of(++second, WorkerRole.ACTIVE, null, counters, partition)
              .with(true, waits ? List.of(problem) : List.of());
      assertThat(
              proof.update(
                  report, criteria, new KnownBadRecords("dead"), Duration.ofSeconds(second)))
          .isEmpty();
    }
  }

  @Test
  void aWaitNeitherFailsTheTrialNorCountsForIt() {
    run(1, true, false);
    run(3_600, false, true);
    run(1, true, false);
    assertThat(proof.isProven()).isFalse();
    run(600, true, false);
    assertThat(proof.isProven()).isTrue();
  }

  @Test
  void aTableThatOnlySlowsTheStageDoesNotStopItsTrial() {
    run(600, true, true);
    assertThat(proof.isProven()).isTrue();
  }
}
