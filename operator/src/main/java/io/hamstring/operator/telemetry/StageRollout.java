package io.hamstring.operator.telemetry;

import io.hamstring.contract.DurationFormat;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;

/**
 * How far a rollout that has not failed has come. It only affects messages.
 *
 * @param currentPods the names of the pods that have the version of the spec
 * @param outdated the number of the other pods
 * @param trial the minimum duration of the running canary trial; empty without one
 */
public record StageRollout(Set<String> currentPods, long outdated, Optional<Duration> trial) {

  public static final StageRollout NONE = new StageRollout(Set.of(), 0, Optional.empty());

  /** Whether a pod with the version of the spec exists, and this is another or a deleted pod. */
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
