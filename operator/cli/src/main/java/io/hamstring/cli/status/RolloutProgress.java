package io.hamstring.cli.status;

import static java.util.Objects.requireNonNullElse;

import io.hamstring.api.v1alpha1.HamstringPipeline;
import io.hamstring.operator.condition.SummaryNames;
import io.hamstring.operator.stage.VersionState;
import io.hamstring.operator.status.RolloutSummary;
import io.hamstring.operator.status.StatusConditions;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The rollout progress of a pipeline's latest spec, for {@code hamstring status --wait}.
 *
 * @param outcome the result that the command would report if it stopped waiting now
 * @param isFinal whether the command can stop waiting for this pipeline
 * @param state a word for the progress, such as {@code RollingOut}
 */
record RolloutProgress(Outcome outcome, boolean isFinal, String state, String detail) {

  /** The results of {@code hamstring status --wait}, from best to worst. */
  enum Outcome {
    PROVEN(0),
    UNTESTED_ALLOWED(0),
    UNTESTED(3),
    UNFINISHED(5),
    UNKNOWN(1),
    FAILED(4);

    private final int exitCode;

    Outcome(int exitCode) {
      this.exitCode = exitCode;
    }

    int exitCode() {
      return exitCode;
    }
  }

  static RolloutProgress of(HamstringPipeline pipeline) {
    var conditions = new StatusConditions(pipeline.getStatus());
    var summary = RolloutSummary.of(pipeline.getStatus()).orElse(null);
    if (summary != RolloutSummary.PAUSED && !isObserved(pipeline)) {
      return unfinished(
          "Pending",
          "the operator has not observed the latest spec; if this persists, check that the operator is running and watches this namespace");
    }
    var message = conditions.message(SummaryNames.PROGRESSING);
    if (summary == null) {
      return conditions.isTrue(SummaryNames.READY) && pipeline.getStatus().operatorVersion == null
          ? new RolloutProgress(
              Outcome.UNKNOWN,
              true,
              "Unknown",
              "the status contains no versionState; upgrade the operator and the CRD")
          : unfinished("Pending", message);
    }
    var state = summary.id();
    return switch (summary) {
      case PAUSED -> new RolloutProgress(Outcome.UNFINISHED, true, state, message);
      // Fail only if the Stalled condition is true. A missing Secret blocks the rollout
      // immediately, but sets Stalled only after a grace period.
      case BLOCKED ->
          conditions.isTrue(SummaryNames.STALLED)
              ? new RolloutProgress(Outcome.FAILED, true, state, message)
              : unfinished(state, message);
      case FAILED, ROLLED_BACK ->
          new RolloutProgress(
              Outcome.FAILED,
              true,
              state,
              conditions.isTrue(SummaryNames.STALLED) ? message : describeUnproven(pipeline));
      case QUEUED, ROLLING_OUT -> unfinished(state, message);
      case UNTESTED, PROVEN ->
          conditions.isTrue(SummaryNames.READY)
              ? deployed(pipeline, summary)
              : unfinished("NotReady", conditions.message(SummaryNames.READY));
    };
  }

  /**
   * Applies {@code --allow-untested}: a version that is deployed but has not finished its canary
   * trial counts as a final success.
   */
  RolloutProgress allowingUntested() {
    return outcome == Outcome.UNTESTED
        ? new RolloutProgress(Outcome.UNTESTED_ALLOWED, true, state, detail)
        : this;
  }

  /**
   * A text that identifies the current step of the rollout. The command prints a new line whenever
   * this text changes. The text reflects {@code state}, the stages in their canary trial during a
   * rollout, and the stages that {@code --allow-untested} has accepted.
   */
  String milestoneIn(HamstringPipeline pipeline) {
    if (state.equals(RolloutSummary.ROLLING_OUT.id())) {
      return state + stagesWith(pipeline, VersionState.ON_TRIAL.id()::equals);
    }
    return outcome == Outcome.UNTESTED_ALLOWED ? detail : state;
  }

  /** Whether the status describes the latest spec. */
  static boolean isObserved(HamstringPipeline pipeline) {
    return pipeline.getStatus() != null
        && requireNonNullElse(pipeline.getStatus().observedGeneration, -1L)
            >= requireNonNullElse(pipeline.getMetadata().getGeneration(), 0L);
  }

  private static RolloutProgress unfinished(String state, String detail) {
    return new RolloutProgress(Outcome.UNFINISHED, false, state, detail);
  }

  /**
   * The progress of a pipeline that is ready and runs the latest version. If some stages have not
   * passed their canary trial yet, the command keeps waiting, unless all of them are suspended. A
   * suspended stage cannot be tested until the user resumes it, whereas a stage that is scaled to
   * zero starts when records arrive.
   */
  private static RolloutProgress deployed(HamstringPipeline pipeline, RolloutSummary summary) {
    if (summary == RolloutSummary.PROVEN) {
      return new RolloutProgress(Outcome.PROVEN, true, summary.id(), "the rollout is complete");
    }
    var isSuspended =
        unprovenStages(pipeline).stream().allMatch(name -> isSuspended(pipeline, name));
    return new RolloutProgress(
        Outcome.UNTESTED,
        isSuspended,
        summary.id(),
        describeUnproven(pipeline)
            + (isSuspended
                ? "; a suspended stage is tested when you resume it"
                : "; the trial requires input records"));
  }

  private static String describeUnproven(HamstringPipeline pipeline) {
    return "unproven stages: " + String.join(", ", unprovenStages(pipeline));
  }

  private static List<String> unprovenStages(HamstringPipeline pipeline) {
    return stagesWith(pipeline, state -> !state.equals(VersionState.PROVEN.id()));
  }

  private static List<String> stagesWith(
      HamstringPipeline pipeline, Predicate<String> versionState) {
    return Stream.ofNullable(pipeline.getStatus().stages)
        .flatMap(List::stream)
        .filter(stage -> stage.versionState != null)
        .filter(stage -> versionState.test(stage.versionState))
        .map(stage -> stage.name)
        .toList();
  }

  private static boolean isSuspended(HamstringPipeline pipeline, String name) {
    var spec = pipeline.getSpec().toJson();
    for (var stage : spec.path("stages")) {
      if (stage.path("name").asText().equals(name) && stage.path("suspend").asBoolean()) {
        return true;
      }
    }
    return spec.path("suspend").asBoolean();
  }
}
