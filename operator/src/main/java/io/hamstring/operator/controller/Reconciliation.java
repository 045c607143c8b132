package io.hamstring.operator.controller;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.hamstring.api.v1alpha1.HamstringPipeline;
import io.hamstring.operator.condition.ReconcileBlocker;
import io.hamstring.operator.continuity.RunningStage;
import io.hamstring.operator.continuity.SqlGroupChecks;
import io.hamstring.operator.controller.ContinuityCheck.Accept;
import io.hamstring.operator.controller.ContinuityCheck.Decision;
import io.hamstring.operator.controller.ContinuityCheck.Pending;
import io.hamstring.operator.controller.ContinuityCheck.Refuse;
import io.hamstring.operator.controller.ContinuityCheck.Wait;
import io.hamstring.operator.controller.PipelineSupervisor.Decisions;
import io.hamstring.operator.controller.PipelineSupervisor.Reconciled;
import io.hamstring.operator.resources.ApiErrors;
import io.hamstring.operator.resources.AppliedSpec;
import io.hamstring.operator.resources.ApplyResult;
import io.hamstring.operator.resources.PipelineGoneException;
import io.hamstring.operator.runtime.ErrorBoundary;
import io.hamstring.operator.spec.Pipeline;
import io.hamstring.operator.spec.PipelineAnnotations;
import io.hamstring.operator.spec.SpecProblem;
import io.hamstring.operator.spec.SpecResolution;
import io.hamstring.operator.spec.Suspension;
import io.hamstring.operator.stage.StageRequest.Source;
import io.hamstring.operator.stage.runtime.Drain;
import io.hamstring.operator.stage.runtime.DrainPlanner;
import io.hamstring.operator.stage.runtime.PipelinePlan;
import io.hamstring.operator.stage.runtime.PipelineSnapshot;
import io.hamstring.operator.stage.runtime.PlannedStage;
import io.hamstring.operator.status.EventRecorder;
import io.hamstring.operator.status.PipelineState.ReconcileOutcome;
import io.hamstring.operator.status.SecretGracePeriod;
import io.hamstring.operator.telemetry.PipelineKey;
import io.hamstring.operator.validation.ClaimUndecidedException;
import io.hamstring.operator.validation.ConflictDetector;
import io.hamstring.operator.validation.PipelineResolver;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * One reconciliation of a pipeline: resolve, plan, apply. It decides on one snapshot, and only
 * {@link #apply} and {@link #stopSuspended} write objects.
 *
 * @param valid the result of validating the latest spec on its own
 * @param before the decisions of the previous steps
 * @param onGone is called if the API server no longer has the pipeline
 */
record Reconciliation(
    HamstringPipeline resource,
    SpecResolution valid,
    PipelineSnapshot snapshot,
    Decisions before,
    Supplier<List<RunningStage>> runningStages,
    PipelineSupervisor supervisor,
    PipelineResolver resolver,
    ConflictDetector conflicts,
    EventRecorder events,
    Consumer<PipelineKey> onGone) {

  private static final ReconcileBlocker PAUSED =
      new ReconcileBlocker(
          ReconcileBlocker.Kind.PAUSED,
          "annotation "
              + PipelineAnnotations.PAUSE
              + " is true, so the operator applies no changes; remove the annotation to resume");

  /**
   * The outcome of resolving the latest spec, and the pipeline to plan for.
   *
   * @param result a failure if an error stopped the processing of the latest spec
   * @param draining the pipeline, resolved from the latest spec if that can be applied, otherwise
   *     from an earlier spec; may be null
   * @param decision of the continuity rules; null if they have not judged the latest spec
   */
  private record Target(
      SpecResolution latest,
      ReconcileBlocker blocker,
      ApplyResult result,
      DrainPlanner.Result draining,
      Source source,
      Writes writes,
      Decision decision) {

    /** A failure of the latest spec takes precedence over the result of the writes. */
    ApplyResult resultAfter(ApplyResult written) {
      return result.isSuccess() ? written : result;
    }
  }

  /** What a reconciliation is allowed to change in the cluster. */
  private enum Writes {
    ALL_OBJECTS,
    /**
     * Only the existing stages of an earlier spec are updated; no stage is created and nothing is
     * deleted. These stages are still scaled and suspended, and can still be rolled back to their
     * last known good version.
     */
    PLANS_ONLY,
    NOTHING
  }

  private record Plan(List<HasMetadata> desired, List<PlannedStage> stages) {}

  Reconciled run() {
    return guarded(
        () -> planAndApply(guarded(this::resolve, this::earlierAfter)), this::unchangedAfter);
  }

  /** The last fallback, if the earlier spec fails too. It reads no object and writes nothing. */
  private Reconciled unchangedAfter(ApplyResult failure) {
    var running =
        supervisor
            .running()
            .map(pipeline -> new DrainPlanner.Result(pipeline, before.drain(), Map.of(), List.of()))
            .orElse(null);
    var target =
        new Target(
            valid,
            ReconcileBlocker.NONE,
            failure,
            running,
            Source.EARLIER_SPEC,
            Writes.NOTHING,
            null);
    return resultOf(target, before.plan(), failure);
  }

  private Reconciled planAndApply(Target target) {
    if (target.draining() == null) {
      var stopped = guarded(this::stopSuspended, Function.identity());
      return resultOf(target, before.plan(), target.resultAfter(stopped));
    }
    return guarded(
        () -> {
          var plan = plan(target);
          return resultOf(target, new PipelinePlan(plan.stages()), apply(target, plan));
        },
        failure ->
            switch (target.writes()) {
              // The latest spec failed. Plan the earlier spec instead, because its stages are still
              // running and the status is built from their plans.
              case ALL_OBJECTS -> planAndApply(earlierAfter(failure));
              case PLANS_ONLY -> resultOf(target, before.plan(), failure);
              case NOTHING -> resultOf(target, before.plan(), target.result());
            });
  }

  /** Workers can be stopped without a plan, as after a restart without the Kafka Secret. */
  private ApplyResult stopSuspended() {
    return supervisor.parts().applier().stop(resource, snapshot.objects(), suspension());
  }

  private Target resolve() {
    var resolved = resolver.complete(resource, valid);
    if (resolved.pipeline().isEmpty()) {
      return earlier(resolved, ReconcileBlocker.NONE, ApplyResult.SUCCESS, null);
    }
    var wanted = resolved.pipeline().get();
    var draining = withDraining(wanted);
    var latest = warned(resolved, draining.pipeline(), draining.warnings());
    if (annotations().isPaused()) {
      return earlier(latest, PAUSED, ApplyResult.SUCCESS, null);
    }
    var conflict = conflicts.claim(resource, draining.pipeline());
    if (conflict.isPresent()) {
      var blocker = new ReconcileBlocker(ReconcileBlocker.Kind.CONFLICT, conflict.get());
      return earlier(latest, blocker, ApplyResult.SUCCESS, null);
    }
    var applied = supervisor.appliedSpec(resource);
    var decision =
        supervisor.parts().continuity().judge(resource, wanted, runningStages.get(), applied);
    return switch (decision) {
      case Accept accept ->
          new Target(
              warned(latest, draining.pipeline(), accept.warnings()),
              ReconcileBlocker.NONE,
              ApplyResult.SUCCESS,
              draining,
              applied.filter(spec -> spec.isCurrentIn(resource)).isEmpty()
                  ? Source.EDIT
                  : Source.SAME_SPEC,
              Writes.ALL_OBJECTS,
              decision);
      case Pending(var reason) -> earlierAfter(ApplyResult.transientFailure(reason));
      case Wait(var blocker) when blocker.kind() != ReconcileBlocker.Kind.CONFLICT ->
          earlier(latest, blocker, ApplyResult.SUCCESS, decision);
      case Wait(var blocker) -> withdrawn(earlier(latest, blocker, ApplyResult.SUCCESS, decision));
      case Refuse(var problems) -> {
        var refused = SpecResolution.invalid(problemsOf(problems), resolved.specWarnings());
        yield withdrawn(earlier(refused, ReconcileBlocker.NONE, ApplyResult.SUCCESS, decision));
      }
    };
  }

  /** Releases the names that only the refused spec has claimed. */
  private Target withdrawn(Target earlier) {
    var restored = Optional.ofNullable(earlier.draining()).map(DrainPlanner.Result::pipeline);
    conflicts.withdraw(resource, supervisor.running().or(() -> restored));
    return earlier;
  }

  private static SpecResolution warned(SpecResolution spec, Pipeline pipeline, List<String> more) {
    return SpecResolution.of(
        pipeline, Stream.concat(spec.specWarnings().stream(), problemsOf(more).stream()).toList());
  }

  private static List<SpecProblem> problemsOf(List<String> texts) {
    return texts.stream().map(SpecProblem::ofPipeline).toList();
  }

  private DrainPlanner.Result withDraining(Pipeline pipeline) {
    var checked = new SqlGroupChecks(runningStages.get(), annotations()).addTo(pipeline);
    var running = runningStages.get().stream().map(RunningStage::stage).toList();
    return DrainPlanner.plan(checked, running, annotations(), snapshot.objects(), before.drain());
  }

  private Target earlierAfter(ApplyResult failure) {
    return earlier(valid, ReconcileBlocker.NONE, failure, null);
  }

  private Target earlier(
      SpecResolution latest, ReconcileBlocker blocker, ApplyResult result, Decision decision) {
    var running = earlierPipeline().orElse(null);
    if (annotations().isPaused()) {
      return new Target(latest, PAUSED, result, running, Source.PAUSED, Writes.NOTHING, decision);
    }
    var mayWrite =
        (result.isSuccess() || !suspension().equals(Suspension.NONE))
            && supervisor.appliedSpec(resource).isPresent();
    return new Target(
        latest,
        blocker,
        result,
        running,
        Source.EARLIER_SPEC,
        mayWrite ? Writes.PLANS_ONLY : Writes.NOTHING,
        decision);
  }

  private PipelineAnnotations annotations() {
    return PipelineAnnotations.of(resource.getMetadata().getAnnotations());
  }

  /** What the latest spec suspends in an earlier one. */
  private Suspension suspension() {
    return annotations().isPaused() ? Suspension.NONE : Suspension.in(resource.getSpec());
  }

  /** The last applied spec. It stores the suspension, which a later refused spec must not end. */
  private Optional<AppliedSpec> earlierSpec() {
    var applied = supervisor.appliedSpec(resource);
    return applied
        .filter(spec -> !spec.isCurrentIn(resource) && !suspension().equals(Suspension.NONE))
        .flatMap(spec -> spec.restoreIn(resource))
        .map(
            earlier -> {
              suspension().addTo(earlier.getSpec());
              return AppliedSpec.of(earlier, applied.get().usedConfirmations());
            })
        .or(() -> applied);
  }

  /**
   * The pipeline of the last applied spec. It is resolved again because its Secrets may have
   * changed.
   */
  private Optional<DrainPlanner.Result> earlierPipeline() {
    return ErrorBoundary.call(
            supervisor.key(), this::restoredPipeline, _ -> Optional.<DrainPlanner.Result>empty())
        .or(() -> supervisor.running().map(suspension()::addTo).map(this::withSameDrain));
  }

  private Optional<DrainPlanner.Result> restoredPipeline() {
    var applied = earlierSpec();
    return applied.isPresent()
        ? resolver.restore(resource, applied.get()).map(this::withDraining)
        : resolver
            .restoreFromStatus(resource, latest -> withDraining(latest).pipeline())
            .map(this::withSameDrain);
  }

  /** For a pipeline that contains its removed stages and former topics already. */
  private DrainPlanner.Result withSameDrain(Pipeline pipeline) {
    return new DrainPlanner.Result(
        pipeline, before.drain(), withDraining(pipeline).usedDrops(), List.of());
  }

  private Plan plan(Target target) {
    var parts = supervisor.parts();
    var pipeline = target.draining().pipeline();
    var scaled = supervisor.scalingOf(resource, pipeline, snapshot).applyTo(pipeline);
    List<HasMetadata> desired =
        target.writes() == Writes.NOTHING
            ? List.of()
            : parts.applier().desired(scaled, target.draining());
    return new Plan(
        desired,
        parts
            .planner()
            .plan(snapshot, scaled, annotations(), desired, target.source(), before.plan()));
  }

  private ApplyResult apply(Target target, Plan plan) {
    var applier = supervisor.parts().applier();
    if (target.writes() != Writes.NOTHING) {
      plan.stages().forEach(this::reportMissingOutput);
    }
    return switch (target.writes()) {
      case ALL_OBJECTS ->
          applier.apply(
              resource,
              snapshot.objects(),
              plan.desired(),
              plan.stages(),
              target.draining().drain());
      case PLANS_ONLY ->
          target.resultAfter(
              applier.applyPlansOnly(
                  resource,
                  snapshot.objects(),
                  plan.desired(),
                  plan.stages(),
                  target.draining().drain()));
      case NOTHING -> target.result();
    };
  }

  /**
   * Emits an Event if the plan warns that a version produces no output. The Event is emitted before
   * the plan is written, because writing the plan marks the warning as reported. In the opposite
   * order, a crash could lose the Event.
   */
  private void reportMissingOutput(PlannedStage planned) {
    planned
        .outputWarning()
        .ifPresent(
            warning -> events.versionWithoutOutput(resource, planned.stage().name(), warning));
  }

  /**
   * Builds the outcome, which includes the spec that is running now. An edited spec does not count
   * as running if applying it failed before any Deployment was changed.
   */
  private Reconciled resultOf(Target target, PipelinePlan plan, ApplyResult result) {
    var applied = earlierSpec().orElse(null);
    var running = Optional.ofNullable(target.draining());
    if (target.decision() instanceof Accept accept) {
      if (result.isSuccess()
          || result.hasChangedWorkers()
          || applied == null
          || applied.isCurrentIn(resource)) {
        applied = AppliedSpec.of(resource, accept.usedConfirmations());
        resolver.onApplied(supervisor.key());
      } else {
        running = earlierPipeline();
      }
    }
    var failingSince =
        supervisor.state().map(state -> state.outcome().failuresSince()).orElse(snapshot.now());
    var gracePeriod =
        supervisor
            .state()
            .map(state -> state.outcome().secretGracePeriod())
            .orElse(SecretGracePeriod.NONE);
    var outcome =
        new ReconcileOutcome(
            resource,
            target.latest(),
            running.map(DrainPlanner.Result::pipeline).orElse(null),
            applied,
            result,
            result.isSuccess() ? null : failingSince,
            target.blocker(),
            gracePeriod.next(resource, target.latest(), snapshot.now()));
    var drain = running.map(DrainPlanner.Result::drain).orElse(Drain.NONE);
    return new Reconciled(outcome, new Decisions(plan, drain), target.decision() instanceof Refuse);
  }

  /**
   * Converts any error into a failed {@link ApplyResult}, so that the status shows the error and
   * supervision continues.
   */
  private <T> T guarded(Supplier<T> work, Function<ApplyResult, T> failed) {
    return ErrorBoundary.call(
        supervisor.key(),
        () -> {
          try {
            return work.get();
          } catch (PipelineGoneException gone) {
            onGone.accept(supervisor.key());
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
                        + " (see the operator's log for details)")));
  }
}
