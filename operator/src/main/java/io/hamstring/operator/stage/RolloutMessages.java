package io.hamstring.operator.stage;

import io.hamstring.contract.DurationFormat;
import io.hamstring.operator.spec.PipelineAnnotations;
import io.hamstring.operator.stage.RolloutHistory.Failure;
import io.hamstring.operator.telemetry.StagePod;
import io.hamstring.operator.telemetry.StartProblem;
import java.util.Optional;

/**
 * Builds the status messages of a rollout. A failure message states the failure, what the rollout
 * changed, what happens to the records, and finally the recommended action.
 */
final class RolloutMessages {

  static final String RETRYING =
      "this spec has failed on valid records, so it must pass a five-minute trial, which requires input records";

  private static final String FIX_EDIT = "revert or fix the change";

  private static final String FIX_UPGRADE =
      "fix the cause, or run helm rollback if an operator upgrade started this rollout";

  private RolloutMessages() {}

  static String queued(PlanningContext context) {
    return context.awaitsRenewedWorkers()
        ? "its rollout starts when all workers run the last proven version"
        : "its rollout starts when the rollouts of other stages have finished";
  }

  static String renewing(FailedSpec spec) {
    return ("%s. The rollout changed %s. For now, the last proven version is rolled out with the new"
            + " Secret values, and the change is retried once that trial has passed; %s")
        .formatted(
            spec.failure().reason(),
            spec.failure().change(),
            spec.isSpecUnchanged() ? FIX_UPGRADE : FIX_EDIT);
  }

  static String failed(PlanningContext context, Failure failure) {
    var retrial = new TrialProgress(context).runningRetrial().map(RolloutMessages::retrial);
    // While the failed version is being tried again, advise the user to wait for the result. If the
    // stage lacks old workers, records may be piling up, so give a remedy instead.
    if (retrial.isPresent() && !lacksOldWorkers(context)) {
      return "%s. The rollout changed %s. %s; wait for the result"
          .formatted(failure.reason(), failure.change(), retrial.get());
    }
    var needsRoom = failure.kind() == Failure.Kind.NO_ROOM && !context.stopsFirst();
    return "%s%s. The rollout changed %s. %s%s %s%s"
        .formatted(
            needsRoom ? "the rollout needs capacity for one more pod: " : "",
            failure.reason(),
            failure.change(),
            retrial.map(text -> text + ". ").orElse(""),
            context.isFailureFinal() ? "The failure is final:" : "For now,",
            outcome(context),
            needsRoom ? "; " + makeRoom(context) : remedy(context, failure));
  }

  private static String retrial(TrialTerms terms) {
    var why =
        switch (terms.verdict()) {
          case CONFIRMED -> "one failure on a valid record can have a temporary cause";
          case EXCUSED -> "the old workers discarded records too, so that record may be bad";
          case PENDING, INCONCLUSIVE, UNAVAILABLE ->
              "it is not known whether the version is at fault";
        };
    return ("A retrial is running, because %s. The version is proven after at least %s of"
            + " processing without failures")
        .formatted(why, DurationFormat.format(terms.duration()));
  }

  /** Whether the stage needs more workers of the proven version, and cannot get them. */
  private static boolean lacksOldWorkers(PlanningContext context) {
    long readyProven = context.live().readyPodsOf(context.history().proven());
    return context.history().state() == VersionState.FAILED
        && context.rollbackObstacle().isPresent()
        && (context.lacksProvenWorkers() || readyProven < context.replicas());
  }

  /** The end of the failure message, in which the recommended action follows a semicolon. */
  private static String remedy(PlanningContext context, Failure failure) {
    if (context.isRenewing()) {
      return "; fix the Secret. The last proven version has failed with its new values. If only the latest spec can use them, annotate the pipeline with %s=%s@%s"
          .formatted(PipelineAnnotations.RESTART, context.request().name(), failure.version());
    }
    if (failure.kind() != Failure.Kind.RECORDS) {
      return "; " + fix(context) + retry(context, failure);
    }
    if (context.isFailureFinal()) {
      return ". The version failed twice on valid records and is not retried; %s. To retry, annotate the pipeline with %s=%s@%s, or with %s=%s to skip the trial and let onPoison discard failing records"
          .formatted(
              fix(context),
              PipelineAnnotations.RESTART,
              context.request().name(),
              failure.version(),
              PipelineAnnotations.TRUST_VERSION,
              failure.version());
    }
    var comparison = comparison(context, failure);
    if (comparison.isPresent()
        || context.isFailedRevert()
        || rejectsUndecidedRecords(context, failure)) {
      return ("%s; if the record is bad, run %s to trust the version, so that onPoison applies and"
              + " the record produces no output. Otherwise, %s")
          .formatted(
              comparison.map(shares -> ". " + shares).orElse(""),
              trustCommand(context, failure),
              fix(context));
    }
    return "; %s. The runbook explains when to trust the version %s instead"
        .formatted(fix(context), failure.version());
  }

  /**
   * Whether the version has rejected a record after the proven version was blocked without a
   * decision. Such a version is usually the fix, but a trial accepts only the blocking records.
   */
  private static boolean rejectsUndecidedRecords(PlanningContext context, Failure failure) {
    var trial = context.history().trial();
    return failure.isRejection() && trial != null && !trial.baseline().undecided().isEmpty();
  }

  /**
   * The recommended action. It depends on whether an edit, an upgrade or a Secret caused the
   * rollout, and on whether the new version has written state.
   */
  private static String fix(PlanningContext context) {
    var trial = context.history().trial();
    if (trial == null) {
      return "fix the cause, so that the remaining pods can start";
    }
    if (trial.isSpecUnchanged() && trial.isOutdated()) {
      return "fix the Secret";
    }
    if (trial.hasWrittenState()) {
      return "fix the change, but do not revert it: the old version may misread the new state, and its failing records wait with UnprovenState";
    }
    if (trial.isSpecUnchanged()) {
      return FIX_UPGRADE;
    }
    return context.isFailedRevert() ? "deploy a fixed version" : FIX_EDIT;
  }

  /**
   * Returns a sentence that compares the new version's failures with the previous version's failure
   * rate. It applies only if the stage is blocked on a record and normally has some bad records.
   * The comparison helps the user, because a bad record early in a trial can fail a good version.
   */
  private static Optional<String> comparison(PlanningContext context, Failure failure) {
    var live = context.live();
    var usual = context.history().measuredFailureRate();
    var evidence = new WorkerEvidence(live, failure.version());
    long blocked = evidence.blockedRecords();
    if (usual.isEmpty()
        || blocked == 0
        || live.podsOtherThan(failure.version()).anyMatch(StagePod::isReady)) {
      return Optional.empty();
    }
    return Optional.of(
        "It has failed on %d of %d records, and the previous version on roughly 1 of %d"
            .formatted(
                blocked, blocked + evidence.committedRecords(), usual.get().recordsPerFailure()));
  }

  private static String trustCommand(PlanningContext context, Failure failure) {
    return "kubectl -n %s annotate --overwrite hpl %s %s=%s"
        .formatted(
            context.live().namespace(),
            context.request().pipeline(),
            PipelineAnnotations.TRUST_VERSION,
            failure.version());
  }

  /**
   * The advice on how to try the failed version again; empty if none is needed. The operator does
   * not retry a version if that requires stopping a working pod.
   */
  private static String retry(PlanningContext context, Failure failure) {
    return context.history().state() == VersionState.ROLLED_BACK && context.stopsFirst()
        ? ". If the version is correct, retry it with the annotation %s=%s@%s on the pipeline"
            .formatted(PipelineAnnotations.RESTART, context.request().name(), failure.version())
        : "";
  }

  private static String outcome(PlanningContext context) {
    var live = context.live();
    if (context.history().state() == VersionState.ROLLED_BACK) {
      return rollbackOutcome(context);
    }
    var hasOldWorkers = live.podsOtherThan(context.wanted()).anyMatch(StagePod::isReady);
    if (lacksOldWorkers(context)) {
      return "%s, and the last proven version cannot be restored because %s"
          .formatted(
              hasOldWorkers ? "only some old workers are left" : "the records remain unprocessed",
              context.rollbackObstacle().orElseThrow());
    }
    return context.hasFailedOnRecords()
        ? "the old workers continue, but some records are delayed briefly whenever a new worker"
            + " retries"
        : "the old workers continue";
  }

  private static String rollbackOutcome(PlanningContext context) {
    if (context.replicas() == 0 || context.live().readyPodsOf(context.history().proven()) > 0) {
      return "the operator has rolled back to the last proven version";
    }
    return "the last proven version is being restored, but is not ready yet%s, and %s"
        .formatted(
            context
                .rollbackProblems()
                .findFirst()
                .map(problem -> " (" + problem.reason() + ")")
                .orElse(""),
            context.rollsBackBesideWorkers()
                ? "the new workers continue where they can"
                : "the records remain unprocessed");
  }

  static String waiting(PlanningContext context, StartProblem problem) {
    return problem.kind() == StartProblem.Kind.NO_ROOM && !context.stopsFirst()
        ? "the rollout is waiting for capacity for one more pod: %s; %s"
            .formatted(problem.reason(), makeRoom(context))
        : "the rollout is waiting: " + reasonOf(context, problem);
  }

  private static String reasonOf(PlanningContext context, StartProblem problem) {
    var trial = context.history().trial();
    return trial != null && trial.isSpecUnchanged() ? problem.reason() : problem.reasonWithAdvice();
  }

  static String withoutOutput(String version) {
    return ("the new version %s has produced no output for %d inputs, and the previous version"
            + " produced at least one for every ten; unless this filtering is intended, revert the"
            + " change, or fix it if the stage is stateful. The dropped records need a replay")
        .formatted(version, OutputHistory.INPUTS_WITHOUT_OUTPUT);
  }

  private static String makeRoom(PlanningContext context) {
    return ("add capacity for that pod. If you cannot, the annotation %s=%s stops an old worker"
            + " before the new one is tried")
        .formatted(PipelineAnnotations.STOP_FIRST, context.request().name());
  }
}
