package io.hamstring.operator.stage;

import io.hamstring.operator.spec.PipelineAnnotations;
import io.hamstring.operator.stage.StageMemory.Failure;
import io.hamstring.operator.telemetry.StagePod;
import io.hamstring.operator.telemetry.StartProblem;

/** Explains a rollout: the change, the error, what happens to the records, and the way out. */
final class RolloutMessages {

  static final String QUEUED = "its rollout starts when those of other stages have ended";

  private RolloutMessages() {}

  static String failed(PlanningContext context, Failure failure) {
    if (failure.kind() == Failure.Kind.NO_ROOM && !context.stopsFirst()) {
      return "the change of %s needs room for one more pod: %s; %s; %s"
          .formatted(failure.change(), failure.reason(), outcome(context), makeRoom(context));
    }
    return "the change of %s has failed: %s; %s; %s"
        .formatted(failure.change(), failure.reason(), outcome(context), waysOut(context, failure));
  }

  private static String waysOut(PlanningContext context, Failure failure) {
    if (failure.kind() != Failure.Kind.RECORDS) {
      return "undo or correct the change" + retry(context, failure);
    }
    var trust =
        "set the annotation %s to %s if the version is not at fault"
            .formatted(PipelineAnnotations.TRUST_VERSION, failure.version());
    return context.memory().trial().hasWrittenState()
        ? trust
            + ", and otherwise correct the change; after an undo, a record that fails waits with UnprovenState"
        : "undo or correct the change, or " + trust;
  }

  /**
   * The advice on how to try the failed version again; empty if none is needed. The operator does
   * not retry a version that needs the place of a working pod.
   */
  private static String retry(PlanningContext context, Failure failure) {
    return context.memory().state() == VersionState.ROLLED_BACK && context.stopsFirst()
        ? ", or try it again with the annotation %s=%s@%s"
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
    return "the last proven version is returning, but is not ready yet%s; %s"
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
    return "make room, or set the annotation %s to %s, which stops an old worker before the new one is tried"
        .formatted(PipelineAnnotations.STOP_FIRST, context.request().name());
  }
}
