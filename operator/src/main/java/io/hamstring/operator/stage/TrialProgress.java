package io.hamstring.operator.stage;

import io.hamstring.contract.report.ProblemCode;
import io.hamstring.contract.report.ReportedProblem;
import io.hamstring.contract.report.WorkerReport;
import io.hamstring.contract.report.WorkerRole;
import io.hamstring.operator.desired.StagePhase;
import io.hamstring.operator.telemetry.StagePod;
import io.hamstring.operator.telemetry.StageRollout;
import io.hamstring.operator.telemetry.StartProblem;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Determines whether a trial or a retrial is running. The result is used only in the status. */
record TrialProgress(PlanningContext context) {

  /**
   * How long a canary's commit or failure counts as recent. After a failure, a canary pauses for
   * longer than this before it starts another trial. A recent commit therefore means that the new
   * trial is running, and a recent failure means that the canary is still pausing.
   */
  private static final Duration RECENT = Duration.ofSeconds(30);

  private static final Set<StagePhase> WITHOUT_PROBLEM =
      Set.of(StagePhase.RUNNING, StagePhase.QUEUED, StagePhase.ROLLING_OUT, StagePhase.ON_TRIAL);

  /** The progress of a stage in this phase. */
  StageRollout in(StagePhase phase) {
    if (!WITHOUT_PROBLEM.contains(phase)) {
      return StageRollout.NONE;
    }
    var live = context.live();
    boolean isOnTrial =
        context.history().state() == VersionState.ON_TRIAL
            && !context.hasSpecFailed()
            && live.podsOf(context.wanted())
                .allMatch(pod -> pod.problem().filter(TrialProgress::isError).isEmpty());
    return new StageRollout(
        live.podsOf(context.wanted()).map(StagePod::name).collect(Collectors.toSet()),
        live.podsOtherThan(context.wanted()).count(),
        isOnTrial ? Optional.of(terms().duration()) : Optional.empty());
  }

  private static boolean isError(StartProblem problem) {
    return problem.kind() != StartProblem.Kind.SLOW;
  }

  /** The terms of the retrial in which a canary is processing records, if there is one. */
  Optional<TrialTerms> runningRetrial() {
    if (context.history().state() != VersionState.FAILED
        || !context.hasFailedOnRecords()
        || context.isFailureFinal()) {
      return Optional.empty();
    }
    // A failing canary without other workers keeps its partitions and can still commit, so recent
    // commits do not indicate a retrial.
    if (terms().isAlone() && new WorkerEvidence(context.live(), context.wanted()).isFailing()) {
      return Optional.empty();
    }
    return context
        .live()
        .podsOf(context.wanted())
        .flatMap(pod -> pod.report().stream())
        .filter(this::isRetrying)
        .findAny()
        .map(_ -> terms());
  }

  private boolean isRetrying(WorkerReport report) {
    var recently = context.now().minus(RECENT);
    return report.diagnostics().awaitsProof()
        && report.role() == WorkerRole.ACTIVE
        && report.recovery() == null
        && report.lastCommitAt() != null
        && report.lastCommitAt().isAfter(recently)
        && ReportedProblem.find(report, ProblemCode.TRIAL_FAILED)
            .map(ReportedProblem::since)
            .filter(recently::isBefore)
            .isEmpty();
  }

  private TrialTerms terms() {
    return new TrialTerms(context, context.history().trial());
  }
}
