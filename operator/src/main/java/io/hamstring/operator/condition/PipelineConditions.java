package io.hamstring.operator.condition;

import io.hamstring.operator.symptom.ConditionStatus;
import io.hamstring.operator.symptom.Message;
import io.hamstring.operator.symptom.ObservedCondition;
import io.hamstring.operator.symptom.ProblemReason;
import io.hamstring.operator.symptom.SymptomCauses;
import io.hamstring.operator.symptom.SymptomEvaluator;
import io.hamstring.operator.symptom.SymptomType;
import io.hamstring.operator.telemetry.StageWorkerStatus;
import io.hamstring.operator.telemetry.TimeScale;
import java.time.Instant;
import java.util.Collection;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * All conditions of a pipeline. Immutable.
 *
 * @param stages the debounced symptoms of each stage
 * @param conditions all conditions by type: the summary first, then the symptoms, the worst first
 * @param rolledOutGeneration the last generation for which all workers were ready at the same time,
 *     or 0
 * @param workersMissingSince for each stage with too few ready workers, when this operator first
 *     observed that
 */
public record PipelineConditions(
    Map<String, Map<SymptomType, ReportedCondition>> stages,
    Map<String, ReportedCondition> conditions,
    long rolledOutGeneration,
    Map<String, Instant> workersMissingSince) {

  private static final ObservedCondition NOT_OBSERVED =
      ObservedCondition.unknown(SymptomEvaluator.NOT_OBSERVED_YET, "no stage has been polled yet");

  /** An older pipeline uses the same names. This is certain, so it is not debounced. */
  private static final String OWNED_BY_ANOTHER_PIPELINE =
      ProblemReason.USED_BY_ANOTHER_PIPELINE.id();

  /** The reasons of {@code Progressing} for a spec that the operator does not apply. */
  private static final Set<String> REFUSALS =
      Set.of(
          SummaryNames.SPEC_INVALID,
          SymptomType.IDENTITY_CONFLICT.id(),
          SymptomType.NOT_AUTHORIZED.id());

  private static final int MAX_NAMED_STAGES = 10;

  public static PipelineConditions notObserved() {
    return new PipelineConditions(Map.of(), Map.of(), 0, Map.of());
  }

  /**
   * Restores the conditions from the status and the active symptoms of the stages. All other
   * symptoms were absent, or unknown if the condition of the pipeline was.
   *
   * @param generation the generation of the conditions
   * @param stageNames empty if the operator cannot tell which stages run
   */
  public static PipelineConditions restored(
      Map<String, ReportedCondition> conditions,
      long generation,
      Collection<String> stageNames,
      Map<String, Map<SymptomType, ReportedCondition>> active) {
    var stages = new TreeMap<String, Map<SymptomType, ReportedCondition>>();
    for (var stage : stageNames.isEmpty() ? active.keySet() : stageNames) {
      var symptoms = new EnumMap<SymptomType, ReportedCondition>(SymptomType.class);
      for (var type : SymptomType.values()) {
        var condition = conditions.get(type.id());
        if (condition != null) {
          var isUnknown = condition.observed().status() == ConditionStatus.UNKNOWN;
          symptoms.put(
              type,
              new ReportedCondition(isUnknown ? NOT_OBSERVED : type.healthy(), condition.since()));
        }
      }
      symptoms.putAll(active.getOrDefault(stage, Map.of()));
      stages.put(stage, symptoms);
    }
    var ready = conditions.get(SummaryNames.READY);
    var wasReady = ready != null && ready.observed().status() == ConditionStatus.TRUE;
    return new PipelineConditions(stages, conditions, wasReady ? generation : 0, Map.of());
  }

  public PipelineConditions afterObservation(
      PipelineObservation look, TimeScale timeScale, Instant now) {
    var observed = new TreeMap<String, Map<SymptomType, ReportedCondition>>();
    if (look.stageConditions().isEmpty()
        && look.activity() == PipelineObservation.Activity.ACTIVE
        && look.reconcileBlocker().kind() != ReconcileBlocker.Kind.CONFLICT) {
      // The workers continue while the operator cannot observe them, as without its Secret.
      observed.putAll(activeSymptoms());
    }
    look.stageConditions()
        .forEach(
            (stage, symptoms) -> {
              var before = stages.getOrDefault(stage, Map.of());
              var after = new EnumMap<SymptomType, ReportedCondition>(SymptomType.class);
              symptoms.forEach(
                  (type, symptom) -> {
                    var was = before.getOrDefault(type, new ReportedCondition(NOT_OBSERVED, now));
                    var times =
                        DebounceTimes.of(type, was.observed().reason(), timeScale).before(symptom);
                    after.put(type, was.afterObservation(symptom, times, now));
                  });
              observed.put(stage, after);
            });
    var symptoms = new EnumMap<SymptomType, ReportedCondition>(SymptomType.class);
    for (var type : SymptomType.values()) {
      symptoms.put(type, report(type.id(), worst(type, observed, look), now));
    }
    var isRolledOut =
        rolledOutGeneration == look.generation()
            || look.reconcileBlocker().isNone()
                && look.specProblems().isEmpty()
                && look.applyProblems().isEmpty()
                && !look.isApplyPending()
                && look.workers().stream().allMatch(StageWorkerStatus::isComplete);
    var reported = new LinkedHashMap<String, ReportedCondition>();
    SummaryConditions.of(look, observed, symptoms, isRolledOut)
        .forEach((type, condition) -> reported.put(type, report(type, condition, now)));
    symptoms.forEach((type, condition) -> reported.put(type.id(), condition));
    var missingSince = new TreeMap<String, Instant>();
    for (var workers : look.workers()) {
      if (!workers.isWorking()) {
        missingSince.put(workers.stage(), workersMissingSince.getOrDefault(workers.stage(), now));
      }
    }
    return new PipelineConditions(
        observed, reported, isRolledOut ? look.generation() : rolledOutGeneration, missingSince);
  }

  /** Returns these conditions, but with those of {@code earlier} that refuse the spec, if any. */
  public PipelineConditions withRefusalOf(PipelineConditions earlier) {
    var progressing = earlier.conditions.get(SummaryNames.PROGRESSING);
    if (progressing == null || !REFUSALS.contains(progressing.observed().reason())) {
      return this;
    }
    var kept = new LinkedHashMap<>(conditions);
    kept.replaceAll(
        (type, condition) ->
            SummaryNames.TYPES.contains(type) || type.equals(progressing.observed().reason())
                ? earlier.conditions.getOrDefault(type, condition)
                : condition);
    return new PipelineConditions(stages, kept, rolledOutGeneration, workersMissingSince);
  }

  private ReportedCondition report(String type, ObservedCondition condition, Instant now) {
    return conditions
        .getOrDefault(type, new ReportedCondition(condition, now))
        .afterObservation(condition, now);
  }

  /**
   * If one stage has an active symptom, the pipeline has it; else if one is unknown, it is unknown.
   */
  private ObservedCondition worst(
      SymptomType type,
      Map<String, Map<SymptomType, ReportedCondition>> observed,
      PipelineObservation look) {
    if (type == SymptomType.IDENTITY_CONFLICT
        && look.reconcileBlocker().kind() == ReconcileBlocker.Kind.CONFLICT) {
      return ObservedCondition.alert(
          ProblemReason.USED_BY_ANOTHER_PIPELINE,
          1,
          Message.plain(look.reconcileBlocker().message()));
    }
    if (type == SymptomType.NOT_AUTHORIZED && look.reconcileBlocker().isNotAuthorized()) {
      return ObservedCondition.alert(
          ProblemReason.OPERATOR_NOT_AUTHORIZED,
          1,
          Message.plain(look.reconcileBlocker().message()));
    }
    var all =
        observed.values().stream()
            .filter(stage -> stage.containsKey(type))
            .map(stage -> stage.get(type).observed())
            .filter(
                one ->
                    look.activity() == PipelineObservation.Activity.ACTIVE
                        || one.status() == ConditionStatus.TRUE)
            .toList();
    if (all.isEmpty()) {
      return withoutStages(type, look);
    }
    var worst =
        all.stream()
            .min(
                Comparator.comparing(ObservedCondition::status)
                    .thenComparing(condition -> !condition.stopsStage())
                    .thenComparing(
                        condition -> !SymptomCauses.keepsRecordsWaiting(type, condition.reason()))
                    .thenComparing(
                        condition ->
                            !condition.reason().equals(SymptomEvaluator.INPUT_NEVER_WRITTEN)))
            .orElseThrow();
    if (type == SymptomType.WORKERS_NOT_READY && worst.status() == ConditionStatus.FALSE) {
      return missingWorkers(look).orElse(worst);
    }
    var active = new LinkedHashMap<String, ObservedCondition>();
    observed.forEach(
        (stage, symptoms) -> {
          if (symptoms.containsKey(type)
              && symptoms.get(type).observed().status() == ConditionStatus.TRUE) {
            active.put(stage, symptoms.get(type).observed());
          }
        });
    active.values().remove(worst);
    var others =
        active.keySet().stream()
            .map(stage -> stage + " (" + active.get(stage).reason() + ")")
            .toList();
    if (others.isEmpty()) {
      return worst;
    }
    var message =
        "%s; and %d other %s: %s"
            .formatted(
                worst.message(),
                others.size(),
                others.size() == 1 ? "stage" : "stages",
                String.join(", ", others.subList(0, Math.min(others.size(), MAX_NAMED_STAGES))));
    return ObservedCondition.alert(worst.reason(), worst.magnitude(), message)
        .stoppingStage(worst.stopsStage());
  }

  /** Workers may be missing for a while before that is a problem. */
  private static Optional<ObservedCondition> missingWorkers(PipelineObservation look) {
    return look.workers().stream()
        .filter(stage -> stage.ready() < stage.wanted())
        .findFirst()
        .map(
            stage ->
                ObservedCondition.of(
                    ConditionStatus.FALSE,
                    "WorkersStarting",
                    "the operator is waiting for the workers of stage " + stage.stage()));
  }

  /**
   * Without stages to observe, the conditions stay as they are. A pipeline that should have no
   * workers has no other symptoms than those of its offsets and waiting records.
   */
  private ObservedCondition withoutStages(SymptomType type, PipelineObservation look) {
    if (look.activity() != PipelineObservation.Activity.ACTIVE) {
      return look.activity().conditionWith(ConditionStatus.UNKNOWN);
    }
    if (!look.specProblems().isEmpty()) {
      return ObservedCondition.unknown(
          SummaryNames.SPEC_INVALID,
          "the spec is invalid, so the operator does not know what to observe");
    }
    if (look.reconcileBlocker().kind() == ReconcileBlocker.Kind.CONFLICT) {
      return ObservedCondition.unknown(
          "NotObserved",
          "the operator does not observe the workers of this pipeline while another pipeline"
              + " uses the same names");
    }
    var before = conditions.get(type.id());
    return before == null || before.observed().reason().equals(OWNED_BY_ANOTHER_PIPELINE)
        ? NOT_OBSERVED
        : before.observed();
  }

  /** The active symptoms by stage, the worst first. They survive a restart of the operator. */
  public SortedMap<String, Map<SymptomType, ReportedCondition>> activeSymptoms() {
    var active = new TreeMap<String, Map<SymptomType, ReportedCondition>>();
    stages.forEach(
        (stage, symptoms) -> {
          var ofStage = new EnumMap<SymptomType, ReportedCondition>(SymptomType.class);
          ofStage.putAll(symptoms);
          ofStage.values().removeIf(one -> one.observed().status() != ConditionStatus.TRUE);
          if (!ofStage.isEmpty()) {
            active.put(stage, ofStage);
          }
        });
    return active;
  }

  /** The active symptoms of one stage. */
  public Map<SymptomType, ObservedCondition> activeIn(String stage) {
    return SummaryConditions.activeAmong(stages.getOrDefault(stage, Map.of()));
  }

  /** The reason of {@code Progressing} if a rollout has failed, which explains other symptoms. */
  public Optional<String> failedRollout() {
    return Optional.ofNullable(conditions.get(SummaryNames.PROGRESSING))
        .map(progressing -> progressing.observed().reason())
        .filter(SummaryNames.ROLLOUT_FAILED::equals);
  }

  /**
   * Why the pipeline is not ready or healthy, or why it processes nothing new; empty if all is
   * well.
   */
  public Optional<String> notableReason() {
    return Stream.of(SummaryNames.READY, SummaryNames.HEALTHY, SummaryNames.PROGRESSING)
        .filter(conditions::containsKey)
        .filter(type -> SummaryConditions.isNotable(type, conditions.get(type).observed()))
        .map(type -> conditions.get(type).observed().reason())
        .filter(reason -> !reason.equals(SummaryNames.ROLLOUT_IN_PROGRESS))
        .findFirst();
  }
}
