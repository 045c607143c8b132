package io.hamstring.operator.stage.runtime;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.hamstring.api.v1alpha1.HamstringPipeline;
import io.hamstring.contract.settings.WorkerSettings;
import io.hamstring.operator.desired.DesiredResources;
import io.hamstring.operator.desired.ReplayDemand;
import io.hamstring.operator.resources.SecretWatcher;
import io.hamstring.operator.resources.StageDeployment;
import io.hamstring.operator.spec.Pipeline;
import io.hamstring.operator.spec.PipelineAnnotations;
import io.hamstring.operator.spec.PipelineStage;
import io.hamstring.operator.stage.RolloutHistory;
import io.hamstring.operator.stage.StageLimits;
import io.hamstring.operator.stage.StagePlan;
import io.hamstring.operator.stage.StagePlanner;
import io.hamstring.operator.stage.StageRequest;
import io.hamstring.operator.stage.StageRequest.Source;
import io.hamstring.operator.stage.VersionState;
import io.hamstring.operator.telemetry.LiveStage;
import io.hamstring.operator.telemetry.PipelineKey;
import io.hamstring.operator.telemetry.StagePhase;
import io.hamstring.operator.telemetry.Wiring;
import java.time.Clock;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BiPredicate;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Runs the {@link StagePlanner} for the stages of one pipeline: in each reconciliation, and again
 * after each poll to find out whether another reconciliation is due. It decides nothing itself. One
 * thread at a time reconciles; any thread may call {@link #replan} and {@link #plans}.
 */
public final class PipelinePlanner {

  private final LiveStageReader reader;
  private final FallbackFinder fallbacks;
  private final RolloutSlots slots;
  private final OffsetGate offsets;
  private final Function<String, ReplayDemand> replays;
  private final BiPredicate<Pipeline, String> hasOpenReplay;
  private final Clock clock;

  private final AtomicReference<Latest> latest =
      new AtomicReference<>(new Latest(Map.of(), Map.of()));

  /**
   * The planning inputs that come from a reconciliation. The remaining inputs are refreshed after
   * each poll.
   */
  private record Inputs(
      Pipeline pipeline,
      PipelineStage stage,
      String version,
      PipelineAnnotations annotations,
      Source source,
      Optional<String> predecessor,
      Optional<ProvenTemplate> proven) {

    Inputs with(Optional<ProvenTemplate> found) {
      return new Inputs(pipeline, stage, version, annotations, source, predecessor, found);
    }
  }

  private record Reconciled(Inputs inputs, StagePlan plan) {}

  /** The results of the last reconciliation and the latest plans, both by stage name. */
  private record Latest(Map<String, Reconciled> reconciled, Map<String, StagePlan> plans) {}

  /**
   * Creates the planner of one pipeline.
   *
   * @param replays what replays ask of the stage with this name
   * @param hasOpenReplay whether the spec asks for a replay of this stage that has not ended
   */
  public PipelinePlanner(
      LiveStageReader reader,
      KubernetesClient client,
      SecretWatcher secrets,
      RolloutSlots slots,
      Function<String, ReplayDemand> replays,
      BiPredicate<Pipeline, String> hasOpenReplay,
      Clock clock) {
    this.reader = reader;
    this.fallbacks = new FallbackFinder(client, secrets);
    this.slots = slots;
    this.offsets = new OffsetGate(reader.telemetry());
    this.replays = replays;
    this.hasOpenReplay = hasOpenReplay;
    this.clock = clock;
  }

  /** The latest plans by stage. */
  public Map<String, StagePlan> plans() {
    return latest.get().plans();
  }

  /**
   * Plans all stages for a reconciliation.
   *
   * @param desired the objects derived from the spec alone
   */
  public List<PlannedStage> plan(
      HamstringPipeline owner, Pipeline pipeline, List<HasMetadata> desired, Source source) {
    slots.setStageCount(PipelineKey.of(pipeline), pipeline.stages().size());
    var planned = new ArrayList<PlannedStage>();
    var reconciled = new HashMap<String, Reconciled>();
    var plans = new HashMap<String, StagePlan>();
    for (var stage : pipeline.stages()) {
      var live = reader.deploymentOf(pipeline, stage.name());
      var wanted =
          wantedTemplate(pipeline, stage, desired, live).filter(any -> source.hasTemplate());
      var inputs =
          new Inputs(
              pipeline,
              stage,
              wanted
                  .map(PodTemplates::versionOf)
                  .or(() -> live.map(StageDeployment::version))
                  .orElse(""),
              PipelineAnnotations.of(owner.getMetadata().getAnnotations()),
              stage.isDraining() && source != Source.PAUSED ? Source.REMOVED : source,
              reader.predecessorOf(owner, pipeline, stage, clock.instant()),
              Optional.empty());
      var plan = plan(inputs);
      if (plan.history().trial() != null) {
        // A failure can be reported between two plans, and its rollback requires another lookup.
        boolean hadFailed;
        do {
          hadFailed = hasFailed(plan);
          inputs = inputs.with(provenTemplate(inputs, plan, wanted));
          plan = plan(inputs);
        } while (hasFailed(plan) && !hadFailed);
      }
      planned.add(withObjects(inputs, plan, wanted, live));
      reconciled.put(stage.name(), new Reconciled(inputs, plan));
      plans.put(stage.name(), plan);
    }
    if (plans.values().stream().allMatch(plan -> plan.history().trial() == null)) {
      fallbacks.release(PipelineKey.of(pipeline));
    }
    latest.set(new Latest(Map.copyOf(reconciled), Map.copyOf(plans)));
    return planned;
  }

  /**
   * Plans again with the current live state, and returns whether a Kubernetes object has to change.
   */
  public boolean replan() {
    var before = latest.get();
    var plans = new HashMap<String, StagePlan>();
    var isDue = false;
    for (var last : before.reconciled().values()) {
      var plan = plan(last.inputs());
      plans.put(last.inputs().stage().name(), plan);
      isDue |= last.inputs().source() != Source.PAUSED && !plan.hasSameEffectAs(last.plan());
    }
    return latest.compareAndSet(before, new Latest(before.reconciled(), Map.copyOf(plans)))
        && isDue;
  }

  /** Whether the latest reconciliation handled a spec edit. */
  public boolean hasPlannedEdit() {
    return latest.get().reconciled().values().stream()
        .anyMatch(last -> last.inputs().source() == Source.EDIT);
  }

  /**
   * Whether a Secret or ConfigMap that a proven version requires is missing. The caller must check
   * again later, because no watch event signals that the object has been created.
   */
  public boolean lacksObject() {
    return latest.get().reconciled().values().stream()
        .flatMap(last -> last.inputs().proven().stream())
        .anyMatch(proven -> proven.fallback().missing().isPresent());
  }

  private StagePlan plan(Inputs inputs) {
    var now = clock.instant();
    var stage = inputs.stage();
    var request =
        new StageRequest(
            inputs.pipeline().name(),
            stage.name(),
            inputs.version(),
            Wiring.of(stage.settings()),
            stage.wantedPods(),
            stage.standby(),
            stage.replicaPolicy().asksForSleep(),
            inputs.pipeline().isSuspended(stage),
            demandOf(stage).stoppedFor(),
            hasOpenReplay.test(inputs.pipeline(), stage.name()),
            Optional.empty(),
            stage.trialDuration(),
            inputs.annotations(),
            inputs.source());
    var live = reader.read(inputs.pipeline(), request, inputs.predecessor(), inputs.proven(), now);
    // Ignore the stored history of a removed stage, so that its objects stay unchanged while it
    // drains.
    Optional<RolloutHistory> history =
        stage.isDraining()
            ? Optional.empty()
            : reader.historyOf(inputs.pipeline(), stage.name(), now);
    var key = PipelineKey.of(inputs.pipeline()).stage(stage.name());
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

  private Optional<String> offsetWait(Inputs inputs, LiveStage live, StagePlan plan, Instant now) {
    var key = PipelineKey.of(inputs.pipeline()).stage(inputs.stage().name());
    if (plan.replicas().count() == 0) {
      offsets.onStopped(key);
      return Optional.empty();
    }
    var isConfirmed = inputs.annotations().confirmsGroup(inputs.stage().group());
    return offsets.waitOf(key, live.replicas() > 0 || isConfirmed, now);
  }

  private ReplayDemand demandOf(PipelineStage stage) {
    return stage.isDraining() ? ReplayDemand.NONE : replays.apply(stage.name());
  }

  private Optional<PodTemplateSpec> wantedTemplate(
      Pipeline pipeline,
      PipelineStage stage,
      List<HasMetadata> desired,
      Optional<StageDeployment> live) {
    var outdated =
        reader
            .historyOf(pipeline, stage.name(), clock.instant())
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
                    live.map(StageDeployment::template),
                    outdated))
        .findFirst();
  }

  private Optional<ProvenTemplate> provenTemplate(
      Inputs inputs, StagePlan plan, Optional<PodTemplateSpec> wanted) {
    var namespace = inputs.pipeline().namespace();
    return findTemplate(inputs, plan.history())
        .flatMap(
            template -> {
              var missing =
                  hasFailed(plan)
                      ? fallbacks.missingObject(namespace, template)
                      : Optional.<String>empty();
              var isOnPoisonOnly =
                  wanted
                      .filter(candidate -> isOnPoisonOnly(inputs, template, candidate))
                      .isPresent();
              var secrets = fallbacks.secretsHash(PipelineKey.of(inputs.pipeline()), template);
              var hasOtherSecrets =
                  secrets
                      .filter(hash -> !hash.equals(SecretsStamp.of(template).hash()))
                      .isPresent();
              var renewal = secrets.map(hash -> PodTemplates.renewed(template, hash));
              return reader
                  .objects()
                  .settingsOf(namespace, template.getSpec())
                  .map(
                      settings ->
                          new LiveStage.Fallback(
                              Wiring.of(settings),
                              missing,
                              hasOtherSecrets,
                              renewal.map(PodTemplates::versionOf),
                              canGiveUpRecords(settings),
                              isOnPoisonOnly))
                  .map(fallback -> new ProvenTemplate(template, renewal, fallback));
            });
  }

  private static boolean hasFailed(StagePlan plan) {
    return plan.rollout() == StagePhase.ROLLOUT_FAILED;
  }

  private boolean isOnPoisonOnly(Inputs inputs, PodTemplateSpec proven, PodTemplateSpec wanted) {
    var wantedConfig = DesiredResources.configOf(inputs.stage().settings());
    return reader
        .objects()
        .configOf(inputs.pipeline().namespace(), proven.getSpec())
        .filter(config -> OnPoisonEdit.isOnlyChange(proven, config, wanted, wantedConfig))
        .isPresent();
  }

  private static boolean canGiveUpRecords(WorkerSettings settings) {
    var onPoison = settings.stage().onPoison();
    return onPoison.deadLetterTopic() != null
        || onPoison.then() == WorkerSettings.OnPoison.Then.SKIP;
  }

  private Optional<PodTemplateSpec> findTemplate(Inputs inputs, RolloutHistory history) {
    var name = inputs.stage().name();
    var holder = Optional.ofNullable(history.predecessor()).orElse(name);
    var live = reader.deploymentOf(inputs.pipeline(), holder);
    var current =
        live.map(StageDeployment::template)
            .filter(template -> PodTemplates.versionOf(template).equals(history.proven()))
            .map(PodTemplates::versionOnly);
    if (history.predecessor() != null) {
      return current;
    }
    var known =
        Optional.ofNullable(latest.get().reconciled().get(name))
            .flatMap(last -> last.inputs().proven())
            .map(ProvenTemplate::template);
    var hash =
        live.map(
            deployment ->
                deployment
                    .object()
                    .getMetadata()
                    .getAnnotations()
                    .get(RolloutConfigMap.FALLBACK_HASH));
    return Stream.concat(
            known.stream(),
            reader.configMapOf(inputs.pipeline(), name).fallbackWith(hash.orElse(null)).stream())
        .filter(template -> PodTemplates.versionOf(template).equals(history.proven()))
        .findFirst()
        .or(() -> current)
        .or(
            () ->
                live.flatMap(
                    deployment -> fallbacks.inReplicaSets(deployment.object(), history.proven())));
  }

  private PlannedStage withObjects(
      Inputs inputs,
      StagePlan plan,
      Optional<PodTemplateSpec> wanted,
      Optional<StageDeployment> live) {
    var history = plan.history();
    var fallback =
        inputs
            .proven()
            .map(ProvenTemplate::template)
            .filter(any -> history.trial() != null && history.predecessor() == null);
    var template =
        Stream.of(wanted, inputs.proven().flatMap(ProvenTemplate::renewal))
            .flatMap(Optional::stream)
            .filter(candidate -> PodTemplates.versionOf(candidate).equals(plan.version()))
            .findFirst()
            .or(() -> fallback.filter(any -> history.state() == VersionState.ROLLED_BACK));
    return new PlannedStage(
        inputs.stage(),
        plan,
        template.map(
            chosen ->
                demandOf(inputs.stage())
                    .deadLetters()
                    .map(range -> PodTemplates.withDeadLetters(chosen, range))
                    .orElse(chosen)),
        fallback,
        live,
        inputs
            .predecessor()
            .filter(name -> name.equals(history.predecessor()))
            .flatMap(name -> reader.deploymentOf(inputs.pipeline(), name)),
        reader.configMapOf(inputs.pipeline(), inputs.stage().name()).entries(),
        reader
            .historyOf(inputs.pipeline(), inputs.stage().name(), clock.instant())
            .flatMap(plan::warningAfter));
  }
}
