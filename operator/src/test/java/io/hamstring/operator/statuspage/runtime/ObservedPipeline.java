package io.hamstring.operator.statuspage.runtime;

import static io.hamstring.operator.telemetry.StageObservations.T0;

import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.hamstring.api.v1alpha1.HamstringPipeline;
import io.hamstring.operator.autoscaler.ScalingPlan;
import io.hamstring.operator.condition.PipelineConditions;
import io.hamstring.operator.condition.PipelineObservation;
import io.hamstring.operator.condition.ReconcileBlocker;
import io.hamstring.operator.condition.WorkersSymptom;
import io.hamstring.operator.desired.StagePhase;
import io.hamstring.operator.fencing.AdminCallResult;
import io.hamstring.operator.fencing.DeadWorker;
import io.hamstring.operator.fencing.FencingCause;
import io.hamstring.operator.fencing.FencingTask;
import io.hamstring.operator.spec.Pipeline;
import io.hamstring.operator.spec.TestSpecs;
import io.hamstring.operator.status.ChainHistory;
import io.hamstring.operator.status.PipelineState;
import io.hamstring.operator.status.PipelineState.ReconcileOutcome;
import io.hamstring.operator.status.RecentRollouts;
import io.hamstring.operator.statuspage.TakeoverHistory;
import io.hamstring.operator.symptom.ObservedCondition;
import io.hamstring.operator.symptom.SymptomType;
import io.hamstring.operator.telemetry.PipelineKey;
import io.hamstring.operator.telemetry.StageObservations;
import io.hamstring.operator.telemetry.StageWorkerStatus;
import io.hamstring.operator.telemetry.TelemetryStore;
import io.hamstring.operator.telemetry.TimeScale;
import io.hamstring.operator.telemetry.WorkerPod;
import io.hamstring.operator.telemetry.WorkerPod.ContainerPhase;
import io.hamstring.operator.telemetry.WorkerPods;
import java.time.Duration;
import java.time.Instant;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * The pipeline {@code security/dns} with the stages {@code in} and {@code collect}. The operator's
 * real rules build its view from the observations of a test. Times are seconds before the present.
 */
final class ObservedPipeline {

  private static final PipelineKey KEY = new PipelineKey("security", "dns");

  private final Pipeline pipeline =
      TestSpecs.resolve(
              """
              kafka: {bootstrapServers: 'kafka:9092'}
              stages:
                - {name: in, type: logserver}
                - {name: collect, type: collector, inputs: {stages: [in]}}
              """)
          .pipeline()
          .orElseThrow();
  private final long present = Duration.between(T0, Instant.now()).toSeconds();
  private final TelemetryStore telemetry = new TelemetryStore();
  private List<WorkerPod> pods = List.of();
  private final TakeoverHistory takeovers = new TakeoverHistory(KEY, telemetry, stage -> pods);
  private PipelineConditions conditions = PipelineConditions.notObserved();
  private volatile PipelineState state;

  ObservedPipeline() {
    evaluate(600, running("in", 1), Map.of());
  }

  static StageWorkerStatus running(String stage, int ready) {
    return new StageWorkerStatus(stage, 1, ready, 0, StagePhase.RUNNING, null, "");
  }

  PipelineViews views() {
    return new PipelineViews(() -> Map.of(KEY, state), telemetry, key -> takeovers.all());
  }

  Instant time(int secondsAgo) {
    return T0.plusSeconds(present - secondsAgo);
  }

  StageObservations observation(int secondsAgo) {
    return StageObservations.at(present - secondsAgo);
  }

  void poll(String stage, StageObservations observation) {
    telemetry.record(KEY.stage(stage), Duration.ofMinutes(10), observation.build());
    takeovers.onPolled();
  }

  /** A worker of the stage {@code in} has left its group, and its container has exited. */
  void exit(String pod, int secondsAgo, boolean isPodTerminating) {
    var stage = KEY.stage("in");
    pods =
        List.of(
            WorkerPods.of(
                stage, pod, ContainerPhase.ENDED, 1, false, false, isPodTerminating, null));
    var at = time(secondsAgo);
    takeovers.onFenced(
        FencingTask.start(new DeadWorker(stage, pod, 1, FencingCause.TERMINATED), at)
            .afterAttempt(AdminCallResult.DONE, AdminCallResult.NOT_FOUND, at));
  }

  /** Evaluates the conditions with these workers and symptoms of the stage {@code in}. */
  void evaluate(
      int secondsAgo, StageWorkerStatus first, Map<SymptomType, ObservedCondition> found) {
    var workers = List.of(first, running("collect", 1));
    var symptoms = new TreeMap<String, Map<SymptomType, ObservedCondition>>();
    for (var stage : workers) {
      var ofStage = new EnumMap<SymptomType, ObservedCondition>(SymptomType.class);
      for (var type : SymptomType.values()) {
        ofStage.put(type, type.healthy());
      }
      ofStage.put(
          SymptomType.WORKERS_NOT_READY, WorkersSymptom.of(stage, List.of(), time(secondsAgo)));
      symptoms.put(stage.stage(), ofStage);
    }
    symptoms.get("in").putAll(found);
    var observation =
        new PipelineObservation(
            1,
            PipelineObservation.Activity.ACTIVE,
            List.of(),
            List.of(),
            List.of(),
            ReconcileBlocker.NONE,
            workers,
            symptoms,
            false,
            false,
            List.of());
    conditions = conditions.afterObservation(observation, TimeScale.REAL_TIME, time(secondsAgo));
    var resource = new HamstringPipeline();
    resource.setMetadata(new ObjectMeta());
    var outcome = new ReconcileOutcome(resource, null, pipeline, null, null, null, null, null);
    state =
        new PipelineState(
            outcome,
            workers,
            Map.of(),
            ScalingPlan.NONE,
            conditions,
            null,
            RecentRollouts.NONE,
            ChainHistory.NONE);
  }
}
