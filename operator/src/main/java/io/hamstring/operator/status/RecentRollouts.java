package io.hamstring.operator.status;

import io.hamstring.contract.report.WorkerReport;
import io.hamstring.operator.spec.PipelineStage;
import io.hamstring.operator.stage.StagePlan;
import io.hamstring.operator.symptom.RolloutEvidence;
import io.hamstring.operator.symptom.RolloutEvidence.Edit;
import io.hamstring.operator.telemetry.StagePhase;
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
 * What the conditions remember about the latest rollouts of a pipeline. It is immutable, only
 * affects messages and the start of alerts, and does not survive a restart of the operator.
 *
 * @param generation the generation of the latest reconciliation
 * @param versions the version of each stage in that reconciliation
 * @param edits per stage, its latest edit while that is recent
 * @param suspects per stage, the recent edit that would explain invalid records. It does not change
 *     while the stage has them
 * @param canaries per pod, when it was last seen on trial
 */
public record RecentRollouts(
    long generation,
    Map<String, String> versions,
    Map<String, Edit> edits,
    Map<String, Edit> suspects,
    Map<String, Instant> canaries) {

  static final RecentRollouts NONE = new RecentRollouts(0, Map.of(), Map.of(), Map.of(), Map.of());

  /** How long after its rollout an edit is considered the likely cause of invalid records. */
  private static final Duration SUSPECTED_FOR = Duration.ofMinutes(10);

  /**
   * How long a canary that has passed its trial gets to dead-letter or skip the bad records that it
   * was not allowed to discard during the trial.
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

  /** The stage's own edit, or else the latest one of a stage that writes its input. */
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
