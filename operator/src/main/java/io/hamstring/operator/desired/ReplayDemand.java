package io.hamstring.operator.desired;

import io.hamstring.contract.records.DeadLetterRange;
import java.util.Optional;

/**
 * What a replay needs from the workers of its stage.
 *
 * @param stoppedFor present if the stage must have no workers; the value is the reason that the
 *     status shows
 * @param deadLetters the dead letters that the workers must process in addition to their inputs
 */
public record ReplayDemand(Optional<String> stoppedFor, Optional<DeadLetterRange> deadLetters) {

  public static final ReplayDemand NONE = new ReplayDemand(Optional.empty(), Optional.empty());
}
