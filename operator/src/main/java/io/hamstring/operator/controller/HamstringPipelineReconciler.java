package io.hamstring.operator.controller;

import io.fabric8.kubernetes.client.KubernetesClientException;
import io.hamstring.api.v1alpha1.HamstringPipeline;
import io.hamstring.operator.condition.ReconcileBlocker;
import io.hamstring.operator.resources.ApiErrors;
import io.hamstring.operator.resources.AppliedSpec;
import io.hamstring.operator.resources.ApplyResult;
import io.hamstring.operator.resources.PipelineGoneException;
import io.hamstring.operator.resources.ResourceApplier;
import io.hamstring.operator.runtime.ErrorBoundary;
import io.hamstring.operator.spec.Pipeline;
import io.hamstring.operator.spec.PipelineAnnotations;
import io.hamstring.operator.spec.SpecResolution;
import io.hamstring.operator.stage.StageRequest.Source;
import io.hamstring.operator.stage.runtime.PipelineApplier;
import io.hamstring.operator.status.EventRecorder;
import io.hamstring.operator.status.PipelineState;
import io.hamstring.operator.status.PipelineState.ReconcileOutcome;
import io.hamstring.operator.telemetry.PipelineKey;
import io.hamstring.operator.validation.ClaimUndecidedException;
import io.hamstring.operator.validation.ConflictDetector;
import io.hamstring.operator.validation.PipelineResolver;
import io.javaoperatorsdk.operator.api.reconciler.Context;
import io.javaoperatorsdk.operator.api.reconciler.ControllerConfiguration;
import io.javaoperatorsdk.operator.api.reconciler.EventSourceContext;
import io.javaoperatorsdk.operator.api.reconciler.Reconciler;
import io.javaoperatorsdk.operator.api.reconciler.UpdateControl;
import io.javaoperatorsdk.operator.processing.event.source.EventSource;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Reconciles HamstringPipeline resources: it resolves the spec, has each stage planned, and applies
 * the Kubernetes resources.
 *
 * <p>An edit is a new generation. The spec also changes when the API server adds the defaults of a
 * new CRD, and such an upgrade must wait for its turn.
 */
@ControllerConfiguration(
    name = HamstringPipelineReconciler.NAME,
    fieldManager = ResourceApplier.FIELD_MANAGER)
public final class HamstringPipelineReconciler implements Reconciler<HamstringPipeline> {

  public static final String NAME = "hamstringpipeline";

  private static final Duration SECRET_RETRY_DELAY = Duration.ofSeconds(10);

  /** No event reports that a group has got offsets. */
  private static final Duration GROUP_RETRY_DELAY = Duration.ofSeconds(15);

  private static final Duration FAILURE_RETRY_DELAY = Duration.ofSeconds(2);

  /** No event reports the end of an owner that was never reconciled. */
  private static final Duration CONFLICT_RETRY_DELAY = Duration.ofSeconds(30);

  private static final ReconcileBlocker PAUSED =
      new ReconcileBlocker(
          ReconcileBlocker.Kind.PAUSED,
          "annotation "
              + PipelineAnnotations.PAUSE
              + " is true; the operator applies nothing until it is removed");

  private final Host host;
  private final PipelineResolver resolver;
  private final ConflictDetector conflicts;
  private final PipelineApplier applier;
  private final EventRecorder events;
  private final Supplier<Optional<String>> crdProblem;
  private final Clock clock;

  /** The running controller, which has the informers and the supervisors. */
  public interface Host {

    List<EventSource<?, HamstringPipeline>> eventSources(
        EventSourceContext<HamstringPipeline> context);

    PipelineSupervisor supervisorOf(HamstringPipeline resource);

    /** The API server no longer has the pipeline, and the informer has yet to notice. */
    void onGone(PipelineKey pipeline);
  }

  /**
   * What became of the latest spec.
   *
   * @param sent the pipeline whose objects went to the API server, or null
   */
  private record Attempt(
      SpecResolution resolution, ReconcileBlocker blocker, Pipeline sent, ApplyResult result) {

    boolean isPaused() {
      return blocker.equals(PAUSED);
    }
  }

  public HamstringPipelineReconciler(
      Host host,
      PipelineResolver resolver,
      ConflictDetector conflicts,
      PipelineApplier applier,
      EventRecorder events,
      Supplier<Optional<String>> crdProblem,
      Clock clock) {
    this.host = host;
    this.resolver = resolver;
    this.conflicts = conflicts;
    this.applier = applier;
    this.events = events;
    this.crdProblem = crdProblem;
    this.clock = clock;
  }

  public static boolean needsReconcile(HamstringPipeline newer, HamstringPipeline older) {
    return !Objects.equals(newer.getMetadata().getGeneration(), older.getMetadata().getGeneration())
        || !Objects.equals(newer.getMetadata().getUid(), older.getMetadata().getUid())
        || newer.getMetadata().getGeneration() == null
        || !PipelineAnnotations.of(newer.getMetadata().getAnnotations())
            .equals(PipelineAnnotations.of(older.getMetadata().getAnnotations()));
  }

  @Override
  public List<EventSource<?, HamstringPipeline>> prepareEventSources(
      EventSourceContext<HamstringPipeline> context) {
    return host.eventSources(context);
  }

  @Override
  public UpdateControl<HamstringPipeline> reconcile(
      HamstringPipeline resource, Context<HamstringPipeline> context) {
    var supervisor = host.supervisorOf(resource);
    var before = supervisor.state();
    var valid = resolver.validate(resource);
    var attempt = applyLatest(resource, valid, supervisor);
    var outcome = outcomeOf(resource, attempt, supervisor);
    conflicts.onReconciled(resource, outcome);
    supervisor.onReconciled(resource, outcome);
    if (supervisor.state().isEmpty()) {
      // The pipeline was deleted meanwhile.
      return UpdateControl.noUpdate();
    }
    outcome.applyResult().reverted().forEach(field -> events.changeReverted(resource, field));
    recordWarnings(resource, attempt.resolution(), before);
    var update = UpdateControl.<HamstringPipeline>noUpdate();
    return retryDelay(supervisor, valid, outcome).map(update::rescheduleAfter).orElse(update);
  }

  private Attempt applyLatest(
      HamstringPipeline resource, SpecResolution valid, PipelineSupervisor supervisor) {
    var isPaused = PipelineAnnotations.of(resource.getMetadata().getAnnotations()).isPaused();
    var blocker = isPaused ? PAUSED : ReconcileBlocker.NONE;
    return guarded(
        supervisor.key(),
        () -> {
          var resolution = resolver.complete(resource, valid, supervisor.drain());
          return isPaused || resolution.pipeline().isEmpty()
              ? new Attempt(resolution, blocker, null, ApplyResult.SUCCESS)
              : claimAndApply(resource, resolution, supervisor);
        },
        failure -> new Attempt(valid, blocker, null, failure));
  }

  private Attempt claimAndApply(
      HamstringPipeline resource, SpecResolution resolution, PipelineSupervisor supervisor) {
    var pipeline = resolution.pipeline().orElseThrow();
    var conflict = conflicts.claim(resource, pipeline);
    if (conflict.isPresent()) {
      var blocker = new ReconcileBlocker(ReconcileBlocker.Kind.CONFLICT, conflict.get());
      return new Attempt(resolution, blocker, null, ApplyResult.SUCCESS);
    }
    var isEdit =
        supervisor.appliedSpec(resource).filter(applied -> applied.isCurrentIn(resource)).isEmpty();
    var scaled = supervisor.withScaling(resource, pipeline);
    var desired = applier.desired(scaled, supervisor.drain());
    var stages =
        supervisor
            .planner()
            .plan(resource, scaled, desired, isEdit ? Source.EDIT : Source.SAME_SPEC);
    var result = applier.apply(resource, desired, stages);
    for (var undone : supervisor.planner().onWritten(pipeline, stages)) {
      events.changeReverted(
          resource,
          "the pod template of Deployment/%s to the version %s, as kubectl rollout undo does"
              .formatted(undone.object().getMetadata().getName(), undone.version()));
    }
    return new Attempt(resolution, ReconcileBlocker.NONE, pipeline, result);
  }

  /** Finds out what runs now. If that is an earlier spec, its stages are still planned. */
  private ReconcileOutcome outcomeOf(
      HamstringPipeline resource, Attempt attempt, PipelineSupervisor supervisor) {
    var result = attempt.result();
    var applied = supervisor.appliedSpec(resource);
    var latest = AppliedSpec.of(resource);
    Pipeline running;
    if (attempt.sent() != null
        && (result.isSuccess()
            || result.hasChangedWorkers()
            || applied.orElse(latest).isCurrentIn(resource))) {
      running = attempt.sent();
      applied = Optional.of(latest);
      resolver.onApplied(supervisor.key());
    } else {
      running = earlierPipeline(resource, supervisor).orElse(null);
      if (running != null && attempt.sent() == null) {
        var mayWrite = applied.isPresent() && result.isSuccess() && !attempt.isPaused();
        var source = attempt.isPaused() ? Source.PAUSED : Source.EARLIER_SPEC;
        var continued =
            guarded(
                supervisor.key(),
                () -> continueWith(running, resource, supervisor, source, mayWrite),
                Function.identity());
        result = mayWrite ? continued : result;
      }
    }
    var failingSince =
        supervisor.state().map(state -> state.outcome().failuresSince()).orElseGet(clock::instant);
    return new ReconcileOutcome(
        resource,
        attempt.resolution(),
        running,
        applied.orElse(null),
        result,
        result.isSuccess() ? null : failingSince,
        attempt.blocker());
  }

  /** An earlier spec is still scaled, and its proven version can still be brought back. */
  private ApplyResult continueWith(
      Pipeline running,
      HamstringPipeline resource,
      PipelineSupervisor supervisor,
      Source source,
      boolean mayWrite) {
    var scaled = supervisor.withScaling(resource, running);
    var stages = supervisor.planner().plan(resource, scaled, List.of(), source);
    var result =
        mayWrite
            ? applier.applyPlansOnly(resource, applier.desired(scaled, supervisor.drain()), stages)
            : ApplyResult.SUCCESS;
    supervisor.planner().onWritten(running, stages);
    return result;
  }

  /** It is resolved again, because its Secrets may have changed. */
  private Optional<Pipeline> earlierPipeline(
      HamstringPipeline resource, PipelineSupervisor supervisor) {
    var applied = supervisor.appliedSpec(resource);
    Optional<Pipeline> restored =
        ErrorBoundary.call(
            supervisor.key(),
            () ->
                applied.isPresent()
                    ? resolver.restore(resource, applied.get(), supervisor.drain())
                    : resolver.restoreFromStatus(resource, supervisor.drain()),
            bug -> Optional.empty());
    return restored.or(() -> supervisor.state().flatMap(PipelineState::pipeline));
  }

  /**
   * Turns each error into a failed apply, so that the status shows it and the supervision
   * continues.
   */
  private <T> T guarded(PipelineKey key, Supplier<T> work, Function<ApplyResult, T> failed) {
    return ErrorBoundary.call(
        key,
        () -> {
          try {
            return work.get();
          } catch (PipelineGoneException gone) {
            host.onGone(key);
            return failed.apply(ApplyResult.rejection("the pipeline is being deleted"));
          } catch (ClaimUndecidedException waiting) {
            return failed.apply(ApplyResult.transientFailure(waiting.getMessage()));
          } catch (KubernetesClientException outage) {
            return failed.apply(
                ApplyResult.transientFailure(
                    "cannot read a Secret or ConfigMap: " + ApiErrors.messageOf(outage)));
          }
        },
        bug ->
            failed.apply(
                ApplyResult.rejection(
                    "unexpected "
                        + bug.getClass().getSimpleName()
                        + "; the operator's log has the details")));
  }

  /** Records what the user should know although it is no problem of the spec. */
  private void recordWarnings(
      HamstringPipeline resource, SpecResolution resolution, Optional<PipelineState> before) {
    if (before.isEmpty()) {
      crdProblem.get().ifPresent(problem -> events.crdOutdated(resource, problem));
    }
    int partitions = before.flatMap(PipelineState::pipeline).map(Pipeline::partitions).orElse(0);
    resolution
        .pipeline()
        .filter(pipeline -> pipeline.createTopics() && pipeline.partitions() < partitions)
        .ifPresent(
            pipeline -> events.partitionsNotRemoved(resource, partitions, pipeline.partitions()));
  }

  /** When to reconcile again without an event. The longer a write is rejected, the less often. */
  private Optional<Duration> retryDelay(
      PipelineSupervisor supervisor, SpecResolution valid, ReconcileOutcome outcome) {
    if (!outcome.applyResult().transientFailures().isEmpty()) {
      return Optional.of(FAILURE_RETRY_DELAY);
    }
    if (supervisor.drain().refusesGroup()) {
      return Optional.of(GROUP_RETRY_DELAY);
    }
    if (resolver.lacksSecret(supervisor.key(), valid, outcome)
        || supervisor.planner().lacksObject()) {
      return Optional.of(SECRET_RETRY_DELAY);
    }
    if (!outcome.applyResult().isSuccess()) {
      var failing = Duration.between(outcome.failuresSince(), clock.instant()).toSeconds();
      return Optional.of(Duration.ofSeconds(Math.max(10, Math.min(60, failing))));
    }
    return outcome.reconcileBlocker().kind() == ReconcileBlocker.Kind.CONFLICT
        ? Optional.of(CONFLICT_RETRY_DELAY)
        : Optional.empty();
  }
}
