package io.hamstring.operator.controller;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.hamstring.api.v1alpha1.HamstringPipeline;
import io.hamstring.operator.autoscaler.ScalingPlanner;
import io.hamstring.operator.autoscaler.runtime.PipelineScaler;
import io.hamstring.operator.continuity.runtime.FactReader;
import io.hamstring.operator.replay.PipelineReplays;
import io.hamstring.operator.resources.ManagedPipelines;
import io.hamstring.operator.resources.ObjectCache;
import io.hamstring.operator.resources.ReportTokens;
import io.hamstring.operator.resources.ResourceApplier;
import io.hamstring.operator.resources.RoleTokenKeyStore;
import io.hamstring.operator.resources.SecretWatcher;
import io.hamstring.operator.spec.Pipeline;
import io.hamstring.operator.stage.runtime.PipelineApplier;
import io.hamstring.operator.stage.runtime.PipelinePlanner;
import io.hamstring.operator.stage.runtime.RolloutSlots;
import io.hamstring.operator.status.StateEvaluator;
import io.hamstring.operator.statuspage.TakeoverHistory;
import io.hamstring.operator.telemetry.StageKey;
import io.hamstring.operator.telemetry.TelemetryConfig;
import io.hamstring.operator.telemetry.TelemetryStore;
import io.hamstring.operator.telemetry.WorkerPod;
import java.time.Clock;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Creates a pipeline's supervisor and its parts from the components that all pipelines share.
 *
 * @param kafkaReads runs a read in the background, after the earlier ones with an equal key
 */
record SupervisorFactory(
    KubernetesClient client,
    OperatorSettings settings,
    ObjectCache cache,
    TelemetryStore telemetry,
    SecretWatcher secrets,
    RoleTokenKeyStore roleTokens,
    ReportTokens reportTokens,
    RolloutSlots rolloutSlots,
    Function<StageKey, List<WorkerPod>> pods,
    BiConsumer<Object, Runnable> kafkaReads,
    Supplier<Stream<Pipeline>> runningPipelines,
    PipelineSupervisor.SharedServices services,
    Clock clock) {

  PipelineSupervisor create(HamstringPipeline resource) {
    var key = ManagedPipelines.keyOf(resource);
    var config = new TelemetryConfig(settings.pollInterval(), settings.timeScale());
    var evaluator = new StateEvaluator(telemetry, config);
    evaluator.restoreWindows(resource);
    var replays = PipelineReplays.of(resource, clock.instant());
    var facts = new FactReader(kafkaReads, () -> services.requestReconcile(key), clock);
    var parts =
        new PipelineParts(
            new RunningStages(key, telemetry),
            new ContinuityCheck(facts, runningPipelines),
            new PipelineScaler(new ScalingPlanner(telemetry, config)),
            new PipelinePlanner(
                telemetry,
                config,
                client,
                secrets,
                rolloutSlots,
                replays::demandOf,
                replays::hasOpenRequest),
            new PipelineApplier(
                settings.workerImage(),
                settings.disruptionBudgets(),
                roleTokens,
                reportTokens,
                new ResourceApplier(client, cache)),
            replays,
            new TakeoverHistory(key, telemetry, pods));
    return new PipelineSupervisor(key, cache, telemetry, evaluator, parts, services, clock);
  }
}
