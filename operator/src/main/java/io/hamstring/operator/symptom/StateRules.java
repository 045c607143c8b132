package io.hamstring.operator.symptom;

import io.hamstring.contract.report.ProblemCode;
import io.hamstring.contract.report.StateReport;
import io.hamstring.contract.report.StateReport.Warning.Kind;
import io.hamstring.operator.telemetry.StateWarnings;
import io.hamstring.operator.telemetry.WorkerStateMemory;
import java.util.Comparator;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/** Symptoms of state stores and their changelogs. */
final class StateRules {

  private StateRules() {}

  static ObservedCondition stateDegraded(StageEvidence evidence) {
    // One keepState request resolves both kinds, so added partitions must not hide a mismatch.
    var mismatches =
        evidence.problems(ProblemCode.STATE_MISMATCH).stream()
            .filter(problem -> problem.code() != ProblemCode.PARTITIONS_ADDED)
            .toList();
    return evidence
        .alertOf(
            mismatches.isEmpty() ? evidence.problems(ProblemCode.PARTITIONS_ADDED) : mismatches,
            "stage %s is blocked in %s pending your decision about its state, which can"
                + " change its results: %s")
        .or(
            () ->
                evidence.alertOf(
                    ProblemCode.UNPROVEN_STATE,
                    "stage %s is blocked in %s: %s; apply a version that can read this state,"
                        + " such as a fix of the version that wrote it"))
        .or(
            () ->
                evidence.alertOf(
                    ProblemCode.TIME_WENT_BACK,
                    "stage %s is blocked in %s, because its sorted input goes back in time: %s; start"
                        + " these partitions over, which clears their state and timers"))
        .or(
            () ->
                evidence.alertOf(
                    ProblemCode.STATE_MEMORY,
                    "stage %s is blocked in %s: %s; %s",
                    WorkerStateMemory.remedyFor(evidence.latest())))
        .or(
            () ->
                evidence.alertOf(
                    ProblemCode.STATE_RESTORE, "stage %s is waiting in %s for its state: %s"))
        .or(() -> unusableChangelog(evidence))
        .or(() -> uncompactedChangelog(evidence))
        .or(() -> lostState(evidence))
        .or(() -> recentWarning(evidence, Kind.RECORDS_TOO_LATE, ProblemReason.RECORDS_TOO_LATE))
        .or(() -> unsafeSettings(evidence))
        .orElseGet(() -> evidence.healthyIfAllReported(SymptomType.STATE_DEGRADED));
  }

  private static Optional<ObservedCondition> unusableChangelog(StageEvidence evidence) {
    var failures = evidence.latest().changelogs().failures();
    var remedy =
        failures.isEmpty()
            ? "make sure that the workers can read and write the changelog topic"
            : StageEvidence.listed(failures);
    return evidence
        .alertOf(
            ProblemCode.STATE_CHANGELOG,
            "stage %s is waiting in %s for its changelog: %s; %s",
            remedy)
        .or(
            () ->
                evidence.freshReports().stream()
                    .flatMap(report -> Stream.ofNullable(report.diagnostics().state()))
                    .map(StateReport::changelogProblem)
                    .filter(Objects::nonNull)
                    .findFirst()
                    .map(
                        problem ->
                            evidence.alert(
                                ProblemReason.CHANGELOG_UNAVAILABLE,
                                1,
                                "stage %s cannot store its state, so a restart can change its results: %s; %s",
                                problem,
                                remedy)));
  }

  private static Optional<ObservedCondition> uncompactedChangelog(StageEvidence evidence) {
    var topics = evidence.latest().changelogs().notCompacted();
    return topics.isEmpty()
        ? Optional.empty()
        : Optional.of(
            evidence.alert(
                ProblemReason.CHANGELOG_NOT_COMPACTED,
                topics.size(),
                "stage %s: Kafka may delete state from topic %s because of its settings;"
                    + " set its cleanup.policy to compact with kafka-configs.sh",
                StageEvidence.listed(topics)));
  }

  /**
   * The alert for unsafe settings of a changelog topic. It also uses the workers' warnings, because
   * the workers may be authorized to read topic settings when the operator is not.
   */
  private static Optional<ObservedCondition> unsafeSettings(StageEvidence evidence) {
    var found = evidence.latest().changelogs().settingsProblems();
    return Stream.concat(
            found.stream(),
            StateWarnings.in(evidence.freshReports().stream(), Kind.CHANGELOG_SETTINGS)
                .map(StateReport.Warning::detail))
        .findFirst()
        .map(
            problem ->
                evidence.alert(
                    ProblemReason.UNSAFE_CHANGELOG_SETTINGS,
                    found.size(),
                    "stage %s: %s",
                    problem));
  }

  private static Optional<ObservedCondition> recentWarning(
      StageEvidence evidence, Kind kind, ProblemReason reason) {
    return StateWarnings.in(evidence.latest().reports(), kind)
        .filter(warning -> !evidence.hasLasted(warning.at(), evidence.thresholds().recordWindow()))
        .max(Comparator.comparing(StateReport.Warning::at))
        .map(warning -> evidence.alert(reason, 1, "stage %s: %s", warning.detail()));
  }

  private static Optional<ObservedCondition> lostState(StageEvidence evidence) {
    return evidence
        .latest()
        .stateLossesWithin(evidence.thresholds().recordWindow())
        .filter(StateReport.Loss::wasStored)
        .max(Comparator.comparing(StateReport.Loss::at))
        .map(
            loss ->
                evidence.alert(
                    ProblemReason.STATE_LOST,
                    loss.at().getEpochSecond(),
                    "stage %s: the state of %s-%s started empty at %s: %s; check the results since"
                        + " then, and find out what changed the changelog topic",
                    loss.topic(),
                    loss.partition(),
                    loss.at(),
                    loss.detail()));
  }
}
