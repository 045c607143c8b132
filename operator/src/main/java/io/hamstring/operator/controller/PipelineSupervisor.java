package io.hamstring.operator.controller;

import io.hamstring.api.v1alpha1.HamstringPipeline;
import io.hamstring.operator.autoscaler.ScalingPlan;
import io.hamstring.operator.autoscaler.WorkerNeed;
import io.hamstring.operator.replay.Replay;
import io.hamstring.operator.resources.AppliedSpec;
import io.hamstring.operator.resources.ObjectCache;
import io.hamstring.operator.runtime.ErrorBoundary;
import io.hamstring.operator.spec.FeederGraph;
import io.hamstring.operator.spec.Pipeline;
import io.hamstring.operator.stage.StagePlan;
import io.hamstring.operator.stage.runtime.Drain;
import io.hamstring.operator.stage.runtime.Drain.FormerTopic;
import io.hamstring.operator.stage.runtime.PipelinePlan;
import io.hamstring.operator.stage.runtime.PipelineSnapshot;
import io.hamstring.operator.status.PersistedState;
import io.hamstring.operator.status.PipelineState;
import io.hamstring.operator.status.PipelineState.ReconcileOutcome;
import io.hamstring.operator.status.PipelineState.WrittenStatus;
import io.hamstring.operator.status.StateEvaluator;
import io.hamstring.operator.status.StatusUpdater;
import io.hamstring.operator.symptom.SymptomType;
import io.hamstring.operator.telemetry.ObservationWindow;
import io.hamstring.operator.telemetry.PipelineKey;
import io.hamstring.operator.telemetry.StageWorkerStatus;
import io.hamstring.operator.telemetry.TelemetryStore;
import java.time.Clock;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Owns the operator's in-memory state for one pipeline, and serializes its steps. Each step decides
 * on one {@link PipelineSnapshot}. A {@linkplain #reconcile reconciliation} is a step that writes.
 * The {@linkplain #observe step after a poll} blocks on no remote call: it updates the status, and
 * requests a reconciliation if a stage's plan has changed or a drain has advanced.
 */
public final class PipelineSupervisor implements StatusUpdater.StateOwner, AutoCloseable {

  private static final Logger LOG = LoggerFactory.getLogger(PipelineSupervisor.class);

  private final PipelineKey key;
  private final ObjectCache cache;
  private final TelemetryStore telemetry;
  private final StateEvaluator evaluator;
  private final PipelineParts parts;
  private final SharedServices services;
  private final Clock clock;

  // Null before the first reconciliation and after closing.
  private volatile PipelineState state;

  // Guarded by this supervisor's monitor, which no thread holds during a remote call.
  private PipelinePlan plan = PipelinePlan.NONE;
  private Drain drain = Drain.NONE;
  private List<StageWorkerStatus> workers = List.of();
  private boolean isReconciling;
  private boolean isObservationDue;
  private boolean isClosed;

  /** What a reconciliation continues from, and what it leaves for the following steps. */
  record Decisions(PipelinePlan plan, Drain drain) {}

  /**
   * The result of a reconciliation.
   *
   * @param isRefused whether the continuity rules have refused the latest spec
   */
  record Reconciled(ReconcileOutcome outcome, Decisions decisions, boolean isRefused) {}

  /** The threads and clients shared by all pipelines. */
  public interface SharedServices {

    /**
     * Polls the running pipeline, fences its dead workers and assigns the active and standby roles.
     */
    void watch(Pipeline running, ReconcileOutcome outcome);

    /** Schedules a status write, which is skipped if the status is unchanged. */
    void updateStatus(StatusUpdater.StateOwner owner);

    /** Schedules the next step of the pipeline's replays, and the restore of expired offsets. */
    void advanceReplays(PipelineSupervisor supervisor, Pipeline running);

    /** Schedules {@link PipelineSupervisor#observe}. */
    void requestStep(PipelineSupervisor supervisor);

    /** Schedules a reconciliation of the pipeline. */
    void requestReconcile(PipelineKey pipeline);

    /** Stops all work for the pipeline and releases what it holds. Idempotent. */
    void release(PipelineKey pipeline);
  }

  PipelineSupervisor(
      PipelineKey key,
      ObjectCache cache,
      TelemetryStore telemetry,
      StateEvaluator evaluator,
      PipelineParts parts,
      SharedServices services,
      Clock clock) {
    this.key = key;
    this.cache = cache;
    this.telemetry = telemetry;
    this.evaluator = evaluator;
    this.parts = parts;
    this.services = services;
    this.clock = clock;
  }

  @Override
  public PipelineKey key() {
    return key;
  }

  @Override
  public Optional<PipelineState> state() {
    return Optional.ofNullable(state);
  }

  PipelineParts parts() {
    return parts;
  }

  /** The spec that was last applied, by this operator process or a previous one. */
  Optional<AppliedSpec> appliedSpec(HamstringPipeline resource) {
    var known = state;
    return known == null
        ? AppliedSpec.in(resource)
        : Optional.ofNullable(known.outcome().appliedSpec());
  }

  /**
   * The scaling plan from the last poll or, before the first poll, the plan stored in the status.
   */
  ScalingPlan scalingOf(HamstringPipeline resource, Pipeline pipeline, PipelineSnapshot snapshot) {
    var known = state;
    var scaler = parts.scaler();
    return known != null && known.pipeline().isPresent()
        ? scaler.continued(pipeline, known.scalingPlan(), snapshot.objects(), snapshot.now())
        : scaler.initial(
            pipeline,
            stage -> PersistedState.scalingIn(resource.getStatus(), stage),
            snapshot.objects(),
            snapshot.now());
  }

  private PipelineSnapshot snapshotOf(HamstringPipeline resource) {
    var objects = cache.objectsOf(key, resource.getMetadata().getUid());
    var windows = new HashMap<String, ObservationWindow>();
    for (var stage : running().map(Pipeline::stages).orElse(List.of())) {
      telemetry.of(key.stage(stage.name())).ifPresent(window -> windows.put(stage.name(), window));
    }
    return new PipelineSnapshot(objects, windows, clock.instant());
  }

  /** The pipeline that the workers run with. */
  Optional<Pipeline> running() {
    return state().flatMap(PipelineState::pipeline);
  }

  /**
   * Runs a reconciliation. No other step decides anything until it has ended, because its writes
   * are in neither the caches nor the state yet. The framework calls it on one thread at a time.
   */
  Reconciled reconcile(
      HamstringPipeline resource, BiFunction<PipelineSnapshot, Decisions, Reconciled> step) {
    Decisions before;
    synchronized (this) {
      isReconciling = true;
      before = new Decisions(plan, drain);
    }
    try {
      var snapshot = snapshotOf(resource);
      var result = step.apply(snapshot, before);
      if (!onReconciled(resource, result, snapshot)) {
        // The supervisor was closed during this reconciliation, which may still have claimed names
        // and started watching Secrets. Release them again.
        services.release(key);
      }
      return result;
    } finally {
      synchronized (this) {
        isReconciling = false;
        if (isObservationDue) {
          requestStep();
        }
      }
    }
  }

  /** Returns false if the supervisor is closed. */
  private synchronized boolean onReconciled(
      HamstringPipeline resource, Reconciled result, PipelineSnapshot snapshot) {
    if (isClosed) {
      return false;
    }
    var outcome = result.outcome();
    var pipeline = outcome.runningPipeline();
    var now = clock.instant();
    plan = result.decisions().plan();
    drain = result.decisions().drain();
    // The status must show the objects as the reconciliation has left them.
    workers =
        pipeline == null ? List.of() : cache.objectsOf(key, pipeline.uid()).workersOf(pipeline);
    var scaling = pipeline == null ? ScalingPlan.NONE : scalingOf(resource, pipeline, snapshot);
    if (plan.isOfEdit()) {
      scaling = scaling.afterEdit(now);
    }
    state = evaluator.afterReconcile(state, resource, outcome, workers, plan.plans(), scaling, now);
    running().ifPresent(running -> services.watch(running, outcome));
    services.updateStatus(this);
    running().ifPresent(running -> services.advanceReplays(this, running));
    return true;
  }

  /** Called after a poll, and when the status of an owned object changes. Returns at once. */
  void requestStep() {
    services.requestStep(this);
  }

  /** Evaluates the latest observations. */
  void observe() {
    ErrorBoundary.run(key, parts.takeovers()::onPolled);
    if (ErrorBoundary.attempt(key, this::evaluate).orElse(false)) {
      services.requestReconcile(key);
    }
  }

  /** Returns whether a Kubernetes object has to change. */
  private synchronized boolean evaluate() {
    var before = state;
    isObservationDue = isReconciling;
    if (before == null || !cache.isRunning()) {
      return false;
    }
    if (isReconciling || before.pipeline().isEmpty()) {
      // A slow API server must not keep new symptoms out of the conditions and metrics.
      report(before.plans(), before.scalingPlan(), clock.instant());
      return false;
    }
    var running = before.pipeline().get();
    var snapshot = snapshotOf(before.outcome().resource());
    // A stopping operator empties its caches, so the snapshot may be incomplete.
    if (!cache.isRunning()) {
      return false;
    }
    var plans = ErrorBoundary.attempt(key, () -> parts.planner().plansFor(snapshot, plan));
    var current = plans.orElse(before.plans());
    var scaling =
        parts
            .scaler()
            .next(
                running,
                before.scalingPlan(),
                stage -> needOf(stage, before, current),
                snapshot.objects(),
                snapshot.now());
    workers = snapshot.objects().workersOf(running);
    report(current, scaling, snapshot.now());
    services.advanceReplays(this, running);
    // Until the latest spec is applied, the previous spec's stages write to the former topics.
    return before.outcome().isApplied() && advancesDrain(snapshot, running)
        || plans.filter(plan::isOutdatedBy).isPresent()
        || !scaling.hasSameEffectAs(before.scalingPlan());
  }

  private void report(Map<String, StagePlan> plans, ScalingPlan scaling, Instant now) {
    state = evaluator.afterPoll(state, workers, plans, scaling, now);
    services.updateStatus(this);
  }

  private boolean advancesDrain(PipelineSnapshot snapshot, Pipeline running) {
    var before = drain;
    drain = drain.after(snapshot, running);
    if (before.isDone() || !drain.isDone()) {
      return !drain.ended().equals(before.ended());
    }
    LOG.atInfo()
        .addKeyValue("namespace", key.namespace())
        .addKeyValue("pipeline", key.name())
        .addKeyValue("topics", drain.topics().stream().map(FormerTopic::topic).sorted().toList())
        .log("finished draining the topics that were removed from the pipeline spec");
    return true;
  }

  private WorkerNeed needOf(String stage, PipelineState known, Map<String, StagePlan> plans) {
    if (!plans.containsKey(stage)
        || !plans.get(stage).allowsSleep()
        || parts.replays().isActiveIn(stage)
        || !drain.isDone()
        || feedsAwakeStage(stage, known, plans)) {
      return WorkerNeed.START;
    }
    // Keep a stage with an active problem awake, because clearing the problem may require a
    // worker's report. The exception is an unreachable Kafka cluster, because a short outage must
    // not wake all sleeping stages.
    var problems = known.conditions().activeSymptoms().getOrDefault(stage, Map.of()).keySet();
    if (problems.stream().anyMatch(type -> type != SymptomType.KAFKA_UNREACHABLE)) {
      return WorkerNeed.START;
    }
    return known.outcome().isApplied() && problems.isEmpty() ? WorkerNeed.NONE : WorkerNeed.KEEP;
  }

  /** A sleeping feeder would delay the records of its table's reader until it has woken up. */
  private static boolean feedsAwakeStage(
      String stage, PipelineState known, Map<String, StagePlan> plans) {
    return known.pipeline().stream()
        .flatMap(pipeline -> new FeederGraph(pipeline.stages()).readersOf(stage).stream())
        .map(reader -> plans.get(reader.name()))
        .anyMatch(plan -> plan != null && plan.replicas().count() > 0);
  }

  @Override
  public List<Replay> replays() {
    return parts.replays().latest();
  }

  @Override
  public void onReplaysStored(List<Replay> stored) {
    if (parts.replays().onStored(stored)) {
      services.requestReconcile(key);
    }
  }

  @Override
  public synchronized void onStatusWritten(WrittenStatus written) {
    if (state != null) {
      state = state.with(written);
    }
  }

  /** Stops supervising the pipeline and releases everything that the operator holds for it. */
  @Override
  public void close() {
    synchronized (this) {
      isClosed = true;
      state = null;
    }
    services.release(key);
  }

  @Override
  public String toString() {
    return key.toString();
  }
}
