package io.hamstring.operator.status;

import io.hamstring.contract.report.WorkerReport;
import io.hamstring.operator.desired.StagePhase;
import io.hamstring.operator.spec.PipelineStage;
import io.hamstring.operator.stage.StagePlan;
import io.hamstring.operator.symptom.RolloutEvidence;
import io.hamstring.operator.symptom.RolloutEvidence.Edit;
import io.hamstring.operator.telemetry.StageRollout;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The recent rollouts of a pipeline, which help to explain its conditions. This data only affects
 * messages and when alerts start. It is immutable, and is lost when the operator restarts.
 *
 * @param generation the generation of the latest reconciliation
 * @param versions the version of each stage in that reconciliation
 * @param edits the latest edit of each stage that was edited recently
 * @param suspects per stage, the recent edit that is the likely cause if the stage rejects records.
 *     The entry does not change while the stage is rejecting records.
 * @param canaries per pod, when it was last seen on trial
 */
public record RecentRollouts(
    long generation,
    Map<String, String> versions,
    Map<String, Edit> edits,
    Map<String, Edit> suspects,
    Map<String, Instant> canaries) {

  public static final RecentRollouts NONE =
      new RecentRollouts(0, Map.of(), Map.of(), Map.of(), Map.of());

  /** How long after its rollout an edit is considered the likely cause of invalid records. */
  private static final Duration SUSPECTED_FOR = Duration.ofMinutes(10);

  /**
   * The time that a canary gets after passing its trial to dead-letter or skip bad records. It was
   * not allowed to discard these records during the trial.
   */
  private static final Duration CATCH_UP_TIME = Duration.ofSeconds(20);

  /** Adds the edits of a reconciliation, including those that are trusted without a trial. */
  RecentRollouts afterReconcile(long latest, Map<String, StagePlan> plans, Instant now) {
    var current = new HashMap<String, String>();
    var all = new HashMap<>(edits);
    plans.forEach(
        (stage, plan) -> {
          var version = plan.wantedVersion();
          current.put(stage, version);
          if (latest != generation && !versions.getOrDefault(stage, version).equals(version)) {
            all.put(stage, new Edit(stage, version, now));
          }
        });
    return new RecentRollouts(latest, Map.copyOf(current), Map.copyOf(all), suspects, canaries);
  }

  /**
   * Updates the recent edits, suspects and canaries for an observation at {@code now}.
   *
   * @param hasInvalidRecords whether the stage with this name is rejecting invalid records
   */
  RecentRollouts afterObservation(
      List<PipelineStage> stages,
      Map<String, StagePlan> plans,
      Predicate<String> hasInvalidRecords,
      Stream<WorkerReport> reports,
      Instant now) {
    var recent = new HashMap<>(edits);
    plans.forEach(
        (stage, plan) -> {
          if (isRollingOutEdit(plan, edits.get(stage))) {
            recent.put(stage, new Edit(stage, plan.wantedVersion(), now));
          }
        });
    recent.values().removeIf(edit -> edit.rollingAt().plus(SUSPECTED_FOR).isBefore(now));
    var suspected = new HashMap<String, Edit>();
    for (var stage : stages) {
      var suspect =
          hasInvalidRecords.test(stage.name())
              ? Optional.ofNullable(suspects.get(stage.name()))
              : suspectFor(stage, stages, recent);
      suspect.ifPresent(edit -> suspected.put(stage.name(), edit));
    }
    var onTrial = new HashMap<>(canaries);
    reports
        .filter(report -> report.diagnostics().awaitsProof())
        .forEach(report -> onTrial.put(report.pod(), now));
    onTrial.values().removeIf(seen -> seen.plus(CATCH_UP_TIME).isBefore(now));
    return new RecentRollouts(
        generation, versions, Map.copyOf(recent), Map.copyOf(suspected), Map.copyOf(onTrial));
  }

  private static boolean isRollingOutEdit(StagePlan plan, Edit known) {
    if (plan.rollout() != StagePhase.ROLLING_OUT && plan.rollout() != StagePhase.ON_TRIAL) {
      return false;
    }
    var trial = plan.history().trial();
    return trial != null
        ? !trial.isSpecUnchanged()
        : known != null && known.version().equals(plan.wantedVersion());
  }

  /**
   * The recent edit that would explain invalid records in {@code stage}. This is the stage's own
   * edit or, if it has none, the latest edit of a stage directly upstream.
   */
  private static Optional<Edit> suspectFor(
      PipelineStage stage, List<PipelineStage> stages, Map<String, Edit> recent) {
    if (recent.isEmpty() || recent.containsKey(stage.name())) {
      return Optional.ofNullable(recent.get(stage.name()));
    }
    return stages.stream()
        .filter(other -> recent.containsKey(other.name()))
        .filter(other -> !Collections.disjoint(other.outputTopics(), stage.inputTopics()))
        .map(other -> recent.get(other.name()))
        .max(Comparator.comparing(Edit::rollingAt));
  }

  RolloutEvidence evidenceOf(String stage, StageRollout progress) {
    return new RolloutEvidence(
        progress, Optional.ofNullable(suspects.get(stage)), canaries.keySet());
  }
}
