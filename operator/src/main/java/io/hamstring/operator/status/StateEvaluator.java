package io.hamstring.operator.status;

import io.hamstring.api.v1alpha1.HamstringPipeline;
import io.hamstring.operator.autoscaler.ScalingPlan;
import io.hamstring.operator.condition.PipelineConditions;
import io.hamstring.operator.condition.PipelineObservation;
import io.hamstring.operator.condition.PipelineObservation.Activity;
import io.hamstring.operator.condition.WorkersSymptom;
import io.hamstring.operator.desired.StagePhase;
import io.hamstring.operator.resources.ManagedPipelines;
import io.hamstring.operator.runtime.ErrorBoundary;
import io.hamstring.operator.spec.Pipeline;
import io.hamstring.operator.spec.PipelineStage;
import io.hamstring.operator.stage.StagePlan;
import io.hamstring.operator.status.PipelineState.ReconcileOutcome;
import io.hamstring.operator.status.PipelineState.WrittenStatus;
import io.hamstring.operator.symptom.ChainEvidence;
import io.hamstring.operator.symptom.ExternalStopRule;
import io.hamstring.operator.symptom.ObservedCondition;
import io.hamstring.operator.symptom.RolloutEvidence;
import io.hamstring.operator.symptom.StagePace;
import io.hamstring.operator.symptom.SymptomEvaluator;
import io.hamstring.operator.symptom.SymptomEvaluator.MonitoredStage;
import io.hamstring.operator.symptom.SymptomType;
import io.hamstring.operator.telemetry.MaybeUnknownLong;
import io.hamstring.operator.telemetry.ObservationWindow;
import io.hamstring.operator.telemetry.PipelineKey;
import io.hamstring.operator.telemetry.StageRollout;
import io.hamstring.operator.telemetry.StageWorkerStatus;
import io.hamstring.operator.telemetry.SymptomThresholds;
import io.hamstring.operator.telemetry.TelemetryConfig;
import io.hamstring.operator.telemetry.TelemetryStore;
import io.hamstring.operator.telemetry.TimeReports;
import java.time.Instant;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Computes the next state of a pipeline from a reconciliation or from new observations. It stores
 * no state.
 */
public record StateEvaluator(TelemetryStore telemetryStore, TelemetryConfig telemetryConfig) {

  /**
   * Restores each stage's recent observations from the status. Call this before the first
   * reconciliation, which uses them to check a spec edit.
   */
  public void restoreWindows(HamstringPipeline resource) {
    PersistedState.restoreWindows(
        resource.getStatus(), ManagedPipelines.keyOf(resource), telemetryStore);
  }

  /**
   * The state after a reconciliation.
   *
   * @param before null for the first reconciliation, which continues from the stored status
   */
  public PipelineState afterReconcile(
      PipelineState before,
      HamstringPipeline resource,
      ReconcileOutcome outcome,
      List<StageWorkerStatus> counted,
      Map<String, StagePlan> plans,
      ScalingPlan scaling,
      Instant now) {
    if (before == null) {
      PersistedState.restoreOwnPods(resource, ManagedPipelines.keyOf(resource), telemetryStore);
    }
    var running = outcome.runningPipeline();
    var written = written(resource, before, now);
    var workers = withScaleUps(SleepingWorkers.in(running, counted, plans, scaling), before, now);
    // If no pipeline was running before, there were no stages to observe.
    var isFirstObservation = before == null || before.pipeline().isEmpty() && running != null;
    var names = workers.stream().map(StageWorkerStatus::stage).toList();
    var earlier =
        isFirstObservation
            ? PersistedState.conditionsIn(written.status(), names)
            : before.conditions();
    var next =
        observe(
            outcome,
            workers,
            plans,
            scaling,
            earlier,
            written,
            (before == null ? RecentRollouts.NONE : before.rollouts())
                .afterReconcile(outcome.generation(), plans, now),
            before == null ? ChainHistory.NONE : before.chains(),
            now);
    // A restarted operator judges a refused spec again, and the alert must not resolve meanwhile.
    // A refusal of this operator ends with its cause, such as a missing Secret.
    return before == null || before.outcome().isUndecided(now)
        ? next.keepingRefusalOf(earlier, now)
        : next;
  }

  /**
   * Returns the status with which the next status is compared, to decide whether to write it.
   *
   * <p>This is normally the status that the operator last wrote. The resource's own status is used
   * only after someone else has changed the resource. It can lack fields that an outdated CRD does
   * not define, so always comparing with it would cause endless writes.
   *
   * <p>After an operator restart, the resource's status counts as just written.
   */
  private static WrittenStatus written(
      HamstringPipeline resource, PipelineState before, Instant now) {
    var stored = resource.getStatus();
    if (before == null) {
      return new WrittenStatus(stored, stored == null ? Instant.EPOCH : now, 0);
    }
    return WrittenStatus.versionOf(resource) > before.written().version()
        ? new WrittenStatus(stored, before.written().at(), before.written().version())
        : before.written();
  }

  /** The state after a poll. */
  public PipelineState afterPoll(
      PipelineState before,
      List<StageWorkerStatus> counted,
      Map<String, StagePlan> plans,
      ScalingPlan scaling,
      Instant now) {
    var pipeline = before.outcome().runningPipeline();
    var workers = withScaleUps(SleepingWorkers.in(pipeline, counted, plans, scaling), before, now);
    if (pipeline != null) {
      var key = PipelineKey.of(pipeline);
      for (var stage : workers) {
        if (isStoppedExternally(stage, plans)) {
          telemetryStore.markStoppedExternally(key.stage(stage.stage()));
        } else if (stage.isStopped()) {
          telemetryStore.markWithoutWorkers(key.stage(stage.stage()));
        }
      }
    }
    return observe(
            before.outcome(),
            workers,
            plans,
            scaling,
            before.conditions(),
            before.written(),
            before.rollouts(),
            before.chains(),
            now)
        .keepingRefusalOf(before.conditions(), now);
  }

  /** Whether the stage has zero replicas although its plan does not stop it. */
  private static boolean isStoppedExternally(
      StageWorkerStatus workers, Map<String, StagePlan> plans) {
    var plan = plans.get(workers.stage());
    return workers.isStopped() && plan != null && plan.replicas().beforeStop().isEmpty();
  }

  private static List<String> suspendedStages(Pipeline pipeline) {
    return pipeline == null
        ? List.of()
        : pipeline.stages().stream()
            .filter(PipelineStage::suspend)
            .map(PipelineStage::name)
            .toList();
  }

  private static List<StageWorkerStatus> withScaleUps(
      List<StageWorkerStatus> counted, PipelineState before, Instant now) {
    var earlier = new TreeMap<String, StageWorkerStatus>();
    if (before != null) {
      before.workers().forEach(workers -> earlier.put(workers.stage(), workers));
    }
    return counted.stream()
        .map(workers -> workers.after(earlier.getOrDefault(workers.stage(), workers), now))
        .toList();
  }

  private PipelineState observe(
      ReconcileOutcome outcome,
      List<StageWorkerStatus> counted,
      Map<String, StagePlan> plans,
      ScalingPlan scalingPlan,
      PipelineConditions before,
      WrittenStatus written,
      RecentRollouts earlier,
      ChainHistory earlierChains,
      Instant now) {
    var pipeline = outcome.runningPipeline();
    var workers = withPlans(pipeline, counted, plans);
    var phases = plans.values().stream().map(StagePlan::phase).toList();
    var rollouts = pipeline == null ? earlier : rollouts(pipeline, earlier, plans, before, now);
    var chains = pipeline == null ? earlierChains : chains(pipeline, workers, earlierChains);
    var conditions =
        before.afterObservation(
            new PipelineObservation(
                outcome.generation(),
                activity(pipeline, workers, phases),
                outcome.specResolution().problems(),
                outcome.specResolution().warnings(),
                outcome.applyProblems(now),
                outcome.reconcileBlocker(),
                workers,
                symptoms(pipeline, workers, plans, before, rollouts, chains, now),
                !outcome.applyResult().isSuccess(),
                outcome.secretGracePeriod().isActive(),
                suspendedStages(pipeline)),
            telemetryConfig.timeScale(),
            now);
    return new PipelineState(
        outcome, workers, plans, scalingPlan, conditions, written, rollouts, chains);
  }

  private ChainHistory chains(
      Pipeline pipeline, List<StageWorkerStatus> workers, ChainHistory earlier) {
    var recent = telemetryConfig.thresholds(pipeline).recordWindow();
    return ErrorBoundary.attempt(
            PipelineKey.of(pipeline),
            () -> earlier.afterObservation(pipeline, workers, telemetryStore, recent))
        .orElse(earlier);
  }

  private RecentRollouts rollouts(
      Pipeline pipeline,
      RecentRollouts earlier,
      Map<String, StagePlan> plans,
      PipelineConditions before,
      Instant now) {
    var key = PipelineKey.of(pipeline);
    return earlier.afterObservation(
        pipeline.stages(),
        plans,
        stage -> before.activeIn(stage).containsKey(SymptomType.RECORDS_REJECTED),
        pipeline.stages().stream()
            .flatMap(stage -> telemetryStore.of(key.stage(stage.name())).stream())
            .flatMap(window -> window.latest().reports()),
        now);
  }

  private List<StageWorkerStatus> withPlans(
      Pipeline pipeline, List<StageWorkerStatus> counted, Map<String, StagePlan> plans) {
    return counted.stream()
        .map(
            workers ->
                workers.phase() == StagePhase.DRAINING
                    ? draining(pipeline, workers)
                    : withPlan(workers, plans.get(workers.stage()))
                        .withRollout(rolloutOf(plans.get(workers.stage()))))
        .toList();
  }

  private static StageRollout rolloutOf(StagePlan plan) {
    return plan == null ? StageRollout.NONE : plan.progress();
  }

  /**
   * Adds the plan's message to the worker status. {@code plan} is null if an edit that removes the
   * stage could not be applied.
   */
  private static StageWorkerStatus withPlan(StageWorkerStatus workers, StagePlan plan) {
    if (plan == null || plan.message().isEmpty()) {
      return workers;
    }
    return switch (plan.phase()) {
      case ROLLOUT_FAILED -> workers.withRolloutFailed(plan.message());
      case ROLLOUT_HALTED -> workers.withRolloutHalted(plan.message());
      case WAITING_FOR_OFFSETS -> workers.withOffsetWait(plan.message());
      case STOPPED_FOR_REPLAY -> workers.withReplay(plan.message());
      case RUNNING, QUEUED, ROLLING_OUT, ON_TRIAL -> workers.withRolloutWaiting(plan.message());
      case SUSPENDED, SLEEPING, DRAINING -> workers;
    };
  }

  /**
   * Determines whether the pipeline is active, suspended or scaled to zero. The plans are checked
   * too, because the Deployments and plans reflect a suspension slightly before {@code pipeline}
   * does.
   */
  static Activity activity(
      Pipeline pipeline, List<StageWorkerStatus> workers, List<StagePhase> phases) {
    if (pipeline == null) {
      return Activity.ACTIVE;
    }
    var hasNoWorkers = workers.stream().allMatch(stage -> stage.isStopped() && !stage.isHeldBack());
    var arePlansSuspended =
        phases.contains(StagePhase.SUSPENDED)
            && EnumSet.of(StagePhase.SUSPENDED, StagePhase.DRAINING).containsAll(phases);
    if (pipeline.suspend() || hasNoWorkers && arePlansSuspended) {
      return pipeline.suspend() || suspendedStages(pipeline).isEmpty()
          ? Activity.SUSPENDED
          : Activity.ALL_STAGES_SUSPENDED;
    }
    return hasNoWorkers ? Activity.SCALED_TO_ZERO : Activity.ACTIVE;
  }

  private StageWorkerStatus draining(Pipeline pipeline, StageWorkerStatus workers) {
    var lag =
        telemetryStore
            .of(PipelineKey.of(pipeline).stage(workers.stage()))
            .map(ObservationWindow::latest)
            .map(
                poll ->
                    poll.lag()
                        .total()
                        .map(records -> records + TimeReports.in(poll).bufferedRecords()))
            .filter(MaybeUnknownLong::isKnown);
    return workers.withDraining(lag.map(MaybeUnknownLong::toString).orElse("unknown number of"));
  }

  private Map<String, Map<SymptomType, ObservedCondition>> symptoms(
      Pipeline pipeline,
      List<StageWorkerStatus> workers,
      Map<String, StagePlan> plans,
      PipelineConditions before,
      RecentRollouts rollouts,
      ChainHistory chains,
      Instant now) {
    var symptoms = new TreeMap<String, Map<SymptomType, ObservedCondition>>();
    for (int i = 0; i < workers.size(); i++) {
      var stage = pipeline.stages().get(i);
      symptoms.put(
          stage.name(),
          symptoms(
              pipeline,
              stage,
              workers.get(i),
              isStoppedExternally(workers.get(i), plans),
              before.activeIn(stage.name()),
              rollouts.evidenceOf(stage.name(), workers.get(i).rollout()),
              chains.memberOf(stage.name()),
              now));
    }
    return symptoms;
  }

  private static Map<SymptomType, ObservedCondition> evaluate(
      StageWorkerStatus workers,
      RolloutEvidence rollout,
      MonitoredStage stage,
      ObservationWindow window,
      SymptomThresholds thresholds,
      Instant now,
      Map<SymptomType, ObservedCondition> active) {
    if (workers.isStopped()) {
      return SymptomEvaluator.evaluateWithoutWorkers(stage, window, thresholds, now);
    }
    var found =
        workers.isAsleep()
            ? SymptomEvaluator.evaluateAsleep(stage, window, thresholds, now, active)
            : SymptomEvaluator.evaluate(stage, window, thresholds, now, active);
    return rollout.applyTo(found, stage, window, thresholds, now, active);
  }

  /** Evaluates the symptoms of one stage. If a rule throws, they are unknown. */
  private Map<SymptomType, ObservedCondition> symptoms(
      Pipeline pipeline,
      PipelineStage stage,
      StageWorkerStatus workers,
      boolean isStoppedExternally,
      Map<SymptomType, ObservedCondition> active,
      RolloutEvidence rollout,
      Optional<ChainHistory.Member> member,
      Instant now) {
    var key = PipelineKey.of(pipeline);
    var monitored =
        new MonitoredStage(
            pipeline.namespace(),
            stage.name(),
            stage.objectName(),
            stage.settings().stage().onPoison().deadLetterTopic(),
            stage.settings().stage().processorKind(),
            StagePace.of(stage.settings(), stage.maxWait()),
            member.map(ChainHistory.Member::evidence).orElse(ChainEvidence.NONE));
    var thresholds = telemetryConfig.thresholds(pipeline);
    // A poll can arrive at any moment, and the chain's evidence must describe the same one.
    var history =
        member
            .map(ChainHistory.Member::window)
            .orElseGet(() -> telemetryStore.of(key.stage(stage.name())));
    var evaluated =
        history.flatMap(
            window ->
                ErrorBoundary.attempt(
                    key,
                    () -> evaluate(workers, rollout, monitored, window, thresholds, now, active)));
    if (workers.isStopped()) {
      var symptoms = evaluated.orElseGet(SymptomEvaluator::notObservedWithoutWorkers);
      if (member.filter(one -> !one.evidence().waitingSorts().isEmpty()).isPresent()) {
        symptoms.putIfAbsent(
            SymptomType.EVENT_TIME_STALLED,
            SymptomType.EVENT_TIME_STALLED.healthy().keepingEarlier());
      }
      if (isStoppedExternally || workers.phase() == StagePhase.STOPPED_FOR_REPLAY) {
        history
            .flatMap(
                window ->
                    SymptomEvaluator.remainingBlock(monitored, window, thresholds, now, active))
            .ifPresent(block -> symptoms.put(SymptomType.POISON_RECORDS, block));
      }
      if (isStoppedExternally) {
        symptoms.put(
            SymptomType.FALLING_BEHIND,
            history
                .flatMap(
                    window ->
                        ErrorBoundary.attempt(
                            key,
                            () ->
                                ExternalStopRule.evaluate(
                                    monitored, window, thresholds, now, active)))
                .orElse(ExternalStopRule.NOT_OBSERVED));
      }
      return symptoms;
    }
    var symptoms = evaluated.orElseGet(() -> SymptomEvaluator.notObserved(stage.name()));
    var polled =
        telemetryStore
            .of(key.stage(stage.name()))
            .map(window -> window.latest().workers())
            .orElse(List.of());
    symptoms.put(
        SymptomType.WORKERS_NOT_READY,
        WorkersSymptom.of(workers, polled, active.get(SymptomType.WORKERS_NOT_READY), now));
    return symptoms;
  }
}
