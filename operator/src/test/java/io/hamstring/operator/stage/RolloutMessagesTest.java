package io.hamstring.operator.stage;

import static io.hamstring.operator.telemetry.StageObservations.T0;
import static org.assertj.core.api.Assertions.assertThat;

import io.hamstring.contract.report.ProblemCode;
import io.hamstring.contract.report.RolloutState.Baseline;
import io.hamstring.contract.report.Tolerance;
import io.hamstring.contract.report.TrialPolicy;
import io.hamstring.contract.report.TrialReport;
import io.hamstring.contract.report.WorkerProblem;
import io.hamstring.contract.report.WorkerReport.WaitReason;
import io.hamstring.operator.desired.Strategy;
import io.hamstring.operator.spec.PipelineAnnotations;
import io.hamstring.operator.spec.Wiring;
import io.hamstring.operator.telemetry.LiveStage;
import io.hamstring.operator.telemetry.StageObservations.Report;
import io.hamstring.operator.telemetry.StagePod;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Explains why a stage with state waits at the fifth record of a new version. */
class RolloutMessagesTest {

  private static final Wiring WIRING =
      new Wiring(Set.of("kafka"), "group", Set.of("in"), Set.of("out"));

  @Test
  void earlyBadRecordIsComparedWithTheFormerShareAndComesWithTheCommand() {
    assertThat(messageWithRate(100))
        .containsSubsequence(
            "fails at offset 5 of in-0",
            "the records remain unprocessed",
            "failed on 1 of 5 records, and the previous version on roughly 1 of 100",
            "; if the record is bad, run kubectl -n shop annotate --overwrite hpl orders hamstring.io/trust-version=v2 ",
            "produces no output",
            "do not revert")
        .containsOnlyOnce(";");
  }

  @Test
  void trustIsNotRecommendedIfTheStageHasHadNoBadRecords() {
    assertThat(messageWithRate(0)).contains("; fix the change").doesNotContain("kubectl");
  }

  @ParameterizedTest
  @CsvSource({
    "in-0@2, EXPLICIT_REJECTION, true",
    "in-0@2, TRIAL_FAILED,       false",
    ",       EXPLICIT_REJECTION, false"
  })
  void trustIsOfferedIfAVersionRejectsARecordAfterAnUndecidedOne(
      String undecided, ProblemCode failure, boolean isOffered) {
    var records = new TreeSet<>(Stream.ofNullable(undecided).toList());
    var baseline = new Baseline(new TreeSet<>(), records, new Tolerance.None(), Duration.ZERO);

    var message = message(0, baseline, failure);

    assertThat(message.contains("hpl orders hamstring.io/trust-version=v2"))
        .as(message)
        .isEqualTo(isOffered);
  }

  private static String messageWithRate(long recordsPerFailure) {
    return message(recordsPerFailure, Baseline.NONE, ProblemCode.TRIAL_FAILED);
  }

  private static String message(long recordsPerFailure, Baseline baseline, ProblemCode failure) {
    var request =
        new StageRequest(
            "orders",
            "totals",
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
    var history =
        RolloutHistory.proven("v1")
            .withFailureRateAndOutputs(Tolerance.ofRecordsPerFailure(recordsPerFailure), null)
            .in(VersionState.ON_TRIAL, RolloutHistory.Trial.of("v2", baseline));
    return StagePlanner.plan(
            request, live(failure), Optional.of(history), true, StageLimits.DEFAULT, T0)
        .message();
  }

  private static LiveStage live(ProblemCode failure) {
    var deployment =
        new LiveStage.Deployment(
            "v2",
            Optional.of(WIRING),
            "the setting stage.concurrency",
            1,
            OptionalInt.empty(),
            Strategy.START_FIRST,
            false,
            false,
            false,
            Optional.empty());
    return new LiveStage(
        "shop",
        Optional.of(deployment),
        List.of(blockedWorker(failure)),
        Optional.empty(),
        Optional.of(
            new LiveStage.Fallback(WIRING, Optional.empty(), false, Optional.empty(), true, false)),
        Optional.of(new LiveStage.Kafka(true, 4, 0)));
  }

  private static StagePod blockedWorker(ProblemCode failure) {
    var report =
        Report.of("new", 1)
            .recordsIn(4)
            .state(null, null)
            .waiting(0, WaitReason.POISON_RECORD)
            .report();
    var problem =
        new WorkerProblem(
            WorkerProblem.Kind.TRIAL_FAILED, failure, "fails at offset 5 of in-0: no amount", T0);
    var diagnostics =
        report.diagnostics().withTrial(new TrialReport(false, true, List.of()), List.of(problem));
    var poll =
        new StagePod.Poll(
            false, Optional.of(report.with(false, diagnostics)), Optional.empty(), true);
    return new StagePod("new", "v2", Optional.empty(), Optional.empty(), Optional.of(poll));
  }
}
