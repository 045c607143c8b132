package io.hamstring.operator.telemetry;

import io.hamstring.contract.DurationFormat;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;

/**
 * The progress of a rollout that has not failed. It only affects messages.
 *
 * @param currentPods the names of the pods that have the version of the spec
 * @param outdated the number of the other pods
 * @param trial the minimum duration of the running canary trial; empty without one
 */
public record StageRollout(Set<String> currentPods, long outdated, Optional<Duration> trial) {

  public static final StageRollout NONE = new StageRollout(Set.of(), 0, Optional.empty());

  /**
   * Whether the rollout is replacing this pod: a pod with the spec's version exists, and this pod
   * is outdated or deleted.
   */
  public boolean replaces(String pod) {
    return !currentPods.isEmpty() && !currentPods.contains(pod);
  }

  /** The text that follows the number of ready workers; empty if there is no rollout. */
  String describe() {
    return (outdated == 0 ? "" : ", " + outdated + " outdated")
        + trial
            .map(DurationFormat::format)
            .map(", canary trial running (at least %s of processing without failures)"::formatted)
            .orElse("");
  }
}
