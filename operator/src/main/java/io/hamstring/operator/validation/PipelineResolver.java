package io.hamstring.operator.validation;

import io.fabric8.kubernetes.client.KubernetesClientException;
import io.hamstring.api.v1alpha1.HamstringPipeline;
import io.hamstring.operator.resources.ApiErrors;
import io.hamstring.operator.resources.AppliedSpec;
import io.hamstring.operator.resources.ManagedPipelines;
import io.hamstring.operator.resources.RoleTokenKeyStore;
import io.hamstring.operator.resources.SecretWatcher;
import io.hamstring.operator.resources.SecretWatcher.SpecVersion;
import io.hamstring.operator.runtime.ErrorBoundary;
import io.hamstring.operator.spec.Pipeline;
import io.hamstring.operator.spec.PipelinePolicy;
import io.hamstring.operator.spec.RequiredMapping;
import io.hamstring.operator.spec.SpecProblem;
import io.hamstring.operator.spec.SpecResolution;
import io.hamstring.operator.spec.SpecResolver;
import io.hamstring.operator.telemetry.PipelineKey;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Turns a stored spec into a pipeline with its Secrets and its standby workers. */
public record PipelineResolver(
    PipelinePolicy policy, SecretWatcher secrets, RoleTokenKeyStore roleTokens) {

  private static final Logger LOG = LoggerFactory.getLogger(PipelineResolver.class);

  /**
   * Validates the spec without consulting the cluster. An unexpected exception is reported as a
   * problem of this spec.
   */
  public SpecResolution validate(HamstringPipeline resource) {
    return ErrorBoundary.call(
        ManagedPipelines.keyOf(resource),
        () -> policy.check(resolve(resource)),
        PipelineResolver::uncheckable);
  }

  private static SpecResolution resolve(HamstringPipeline resource) {
    var resolution = SpecResolver.resolve(resource);
    return AppliedSpec.in(resource).filter(spec -> spec.isCurrentIn(resource)).isPresent()
        ? resolution
        : RequiredMapping.check(resolution);
  }

  private static SpecResolution uncheckable(Throwable bug) {
    var problem =
        SpecProblem.at(
            "spec",
            "cannot be checked (%s)".formatted(bug.getClass().getSimpleName()),
            "revert the last edit, and report the error with the operator's log");
    return SpecResolution.invalid(List.of(problem), List.of());
  }

  /**
   * Completes the latest spec with its Secrets, and drops its standby workers if the role token key
   * can be neither read nor created.
   *
   * @throws KubernetesClientException if the API server fails
   */
  public SpecResolution complete(HamstringPipeline resource, SpecResolution valid) {
    var withSecrets = secrets.resolve(ManagedPipelines.keyOf(resource), SpecVersion.LATEST, valid);
    return roleTokens.withoutStandbyIfKeyMissing(withSecrets);
  }

  /**
   * Resolves the pipeline that runs with an applied spec; empty if its Kafka credentials are
   * missing or the operator is not allowed to use them.
   */
  public Optional<Pipeline> restore(HamstringPipeline resource, AppliedSpec applied) {
    var key = ManagedPipelines.keyOf(resource);
    try {
      return applied
          .restoreIn(resource)
          .flatMap(earlier -> SpecResolver.resolveApplied(earlier).pipeline())
          .filter(policy::allowsKafkaAccess)
          .flatMap(pipeline -> withAvailableSecrets(key, pipeline))
          .map(this::withAvailableStandbys);
    } catch (KubernetesClientException outage) {
      LOG.warn("cannot read the Secrets of {}: {}", key, ApiErrors.messageOf(outage));
      return Optional.empty();
    }
  }

  /**
   * Reconstructs the running pipeline if the status contains no applied spec. The latest spec is
   * used instead, provided that it contains all stages and groups that the status lists.
   */
  public Optional<Pipeline> restoreFromStatus(
      HamstringPipeline resource, UnaryOperator<Pipeline> withDraining) {
    if (!ReportedStages.exist(resource)) {
      return Optional.empty();
    }
    return restore(resource, AppliedSpec.of(resource))
        .map(withDraining)
        .flatMap(latest -> ReportedStages.within(latest, resource));
  }

  /**
   * Resolves all of the pipeline's Secrets. If that fails, it resolves only the pipeline-wide
   * Secrets and skips those of the stages. The operator can supervise the pipeline without the
   * Secrets that only workers read.
   */
  private Optional<Pipeline> withAvailableSecrets(PipelineKey key, Pipeline pipeline) {
    return withSecrets(key, pipeline)
        .or(
            () ->
                withSecrets(key, pipeline.with(List.of()))
                    .map(bare -> bare.with(pipeline.stages())));
  }

  private Optional<Pipeline> withSecrets(PipelineKey key, Pipeline pipeline) {
    return secrets.resolve(key, SpecVersion.APPLIED, valid(pipeline)).pipeline();
  }

  private Pipeline withAvailableStandbys(Pipeline pipeline) {
    try {
      return roleTokens.withoutStandbyIfKeyMissing(valid(pipeline)).pipeline().orElseThrow();
    } catch (KubernetesClientException outage) {
      // Polling and fencing do not require the role token key.
      return pipeline;
    }
  }

  private static SpecResolution valid(Pipeline pipeline) {
    return SpecResolution.of(pipeline, List.of());
  }

  /**
   * Called once the latest spec is applied, after which the Secrets of the earlier spec no longer
   * matter.
   */
  public void onApplied(PipelineKey key) {
    secrets.forget(key, SpecVersion.APPLIED);
  }

  /**
   * Whether a Secret or the role token key could not be read. The caller must check again later,
   * because no watch event signals that it has become readable.
   */
  public boolean lacksSecret(PipelineKey key, SpecResolution latest, Pipeline running) {
    return secrets.hasForbiddenSecret(key)
        || roleTokens.isKeyMissing(latest)
        || running != null && roleTokens.isKeyMissing(valid(running));
  }
}
