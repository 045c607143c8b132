package io.hamstring.worker.rollout;

import io.hamstring.contract.report.RolloutState;
import io.hamstring.contract.report.RolloutState.Baseline;
import io.hamstring.contract.report.TrialPolicy;
import java.time.Duration;

/**
 * What the current attempt of a canary trial is measured against.
 *
 * @param duration how long the version must run without failures
 * @param minCommitTimeout the configured duration. A retrial does not extend it, because a hanging
 *     version would then block its partitions for minutes.
 * @param runsProvenCode whether only {@code onPoison} differs from the proven version
 */
record TrialCriteria(
    Baseline baseline, Duration duration, Duration minCommitTimeout, boolean runsProvenCode) {

  /**
   * Derives the criteria from the rollout ConfigMap.
   *
   * @param hasFailedOnRecord whether this worker has, which the ConfigMap may not show yet
   */
  static TrialCriteria of(String version, RolloutState rollout, boolean hasFailedOnRecord) {
    var policy = rollout.policy();
    var isLongRetrial =
        (hasFailedOnRecord || policy.retrial().equals(version))
            && rollout.baseline().recordsPerFailure() == 0;
    return new TrialCriteria(
        rollout.baseline(),
        isLongRetrial ? TrialPolicy.MAX_DURATION : policy.duration(),
        policy.duration(),
        policy.onPoisonOnly().equals(version));
  }
}
