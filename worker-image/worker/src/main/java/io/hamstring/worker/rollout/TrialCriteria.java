package io.hamstring.worker.rollout;

import io.hamstring.contract.report.FailedRecord;
import io.hamstring.contract.report.RolloutState;
import io.hamstring.contract.report.Tolerance;
import io.hamstring.contract.report.TrialPolicy;
import java.time.Duration;
import java.util.Optional;

/**
 * What the current attempt of a canary trial is measured against.
 *
 * @param duration how long the version must run without failures
 * @param batchTime how long the proven version's slow batches take
 * @param minCommitTimeout the configured duration. A retrial does not extend it, because a hanging
 *     version would then block its partitions for minutes.
 * @param runsProvenCode whether only {@code onPoison} differs from the proven version
 */
record TrialCriteria(
    Tolerance tolerance,
    Duration duration,
    Duration batchTime,
    Duration minCommitTimeout,
    boolean runsProvenCode) {

  /**
   * Derives the criteria from the rollout ConfigMap. A retrial without tolerance lasts five
   * minutes. The worker starts one without waiting for the operator's verdict, because the kubelet
   * can take longer to update the ConfigMap than an ordinary retrial takes to pass.
   *
   * @param failed the latest record on which this worker has failed
   */
  static TrialCriteria of(String version, RolloutState rollout, Optional<FailedRecord> failed) {
    var policy = rollout.policy();
    // A version that a later one is replacing is never excused, unless it is the proven one.
    var needsExcuse = !policy.judged().isEmpty() && !rollout.proven().equals(version);
    var tolerance =
        needsExcuse && failed.filter(record -> !policy.excuses(version, record)).isPresent()
            ? new Tolerance.None()
            : rollout.baseline().tolerance();
    var isRetrial = failed.isPresent() || policy.retrial().equals(version);
    return new TrialCriteria(
        tolerance,
        isRetrial && !tolerance.allowsFailures() ? TrialPolicy.MAX_DURATION : policy.duration(),
        rollout.baseline().batchTime(),
        policy.duration(),
        policy.onPoisonOnly().equals(version));
  }
}
