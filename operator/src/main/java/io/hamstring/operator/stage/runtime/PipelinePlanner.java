package io.hamstring.operator.stage.runtime;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.hamstring.operator.desired.ReplayDemand;
import io.hamstring.operator.desired.StagePhase;
import io.hamstring.operator.resources.SecretWatcher;
import io.hamstring.operator.resources.StageDeployment;
import io.hamstring.operator.spec.Pipeline;
import io.hamstring.operator.spec.PipelineAnnotations;
import io.hamstring.operator.spec.PipelineStage;
import io.hamstring.operator.spec.Wiring;
import io.hamstring.operator.stage.RolloutHistory;
import io.hamstring.operator.stage.StageLimits;
import io.hamstring.operator.stage.StagePlan;
import io.hamstring.operator.stage.StagePlanner;
import io.hamstring.operator.stage.StageRequest;
import io.hamstring.operator.stage.StageRequest.Source;
import io.hamstring.operator.stage.VersionState;
import io.hamstring.operator.telemetry.LiveStage;
import io.hamstring.operator.telemetry.PipelineKey;
import io.hamstring.operator.telemetry.TelemetryConfig;
import io.hamstring.operator.telemetry.TelemetryStore;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiPredicate;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Runs the {@link StagePlanner} on a snapshot for the stages of one pipeline, and books the rollout
 * slots that the plans use. It decides nothing itself, and only the pipeline's step calls it.
 */
public final class PipelinePlanner {

  private final LiveStageReader reader;
  private final FallbackFinder fallbacks;
  private final RolloutSlots slots;
  private final OffsetGate offsets;
  private final Function<String, ReplayDemand> replays;
  private final BiPredicate<Pipeline, String> hasOpenReplay;

  /**
   * Creates the planner of one pipeline.
   *
   * @param replays what replays ask of the stage with this name
   * @param hasOpenReplay whether the spec asks for a replay of this stage that has not ended
   */
  public PipelinePlanner(
      TelemetryStore telemetry,
      TelemetryConfig config,
      KubernetesClient client,
      SecretWatcher secrets,
      RolloutSlots slots,
      Function<String, ReplayDemand> replays,
      BiPredicate<Pipeline, String> hasOpenReplay) {
    this.reader = new LiveStageReader(config);
    this.fallbacks = new FallbackFinder(client, secrets);
    this.slots = slots;
    this.offsets = new OffsetGate(telemetry);
    this.replays = replays;
    this.hasOpenReplay = hasOpenReplay;
  }

  /**
   * Plans all stages for a reconciliation.
   *
   * @param desired the objects derived from the spec alone
   * @param before the plan of the previous reconciliation
   */
  public List<PlannedStage> plan(
      PipelineSnapshot snapshot,
      Pipeline pipeline,
      PipelineAnnotations annotations,
      List<HasMetadata> desired,
      Source source,
      PipelinePlan before) {
    slots.setStageCount(PipelineKey.of(pipeline), pipeline.stages().size());
    var planned = new ArrayList<PlannedStage>();
    for (var stage : pipeline.stages()) {
      var wanted = wantedTemplate(snapshot, stage, desired).filter(_ -> source.hasTemplate());
      var bare =
          new StageInputs(
              pipeline,
              stage,
              wanted
                  .map(PodTemplates::versionOf)
                  .or(() -> snapshot.deploymentOf(stage.name()).map(StageDeployment::version))
                  .orElse(""),
              annotations,
              stage.isDraining() && source != Source.PAUSED ? Source.REMOVED : source,
              LiveStageReader.predecessorOf(snapshot, pipeline, stage),
              Optional.empty());
      var demand = demandOf(stage);
      var request = requestOf(bare, demand);
      var history =
          StagePlanner.nextHistory(
              request,
              reader.read(snapshot, bare, request),
              storedHistory(snapshot, stage),
              StageLimits.DEFAULT,
              snapshot.now());
      var inputs =
          bare.with(fallbacks.find(snapshot, bare, history, wanted, before.provenOf(stage.name())));
      planned.add(withObjects(snapshot, inputs, plan(snapshot, inputs, request), wanted, demand));
    }
    if (planned.stream().allMatch(stage -> stage.plan().history().trial() == null)) {
      fallbacks.release(PipelineKey.of(pipeline));
    }
    return planned;
  }

  /** The plans by stage name that the inputs of a reconciliation lead to in a later snapshot. */
  public Map<String, StagePlan> plansFor(PipelineSnapshot snapshot, PipelinePlan reconciled) {
    var plans = new HashMap<String, StagePlan>();
    for (var inputs : reconciled.inputs()) {
      var request = requestOf(inputs, demandOf(inputs.stage()));
      plans.put(inputs.stage().name(), plan(snapshot, inputs, request));
    }
    return Map.copyOf(plans);
  }

  private StageRequest requestOf(StageInputs inputs, ReplayDemand demand) {
    var stage = inputs.stage();
    return new StageRequest(
        inputs.pipeline().name(),
        stage.name(),
        inputs.version(),
        Wiring.of(stage.settings()),
        stage.wantedPods(),
        stage.standby(),
        stage.replicaPolicy().asksForSleep(),
        inputs.pipeline().isSuspended(stage),
        demand.stoppedFor(),
        hasOpenReplay.test(inputs.pipeline(), stage.name()),
        Optional.empty(),
        stage.trialDuration(),
        inputs.annotations(),
        inputs.source());
  }

  /** A removed stage's history is ignored, so that its objects stay unchanged while it drains. */
  private static Optional<RolloutHistory> storedHistory(
      PipelineSnapshot snapshot, PipelineStage stage) {
    return stage.isDraining() ? Optional.empty() : snapshot.historyOf(stage.name());
  }

  private StagePlan plan(PipelineSnapshot snapshot, StageInputs inputs, StageRequest request) {
    var now = snapshot.now();
    var live = reader.read(snapshot, inputs, request);
    var history = storedHistory(snapshot, inputs.stage());
    var key = PipelineKey.of(inputs.pipeline()).stage(request.name());
    var plan = StagePlanner.plan(request, live, history, false, StageLimits.DEFAULT, now);
    var wait = offsetWait(inputs, live, plan, now);
    if (wait.isPresent()) {
      request = request.waitingForOffsets(wait.get());
      plan = StagePlanner.plan(request, live, history, false, StageLimits.DEFAULT, now);
    }
    if (plan.rollout() == StagePhase.QUEUED
        && inputs.source().hasTemplate()
        && slots.tryAcquire(key, now)) {
      plan = StagePlanner.plan(request, live, history, true, StageLimits.DEFAULT, now);
    }
    long ready = live.readyPodsOf(plan.version());
    if (plan.rollout() == StagePhase.ROLLING_OUT && ready < plan.replicas().count()) {
      // A starting canary keeps its rollout slot. Exclude the canary of a failed spec: in an idle
      // stage it never becomes ready, so it would never free the slot.
      var isStarting =
          live.hasStartingCanary(plan.version()) && plan.forWorkers().failed().isEmpty();
      slots.occupy(key, ready, isStarting, now);
    } else {
      slots.release(key);
    }
    return plan;
  }

  private Optional<String> offsetWait(
      StageInputs inputs, LiveStage live, StagePlan plan, Instant now) {
    var key = PipelineKey.of(inputs.pipeline()).stage(inputs.stage().name());
    if (plan.replicas().count() == 0) {
      offsets.onStopped(key, inputs.pipeline().isSuspended(inputs.stage()));
      return Optional.empty();
    }
    var isConfirmed = inputs.annotations().confirmsGroup(inputs.stage().group());
    return offsets.waitOf(key, live.replicas() > 0 || isConfirmed, now);
  }

  private ReplayDemand demandOf(PipelineStage stage) {
    return stage.isDraining() ? ReplayDemand.NONE : replays.apply(stage.name());
  }

  private static Optional<PodTemplateSpec> wantedTemplate(
      PipelineSnapshot snapshot, PipelineStage stage, List<HasMetadata> desired) {
    var outdated =
        snapshot
            .historyOf(stage.name())
            .filter(RolloutHistory::hasOutdatedProof)
            .map(RolloutHistory::proven);
    return desired.stream()
        .filter(
            object ->
                object instanceof Deployment
                    && object.getMetadata().getName().equals(stage.objectName()))
        .map(
            object ->
                PodTemplates.withVersion(
                    ((Deployment) object).getSpec().getTemplate(),
                    snapshot.deploymentOf(stage.name()).map(StageDeployment::template),
                    outdated))
        .findFirst();
  }

  private static PlannedStage withObjects(
      PipelineSnapshot snapshot,
      StageInputs inputs,
      StagePlan plan,
      Optional<PodTemplateSpec> wanted,
      ReplayDemand demand) {
    var name = inputs.stage().name();
    var history = plan.history();
    var fallback =
        inputs
            .proven()
            .map(ProvenTemplate::template)
            .filter(_ -> history.trial() != null && history.predecessor() == null);
    var template =
        Stream.of(wanted, inputs.proven().flatMap(ProvenTemplate::renewal))
            .flatMap(Optional::stream)
            .filter(candidate -> PodTemplates.versionOf(candidate).equals(plan.version()))
            .findFirst()
            .or(() -> fallback.filter(_ -> history.state() == VersionState.ROLLED_BACK));
    return new PlannedStage(
        inputs,
        plan,
        template.map(
            chosen ->
                demand
                    .deadLetters()
                    .map(range -> PodTemplates.withDeadLetters(chosen, range))
                    .orElse(chosen)),
        fallback,
        snapshot.deploymentOf(name),
        inputs
            .predecessor()
            .filter(former -> former.equals(history.predecessor()))
            .flatMap(snapshot::deploymentOf),
        snapshot.configMapOf(name).entries(),
        snapshot.historyOf(name).flatMap(plan::warningAfter));
  }
}
