package io.hamstring.operator.stage;

import io.hamstring.operator.spec.PipelineAnnotations;
import io.hamstring.operator.stage.StageMemory.Failure;
import io.hamstring.operator.telemetry.StagePod;
import io.hamstring.operator.telemetry.StartProblem;
import java.util.Objects;
import java.util.Optional;

/** Explains a rollout: the change, the error, what happens to the records, and the way out. */
final class RolloutMessages {

  static final String QUEUED = "its rollout starts when those of other stages have ended";

  private RolloutMessages() {}

  static String failed(PlanningContext context, Failure failure) {
    var needsRoom = failure.kind() == Failure.Kind.NO_ROOM && !context.stopsFirst();
    return "the change of %s %s: %s. For now, %s%s"
        .formatted(
            failure.change(),
            needsRoom ? "needs room for one more pod" : "has failed",
            failure.reason(),
            outcome(context),
            needsRoom ? "; " + makeRoom(context) : wayOut(context, failure));
  }

  /** The rest of the message, with the action after its semicolon. */
  private static String wayOut(PlanningContext context, Failure failure) {
    if (failure.kind() != Failure.Kind.RECORDS) {
      return "; undo or correct the change" + retry(context, failure);
    }
    var correction =
        context.memory().trial().hasWrittenState()
            ? "correct the change, but do not undo it, or failing records wait with UnprovenState"
            : "undo or correct the change";
    return comparison(context, failure)
        .map(
            shares ->
                ". %s; if the record is bad, run %s to trust the version, so that onPoison applies and the record gets no result. Otherwise, %s"
                    .formatted(shares, trustCommand(context, failure), correction))
        .orElse(
            "; %s. The runbook says when to trust the version %s instead"
                .formatted(correction, failure.version()));
  }

  /**
   * Compares the failure with the former share, if the stage waits at a record and bad records are
   * normal for it. One of them may come so early that it fails a good version.
   */
  private static Optional<String> comparison(PlanningContext context, Failure failure) {
    var memory = context.memory();
    var live = context.live();
    long recent = memory.trial().baseline().recordsPerFailure();
    long usual = recent > 0 ? recent : Objects.requireNonNullElse(memory.recordsPerFailure(), 0L);
    var evidence = new WorkerEvidence(live, failure.version());
    long blocked = evidence.blockedRecords();
    if (usual == 0
        || blocked == 0
        || live.podsOtherThan(failure.version()).anyMatch(StagePod::isReady)) {
      return Optional.empty();
    }
    return Optional.of(
        "It has failed at %d of %d records, and the version before at roughly 1 of %d"
            .formatted(blocked, blocked + evidence.committedRecords(), usual));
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
   * not retry a version that needs the place of a working pod.
   */
  private static String retry(PlanningContext context, Failure failure) {
    return context.memory().state() == VersionState.ROLLED_BACK && context.stopsFirst()
        ? ". If it is right, try it again with the annotation %s=%s@%s on the pipeline"
            .formatted(PipelineAnnotations.RESTART, context.request().name(), failure.version())
        : "";
  }

  private static String outcome(PlanningContext context) {
    var live = context.live();
    if (context.memory().state() == VersionState.ROLLED_BACK) {
      return ofReturn(context);
    }
    long readyProven = live.readyPodsOf(context.memory().proven());
    var hasOldWorkers = live.podsOtherThan(context.wanted()).anyMatch(StagePod::isReady);
    if (context.memory().state() == VersionState.FAILED
        && context.obstacle().isPresent()
        && (context.lacksProvenWorkers() || readyProven < context.replicas())) {
      return "%s, and the last proven version cannot return, because %s"
          .formatted(
              hasOldWorkers ? "only some old workers are left" : "the records wait",
              context.obstacle().orElseThrow());
    }
    return context.failure().filter(one -> one.kind() == Failure.Kind.RECORDS).isPresent()
        ? "the old workers continue, but some records wait briefly whenever a new worker tries again"
        : "the old workers continue";
  }

  private static String ofReturn(PlanningContext context) {
    if (context.replicas() == 0 || context.live().readyPodsOf(context.memory().proven()) > 0) {
      return "the operator has brought the last proven version back";
    }
    return "the last proven version is returning, but is not ready yet%s, and %s"
        .formatted(
            context
                .returnProblems()
                .findFirst()
                .map(problem -> " (" + problem.reason() + ")")
                .orElse(""),
            context.returnsBesideWorkers()
                ? "the new workers continue where they can"
                : "the records wait");
  }

  static String waiting(PlanningContext context, StartProblem problem) {
    return problem.kind() == StartProblem.Kind.NO_ROOM && !context.stopsFirst()
        ? "the rollout waits for room for one more pod: %s; %s"
            .formatted(problem.reason(), makeRoom(context))
        : "the rollout waits: " + problem.reason();
  }

  static String withoutOutput(String version) {
    return "the new version %s has had no output for %d inputs, and the one before had at least one for every ten; unless you meant this filter, undo the change. The dropped records need a replay"
        .formatted(version, OutputHistory.INPUTS_WITHOUT_OUTPUT);
  }

  private static String makeRoom(PlanningContext context) {
    return "make room for that pod. If you cannot, the annotation %s=%s stops an old worker before the new one is tried"
        .formatted(PipelineAnnotations.STOP_FIRST, context.request().name());
  }
}
