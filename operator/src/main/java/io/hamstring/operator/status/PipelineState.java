package io.hamstring.operator.status;

import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.hamstring.api.v1alpha1.HamstringPipeline;
import io.hamstring.api.v1alpha1.HamstringPipelineStatus;
import io.hamstring.operator.autoscaler.ScalingPlan;
import io.hamstring.operator.condition.PipelineConditions;
import io.hamstring.operator.condition.ReconcileBlocker;
import io.hamstring.operator.resources.AppliedSpec;
import io.hamstring.operator.resources.ApplyResult;
import io.hamstring.operator.spec.Pipeline;
import io.hamstring.operator.spec.SpecResolution;
import io.hamstring.operator.stage.StagePlan;
import io.hamstring.operator.telemetry.StageWorkerStatus;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/**
 * Everything that the operator knows about a pipeline. Immutable.
 *
 * @param workers numbers of workers by stage, in the order of the spec
 * @param written the stored status
 */
public record PipelineState(
    ReconcileOutcome outcome,
    List<StageWorkerStatus> workers,
    Map<String, StagePlan> plans,
    ScalingPlan scalingPlan,
    PipelineConditions conditions,
    WrittenStatus written,
    RecentRollouts rollouts,
    ChainHistory chains) {

  /**
   * @param resource the reconciled resource, without spec and status
   * @param runningPipeline what the workers run with, or null
   * @param appliedSpec the spec that was applied last, or null
   * @param failuresSince since when each apply has failed, or null
   */
  public record ReconcileOutcome(
      HamstringPipeline resource,
      SpecResolution specResolution,
      Pipeline runningPipeline,
      AppliedSpec appliedSpec,
      ApplyResult applyResult,
      Instant failuresSince,
      ReconcileBlocker reconcileBlocker,
      SecretGracePeriod secretGracePeriod) {

    /** Temporary failures are reported after this time. */
    private static final Duration FAILURE_GRACE_PERIOD = Duration.ofSeconds(30);

    public ReconcileOutcome {
      var metadata = resource.getMetadata();
      resource = new HamstringPipeline();
      resource.setMetadata(
          new ObjectMetaBuilder()
              .withNamespace(metadata.getNamespace())
              .withName(metadata.getName())
              .withUid(metadata.getUid())
              .withGeneration(metadata.getGeneration())
              .withResourceVersion(metadata.getResourceVersion())
              .build());
    }

    long generation() {
      return Optional.ofNullable(resource.getMetadata().getGeneration()).orElse(0L);
    }

    /** Whether the cluster has all resources of the latest spec. */
    public boolean isApplied() {
      return specResolution.pipeline().isPresent()
          && reconcileBlocker.isNone()
          && applyResult.isSuccess();
    }

    /**
     * Whether the latest spec is neither applied nor refused yet, as in the first 15 seconds of a
     * check that reads from Kafka.
     */
    boolean isUndecided(Instant now) {
      return specResolution.problems().isEmpty()
          && reconcileBlocker.isNone()
          && !applyResult.isSuccess()
          && applyProblems(now).isEmpty();
    }

    /** The failures of the last apply to report in the status. */
    List<String> applyProblems(Instant now) {
      var problems = new ArrayList<>(applyResult.rejected());
      if (failuresSince != null && !now.isBefore(failuresSince.plus(FAILURE_GRACE_PERIOD))) {
        problems.addAll(applyResult.transientFailures());
      }
      return problems;
    }
  }

  /**
   * @param status the stored status, or null
   * @param at when it was last written
   * @param version resource version after the operator's last write, or 0
   */
  public record WrittenStatus(HamstringPipelineStatus status, Instant at, long version) {

    static long versionOf(HamstringPipeline resource) {
      return Optional.ofNullable(resource.getMetadata().getResourceVersion())
          .map(Long::parseLong)
          .orElse(0L);
    }
  }

  public Optional<Pipeline> pipeline() {
    return Optional.ofNullable(outcome.runningPipeline());
  }

  /** The generation that was applied last; while reconciliation is paused, it does not change. */
  long observedGeneration() {
    return outcome.reconcileBlocker().kind() == ReconcileBlocker.Kind.PAUSED
        ? Optional.ofNullable(written.status())
            .map(s -> s.observedGeneration)
            // The default of the CRD is -1.
            .filter(generation -> generation >= 0)
            .orElse(outcome.generation())
        : outcome.generation();
  }

  /** While the spec is undecided, keeps an earlier refusal of the same generation. */
  PipelineState keepingRefusalOf(PipelineConditions earlier, Instant now) {
    if (!outcome.isUndecided(now)
        || written.status() == null
        || !Objects.equals(written.status().observedGeneration, outcome.generation())) {
      return this;
    }
    var kept = conditions.withRefusalOf(earlier);
    return new PipelineState(outcome, workers, plans, scalingPlan, kept, written, rollouts, chains);
  }

  public PipelineState with(WrittenStatus newer) {
    return new PipelineState(
        outcome, workers, plans, scalingPlan, conditions, newer, rollouts, chains);
  }
}
