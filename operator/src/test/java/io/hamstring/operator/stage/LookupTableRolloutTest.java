package io.hamstring.operator.stage;

import static io.hamstring.operator.telemetry.StageObservations.T0;
import static org.assertj.core.api.Assertions.assertThat;

import io.hamstring.contract.report.ProblemCode;
import io.hamstring.contract.report.RolloutState.Baseline;
import io.hamstring.contract.report.TrialPolicy;
import io.hamstring.operator.desired.StagePhase;
import io.hamstring.operator.desired.Strategy;
import io.hamstring.operator.spec.PipelineAnnotations;
import io.hamstring.operator.spec.Wiring;
import io.hamstring.operator.telemetry.LiveStage;
import io.hamstring.operator.telemetry.StageObservations.Report;
import io.hamstring.operator.telemetry.StagePod;
import io.hamstring.operator.telemetry.TableWorkers;
import io.hamstring.operator.telemetry.WorkerObservation;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** Plans the rollout from v1 to v2 while a worker waits for a lookup table. */
class LookupTableRolloutTest {

  private static final String DETAIL = "lookup table merchants has a problem; fix it";
  private static final int DAY = 86_400;

  private static final Wiring WIRING =
      new Wiring(Set.of("kafka"), "group", Set.of("in"), Set.of("out"));

  private final StagePod old = pod("v1", TableWorkers.working(Report.of("old", 1).owning(0)));

  private RolloutHistory history =
      RolloutHistory.proven("v1")
          .in(VersionState.ON_TRIAL, RolloutHistory.Trial.of("v2", Baseline.NONE));

  @ParameterizedTest
  @CsvSource({
    "TABLE_MISSING, 30",
    "TABLE_FORBIDDEN, 30",
    "TABLE_EMPTY, 30",
    "TABLE_INCOMPLETE, 30",
    "TABLE_TOO_LARGE, 0"
  })
  void anUnusableTableFailsTheRolloutUntilTheCanaryIsReady(ProblemCode cause, int seconds) {
    if (seconds > 0) {
      assertThat(plan(seconds - 1, old, canary(cause)).phase()).isEqualTo(StagePhase.ROLLING_OUT);
    }

    var failed = plan(seconds, old, canary(cause));

    assertThat(failed.phase()).isEqualTo(StagePhase.ROLLOUT_FAILED);
    assertThat(failed.message()).contains("pod new", DETAIL, "the old workers continue");

    var ready = pod("v2", TableWorkers.working(Report.of("new", 1).owning(1).onTrial()));
    assertThat(plan(seconds + 60, old, ready).phase()).isEqualTo(StagePhase.ROLLING_OUT);
  }

  @ParameterizedTest
  @EnumSource(
      names = {"TABLE_LOADING", "TABLE_UNAVAILABLE", "TABLE_OPEN_TRANSACTION", "TABLE_FEEDER"})
  void otherWaitsAreReportedAndNeverFailTheRollout(ProblemCode cause) {
    plan(0, old, canary(cause));

    var plan = plan(DAY, old, canary(cause));

    assertThat(plan.phase()).isEqualTo(StagePhase.ROLLING_OUT);
    assertThat(plan.message()).contains("the rollout is waiting", DETAIL);
  }

  @Test
  void aProvenVersionIsNotBrokenWhileItLoads() {
    var restarted = Report.of("old", 2).outsideTheGroup();
    var loading = pod("v1", TableWorkers.waiting(restarted, ProblemCode.TABLE_LOADING, DETAIL));

    assertThat(plan(0, loading, canary(ProblemCode.TABLE_LOADING)).history().trial().brokenSince())
        .isNull();
  }

  @Test
  void aCanaryThatHoldsItsInputMayStillCommit() {
    var cause = ProblemCode.TABLE_OPEN_TRANSACTION;
    var held = TableWorkers.waiting(Report.of("new", 1).blocked(0, cause, DETAIL), cause, DETAIL);
    var unready = new StagePod("new", "v2", Optional.empty(), Optional.empty(), pollOf(held));

    assertThat(unready.mayCommit()).isTrue();
  }

  private static StagePod canary(ProblemCode cause) {
    var report = Report.of("new", 1).outsideTheGroup().idle().onTrial();
    return pod("v2", TableWorkers.waiting(report, cause, DETAIL));
  }

  private static StagePod pod(String version, WorkerObservation worker) {
    var readySince = Optional.of(T0).filter(any -> worker.ready());
    return new StagePod(worker.pod(), version, readySince, Optional.empty(), pollOf(worker));
  }

  private static Optional<StagePod.Poll> pollOf(WorkerObservation worker) {
    return Optional.of(
        new StagePod.Poll(worker.ready(), Optional.of(worker.report()), Optional.empty(), true));
  }

  private StagePlan plan(int second, StagePod... pods) {
    var request =
        new StageRequest(
            "payments",
            "enrich",
            "v2",
            WIRING,
            OptionalInt.of(1),
            0,
            false,
            false,
            Optional.empty(),
            false,
            Optional.empty(),
            TrialPolicy.DEFAULT_DURATION,
            PipelineAnnotations.of(Map.of()),
            StageRequest.Source.SAME_SPEC);
    var deployment =
        new LiveStage.Deployment(
            "v2",
            Optional.of(WIRING),
            "the setting stage.lookup_tables",
            1,
            OptionalInt.empty(),
            Strategy.START_FIRST,
            false,
            false,
            false,
            Optional.empty());
    var fallback =
        new LiveStage.Fallback(WIRING, Optional.empty(), false, Optional.empty(), true, false);
    var live =
        new LiveStage(
            "shop",
            Optional.of(deployment),
            List.of(pods),
            Optional.empty(),
            Optional.of(fallback),
            Optional.of(new LiveStage.Kafka(true, 4, 0)));
    var plan =
        StagePlanner.plan(
            request, live, Optional.of(history), true, StageLimits.DEFAULT, T0.plusSeconds(second));
    history = plan.history();
    return plan;
  }
}
