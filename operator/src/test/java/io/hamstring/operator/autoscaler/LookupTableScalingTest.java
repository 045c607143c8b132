package io.hamstring.operator.autoscaler;

import static io.hamstring.operator.telemetry.StageObservations.T0;
import static org.assertj.core.api.Assertions.assertThat;

import io.hamstring.contract.report.ProblemCode;
import io.hamstring.operator.desired.StagePhase;
import io.hamstring.operator.spec.Pipeline;
import io.hamstring.operator.spec.TestSpecs;
import io.hamstring.operator.telemetry.PipelineKey;
import io.hamstring.operator.telemetry.StageObservations;
import io.hamstring.operator.telemetry.StageObservations.Report;
import io.hamstring.operator.telemetry.StageWorkerStatus;
import io.hamstring.operator.telemetry.TableWorkers;
import io.hamstring.operator.telemetry.TelemetryConfig;
import io.hamstring.operator.telemetry.TelemetryStore;
import io.hamstring.operator.telemetry.TimeScale;
import io.hamstring.operator.telemetry.WorkerObservation;
import java.time.Duration;
import java.util.List;
import java.util.function.IntPredicate;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Autoscales a stateless stage with a lookup table and six partitions. */
class LookupTableScalingTest {

  private static final int PARTITIONS = 6;
  private static final int POLL_SECONDS = 10;
  private static final int HOUR = 3_600;

  /** The records per second of a worker that never waits. */
  private static final int WORKER_RATE = 60;

  private static final Pipeline PIPELINE =
      TestSpecs.resolve(
              """
              kafka: {bootstrapServers: 'kafka:9092'}
              stages:
                - {name: work, type: custom, processor: {className: a.B}, inputs: {topics: [in]},
                   lookupTables: [{name: merchants}], autoscaling: {maxReplicas: 6}}
              """)
          .pipeline()
          .orElseThrow();

  private final TelemetryStore store = new TelemetryStore();
  private final ScalingPlanner planner =
      new ScalingPlanner(store, new TelemetryConfig(Duration.ofSeconds(5), TimeScale.REAL_TIME));
  private ScalingPlan plan = ScalingPlan.NONE;
  private int second;
  private int workers = 1;
  private int arrivalRate;
  private long logEnd;
  private long committed;
  private IntPredicate isWaitingAt = time -> false;
  private boolean keepsPartitions = true;

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void noWorkerIsAddedUntilTheWaitIsOver(boolean hasPartitions) {
    measureTheRate();
    keepsPartitions = hasPartitions;
    isWaitingAt = time -> true;
    arrivalRate = 3 * WORKER_RATE;

    var decision = run(HOUR);

    assertThat(decision.replicas()).isEqualTo(1);
    assertThat(decision.reason().id()).isEqualTo("WaitingForLookupTable");

    isWaitingAt = time -> false;
    assertThat(run(120).replicas()).isGreaterThan(1);
  }

  @Test
  void waitsThatEveryOtherPollMissesAddNoWorkerEither() {
    measureTheRate();
    isWaitingAt = time -> time / POLL_SECONDS % 2 == 0;
    arrivalRate = WORKER_RATE;

    assertThat(run(HOUR).replicas()).isEqualTo(1);
  }

  @Test
  void anIdleStageWithATableScalesDown() {
    workers = 6;

    assertThat(run(HOUR).replicas()).isEqualTo(1);
  }

  @Test
  void aWaitDoesNotKeepSurplusWorkers() {
    workers = 6;
    isWaitingAt = time -> true;

    assertThat(run(HOUR).replicas()).isEqualTo(1);
  }

  @Test
  void aWaitDoesNotPreventWorkersThatTheStateRequires() {
    var before = ScalingDecision.of(1, T0);
    var byState = before.scaledTo(2, ScalingDecision.ScalingReason.STATE_GREW, "full", T0);

    assertThat(LookupTableHold.apply(before, byState, T0).replicas()).isEqualTo(2);
  }

  /** A backlog that one worker drains in time. */
  private void measureTheRate() {
    logEnd = 500;
    var decision = run(80);
    assertThat(decision.workerRate()).isNotNull();
    assertThat(decision.replicas()).isEqualTo(1);
  }

  private ScalingDecision run(int seconds) {
    for (int end = second + seconds; second < end; second += POLL_SECONDS) {
      var now = T0.plusSeconds(second);
      boolean isWaiting = isWaitingAt.test(second);
      logEnd += arrivalRate * POLL_SECONDS / PARTITIONS;
      if (!isWaiting) {
        committed = Math.min(logEnd, committed + workers * WORKER_RATE * POLL_SECONDS / PARTITIONS);
      }
      var seen = StageObservations.at(second);
      for (int partition = 0; partition < PARTITIONS; partition++) {
        seen.partition(partition, committed, logEnd);
      }
      int members = isWaiting && !keepsPartitions ? 0 : workers;
      for (int index = 0; index < workers; index++) {
        seen.worker(worker(index, isWaiting).at(now));
        if (index < members) {
          seen.member("w-" + index);
        }
      }
      store.record(PipelineKey.of(PIPELINE).stage("work"), Duration.ofMinutes(10), seen.build());
      var status = new StageWorkerStatus("work", workers, members, 0, StagePhase.RUNNING, T0, "");
      plan =
          new ScalingPlan(
              planner.nextDecisions(PIPELINE, plan, List.of(status), any -> WorkerNeed.NONE, now));
      workers = plan.scaling().get("work").replicas();
    }
    return plan.scaling().get("work");
  }

  private WorkerObservation worker(int index, boolean isWaiting) {
    var report = Report.of("w-" + index, 1);
    var cause = keepsPartitions ? ProblemCode.TABLE_OPEN_TRANSACTION : ProblemCode.TABLE_MISSING;
    for (int partition = index; partition < PARTITIONS; partition += workers) {
      if (!isWaiting) {
        report.owning(partition);
      } else if (keepsPartitions) {
        report.blocked(partition, cause, "detail");
      }
    }
    return isWaiting ? TableWorkers.waiting(report, cause, "detail") : TableWorkers.working(report);
  }
}
