package io.hamstring.operator.fencing.runtime;

import io.fabric8.kubernetes.client.KubernetesClientException;
import io.hamstring.operator.fencing.AdminCallResult.Kind;
import io.hamstring.operator.fencing.DeadWorker;
import io.hamstring.operator.fencing.FencingCause;
import io.hamstring.operator.fencing.FencingTask;
import io.hamstring.operator.fencing.GhostMemberDetector;
import io.hamstring.operator.fencing.GroupProgress;
import io.hamstring.operator.fencing.OwnPods;
import io.hamstring.operator.fencing.ReachableWorker;
import io.hamstring.operator.fencing.StageFencingConfig;
import io.hamstring.operator.fencing.StageSnapshot;
import io.hamstring.operator.fencing.Suspicion;
import io.hamstring.operator.kafka.KafkaCluster;
import io.hamstring.operator.polling.WorkerClient;
import io.hamstring.operator.resources.ApiErrors;
import io.hamstring.operator.resources.PodLookup;
import io.hamstring.operator.resources.WorkerPodListener;
import io.hamstring.operator.runtime.ErrorBoundary;
import io.hamstring.operator.runtime.Index;
import io.hamstring.operator.runtime.SharedThreads;
import io.hamstring.operator.runtime.StageIndex;
import io.hamstring.operator.runtime.TaskThread;
import io.hamstring.operator.runtime.WorkQueue;
import io.hamstring.operator.telemetry.FencingStatus;
import io.hamstring.operator.telemetry.Partition;
import io.hamstring.operator.telemetry.PipelineKey;
import io.hamstring.operator.telemetry.StageKey;
import io.hamstring.operator.telemetry.TelemetryStore;
import io.hamstring.operator.telemetry.WorkerPod;
import java.net.InetSocketAddress;
import java.net.URI;
import java.time.Clock;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Decides which workers are dead, and has them fenced and removed from their consumer groups. It
 * learns of deaths from pods, connections and polls. Its methods return at once. One thread makes
 * all decisions; a {@link FencingExecutor} for each Kafka cluster carries them out.
 */
public final class FencingController implements WorkerPodListener, AutoCloseable {

  private static final Logger LOG = LoggerFactory.getLogger(FencingController.class);

  private static final Duration END_TIMEOUT = Duration.ofSeconds(3);

  private static final Duration REQUEST_TIMEOUT = Duration.ofSeconds(1);

  /** The others get one notification for workers that die together. */
  private static final Duration NOTIFICATION_DELAY = Duration.ofMillis(10);

  /** By then, a standby worker has taken the partitions, if one was available. */
  private static final Duration STANDBY_TAKEOVER_TIME = Duration.ofSeconds(1);

  private final TelemetryStore telemetryStore;
  private final PodLookup pods;
  private final FencingListener listener;
  private final Clock clock;
  private final TaskThread thread = new TaskThread("fencing");
  private final SharedThreads requestThreads = new SharedThreads("fencing-requests");
  private final WorkQueue<DeadWorker> suspected = new WorkQueue<>("pod-lookups", this::lookUpPod);
  private final WorkQueue<FencingTask> results;
  private final WorkerClient workerClient = new WorkerClient(REQUEST_TIMEOUT);
  private final FrozenWorkerMonitor frozenWorkers =
      new FrozenWorkerMonitor(new WatchedStages(), thread, Suspicion.CHECK_INTERVAL);
  private final WorkerConnections connections =
      new WorkerConnections(this::onProcessEnded, frozenWorkers);

  // Used by the thread only.
  private final StageIndex<StageFencingConfig> watched = new StageIndex<>(StageFencingConfig::key);
  private final Index<KafkaCluster, PipelineKey> users = new Index<>();
  private final Map<KafkaCluster, FencingExecutor> clusters = new HashMap<>();
  private final Map<StageKey, StageMemory> memories = new HashMap<>();
  private final Set<StageKey> waitingNotifications = new HashSet<>();

  public interface FencingListener {

    /**
     * Called once for each task: when it is done, or when Kafka refuses a call for the first time.
     * Must return quickly because it blocks the fencing thread.
     */
    void onResult(FencingTask fencingTask);

    /** Called when a dead worker is no longer a member of its group. Must return quickly. */
    default void onMemberRemoved(DeadWorker deadWorker) {}

    /** Creates the Event for a result. May be slow. */
    void announce(FencingTask fencingTask);
  }

  /** What the controller remembers of a stage between two polls. */
  private static final class StageMemory {
    final GhostMemberDetector ghostMembers = new GhostMemberDetector();
    // Living pods that the informer does not have, such as one that lost its labels.
    final Set<String> unlistedPods = new HashSet<>();
    // Kafka permissions that were missing in the last task.
    List<String> missingPermissions = List.of();
    // Each request is carried out once, because a worker that lives joins again with the same id.
    final Set<String> removedOnRequest = new HashSet<>();
    final OwnPods ownPods;

    StageMemory(Set<String> storedPods) {
      ownPods = new OwnPods(storedPods);
    }
  }

  private final class WatchedStages implements FrozenWorkerMonitor.Stages {

    @Override
    public Optional<StageSnapshot> snapshotOf(StageKey stage) {
      return configOf(stage).flatMap(FencingController.this::snapshotOf);
    }

    @Override
    public CompletionStage<GroupProgress> readProgress(
        StageFencingConfig stage, Set<Partition> partitions) {
      return executorOf(stage).readProgress(stage.group(), partitions);
    }

    @Override
    public void fence(DeadWorker worker) {
      FencingController.this.fence(worker);
    }
  }

  public FencingController(
      TelemetryStore telemetryStore, PodLookup pods, FencingListener listener, Clock clock) {
    this.telemetryStore = telemetryStore;
    this.pods = pods;
    this.listener = listener;
    this.clock = clock;
    this.results = new WorkQueue<>("fencing-events", listener::announce);
  }

  public void watch(
      PipelineKey pipeline, KafkaCluster kafkaCluster, List<StageFencingConfig> stages) {
    thread.execute(
        () -> {
          replace(pipeline, Set.of(kafkaCluster), stages);
          stages.forEach(
              stage ->
                  memories.computeIfAbsent(
                      stage.key(), key -> new StageMemory(telemetryStore.ownPodsOf(key))));
          clusters.computeIfAbsent(
              kafkaCluster,
              cluster ->
                  new FencingExecutor(
                      cluster,
                      requestThreads.newQueue(),
                      this::onRemoved,
                      this::onAttempted,
                      clock));
        });
  }

  public void forget(PipelineKey pipeline) {
    thread.execute(
        () -> {
          replace(pipeline, Set.of(), List.of());
          connections.keepOnly(Set.of(pipeline), Map.of());
        });
  }

  /** Releases the stages and the client that the pipeline no longer needs. */
  private void replace(
      PipelineKey pipeline, Set<KafkaCluster> used, List<StageFencingConfig> stages) {
    for (var removed : watched.replace(pipeline, stages)) {
      memories.remove(removed);
      frozenWorkers.forget(removed);
    }
    users.replace(pipeline, used).stream()
        .filter(cluster -> !users.hasKey(cluster))
        .forEach(unused -> clusters.remove(unused).close());
  }

  /** The kubelet reports the end of a container, and its message names the restart that is dead. */
  @Override
  public void onPodChanged(WorkerPod before, WorkerPod now) {
    var restart = now.lastDeadRestart();
    if (restart > before.lastDeadRestart()) {
      withStageOf(
          now,
          stage ->
              fence(new DeadWorker(stage.key(), now.name(), restart, FencingCause.TERMINATED)));
    }
  }

  /** The informer no longer has a pod, so the members in this pod are suspected to be dead. */
  @Override
  public void onPodDeleted(WorkerPod last) {
    withStageOf(
        last,
        stage -> {
          memories.get(stage.key()).ownPods.add(last.name());
          snapshotOf(stage).ifPresent(this::fenceDeadWorkers);
        });
  }

  /**
   * The pod of a worker refuses connections, so its process has ended. A terminating worker has
   * left its group itself; if it could not, the kubelet's report or the deletion of the pod says
   * so.
   */
  private void onProcessEnded(ReachableWorker ended) {
    var worker = ended.incarnation();
    var stage = ended.stage();
    thread.execute(
        () ->
            pods.podsOf(stage).stream()
                .filter(pod -> pod.uid().equals(ended.podUid()))
                .forEach(
                    pod -> {
                      if (pod.terminating()) {
                        notifyWorkersLater(stage);
                      } else {
                        var cause = FencingCause.TERMINATED;
                        fence(new DeadWorker(stage, pod.name(), worker.restart(), cause));
                      }
                    }));
  }

  private void withStageOf(WorkerPod pod, Consumer<StageFencingConfig> action) {
    thread.execute(() -> watched.stageOf(pod).ifPresent(action));
  }

  /** How long the deciding thread has been working on its current task. */
  public Duration busyFor() {
    return thread.busyFor();
  }

  public void onPolled(Set<PipelineKey> polled) {
    thread.execute(
        () -> {
          var reachable = new HashMap<ReachableWorker, InetSocketAddress>();
          polled.stream()
              .flatMap(key -> watched.of(key).stream())
              .forEach(
                  stage ->
                      ErrorBoundary.run(
                          stage.key().pipeline(), () -> reachable.putAll(check(stage))));
          connections.keepOnly(polled, reachable);
        });
  }

  /** Fences the dead workers of a stage, and returns those to keep a connection to. */
  private Map<ReachableWorker, InetSocketAddress> check(StageFencingConfig stage) {
    var snapshot = snapshotOf(stage);
    snapshot.ifPresent(this::onPolled);
    return snapshot.isPresent() && stage.settings().enabled()
        ? snapshot.get().directlyReachable()
        : Map.of();
  }

  private void onPolled(StageSnapshot snapshot) {
    var stage = snapshot.stage();
    var memory = memories.get(stage.key());
    telemetryStore.updateOwnPods(stage.key(), memory.ownPods.onPolled(snapshot));
    fenceDeadWorkers(snapshot);
    memory.removedOnRequest.retainAll(stage.settings().membersToRemove());
    snapshot.requestedRemovals().stream()
        .filter(worker -> !memory.removedOnRequest.contains(worker.incarnation().instanceId()))
        .forEach(this::fence);
    frozenWorkers.onPolled(snapshot);
    telemetryStore.updateFencing(
        stage.key(),
        new FencingStatus(
            memory.ghostMembers.onPolled(snapshot),
            memory.missingPermissions,
            pods.isWatching(stage.key().pipeline().namespace())));
  }

  private Optional<StageSnapshot> snapshotOf(StageFencingConfig stage) {
    return telemetryStore
        .of(stage.key())
        .map(
            window ->
                new StageSnapshot(
                    stage,
                    pods.podsOf(stage.key()).stream()
                        .collect(Collectors.toMap(WorkerPod::name, Function.identity())),
                    memories.get(stage.key()).unlistedPods,
                    memories.get(stage.key()).ownPods.names(),
                    window.latest()));
  }

  private void fenceDeadWorkers(StageSnapshot snapshot) {
    if (snapshot.stage().settings().enabled()) {
      for (var worker : snapshot.deadWorkers()) {
        if (worker.cause() == FencingCause.POD_GONE) {
          suspected.add(worker);
        } else {
          fence(worker);
        }
      }
    }
  }

  /**
   * Asks the API server about a pod that the informer does not have. Its worker is dead only if the
   * API server does not know the pod either. Without an answer, the next poll asks again.
   */
  private void lookUpPod(DeadWorker suspect) {
    try {
      var pod = pods.find(suspect.stage().pipeline().namespace(), suspect.pod());
      thread.execute(() -> onPodLookedUp(suspect, pod));
    } catch (KubernetesClientException noAnswer) {
      LOG.atWarn()
          .addKeyValue("pod", suspect.pod())
          .addKeyValue("because", ApiErrors.messageOf(noAnswer))
          .log(
              "cannot determine whether the pod was deleted because the API lookup failed;"
                  + " retrying at the next poll");
    }
  }

  private void onPodLookedUp(DeadWorker suspect, Optional<WorkerPod> pod) {
    var memory = memories.get(suspect.stage());
    if (memory == null) {
      return;
    }
    if (pod.isEmpty()) {
      memory.unlistedPods.remove(suspect.pod());
      fence(suspect);
      return;
    }
    memory.unlistedPods.add(suspect.pod());
    if (suspect.restart() <= pod.get().lastDeadRestart()) {
      fence(
          new DeadWorker(
              suspect.stage(), suspect.pod(), suspect.restart(), FencingCause.TERMINATED));
    }
  }

  private void fence(DeadWorker deadWorker) {
    configOf(deadWorker.stage())
        .filter(stage -> stage.settings().enabled() || deadWorker.cause() == FencingCause.REQUESTED)
        .ifPresent(stage -> executorOf(stage).fence(stage.group(), deadWorker));
  }

  private Optional<StageFencingConfig> configOf(StageKey key) {
    return watched.find(key);
  }

  private FencingExecutor executorOf(StageFencingConfig stage) {
    return clusters.get(users.keysOf(stage.key().pipeline()).iterator().next());
  }

  private void onRemoved(DeadWorker deadWorker) {
    listener.onMemberRemoved(deadWorker);
    thread.execute(() -> notifyWorkersLater(deadWorker.stage()));
  }

  /**
   * A worker was removed from its group or has left it. If no standby worker takes its place, the
   * other workers take over its partitions. With the protocol {@code consumer}, their next
   * heartbeat may be 5 s away, so the operator notifies them. If this fails, the heartbeat does it.
   */
  private void notifyWorkersLater(StageKey key) {
    configOf(key)
        .filter(stage -> waitingNotifications.add(key))
        .ifPresent(
            stage ->
                thread.schedule(
                    () -> notifyWorkers(key),
                    stage.hasStandbys() ? STANDBY_TAKEOVER_TIME : NOTIFICATION_DELAY));
  }

  private void notifyWorkers(StageKey stage) {
    waitingNotifications.remove(stage);
    pods.podsOf(stage).stream()
        .filter(pod -> pod.isRunning() && !pod.terminating() && pod.reportUri() != null)
        .forEach(pod -> workerClient.notifyOfRemoval(URI.create(pod.reportUri())));
  }

  private void onAttempted(FencingTask task) {
    thread.execute(
        () -> {
          var memory = memories.get(task.deadWorker().stage());
          if (memory == null) {
            return;
          }
          memory.missingPermissions = task.missingPermissions(memory.missingPermissions);
          if (task.removal().kind() == Kind.FAILED) {
            frozenWorkers.onFencingFailed(task.deadWorker());
          }
          if (task.deadWorker().cause() == FencingCause.REQUESTED && task.removal().isFinal()) {
            memory.removedOnRequest.add(task.deadWorker().incarnation().instanceId());
          }
          if (task.isReportable()) {
            listener.onResult(task);
            results.add(task);
          }
        });
  }

  /**
   * Stops all threads and clients, and waits for them: then another operator may take over. It
   * finds the dead workers that are left.
   */
  @Override
  public void close() {
    thread.execute(() -> clusters.values().forEach(FencingExecutor::close));
    thread.close();
    thread.awaitEnd(END_TIMEOUT);
    requestThreads.close();
    connections.close();
    suspected.close();
    results.close();
  }
}
