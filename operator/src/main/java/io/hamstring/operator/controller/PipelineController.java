package io.hamstring.operator.controller;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.hamstring.api.v1alpha1.HamstringPipeline;
import io.hamstring.operator.condition.ReconcileBlocker;
import io.hamstring.operator.fencing.StageFencingConfig;
import io.hamstring.operator.fencing.runtime.FencingController;
import io.hamstring.operator.kafka.KafkaCluster;
import io.hamstring.operator.kafka.PipelinePollConfig;
import io.hamstring.operator.polling.ClusterIdLookup;
import io.hamstring.operator.polling.TelemetryPoller;
import io.hamstring.operator.replay.runtime.ClusterEnvironment;
import io.hamstring.operator.resources.AppliedSpec;
import io.hamstring.operator.resources.ManagedPipelines;
import io.hamstring.operator.resources.OwnedResourceCache;
import io.hamstring.operator.resources.ReportTokens;
import io.hamstring.operator.resources.RoleTokenKeyStore;
import io.hamstring.operator.resources.SecretWatcher;
import io.hamstring.operator.resources.WorkerPodCache;
import io.hamstring.operator.runtime.NameIndex;
import io.hamstring.operator.runtime.SharedThreads;
import io.hamstring.operator.runtime.WorkQueue;
import io.hamstring.operator.spec.Pipeline;
import io.hamstring.operator.stage.runtime.RolloutSlots;
import io.hamstring.operator.standby.StageStandbyConfig;
import io.hamstring.operator.standby.runtime.StandbyController;
import io.hamstring.operator.status.EventRecorder;
import io.hamstring.operator.status.PipelineMetrics;
import io.hamstring.operator.status.PipelineState.ReconcileOutcome;
import io.hamstring.operator.status.StatusBuilder;
import io.hamstring.operator.status.StatusUpdater;
import io.hamstring.operator.statuspage.runtime.PipelineViews;
import io.hamstring.operator.statuspage.runtime.StatusPageServer;
import io.hamstring.operator.telemetry.PipelineKey;
import io.hamstring.operator.telemetry.TelemetryConfig;
import io.hamstring.operator.telemetry.TelemetryStore;
import io.hamstring.operator.validation.ConflictDetector;
import io.hamstring.operator.validation.PipelineResolver;
import io.hamstring.operator.validation.StoredNames;
import io.hamstring.operator.validation.TopicClaimFinder;
import io.javaoperatorsdk.operator.api.reconciler.EventSourceContext;
import io.javaoperatorsdk.operator.processing.event.source.EventSource;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Creates and connects the components that manage pipelines, and stops their threads. */
public final class PipelineController
    implements HamstringPipelineReconciler.Host, PipelineSupervisor.SharedServices, AutoCloseable {

  private final Supervisors supervisors = new Supervisors();
  private final ManagedPipelines pipelines = new ManagedPipelines(this::forget);
  private final NameIndex names = new NameIndex();
  private final StoredNames storedNames = new StoredNames(names, pipelines::get);
  private final OwnedResourceCache ownedResources = new OwnedResourceCache();
  private final TelemetryStore telemetry = new TelemetryStore();
  private final ConflictDetector conflicts;
  private final RolloutSlots rolloutSlots = new RolloutSlots();
  private final SharedThreads kafkaReads = new SharedThreads("kafka-reads");
  private final WorkQueue<PipelineSupervisor> steps =
      new WorkQueue<>("steps", PipelineSupervisor::observe);
  private final TelemetryConfig config;
  private final WorkerPodCache pods;
  private final SecretWatcher secrets;
  private final RoleTokenKeyStore roleTokens;
  private final PipelineMetrics metrics;
  private final SupervisorFactory factory;
  private final StatusUpdater statusUpdater;
  private final ReplayDispatcher replays;
  private final StandbyController standby;
  private final FencingController fencing;
  private final PollDispatcher polled;
  private final TelemetryPoller poller;
  private final HamstringPipelineReconciler reconciler;
  private volatile Supplier<Optional<Set<String>>> unlistedNamespaces = Optional::empty;

  public PipelineController(
      KubernetesClient client,
      OperatorSettings settings,
      Supplier<Optional<String>> crdProblem,
      PrometheusMeterRegistry registry,
      Clock clock) {
    config = new TelemetryConfig(settings.pollInterval(), settings.timeScale());
    pods = new WorkerPodCache(client, ownedResources);
    secrets = new SecretWatcher(client, pipelines::reconcile);
    var clusterIds = new ClusterIdLookup(telemetry);
    conflicts =
        new ConflictDetector(
            pipelines::all,
            storedNames,
            pipelines::reconcile,
            clusterIds,
            pods::namesOfEarlierWorkers);
    roleTokens = new RoleTokenKeyStore(client, settings.namespace());

    var events = new EventRecorder(client, clock);
    statusUpdater =
        new StatusUpdater(
            client, supervisors.keys()::size, new StatusBuilder(telemetry), events, clock);
    metrics = new PipelineMetrics(registry, supervisors::states, telemetry, statusUpdater::failing);

    replays =
        new ReplayDispatcher(new ClusterEnvironment(pods, telemetry, clock), statusUpdater, events);
    standby = new StandbyController(telemetry, pods, clock, settings.pollInterval());
    var fenced = new FencingDispatcher(supervisors, pipelines, standby, metrics, events);
    fencing = new FencingController(telemetry, pods, fenced, clock);
    polled =
        new PollDispatcher(
            supervisors, pipelines, fencing, standby, metrics, events, settings.pollInterval());
    var claims = new TopicClaimFinder(conflicts, clusterIds, this::hasAllPipelines);
    poller =
        new TelemetryPoller(
            telemetry, names, claims, pods::podsOf, polled, clock, settings.pollInterval());
    pods.addListener(fencing);
    pods.addListener(standby);
    ownedResources.addStatusListener(supervisors::onWorkersChanged);

    factory =
        new SupervisorFactory(
            client,
            settings,
            pods,
            telemetry,
            secrets,
            roleTokens,
            new ReportTokens(),
            rolloutSlots,
            pods::podsOf,
            kafkaReads::executeInOrder,
            supervisors::runningPipelines,
            this,
            clock);
    reconciler =
        new HamstringPipelineReconciler(
            this,
            new PipelineResolver(settings.policy(), secrets, roleTokens),
            conflicts,
            events,
            crdProblem,
            clock);
  }

  public HamstringPipelineReconciler reconciler() {
    return reconciler;
  }

  /**
   * The pipelines that may own any of the {@code wanted} names, each with its effective spec. These
   * are names that pipelines must not share, such as that of a consumer group.
   */
  public Stream<HamstringPipeline> ownersOfNames(Set<String> wanted) {
    return storedNames.candidatesFor(wanted).stream()
        .flatMap(resource -> AppliedSpec.withEffectiveSpec(resource).stream());
  }

  public StatusPageServer.Source views() {
    return new PipelineViews(supervisors::states, telemetry, supervisors::takeoversOf);
  }

  /**
   * Sets the source of the namespaces whose pipelines the informers have not listed yet. The
   * metrics use it to report which pipelines have not been evaluated.
   *
   * <p>The same source delays two actions. A pipeline is not reconciled until its namespace has
   * been listed, and no topic gets more partitions until all namespaces have been listed.
   *
   * @param unlistedNamespaces has a value only while this operator is the leader
   */
  public void reportCoverage(Supplier<Optional<Set<String>>> unlistedNamespaces) {
    this.unlistedNamespaces = unlistedNamespaces;
    metrics.reportCoverage(() -> unlistedNamespaces.get().map(this::coverage));
  }

  @Override
  public boolean hasListed(String namespace) {
    return unlistedNamespaces.get().filter(unlisted -> !unlisted.contains(namespace)).isPresent();
  }

  private boolean hasAllPipelines() {
    return unlistedNamespaces.get().filter(Set::isEmpty).isPresent();
  }

  private PipelineMetrics.Coverage coverage(Set<String> unlistedNamespaces) {
    return new PipelineMetrics.Coverage(unlistedNamespaces, pipelines.existing());
  }

  public Duration longestRunningTask() {
    return Collections.max(List.of(fencing.busyFor(), standby.busyFor()));
  }

  @Override
  public List<EventSource<?, HamstringPipeline>> eventSources(
      EventSourceContext<HamstringPipeline> context) {
    var sources = new ArrayList<>(ownedResources.eventSources(context));
    sources.add(pods.eventSource(context));
    sources.add(pipelines.eventSource(context, storedNames::onChanged));
    return sources;
  }

  @Override
  public PipelineSupervisor supervisorOf(HamstringPipeline resource) {
    var supervisor = supervisors.open(resource, _ -> factory.create(resource));
    // The delete event may have arrived before the supervisor existed.
    pipelines.forgetIfGone(supervisor.key());
    return supervisor;
  }

  @Override
  public void onGone(PipelineKey pipeline) {
    pipelines.markGone(pipeline);
    forget(pipeline);
  }

  private void forget(PipelineKey pipeline) {
    if (!supervisors.close(pipeline)) {
      // The conflict detector can know a pipeline that was never reconciled, and therefore has no
      // supervisor.
      conflicts.forget(pipeline);
    }
  }

  @Override
  public void watch(Pipeline running, ReconcileOutcome outcome) {
    var key = PipelineKey.of(running);
    var managesTopics =
        outcome.appliedSpec() != null
            && outcome.reconcileBlocker().kind() != ReconcileBlocker.Kind.PAUSED;
    poller.watch(
        PipelinePollConfig.of(running, managesTopics, config.thresholds(running).longestWindow()));
    fencing.watch(key, KafkaCluster.of(running), StageFencingConfig.of(running));
    standby.watch(key, StageStandbyConfig.of(running, roleTokens.tokenOf(running)));
  }

  @Override
  public void updateStatus(StatusUpdater.StateOwner owner) {
    statusUpdater.update(owner);
  }

  @Override
  public void advanceReplays(PipelineSupervisor supervisor, Pipeline running) {
    replays.advanceSoon(supervisor, running);
  }

  @Override
  public void requestStep(PipelineSupervisor supervisor) {
    steps.add(supervisor);
  }

  @Override
  public void requestReconcile(PipelineKey pipeline) {
    pipelines.reconcile(pipeline);
  }

  @Override
  public void release(PipelineKey pipeline) {
    poller.forget(pipeline);
    fencing.forget(pipeline);
    standby.watch(pipeline, List.of());
    telemetry.retainStages(pipeline, Set.of());
    metrics.forget(pipeline);
    rolloutSlots.forget(pipeline);
    secrets.forget(pipeline);
    conflicts.forget(pipeline);
  }

  @Override
  public void close() {
    poller.close();
    polled.close();
    steps.close();
    fencing.close();
    standby.close();
    replays.close();
    kafkaReads.close();
    statusUpdater.close();
    secrets.close();
  }
}
