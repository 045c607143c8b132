package io.hamstring.operator.autoscaler;

import io.hamstring.operator.spec.Pipeline;
import io.hamstring.operator.spec.ReplicaPolicy.Autoscaled;
import io.hamstring.operator.telemetry.MaybeUnknownLong;
import io.hamstring.operator.telemetry.ObservationWindow;
import io.hamstring.operator.telemetry.PipelineKey;
import io.hamstring.operator.telemetry.StageWorkerStatus;
import io.hamstring.operator.telemetry.TelemetryConfig;
import io.hamstring.operator.telemetry.TelemetryStore;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/** Decides how many workers the stages of a pipeline have. */
public record ScalingPlanner(TelemetryStore telemetryStore, TelemetryConfig telemetryConfig) {

  /** Fewer workers must be enough for this long before the stage is scaled down. */
  private static final Duration SCALE_DOWN_DELAY = Duration.ofMinutes(5);

  private static final Duration LOAD_WINDOW = Duration.ofSeconds(30);

  /**
   * The decisions before the first poll: those of an earlier operator, else the current numbers of
   * workers.
   *
   * @param stored the decision of an earlier operator for a stage
   */
  public Map<String, ScalingDecision> initialDecisions(
      Pipeline pipeline,
      Function<String, Optional<ScalingDecision>> stored,
      List<StageWorkerStatus> workers,
      Instant now) {
    var scaling = new HashMap<String, ScalingDecision>();
    for (int i = 0; i < workers.size(); i++) {
      var stage = pipeline.stages().get(i);
      if (stage.replicaPolicy() instanceof Autoscaled bounds) {
        var counted = workers.get(i);
        // The status can be older than the Deployment, or come from a backup.
        var decision =
            stored
                .apply(stage.name())
                .map(
                    one ->
                        !one.isAsleep() || counted.wanted() == 0
                            ? one
                            : awake(one, counted, bounds, now));
        scaling.put(stage.name(), decision.orElse(unchanged(counted, bounds, now)));
      }
    }
    return scaling;
  }

  private static ScalingDecision unchanged(
      StageWorkerStatus workers, Autoscaled bounds, Instant now) {
    return ScalingDecision.of(bounds.clamped(workers.wantedActive()), now);
  }

  /** Replaces a decision to sleep that no longer applies, but keeps the workers for the state. */
  private static ScalingDecision awake(
      ScalingDecision before, StageWorkerStatus workers, Autoscaled bounds, Instant now) {
    int replicas = bounds.clamped(Math.max(workers.wantedActive(), before.stateWorkers()));
    return ScalingDecision.of(replicas, now).withStateWorkers(before.stateWorkers());
  }

  public Map<String, ScalingDecision> nextDecisions(
      Pipeline pipeline,
      ScalingPlan before,
      List<StageWorkerStatus> workers,
      Function<String, WorkerNeed> needs,
      Instant now) {
    var timeScale = telemetryConfig.timeScale();
    var scaling = new HashMap<String, ScalingDecision>();

    for (int i = 0; i < workers.size(); i++) {
      var stage = pipeline.stages().get(i);
      var counted = workers.get(i);
      var key = PipelineKey.of(pipeline).stage(stage.name());
      var window = telemetryStore.of(key);
      if (stage.replicaPolicy() instanceof Autoscaled bounds) {
        var maySleep = bounds.maySleep() && !pipeline.isSuspended(stage);
        var decision =
            before
                .scalingOf(stage.name())
                .map(
                    one ->
                        maySleep || !one.sleepsOrWakes() ? one : awake(one, counted, bounds, now))
                .orElseGet(() -> unchanged(counted, bounds, now));
        var latest = window.map(ObservationWindow::latest);
        var sleepRule =
            new SleepRule(
                key, latest, counted.ready() > 0, needs.apply(stage.name()), timeScale, now);
        if (maySleep) {
          decision = sleepRule.decide(decision);
        }
        if (window.isPresent() && !pipeline.isSuspended(stage) && !decision.sleepsOrWakes()) {
          var autoscaler =
              new Autoscaler(
                  timeScale.scaled(SCALE_DOWN_DELAY),
                  stateDemand(pipeline, window.get(), decision, now));
          var byLoad =
              autoscaler.decide(bounds, load(pipeline, window.get(), counted, now), decision, now);
          if (window.get().hasWaitedForTableWithin(timeScale.scaled(LOAD_WINDOW))) {
            byLoad = LookupTableHold.apply(decision, byLoad, now);
          }
          decision = maySleep ? sleepRule.withOutlook(byLoad) : byLoad;
        }
        scaling.put(stage.name(), decision);
      }
    }
    return scaling;
  }

  private StateDemand stateDemand(
      Pipeline pipeline, ObservationWindow window, ScalingDecision before, Instant now) {
    var since = window.latest().at().minus(telemetryConfig.timeScale().scaled(LOAD_WINDOW));
    var then = window.sampleAt(since);
    boolean isSteady =
        !then.at().isAfter(since)
            && then.members().equals(MaybeUnknownLong.of(before.replicas()))
            && StageLoad.isSteadySince(then, window);
    return new StateDemandEstimator(
            window.latest(), telemetryConfig.thresholds(pipeline).maxReportAge(), now)
        .estimate(before, isSteady ? Optional.of(since) : Optional.empty());
  }

  private StageLoad load(
      Pipeline pipeline, ObservationWindow window, StageWorkerStatus counted, Instant now) {
    var load =
        StageLoad.of(
            window,
            counted.wantedActive(),
            telemetryConfig.timeScale().scaled(LOAD_WINDOW),
            telemetryConfig.thresholds(pipeline).maxReportAge(),
            now);
    return counted.isComplete()
        ? load
        : load.withUnstableReason(
            counted.ready() + " of " + counted.wanted() + " workers are ready and up to date");
  }
}
