package io.hamstring.operator.controller;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.ServiceAccount;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.api.model.policy.v1.PodDisruptionBudget;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.http.HttpRequest;
import io.hamstring.api.v1alpha1.HamstringPipeline;
import io.hamstring.contract.names.KubernetesNames;
import io.hamstring.operator.polling.ClusterIdLookup;
import io.hamstring.operator.resources.PipelineObjects;
import io.hamstring.operator.resources.ReportTokens;
import io.hamstring.operator.resources.RoleTokenKeyStore;
import io.hamstring.operator.resources.SecretWatcher;
import io.hamstring.operator.runtime.ErrorBoundary;
import io.hamstring.operator.runtime.NameIndex;
import io.hamstring.operator.spec.Pipeline;
import io.hamstring.operator.spec.ReservedPodNames;
import io.hamstring.operator.stage.runtime.RolloutSlots;
import io.hamstring.operator.status.EventRecorder;
import io.hamstring.operator.status.PipelineState;
import io.hamstring.operator.status.PipelineState.ReconcileOutcome;
import io.hamstring.operator.status.StatusUpdater;
import io.hamstring.operator.telemetry.PipelineKey;
import io.hamstring.operator.telemetry.StageObservation;
import io.hamstring.operator.telemetry.StageObservations;
import io.hamstring.operator.telemetry.TelemetryStore;
import io.hamstring.operator.validation.ConflictDetector;
import io.hamstring.operator.validation.PipelineResolver;
import io.hamstring.operator.validation.StoredNames;
import io.javaoperatorsdk.operator.api.reconciler.EventSourceContext;
import io.javaoperatorsdk.operator.processing.event.source.EventSource;
import java.time.Duration;
import java.time.InstantSource;
import java.time.ZoneOffset;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.LongFunction;
import java.util.stream.Stream;

/**
 * Runs the operator's real steps for one pipeline on one thread, in a seeded order. Time passes
 * before each read of the caches and before each write, and meanwhile events arrive, pods come and
 * go, polls end, and the steps that they request run.
 */
final class SimulatedPipeline
    implements HamstringPipelineReconciler.Host, PipelineSupervisor.SharedServices {

  private static final int MAX_SECONDS = 3_600;
  private static final List<Class<? extends HasMetadata>> KINDS =
      List.of(ConfigMap.class, Deployment.class, PodDisruptionBudget.class, ServiceAccount.class);

  final SimulatedWorkers workers;

  private final MockApiServer api;
  private final PipelineKey key;
  private final Random random;
  private final SimulatedCache cache;
  private final TelemetryStore telemetry = new TelemetryStore();
  private final PipelineSupervisor supervisor;
  private final HamstringPipelineReconciler reconciler;
  private final Map<Class<?>, List<? extends HasMetadata>> stored = new HashMap<>();
  private final Set<Class<? extends HasMetadata>> writtenKinds = new HashSet<>();
  private final Map<String, LongFunction<StageObservation>> runningPoll = new HashMap<>();
  private final Map<String, Long> errorsBefore = ErrorBoundary.counts();
  private HamstringPipeline resource;
  private Runnable pendingAction;
  private long second;
  private long busyUntil;
  private boolean isReconcileDue = true;
  private boolean isStepDue;

  /** Manages a pipeline that exists in the API server. */
  SimulatedPipeline(MockApiServer api, String name, Random random) {
    this.api = api;
    this.random = random;
    key = new PipelineKey(MockApiServer.NAMESPACE, name);
    resource = api.pipeline(name);
    workers = new SimulatedWorkers(random);
    cache = new SimulatedCache(random, () -> pass(random.nextInt(3)), () -> requestReconcile(key));
    InstantSource time = () -> StageObservations.T0.plusSeconds(second);
    var clock = time.withZone(ZoneOffset.UTC);
    KubernetesClient client = new WriteInterceptor(this::delay).addTo(api.client);
    var settings = MockApiServer.settings();
    var secrets = new SecretWatcher(client, this::requestReconcile);
    var roleTokens = new RoleTokenKeyStore(client, settings.namespace());
    supervisor =
        new SupervisorFactory(
                client,
                settings,
                cache,
                telemetry,
                secrets,
                roleTokens,
                new ReportTokens(),
                new RolloutSlots(),
                _ -> List.of(),
                (_, _) -> {
                  throw new IllegalStateException("the simulation has no Kafka cluster to ask");
                },
                Stream::empty,
                this,
                clock)
            .create(resource);
    reconciler =
        new HamstringPipelineReconciler(
            this,
            new PipelineResolver(settings.policy(), secrets, roleTokens),
            new ConflictDetector(
                Stream::empty,
                new StoredNames(new NameIndex(), _ -> Optional.empty()),
                this::requestReconcile,
                new ClusterIdLookup(telemetry),
                _ -> Set.of()),
            new EventRecorder(api.client, clock),
            Optional::empty,
            clock);
  }

  /** Lets the operator see an edit of the pipeline resource. */
  void onEdited() {
    resource = api.pipeline(key.name());
    isReconcileDue = true;
  }

  /** Reconciles once, with this object in the cache but not in the API server. */
  void reconcileWithCached(HasMetadata object) {
    cache.write(object, same -> same);
    reconciler.reconcile(resource, null);
  }

  /** Runs an action at a random time while one reconciliation follows another. */
  void soon(Runnable action) {
    pendingAction = action;
    busyUntil = second + 20;
    runUntil("the action", () -> pendingAction == null);
  }

  /** Reconciliations also run unrequested, as they do for a Secret or a resync. */
  void runUntil(String what, BooleanSupplier isReached) {
    long end = second + MAX_SECONDS;
    while (!isReached.getAsBoolean()) {
      assertThat(second).as("the second while waiting for %s", what).isLessThan(end);
      pass(1);
      if (isReconcileDue || second < busyUntil || random.nextInt(30) == 0) {
        isReconcileDue = false;
        reconciler.reconcile(resource, null);
        listWrittenKinds();
      }
      assertThat(ErrorBoundary.counts()).isEqualTo(errorsBefore);
    }
  }

  void runFor(int seconds) {
    long end = second + seconds;
    runUntil("the end", () -> second >= end);
  }

  /** Runs until every Deployment has one pod, and the operator has nothing left to do. */
  void settle() {
    runUntil(
        "the rollouts",
        () ->
            !isReconcileDue
                && state().outcome().isApplied()
                && Set.copyOf(workers.versions()).equals(deployedVersions()));
    runFor(15);
  }

  PipelineState state() {
    return supervisor.state().orElseThrow();
  }

  /** The versions in the API server's Deployments. */
  Set<String> deployedVersions() {
    return Set.copyOf(stored().deployments().stream().map(SimulatedWorkers::versionOf).toList());
  }

  PipelineObjects stored() {
    var objects = stored.values().stream().<HasMetadata>flatMap(List::stream).toList();
    return new PipelineObjects(key, resource.getMetadata().getUid(), objects, List.of());
  }

  private void delay(HttpRequest write) {
    pass(random.nextInt(3) == 0 ? random.nextInt(40) : 0);
    KINDS.stream()
        .filter(kind -> write.uri().getPath().contains("/" + HasMetadata.getPlural(kind)))
        .forEach(writtenKinds::add);
  }

  private void listWrittenKinds() {
    for (var kind : KINDS) {
      if (writtenKinds.remove(kind)) {
        var objects =
            api.client
                .resources(kind)
                .inNamespace(key.namespace())
                .withLabel(ReservedPodNames.INSTANCE, KubernetesNames.ofPipeline(key.name()))
                .list()
                .getItems();
        stored.put(kind, objects);
        cache.onListed(kind, objects);
      }
    }
  }

  private void pass(int seconds) {
    for (int i = 0; i < seconds; i++) {
      second++;
      if (pendingAction != null && random.nextInt(6) == 0) {
        pendingAction.run();
        pendingAction = null;
        writtenKinds.addAll(KINDS);
      }
      listWrittenKinds();
      workers.advance(stored());
      cache.onListed(Pod.class, workers.pods());
      cache.deliverSome();
      poll();
      // Another thread would wait for the supervisor's monitor.
      if (isStepDue && !Thread.holdsLock(supervisor) && random.nextInt(4) > 0) {
        isStepDue = false;
        supervisor.observe();
      }
    }
  }

  /** A poll reads in one second, and ends in a later one. */
  private void poll() {
    if (runningPoll.isEmpty()) {
      supervisor.running().stream()
          .flatMap(pipeline -> pipeline.stages().stream())
          .forEach(stage -> runningPoll.put(stage.name(), workers.poll(stage)));
    } else if (random.nextInt(4) > 0) {
      runningPoll.forEach(
          (stage, poll) ->
              telemetry.record(key.stage(stage), Duration.ofMinutes(10), poll.apply(second)));
      runningPoll.clear();
      supervisor.requestStep();
    }
  }

  @Override
  public void requestStep(PipelineSupervisor same) {
    isStepDue = true;
  }

  @Override
  public void requestReconcile(PipelineKey pipeline) {
    isReconcileDue = true;
  }

  @Override
  public PipelineSupervisor supervisorOf(HamstringPipeline pipeline) {
    return supervisor;
  }

  @Override
  public boolean hasListed(String namespace) {
    return true;
  }

  @Override
  public List<EventSource<?, HamstringPipeline>> eventSources(
      EventSourceContext<HamstringPipeline> context) {
    return List.of();
  }

  @Override
  public void onGone(PipelineKey pipeline) {}

  @Override
  public void watch(Pipeline running, ReconcileOutcome outcome) {}

  @Override
  public void updateStatus(StatusUpdater.StateOwner owner) {}

  @Override
  public void advanceReplays(PipelineSupervisor same, Pipeline running) {}

  @Override
  public void release(PipelineKey pipeline) {}
}
