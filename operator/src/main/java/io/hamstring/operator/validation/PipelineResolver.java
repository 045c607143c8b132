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
public final class PipelineResolver {

  private static final Logger LOG = LoggerFactory.getLogger(PipelineResolver.class);

  private final PipelinePolicy policy;
  private final SecretWatcher secrets;
  private final RoleTokenKeyStore roleTokens;

  public PipelineResolver(
      PipelinePolicy policy, SecretWatcher secrets, RoleTokenKeyStore roleTokens) {
    this.policy = policy;
    this.secrets = secrets;
    this.roleTokens = roleTokens;
  }

  /** Checks the spec alone. An unexpected error is a problem of this spec. */
  public SpecResolution validate(HamstringPipeline resource) {
    return ErrorBoundary.call(
        ManagedPipelines.keyOf(resource),
        () -> policy.check(SpecResolver.resolve(resource)),
        PipelineResolver::uncheckable);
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
   * Adds to the latest spec what the cluster knows.
   *
   * @throws KubernetesClientException if the API server fails
   */
  public SpecResolution complete(HamstringPipeline resource, SpecResolution valid) {
    var withSecrets = secrets.resolve(ManagedPipelines.keyOf(resource), SpecVersion.LATEST, valid);
    return roleTokens.withoutStandbyIfKeyMissing(withSecrets);
  }

  /**
   * The pipeline that runs with an applied spec; empty if the operator lacks or may not use its
   * credentials for Kafka.
   */
  public Optional<Pipeline> restore(
      HamstringPipeline resource, AppliedSpec applied, UnaryOperator<Pipeline> withDraining) {
    var key = ManagedPipelines.keyOf(resource);
    try {
      return applied
          .restoreIn(resource)
          .flatMap(earlier -> SpecResolver.resolveApplied(earlier).pipeline())
          .filter(policy::allowsKafkaAccess)
          .flatMap(pipeline -> withAvailableSecrets(key, pipeline))
          .map(this::withAvailableStandbys)
          .map(withDraining);
    } catch (KubernetesClientException outage) {
      LOG.warn("cannot read the Secrets of {}: {}", key, ApiErrors.messageOf(outage));
      return Optional.empty();
    }
  }

  /**
   * Without an applied spec, the latest one serves if it has the stages and groups of the status.
   */
  public Optional<Pipeline> restoreFromStatus(
      HamstringPipeline resource, UnaryOperator<Pipeline> withDraining) {
    if (!ReportedStages.exist(resource)) {
      return Optional.empty();
    }
    return restore(resource, AppliedSpec.of(resource), withDraining)
        .flatMap(latest -> ReportedStages.within(latest, resource));
  }

  /** Supervision does not need the Secrets that only the workers read. */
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
      // Polls and fencing do not need the key.
      return pipeline;
    }
  }

  private static SpecResolution valid(Pipeline pipeline) {
    return SpecResolution.of(pipeline, List.of());
  }

  /** The latest spec runs, so the Secrets of an earlier one no longer matter. */
  public void onApplied(PipelineKey key) {
    secrets.forget(key, SpecVersion.APPLIED);
  }

  /** Whether a Secret could not be read. No event reports when that changes. */
  public boolean lacksSecret(PipelineKey key, SpecResolution latest, Pipeline running) {
    return secrets.hasForbiddenSecret(key)
        || roleTokens.isKeyMissing(latest)
        || running != null && roleTokens.isKeyMissing(valid(running));
  }
}
