package io.hamstring.operator.status;

import io.hamstring.api.v1alpha1.HamstringPipeline;
import io.hamstring.api.v1alpha1.HamstringPipelineStatus;
import io.hamstring.operator.spec.SpecResolution;
import java.time.Duration;
import java.time.Instant;
import java.util.Objects;

/**
 * Delays the {@code Stalled} condition while missing Secrets are a spec's only problem. Other
 * controllers often create a Secret seconds after the pipeline, and Helm fails a release as soon as
 * it is stalled. Each generation has its own grace period.
 *
 * @param isActive whether the period was running at the last reconciliation
 */
public record SecretGracePeriod(long generation, Instant endsAt, boolean isActive) {

  /** No Secret is missing, or the spec has other problems too. */
  public static final SecretGracePeriod NONE = new SecretGracePeriod(-1, Instant.EPOCH, false);

  private static final Duration LENGTH = Duration.ofMinutes(1);

  /** Returns the grace period after a reconciliation that resolved the spec to {@code latest}. */
  public SecretGracePeriod next(HamstringPipeline resource, SpecResolution latest, Instant now) {
    if (!latest.lacksOnlySecrets()) {
      return NONE;
    }
    long current = Objects.requireNonNullElse(resource.getMetadata().getGeneration(), 0L);
    var end = endsAt;
    if (current != generation) {
      end = isStalled(resource.getStatus(), current) ? now : now.plus(LENGTH);
    }
    return new SecretGracePeriod(current, end, now.isBefore(end));
  }

  /**
   * Whether the status already reports this generation as stalled. In that case no new grace period
   * starts, for example after an operator restart or a deleted Secret, because it would clear the
   * {@code Stalled} condition.
   */
  private static boolean isStalled(HamstringPipelineStatus status, long generation) {
    return status != null
        && status.conditions != null
        && Objects.equals(status.observedGeneration, generation)
        && status.conditions.stream()
            .anyMatch(
                condition -> "Stalled".equals(condition.type) && "True".equals(condition.status));
  }
}
