package io.hamstring.operator.controller;

import com.google.common.base.Suppliers;
import io.hamstring.api.v1alpha1.HamstringPipeline;
import io.hamstring.operator.condition.ReconcileBlocker;
import io.hamstring.operator.continuity.SqlGroupChecks;
import io.hamstring.operator.controller.PipelineSupervisor.Decisions;
import io.hamstring.operator.controller.PipelineSupervisor.Reconciled;
import io.hamstring.operator.resources.ResourceApplier;
import io.hamstring.operator.spec.Pipeline;
import io.hamstring.operator.spec.PipelineAnnotations;
import io.hamstring.operator.spec.SpecResolution;
import io.hamstring.operator.stage.runtime.PipelineSnapshot;
import io.hamstring.operator.status.EventRecorder;
import io.hamstring.operator.status.PipelineState;
import io.hamstring.operator.telemetry.PipelineKey;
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

  private final Host host;
  private final PipelineResolver resolver;
  private final ConflictDetector conflicts;
  private final EventRecorder events;
  private final Supplier<Optional<String>> crdProblem;
  private final Clock clock;

  /** The running controller, which has the informers and the supervisors. */
  public interface Host {

    List<EventSource<?, HamstringPipeline>> eventSources(
        EventSourceContext<HamstringPipeline> context);

    /** Whether the caches have all objects of this namespace. */
    boolean hasListed(String namespace);

    PipelineSupervisor supervisorOf(HamstringPipeline resource);

    /** The API server no longer has the pipeline, and the informer has yet to notice. */
    void onGone(PipelineKey pipeline);
  }

  public HamstringPipelineReconciler(
      Host host,
      PipelineResolver resolver,
      ConflictDetector conflicts,
      EventRecorder events,
      Supplier<Optional<String>> crdProblem,
      Clock clock) {
    this.host = host;
    this.resolver = resolver;
    this.conflicts = conflicts;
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
    var update = UpdateControl.<HamstringPipeline>noUpdate();
    // The framework does not wait for a slow list, whose objects would count as missing.
    if (!host.hasListed(resource.getMetadata().getNamespace())) {
      return update.rescheduleAfter(FAILURE_RETRY_DELAY);
    }
    var supervisor = host.supervisorOf(resource);
    var before = supervisor.state();
    var valid = resolver.validate(resource);
    var result =
        supervisor.reconcile(
            resource, (snapshot, decided) -> step(resource, valid, supervisor, snapshot, decided));
    var outcome = result.outcome();
    if (supervisor.state().isEmpty()) {
      // The pipeline was deleted meanwhile.
      return update;
    }
    outcome.applyResult().reverted().forEach(field -> events.changeReverted(resource, field));
    recordWarnings(resource, outcome.specResolution(), before);
    return retryDelay(supervisor, valid, result).map(update::rescheduleAfter).orElse(update);
  }

  private Reconciled step(
      HamstringPipeline resource,
      SpecResolution valid,
      PipelineSupervisor supervisor,
      PipelineSnapshot snapshot,
      Decisions before) {
    var applied =
        Suppliers.memoize(() -> supervisor.running().or(() -> restore(resource, supervisor)));
    var result =
        new Reconciliation(
                resource,
                valid,
                snapshot,
                before,
                Suppliers.memoize(() -> supervisor.parts().runningStages().in(snapshot, applied)),
                supervisor,
                resolver,
                conflicts,
                events,
                host::onGone)
            .run();
    var outcome = result.outcome();
    conflicts.onReconciled(
        resource, outcome.isApplied() ? Optional.of(outcome.runningPipeline()) : Optional.empty());
    return result;
  }

  /**
   * The pipeline that an earlier operator process has applied. Its {@code sql} groups count as new,
   * because only a ConfigMap can show that a group requires no check.
   */
  private Optional<Pipeline> restore(HamstringPipeline resource, PipelineSupervisor supervisor) {
    var annotations = PipelineAnnotations.of(resource.getMetadata().getAnnotations());
    return supervisor
        .appliedSpec(resource)
        .flatMap(spec -> resolver.restore(resource, spec))
        .map(new SqlGroupChecks(List.of(), annotations)::addTo);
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
      PipelineSupervisor supervisor, SpecResolution valid, Reconciled result) {
    var outcome = result.outcome();
    if (!outcome.applyResult().transientFailures().isEmpty()
        || outcome.reconcileBlocker().kind() == ReconcileBlocker.Kind.AWAITING_KAFKA) {
      return Optional.of(FAILURE_RETRY_DELAY);
    }
    if (result.isRefused()) {
      return Optional.of(GROUP_RETRY_DELAY);
    }
    if (resolver.lacksSecret(supervisor.key(), valid, outcome.runningPipeline())
        || outcome.secretGracePeriod().isActive()
        || result.decisions().plan().lacksObject()) {
      return Optional.of(SECRET_RETRY_DELAY);
    }
    if (!outcome.applyResult().isSuccess()) {
      var failing = Duration.between(outcome.failuresSince(), clock.instant()).toSeconds();
      return Optional.of(Duration.ofSeconds(Math.max(10, Math.min(60, failing))));
    }
    return switch (outcome.reconcileBlocker().kind()) {
      case CONFLICT, TOPIC_CHECK_FAILED -> Optional.of(CONFLICT_RETRY_DELAY);
      default -> Optional.empty();
    };
  }
}
