package io.hamstring.operator.stage;

import static io.hamstring.operator.telemetry.StageObservations.T0;
import static org.assertj.core.api.Assertions.assertThat;

import io.hamstring.contract.FailureKind;
import io.hamstring.contract.report.Diagnostics;
import io.hamstring.contract.report.ProblemCode;
import io.hamstring.contract.report.RolloutState.Baseline;
import io.hamstring.contract.report.Tolerance;
import io.hamstring.contract.report.TrialReport;
import io.hamstring.contract.report.WorkerProblem;
import io.hamstring.contract.report.WorkerReport;
import io.hamstring.contract.report.WorkerReport.WaitReason;
import io.hamstring.operator.telemetry.LiveStage;
import io.hamstring.operator.telemetry.StageObservations.Report;
import io.hamstring.operator.telemetry.StagePod;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Judges the reports of workers, mostly of releases that do not report a trial. */
class WorkerEvidenceTest {

  private static final Optional<String> LAG = Optional.of("in-0");

  @Test
  void rolloutHaltsForAWorkerThatHasNotCommittedItsRecords() {
    assertThat(of(fresh().owning(0).report(), LAG).haltReason())
        .hasValue(
            "the new worker new has committed no records although records are waiting in"
                + " in-0, and kubectl logs -n dns new shows why");
  }

  @Test
  void rolloutContinuesIfTheWorkerCommitsOrHasNothingToCommit() {
    assertThat(of(Report.of("new", 1).owning(0).report(), LAG).haltReason()).isEmpty();
    assertThat(of(fresh().owning(0).report(), Optional.empty()).haltReason()).isEmpty();
  }

  @Test
  void rolloutHaltsForAReadyWorkerOutsideTheGroup() {
    assertThat(of(fresh().outsideTheGroup().report(), LAG).haltReason().orElseThrow())
        .contains("is not in the group");
  }

  @Test
  void workerThatOnlyTheOperatorCannotReachHaltsNothing() {
    assertThat(of(new StagePod.Poll(true, Optional.empty(), LAG, false)).haltReason()).isEmpty();
    assertThat(of(new StagePod.Poll(false, Optional.empty(), LAG, false)).haltReason()).isEmpty();
  }

  @Test
  void workerThatRunsATrialIsNeitherHaltedNorProvenByItsCounters() {
    var report = Report.of("new", 1).outsideTheGroup().report();
    var trial = new TrialReport(false, false, List.of());
    var evidence = of(report.with(true, report.diagnostics().withTrial(trial, List.of())), LAG);

    assertThat(evidence.haltReason()).isEmpty();
    assertThat(evidence.hasProof(T0.plusSeconds(600))).isFalse();
  }

  @Test
  void earlierWorkerNeedsGoodRecordsAndThenAPeriodWithoutFailures() {
    var committed = of(Report.of("new", 1).owning(0).report(), LAG);
    assertThat(committed.hasProof(T0.plusSeconds(5))).isFalse();
    assertThat(committed.hasProof(T0.plusSeconds(60))).isTrue();

    for (var report :
        List.of(
            fresh(),
            Report.of("new", 1).deadLettered(1),
            Report.of("new", 1).waiting(0, WaitReason.POISON_RECORD))) {
      assertThat(of(report.report(), LAG).hasProof(T0.plusSeconds(600))).isFalse();
    }
  }

  @Test
  void baselineKeepsBlockedRecordsAndRoundsTheShareOfFailures() {
    var blocked =
        of(fresh().waiting(2, WaitReason.POISON_RECORD).report(), LAG).extend(Baseline.NONE, "v3");

    assertThat(blocked.blocked()).containsExactly("in-2@5");
    assertThat(blocked.tolerance()).isEqualTo(new Tolerance.Measured(316));
    assertThat(of(fresh().report(), LAG).extend(blocked, "v3")).isEqualTo(blocked);
  }

  @Test
  void baselineListsUndecidedRecordsApartFromBadOnes() {
    var report = fresh().blocked(2, ProblemCode.UNDECIDED, "HTTP 500").report();

    var baseline = of(report, LAG).extend(Baseline.NONE, "v3");

    assertThat(baseline.blocked()).isEmpty();
    assertThat(baseline.undecided()).containsExactly("in-2@5");
    assertThat(of(fresh().report(), LAG).extend(baseline, "v3")).isEqualTo(baseline);
  }

  @Test
  void recordThatBlocksAWorkerOnTrialIsNotKnownToBeBad() {
    var trial = Diagnostics.NONE.withTrial(new TrialReport(false, true, List.of()), List.of());
    var report = fresh().waiting(2, WaitReason.POISON_RECORD).diagnostics(trial).report();

    assertThat(of(report, LAG).extend(Baseline.NONE, "v3").blocked()).isEmpty();
  }

  @Test
  void blocksMoveToWhereAnEarlierTrialHasReachedItsLimit() {
    var proven = besideTrial(fresh().atLimit(1, 38).atLimit(2, 900));

    var moved = proven.extend(blockedAt("in-1@35", "in-2@35", "in-11@35"), "v3");

    assertThat(moved.blocked()).containsExactlyInAnyOrder("in-1@38", "in-2@900", "in-11@35");
    assertThat(proven.extend(moved, "v3")).isEqualTo(moved);
  }

  @Test
  void noOtherFailureOfATrialMovesOrAddsABlock() {
    var known = blockedAt("in-1@35");

    assertThat(besideTrial(fresh().atLimit(1, 38)).extend(known, "v2"))
        .as("a version cannot excuse itself")
        .isEqualTo(known);
    for (var report :
        List.of(
            fresh().waiting(1, WaitReason.POISON_RECORD, 38),
            fresh().atLimit(1, 4),
            fresh().atLimit(2, 38))) {
      assertThat(besideTrial(report).extend(known, "v3")).isEqualTo(known);
    }
  }

  @Test
  void canaryRenewsItsRolloutSlotOnlyUntilItsFirstCommit() {
    for (int records : List.of(0, 1)) {
      var poll =
          new StagePod.Poll(
              false, Optional.of(fresh().recordsIn(records).onTrial().report()), LAG, true);
      var pod = new StagePod("new", "v2", Optional.empty(), Optional.empty(), Optional.of(poll));
      var live =
          new LiveStage(
              "dns",
              Optional.empty(),
              List.of(pod),
              Optional.empty(),
              Optional.empty(),
              Optional.empty());

      assertThat(live.hasStartingCanary("v2")).isEqualTo(records == 0);
    }
  }

  @Test
  void workerIsFailingWhileItRetriesHangsOrLacksAService() {
    var reports =
        Stream.of(WorkerProblem.Kind.NO_RECORD_SUCCEEDS, WorkerProblem.Kind.LONG_CALL)
            .map(kind -> fresh().report().with(true, List.of(new WorkerProblem(kind, "", T0))));
    var others =
        Stream.of(
                fresh().waiting(0, WaitReason.POISON_RECORD),
                fresh().blocked(0, ProblemCode.UNDECIDED, "timeout"),
                fresh().recovering(FailureKind.PROCESSOR_UNAVAILABLE, 0))
            .map(Report::report);

    assertThat(Stream.concat(reports, others)).allMatch(report -> of(report, LAG).isFailing());
    assertThat(of(fresh().waiting(0, WaitReason.LEADER).report(), LAG).isFailing()).isFalse();
  }

  @Test
  void deadLettersAreNoState() {
    var report = fresh().state(null, null).deadLettered(3);

    assertThat(besideTrial(report.recordsIn(3)).haveOthersWrittenState()).isFalse();
    assertThat(besideTrial(report.recordsIn(4)).haveOthersWrittenState()).isTrue();
  }

  /** The evidence about the proven version v1, if only this worker of v2 is left. */
  private static WorkerEvidence besideTrial(Report report) {
    return new WorkerEvidence(of(report.report(), LAG).live(), "v1");
  }

  private static Baseline blockedAt(String... records) {
    return new Baseline(
        new TreeSet<>(List.of(records)), new TreeSet<>(), new Tolerance.None(), Duration.ZERO);
  }

  private static Report fresh() {
    return Report.of("new", 1).recordsIn(0);
  }

  private static WorkerEvidence of(WorkerReport report, Optional<String> partitionWithLag) {
    return of(new StagePod.Poll(true, Optional.of(report), partitionWithLag, true));
  }

  private static WorkerEvidence of(StagePod.Poll poll) {
    var pod = new StagePod("new", "v2", Optional.of(T0), Optional.empty(), Optional.of(poll));
    var kafka = Optional.of(new LiveStage.Kafka(true, 1000, 3));
    return new WorkerEvidence(
        new LiveStage(
            "dns", Optional.empty(), List.of(pod), Optional.empty(), Optional.empty(), kafka),
        "v2");
  }
}
