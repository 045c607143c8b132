package io.hamstring.worker.rollout;

import io.hamstring.contract.report.FailedRecord;
import io.hamstring.contract.report.RolloutState;
import io.hamstring.contract.report.Tolerance;
import io.hamstring.contract.report.TrialPolicy.Flag;
import io.hamstring.contract.report.Verdict;
import java.time.Duration;
import java.util.Optional;

/**
 * The pass and failure criteria for the current attempt of a canary trial.
 *
 * @param tolerance how many records may fail
 * @param duration how long the version must run without failures
 * @param batchTime how long the proven version's slow batches take
 * @param minCommitTimeout the minimum time for which records may wait for a commit. It equals the
 *     configured trial duration even in a longer retrial, because a hanging version would otherwise
 *     block its partitions for minutes.
 * @param runsProvenCode whether only {@code onPoison} differs from the proven version
 * @param isAlone whether no other version has working pods that could take over the partitions
 */
record TrialCriteria(
    Tolerance tolerance,
    Duration duration,
    Duration batchTime,
    Duration minCommitTimeout,
    boolean runsProvenCode,
    boolean isAlone) {

  /**
   * Derives the criteria from the rollout ConfigMap.
   *
   * <p>If the operator judges failures ({@link Flag#JUDGED}), the worker applies the strict
   * criteria of {@link Verdict#PENDING} immediately after a failure: five minutes without
   * tolerance. It does not wait for the verdict, because a short retrial could end before the
   * kubelet updates the ConfigMap. The usual criteria apply again once the ConfigMap shows that the
   * operator has excused the failure, meaning that the record itself may be bad.
   *
   * @param failed the latest record on which this worker has failed
   */
  static TrialCriteria of(String version, RolloutState rollout, Optional<FailedRecord> failed) {
    var policy = rollout.policy();
    // The flag also counts if the policy is for a newer version that is replacing this one. This
    // version's failures are then never excused, so the strict criteria apply. The proven version
    // is exempt.
    var isJudged = policy.flags().contains(Flag.JUDGED) && !rollout.proven().equals(version);
    var verdict =
        failed
            .filter(_ -> isJudged)
            .map(record -> policy.excuses(version, record) ? Verdict.EXCUSED : Verdict.PENDING)
            .orElse(Verdict.UNAVAILABLE);
    var usual = rollout.baseline().tolerance();
    var isRetrial = failed.isPresent() || policy.is(Flag.RETRIAL, version);
    return new TrialCriteria(
        verdict.tolerance(usual),
        isRetrial ? verdict.duration(usual, policy.duration()) : policy.duration(),
        rollout.baseline().batchTime(),
        policy.duration(),
        policy.is(Flag.ON_POISON_ONLY, version),
        policy.is(Flag.ALONE, version));
  }

  /** How long a proven worker with a backlog can go without a commit before it counts as stuck. */
  Duration provenCommitTimeout() {
    var ofSlowBatches = VersionProof.COMMIT_TIMEOUT.plus(batchTime.multipliedBy(2));
    return ofSlowBatches.compareTo(minCommitTimeout) > 0 ? ofSlowBatches : minCommitTimeout;
  }
}
