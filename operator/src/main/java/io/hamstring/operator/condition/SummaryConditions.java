package io.hamstring.operator.condition;

import static io.hamstring.operator.condition.SummaryNames.DRAINING;
import static io.hamstring.operator.condition.SummaryNames.HEALTHY;
import static io.hamstring.operator.condition.SummaryNames.PAUSED;
import static io.hamstring.operator.condition.SummaryNames.PROGRESSING;
import static io.hamstring.operator.condition.SummaryNames.READY;
import static io.hamstring.operator.condition.SummaryNames.REPLAYING;
import static io.hamstring.operator.condition.SummaryNames.ROLLOUT_FAILED;
import static io.hamstring.operator.condition.SummaryNames.ROLLOUT_IN_PROGRESS;
import static io.hamstring.operator.condition.SummaryNames.SETTLED;
import static io.hamstring.operator.condition.SummaryNames.SPEC_INVALID;
import static io.hamstring.operator.condition.SummaryNames.SPEC_VALID;
import static io.hamstring.operator.condition.SummaryNames.STALLED;
import static io.hamstring.operator.symptom.ConditionStatus.FALSE;
import static io.hamstring.operator.symptom.ConditionStatus.TRUE;
import static io.hamstring.operator.symptom.ConditionStatus.UNKNOWN;

import io.hamstring.operator.condition.PipelineObservation.Activity;
import io.hamstring.operator.desired.StagePhase;
import io.hamstring.operator.message.Advice;
import io.hamstring.operator.message.Runbook;
import io.hamstring.operator.symptom.ConditionStatus;
import io.hamstring.operator.symptom.ObservedCondition;
import io.hamstring.operator.symptom.SymptomCauses;
import io.hamstring.operator.symptom.SymptomEvaluator;
import io.hamstring.operator.symptom.SymptomType;
import io.hamstring.operator.telemetry.StageWorkerStatus;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Computes the conditions that summarize a pipeline. For {@code Stalled}, {@code True} is bad; for
 * the others, it is good.
 *
 * <p>Only symptoms that stop a stage change {@code Ready}, and a suspended pipeline is ready,
 * because deployment tools wait for it.
 */
record SummaryConditions(
    PipelineObservation look,
    Map<String, Map<SymptomType, ReportedCondition>> stages,
    Map<SymptomType, ReportedCondition> symptoms,
    boolean isRolledOut) {

  private static final String APPLY_FAILED = "ApplyFailed";

  /** Reasons of {@code Progressing} that last until a person changes something. */
  private static final Set<String> PERMANENT =
      Set.of(SPEC_INVALID, APPLY_FAILED, ROLLOUT_FAILED, SymptomType.IDENTITY_CONFLICT.id());

  /** Reasons of {@code Progressing} that users must see although all is well. */
  private static final Set<String> NOTABLE = Set.of(PAUSED, DRAINING);

  /**
   * The summary by type.
   *
   * @param isRolledOut whether all workers were ready since the spec changed; afterwards, a worker
   *     that starts again is no rollout
   */
  static Map<String, ObservedCondition> of(
      PipelineObservation look,
      Map<String, Map<SymptomType, ReportedCondition>> stages,
      Map<SymptomType, ReportedCondition> symptoms,
      boolean isRolledOut) {
    var summary = new SummaryConditions(look, stages, symptoms, isRolledOut);
    var progressing = summary.progressing();
    var conditions = new LinkedHashMap<String, ObservedCondition>();
    conditions.put(READY, summary.ready());
    conditions.put(HEALTHY, summary.healthy(progressing));
    conditions.put(PROGRESSING, progressing);
    conditions.put(STALLED, summary.stalled(progressing));
    conditions.put(SPEC_VALID, summary.specValid());
    return conditions;
  }

  static boolean isNotable(String type, ObservedCondition condition) {
    return type.equals(PROGRESSING)
        ? NOTABLE.contains(condition.reason())
        : condition.status() != TRUE || Activity.isIdle(condition);
  }

  private ObservedCondition specValid() {
    if (!look.specProblems().isEmpty()) {
      return ObservedCondition.of(
          FALSE,
          SPEC_INVALID,
          String.join("; ", look.specProblems()) + Advice.LAST_SPEC_CONTINUES.text());
    }
    return look.specWarnings().isEmpty()
        ? ObservedCondition.of(TRUE, SPEC_VALID, "the spec is valid")
        : ObservedCondition.of(
            TRUE, "SpecValidWithWarnings", String.join("; ", look.specWarnings()));
  }

  /** Whether the operator or Kubernetes is still applying the spec. */
  private ObservedCondition progressing() {
    if (!look.applyProblems().isEmpty()) {
      return applyFailed(look.applyProblems());
    }
    if (!look.specProblems().isEmpty()) {
      var others = look.specProblems().size() - 1;
      return ObservedCondition.of(
          FALSE,
          SPEC_INVALID,
          look.specProblems().get(0)
              + (others == 0 ? "" : "; the SpecValid condition lists " + others + " more"));
    }
    var unchecked = uncheckedTopics(TRUE);
    if (unchecked.isPresent()) {
      return unchecked.get();
    }
    var blocker = look.reconcileBlocker();
    if (!blocker.isNone()) {
      var isPaused = blocker.kind() == ReconcileBlocker.Kind.PAUSED;
      return ObservedCondition.of(
          FALSE, isPaused ? PAUSED : SymptomType.IDENTITY_CONFLICT.id(), blocker.message());
    }
    if (!isRolledOut && look.isApplyPending()) {
      return applyPending(TRUE);
    }
    var failed = describe(workers -> workers.phase() == StagePhase.ROLLOUT_FAILED);
    if (!failed.isEmpty()) {
      return ObservedCondition.of(FALSE, ROLLOUT_FAILED, Runbook.pointTo(ROLLOUT_FAILED, failed));
    }
    var replaying = describe(workers -> workers.phase() == StagePhase.STOPPED_FOR_REPLAY);
    if (!replaying.isEmpty()) {
      return ObservedCondition.of(TRUE, REPLAYING, replaying);
    }
    var draining = describe(workers -> workers.phase() == StagePhase.DRAINING);
    if (!draining.isEmpty()) {
      return ObservedCondition.of(TRUE, DRAINING, draining);
    }
    var changing = describe(workers -> isRolledOut ? !workers.isSettled() : !workers.isComplete());
    if (changing.isEmpty()) {
      return ObservedCondition.of(FALSE, SETTLED, "all workers run the current spec");
    }
    var isHalted =
        look.workers().stream().anyMatch(stage -> stage.phase() == StagePhase.ROLLOUT_HALTED);
    return ObservedCondition.of(TRUE, isHalted ? "RolloutHalted" : ROLLOUT_IN_PROGRESS, changing);
  }

  private static ObservedCondition applyPending(ConditionStatus status) {
    return ObservedCondition.of(
        status,
        ROLLOUT_IN_PROGRESS,
        "not all objects of the current spec are applied yet; the operator will retry");
  }

  /** The condition while the spec waits for the check of its new groups and topics. */
  private Optional<ObservedCondition> uncheckedTopics(ConditionStatus whileWaiting) {
    var blocker = look.reconcileBlocker();
    return switch (blocker.kind()) {
      case AWAITING_KAFKA ->
          Optional.of(
              ObservedCondition.of(
                  whileWaiting,
                  blocker.isNotAuthorized() ? SymptomType.NOT_AUTHORIZED.id() : ROLLOUT_IN_PROGRESS,
                  blocker.message()));
      case TOPIC_CHECK_FAILED -> Optional.of(applyFailed(List.of(blocker.message())));
      default -> Optional.empty();
    };
  }

  private static ObservedCondition applyFailed(List<String> problems) {
    return ObservedCondition.of(
        FALSE,
        APPLY_FAILED,
        Runbook.pointTo(
            STALLED,
            String.join(". Also, ", problems)
                + "; fix the cause, and the operator will retry. Until then, workers may still"
                + " run the previous spec"));
  }

  /** Flux and other tools that use kstatus stop waiting if this is {@code True}. */
  private ObservedCondition stalled(ObservedCondition progressing) {
    if (look.isWaitingForSecrets() && progressing.reason().equals(SPEC_INVALID)) {
      return ObservedCondition.of(
          FALSE,
          "WaitingForSecrets",
          "waiting up to a minute for the missing objects listed in the SpecValid condition");
    }
    return PERMANENT.contains(progressing.reason())
        ? ObservedCondition.of(TRUE, progressing.reason(), progressing.message())
        : ObservedCondition.of(FALSE, "NotStalled", "no manual action is required");
  }

  /**
   * Whether the workers run, are in their groups and process what arrives. A pod is ready only if
   * its worker is in the group.
   */
  private ObservedCondition ready() {
    if (!look.specProblems().isEmpty()) {
      return ObservedCondition.of(FALSE, SPEC_INVALID, String.join("; ", look.specProblems()));
    }
    if (look.reconcileBlocker().kind() == ReconcileBlocker.Kind.CONFLICT) {
      return ObservedCondition.of(
          FALSE,
          SymptomType.IDENTITY_CONFLICT.id(),
          symptoms.get(SymptomType.IDENTITY_CONFLICT).observed().message());
    }
    var unchecked = uncheckedTopics(FALSE);
    if (unchecked.isPresent()) {
      return unchecked.get();
    }
    if (!isRolledOut && !look.applyProblems().isEmpty()) {
      return applyFailed(look.applyProblems());
    }
    if (!isRolledOut && look.isApplyPending()) {
      return applyPending(FALSE);
    }
    if (look.activity() != Activity.ACTIVE) {
      var idle = look.activity().conditionWith(TRUE);
      return ObservedCondition.of(TRUE, idle.reason(), idle.message() + describeStoppedStages());
    }
    var failed = describe(workers -> !workers.isWorking());
    if (!failed.isEmpty()) {
      return look.workers().stream()
          .filter(workers -> !workers.isWorking())
          .flatMap(workers -> notReadyBecauseOfSymptom(workers.stage(), failed).stream())
          .findFirst()
          .orElseGet(() -> ObservedCondition.of(FALSE, SymptomType.WORKERS_NOT_READY.id(), failed));
    }
    var incomplete = describe(workers -> !workers.isComplete());
    if (!isRolledOut && !incomplete.isEmpty()) {
      var failures = describe(workers -> workers.phase() == StagePhase.ROLLOUT_FAILED);
      return failures.isEmpty()
          ? ObservedCondition.of(
              FALSE, ROLLOUT_IN_PROGRESS, "not all workers run the current spec yet: " + incomplete)
          : ObservedCondition.of(FALSE, ROLLOUT_FAILED, failures);
    }
    for (var type : symptomsWith(TRUE)) {
      var symptom = symptoms.get(type).observed();
      if (symptom.stopsStage()) {
        return ObservedCondition.of(FALSE, type.id(), symptom.message());
      }
    }
    // Either the workers or the committed offsets must show that records are processed.
    if (symptomsWith(UNKNOWN)
        .containsAll(List.of(SymptomType.KAFKA_UNREACHABLE, SymptomType.INPUT_WITHOUT_OUTPUT))) {
      return unknownBecauseOf(SymptomType.INPUT_WITHOUT_OUTPUT);
    }
    return ObservedCondition.of(
        TRUE,
        "AllStagesReady",
        incomplete.isEmpty()
            ? describeCompleteStages()
            : "all running stages are processing their input; stage "
                + incomplete
                + describeStoppedStages());
  }

  private String describeCompleteStages() {
    var withoutWorkers =
        listStages("sleeping until records arrive", StageWorkerStatus::isAsleep)
            + describeStoppedStages();
    return withoutWorkers.isEmpty()
        ? "all stages have their workers and are processing their input"
        : "all stages are ready" + withoutWorkers;
  }

  private String describeStoppedStages() {
    if (look.activity() == Activity.SUSPENDED) {
      return "";
    }
    Predicate<StageWorkerStatus> isSuspended =
        workers -> look.suspendedStages().contains(workers.stage());
    return listStages("suspended", isSuspended)
        + listStages("scaled to zero", isSuspended.negate().and(StageWorkerStatus::isStopped));
  }

  private String listStages(String label, Predicate<StageWorkerStatus> which) {
    var names = look.workers().stream().filter(which).map(StageWorkerStatus::stage).toList();
    return names.isEmpty() ? "" : "; " + label + ": " + String.join(", ", names);
  }

  private Optional<ObservedCondition> notReadyBecauseOfSymptom(String stage, String workers) {
    var active = activeIn(stage);
    return SymptomCauses.causeOf(SymptomType.WORKERS_NOT_READY, active)
        .map(
            cause ->
                ObservedCondition.of(
                    FALSE, cause.id(), active.get(cause).message() + ". Stage " + workers));
  }

  private Map<SymptomType, ObservedCondition> activeIn(String stage) {
    return activeAmong(stages.getOrDefault(stage, Map.of()));
  }

  static Map<SymptomType, ObservedCondition> activeAmong(
      Map<SymptomType, ReportedCondition> ofStage) {
    return ofStage.entrySet().stream()
        .filter(symptom -> symptom.getValue().observed().status() == TRUE)
        .collect(Collectors.toMap(Map.Entry::getKey, symptom -> symptom.getValue().observed()));
  }

  private ObservedCondition healthy(ObservedCondition progressing) {
    var active = symptomsWith(TRUE);
    if (!active.isEmpty()) {
      var first = causeOf(active.get(0)).orElse(active.get(0));
      var others =
          active.stream()
              .filter(type -> type != first)
              .map(SymptomType::id)
              .collect(Collectors.joining(", "));
      return ObservedCondition.of(
          FALSE,
          first.id(),
          symptoms.get(first).observed().message()
              + (others.isEmpty() ? "" : ". Other problems: " + others));
    }
    if (PERMANENT.contains(progressing.reason())) {
      return progressing;
    }
    if (look.activity() != Activity.ACTIVE) {
      return look.activity().conditionWith(TRUE);
    }
    var unknown = symptomsWith(UNKNOWN);
    return unknown.isEmpty()
        ? ObservedCondition.of(TRUE, "NoSymptoms", "no problem is known" + emptyInputs())
        : unknownBecauseOf(unknown.get(0));
  }

  /** The active symptom that explains another one in the same stage. */
  private Optional<SymptomType> causeOf(SymptomType type) {
    return stages.keySet().stream()
        .map(this::activeIn)
        .filter(ofStage -> ofStage.containsKey(type))
        .flatMap(ofStage -> SymptomCauses.causeOf(type, ofStage).stream())
        .findFirst();
  }

  private String emptyInputs() {
    return look.stageConditions().values().stream()
        .flatMap(stage -> stage.values().stream())
        .filter(symptom -> SymptomEvaluator.INPUT_NEVER_WRITTEN.equals(symptom.reason()))
        .map(symptom -> "; " + symptom.message())
        .findFirst()
        .orElse("");
  }

  private ObservedCondition unknownBecauseOf(SymptomType type) {
    return ObservedCondition.unknown(
        "NoRecentInformation", symptoms.get(type).observed().message());
  }

  /** The worst first. */
  private List<SymptomType> symptomsWith(ConditionStatus status) {
    return symptoms.keySet().stream()
        .filter(type -> symptoms.get(type).observed().status() == status)
        .sorted()
        .toList();
  }

  private String describe(Predicate<StageWorkerStatus> which) {
    return look.workers().stream()
        .filter(which)
        .map(StageWorkerStatus::describeRollout)
        .collect(Collectors.joining("; "));
  }
}
