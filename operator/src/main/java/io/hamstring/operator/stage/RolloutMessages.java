package io.hamstring.operator.stage;

import io.hamstring.operator.spec.PipelineAnnotations;
import io.hamstring.operator.stage.StageMemory.Failure;
import io.hamstring.operator.telemetry.StagePod;
import io.hamstring.operator.telemetry.StartProblem;

/** Explains a rollout: the change, the error, what happens to the records, and the way out. */
final class RolloutMessages {

  static final String QUEUED = "its rollout starts when those of other stages have ended";

  private RolloutMessages() {}

  static String failed(Situation situation, Failure failure) {
    if (failure.kind() == Failure.Kind.NO_ROOM && !situation.stopsFirst()) {
      return "the change of %s needs room for one more pod: %s; %s; %s"
          .formatted(failure.change(), failure.reason(), outcome(situation), makeRoom(situation));
    }
    return "the change of %s has failed: %s; %s; %s"
        .formatted(
            failure.change(), failure.reason(), outcome(situation), waysOut(situation, failure));
  }

  private static String waysOut(Situation situation, Failure failure) {
    if (failure.kind() != Failure.Kind.RECORDS) {
      return "undo or correct the change" + retry(situation, failure);
    }
    var trust =
        "set the annotation %s to %s if the version is not at fault"
            .formatted(PipelineAnnotations.TRUST_VERSION, failure.version());
    return situation.memory().trial().hasWrittenState()
        ? trust
            + ", and otherwise correct the change; after an undo, a record that fails waits with UnprovenState"
        : "undo or correct the change, or " + trust;
  }

  /**
   * The advice on how to try the failed version again; empty if none is needed. The operator does
   * not retry a version that needs the place of a working pod.
   */
  private static String retry(Situation situation, Failure failure) {
    return situation.memory().state() == VersionState.ROLLED_BACK && situation.stopsFirst()
        ? ", or try it again with the annotation %s=%s@%s"
            .formatted(PipelineAnnotations.RESTART, situation.request().name(), failure.version())
        : "";
  }

  private static String outcome(Situation situation) {
    var live = situation.live();
    if (situation.memory().state() == VersionState.ROLLED_BACK) {
      return ofReturn(situation);
    }
    long readyProven = live.readyPodsOf(situation.memory().proven());
    var hasOldWorkers = live.podsOtherThan(situation.wanted()).anyMatch(StagePod::isReady);
    if (situation.memory().state() == VersionState.FAILED
        && situation.obstacle().isPresent()
        && (situation.lacksProvenWorkers() || readyProven < situation.replicas())) {
      return "%s, and the last proven version cannot return, because %s"
          .formatted(
              hasOldWorkers ? "only some old workers are left" : "the records wait",
              situation.obstacle().orElseThrow());
    }
    return situation.failure().filter(one -> one.kind() == Failure.Kind.RECORDS).isPresent()
        ? "the old workers continue, but some records wait briefly whenever a new worker tries again"
        : "the old workers continue";
  }

  private static String ofReturn(Situation situation) {
    if (situation.replicas() == 0
        || situation.live().readyPodsOf(situation.memory().proven()) > 0) {
      return "the operator has brought the last proven version back";
    }
    return "the last proven version is returning, but is not ready yet%s; %s"
        .formatted(
            situation
                .returnProblems()
                .findFirst()
                .map(problem -> " (" + problem.reason() + ")")
                .orElse(""),
            situation.returnsBesideWorkers()
                ? "the new workers continue where they can"
                : "the records wait");
  }

  static String waiting(Situation situation, StartProblem problem) {
    return problem.kind() == StartProblem.Kind.NO_ROOM && !situation.stopsFirst()
        ? "the rollout waits for room for one more pod: %s; %s"
            .formatted(problem.reason(), makeRoom(situation))
        : "the rollout waits: " + problem.reason();
  }

  private static String makeRoom(Situation situation) {
    return "make room, or set the annotation %s to %s, which stops an old worker before the new one is tried"
        .formatted(PipelineAnnotations.STOP_FIRST, situation.request().name());
  }
}
