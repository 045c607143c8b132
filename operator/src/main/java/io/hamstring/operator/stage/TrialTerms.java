package io.hamstring.operator.stage;

import io.hamstring.contract.report.RolloutState;
import io.hamstring.contract.report.Tolerance;
import io.hamstring.contract.report.TrialPolicy;
import io.hamstring.contract.report.TrialPolicy.Flag;
import io.hamstring.contract.report.Verdict;
import io.hamstring.operator.stage.RolloutHistory.Trial;
import io.hamstring.operator.telemetry.LiveStage;
import io.hamstring.operator.telemetry.StagePod;
import java.time.Duration;
import java.util.Arrays;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * Decides the terms of a canary trial, such as its duration and how many failing records it
 * tolerates. The workers read the terms from the rollout ConfigMap.
 *
 * <p>In a version's first trial, the tolerance follows from the proven version's failure rate. If
 * the canary fails on a record, it gets a retrial. The {@link Verdict} on that failure decides
 * whether the retrial has the same tolerance or none. A retrial without tolerance lasts five
 * minutes.
 */
record TrialTerms(PlanningContext context, Trial trial) {

  static RolloutState forWorkers(PlanningContext context) {
    var history = context.history();
    return history.trial() == null
        ? RolloutState.accepting(history.proven())
        : new TrialTerms(context, history.trial()).rolloutState();
  }

  private RolloutState rolloutState() {
    var proven = context.history().proven();
    var failures = trial.recordFailures();
    return new RolloutState(
        trial.isOutdated() ? RolloutState.outdated(proven) : proven,
        trial.baseline().with(tolerance()),
        new TrialPolicy(
            context.request().trialDuration(),
            trial.version(),
            Arrays.stream(Flag.values()).filter(this::applies).collect(Collectors.toSet()),
            failures.verdict() == Verdict.EXCUSED ? failures.offsets() : Map.of()));
  }

  private boolean applies(Flag flag) {
    return switch (flag) {
      case FAILED -> context.hasFailedOnRecords() || context.hasSpecFailed();
      case ALONE -> isAlone();
      case RETRIAL -> trial.recordFailures().requiresRetrial();
      case ON_POISON_ONLY -> isOnPoisonOnly();
      case JUDGED -> verdict() != Verdict.UNAVAILABLE;
    };
  }

  /**
   * The verdict on the canary's latest failure, which comes from how the proven workers handled the
   * same record. It is {@code UNAVAILABLE} in two cases:
   *
   * <ul>
   *   <li>No proven worker can process the record, and the spec has not failed on valid records
   *       before.
   *   <li>The proven version is blocked on a record, and the new one changes only {@code onPoison}.
   * </ul>
   */
  Verdict verdict() {
    var hasFailedOnValidRecords = trial.recordFailures().confirmed() > 0 || context.hasSpecFailed();
    return !unblocksProvenCode() && (hasFailedOnValidRecords || canProvenWorkersJudge())
        ? trial.recordFailures().verdict()
        : Verdict.UNAVAILABLE;
  }

  /** How long the trial must run before the version can be proven. */
  Duration duration() {
    var configured = context.request().trialDuration();
    return applies(Flag.RETRIAL) ? verdict().duration(usualTolerance(), configured) : configured;
  }

  private Tolerance tolerance() {
    return applies(Flag.RETRIAL) ? verdict().tolerance(usualTolerance()) : usualTolerance();
  }

  private Tolerance usualTolerance() {
    if (unblocksProvenCode()) {
      return new Tolerance.ProvenCode();
    }
    if (trial.baseline().tolerance() instanceof Tolerance.Measured recent) {
      return recent;
    }
    // A canary without other workers gets a default tolerance, so that one bad record does not fail
    // its trial. This applies if a rollback is impossible, because a failure would then stop the
    // stage. It also applies if bad records may be normal: the proven version can discard records,
    // and its failure rate is unknown.
    var remembered = context.history().tolerance();
    var mayHaveBadRecords =
        remembered instanceof Tolerance.Unknown
            && context.live().fallback().filter(LiveStage.Fallback::canGiveUpRecords).isPresent();
    return isAlone() && (mayHaveBadRecords || context.rollbackObstacle().isPresent())
        ? new Tolerance.Assumed()
        : remembered;
  }

  /**
   * Whether the proven workers can provide a verdict. Waiting for one that cannot come would block
   * the rollout of a fix.
   */
  private boolean canProvenWorkersJudge() {
    var failures = trial.recordFailures();
    var areStuck =
        !failures.pending().isEmpty()
            && context.hasLasted(failures.provenFailingSince(), context.limits().broken());
    return context.provenWorkers().hasTrustedPod()
        && !isAlone()
        && !context.isProvenBroken()
        && !areStuck;
  }

  /**
   * Whether the new version changes only {@code onPoison} while the proven version is blocked on a
   * record. The proven version is then no basis for comparison, because it has no measurable
   * failure rate and never reaches later records.
   */
  private boolean unblocksProvenCode() {
    return isOnPoisonOnly() && !trial.baseline().blocked().isEmpty();
  }

  private boolean isOnPoisonOnly() {
    return context.live().fallback().filter(LiveStage.Fallback::differsOnlyInOnPoison).isPresent();
  }

  /**
   * Whether the version on trial has no workers of another version that could take over its
   * partitions.
   */
  boolean isAlone() {
    var others = context.live().podsOtherThan(trial.version());
    if (context.history().state() == VersionState.ROLLED_BACK) {
      return context.rollsBackBesideWorkers() && others.noneMatch(StagePod::isReady);
    }
    return context.target().equals(trial.version())
        && others.allMatch(pod -> context.isProvenBroken() && !pod.isReady());
  }
}
