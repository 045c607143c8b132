package io.hamstring.operator.standby.runtime;

import io.fabric8.kubernetes.client.KubernetesClientException;
import io.hamstring.contract.names.Incarnation.GroupInstanceId;
import io.hamstring.contract.report.WorkerRole;
import io.hamstring.operator.fencing.DeadWorker;
import io.hamstring.operator.polling.WorkerClient;
import io.hamstring.operator.resources.ApiErrors;
import io.hamstring.operator.resources.StagePodSource;
import io.hamstring.operator.resources.WorkerPodListener;
import io.hamstring.operator.runtime.ErrorBoundary;
import io.hamstring.operator.runtime.StageIndex;
import io.hamstring.operator.runtime.TaskThread;
import io.hamstring.operator.runtime.WorkQueue;
import io.hamstring.operator.standby.RolePlanner.RoleAssignment;
import io.hamstring.operator.standby.StageStandbyConfig;
import io.hamstring.operator.standby.WorkerRoleTracker;
import io.hamstring.operator.telemetry.PipelineKey;
import io.hamstring.operator.telemetry.StageKey;
import io.hamstring.operator.telemetry.StagePods;
import io.hamstring.operator.telemetry.TelemetryStore;
import io.hamstring.operator.telemetry.WorkerPod;
import java.net.URI;
import java.time.Clock;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/**
 * Assigns the roles active and standby to workers: after each poll, when a pod starts, and at once
 * when a dead worker was removed from its group. Its methods return at once; one thread makes all
 * decisions and never blocks on a call.
 */
public final class StandbyController implements WorkerPodListener, AutoCloseable {

  private static final Logger LOG = LoggerFactory.getLogger(StandbyController.class);

  /** A worker answers within milliseconds. If one does not, another worker receives the role. */
  private static final Duration REQUEST_TIMEOUT = Duration.ofSeconds(1);

  /** A third of the role's lease, in case the poll interval is longer. */
  private static final Duration RENEWAL_INTERVAL = Duration.ofSeconds(20);

  /** A new worker answers after one or two seconds. */
  private static final Duration RETRY_DELAY = Duration.ofMillis(250);

  /** Lower than 0, the cost of a pod without the annotation. */
  private static final int STANDBY_DELETION_COST = -100;

  private final TelemetryStore telemetryStore;
  private final StagePodSource source;
  private final Clock clock;
  private final Duration pollInterval;
  private final WorkerClient workerClient = new WorkerClient(REQUEST_TIMEOUT);
  private final WorkQueue<DeletionCost> deletionCosts =
      new WorkQueue<>("deletion-costs", this::setDeletionCost);
  private final TaskThread thread = new TaskThread("roles");

  // Used by the thread only.
  private final StageIndex<StageStandbyConfig> stages = new StageIndex<>(StageStandbyConfig::key);
  private final Map<StageKey, WorkerRoleTracker> trackers = new HashMap<>();
  private final Set<StageKey> queried = new HashSet<>();

  private record DeletionCost(String namespace, String pod, int cost) {}

  public StandbyController(
      TelemetryStore telemetryStore, StagePodSource source, Clock clock, Duration pollInterval) {
    this.telemetryStore = telemetryStore;
    this.source = source;
    this.clock = clock;
    this.pollInterval = pollInterval;
    thread.repeat(
        () -> stages.all().forEach(isolated(this::assignRoles)),
        RENEWAL_INTERVAL,
        RENEWAL_INTERVAL);
  }

  /**
   * Watches these stages of a pipeline from now on, and none of its others.
   *
   * @param withStandby the stages with standby workers
   */
  public void watch(PipelineKey pipeline, List<StageStandbyConfig> withStandby) {
    thread.execute(
        () -> {
          stages.replace(pipeline, withStandby).forEach(trackers::remove);
          withStandby.forEach(this::assignAndQuery);
        });
  }

  @Override
  public void onPodChanged(WorkerPod before, WorkerPod now) {
    thread.execute(() -> stages.stageOf(now).ifPresent(this::assignAndQuery));
  }

  @Override
  public void onPodDeleted(WorkerPod last) {
    onPodChanged(last, last);
  }

  /** A dead worker was removed from its group, so a standby worker can take its place. */
  public void onMemberRemoved(DeadWorker deadWorker) {
    var member =
        new GroupInstanceId(
            deadWorker.stage().pipeline().namespace(), deadWorker.pod(), deadWorker.restart());
    thread.execute(
        () -> {
          var stage = stages.find(deadWorker.stage()).orElse(null);
          if (stage != null) {
            trackerOf(stage).onMemberRemoved(member, clock.instant());
            assignRoles(stage);
          }
        });
  }

  /** How long the deciding thread has been working on its current task. */
  public Duration busyFor() {
    return thread.busyFor();
  }

  public void onPolled(Set<PipelineKey> polled) {
    thread.execute(
        () ->
            polled.stream()
                .flatMap(pipeline -> stages.of(pipeline).stream())
                .forEach(isolated(this::onPolled)));
  }

  private void onPolled(StageStandbyConfig stage) {
    var window = telemetryStore.of(stage.key());
    if (window.isEmpty()) {
      return;
    }
    var tracker = trackerOf(stage);
    tracker.onPolled(window.get().latest(), clock.instant());
    assignAndQuery(stage);
    for (var pod : assignablePodsOf(stage)) {
      var isActive = tracker.roleOf(pod).filter(role -> role != WorkerRole.ACTIVE).isEmpty();
      var cost = isActive ? 0 : STANDBY_DELETION_COST;
      if (cost != pod.deletionCost()) {
        deletionCosts.add(new DeletionCost(stage.key().pipeline().namespace(), pod.name(), cost));
      }
    }
  }

  private static Consumer<StageStandbyConfig> isolated(Consumer<StageStandbyConfig> work) {
    return stage -> ErrorBoundary.run(stage.key().pipeline(), () -> work.accept(stage));
  }

  private void setDeletionCost(DeletionCost change) {
    try {
      source.setDeletionCost(change.namespace(), change.pod(), change.cost());
    } catch (KubernetesClientException refused) {
      LOG.atWarn()
          .addKeyValue("pod", change.pod())
          .addKeyValue("because", ApiErrors.messageOf(refused))
          .log(
              "cannot change the deletion cost of a pod, so Kubernetes may delete an active worker"
                  + " before a standby worker{}",
              ApiErrors.isTransient(refused)
                  ? ""
                  : "; allow the operator's service account to patch pods");
    }
  }

  private Optional<StagePods> podsOf(StageStandbyConfig stage) {
    return source.withStandbys(stage.key(), stage.deployment(), stage.standby());
  }

  private List<WorkerPod> assignablePodsOf(StageStandbyConfig stage) {
    return podsOf(stage).map(StagePods::assignable).orElse(List.of());
  }

  private void assignAndQuery(StageStandbyConfig stage) {
    assignRoles(stage);
    var unknown =
        assignablePodsOf(stage).stream()
            .filter(pod -> trackerOf(stage).roleOf(pod).isEmpty())
            .toList();
    if (!unknown.isEmpty() && queried.add(stage.key())) {
      unknown.forEach(pod -> queryReport(stage, pod));
      thread.schedule(
          () -> {
            queried.remove(stage.key());
            stages.find(stage.key()).ifPresent(this::assignAndQuery);
          },
          RETRY_DELAY);
    }
  }

  private void queryReport(StageStandbyConfig stage, WorkerPod pod) {
    workerClient
        .fetchReport(URI.create(pod.reportUri()))
        .thenAccept(
            report ->
                thread.execute(
                    () -> {
                      if (stages.contains(stage)) {
                        trackerOf(stage).onReport(pod.name(), report, clock.instant());
                        assignRoles(stage);
                      }
                    }));
  }

  private void assignRoles(StageStandbyConfig stage) {
    podsOf(stage)
        .ifPresent(
            stagePods ->
                trackerOf(stage)
                    .assignments(stagePods, clock.instant())
                    .forEach(assignment -> send(stage, stagePods, assignment)));
  }

  private void send(StageStandbyConfig stage, StagePods stagePods, RoleAssignment assignment) {
    var worker = assignment.worker();
    // Count the role from now on, so that no second worker receives it.
    trackerOf(stage).onRoleAssigned(assignment, clock.instant());
    stagePods.pods().stream()
        .filter(pod -> pod.name().equals(worker.pod()))
        .forEach(
            pod ->
                workerClient
                    .assignRole(
                        URI.create(pod.reportUri()),
                        worker.toString(),
                        assignment.role(),
                        stage.token())
                    .whenComplete(
                        (done, failure) ->
                            thread.execute(() -> onSent(stage, assignment, failure))));
  }

  private void onSent(StageStandbyConfig stage, RoleAssignment assignment, Throwable failure) {
    if (!stages.contains(stage)) {
      return;
    }
    var line =
        LOG.atLevel(failure != null ? Level.WARN : assignment.isChange() ? Level.INFO : Level.DEBUG)
            .addKeyValue("namespace", stage.key().pipeline().namespace())
            .addKeyValue("pipeline", stage.key().pipeline().name())
            .addKeyValue("stage", stage.key().stage())
            .addKeyValue("pod", assignment.worker().pod())
            .addKeyValue("role", assignment.role().id());
    if (failure == null) {
      line.log("assigned the role to the worker");
      return;
    }
    line.addKeyValue("because", WorkerClient.reasonOf(failure))
        .log("cannot assign the role to the worker");
    trackerOf(stage).onAssignmentFailed(assignment, clock.instant());
    if (assignment.isChange()) {
      assignRoles(stage);
    }
  }

  private WorkerRoleTracker trackerOf(StageStandbyConfig stage) {
    return trackers.computeIfAbsent(
        stage.key(),
        key ->
            new WorkerRoleTracker(
                key.pipeline().namespace(), stage.deployment() + "-", pollInterval));
  }

  /** Stops the thread. Workers keep their roles until the leases expire. */
  @Override
  public void close() {
    thread.close();
    deletionCosts.close();
  }
}
