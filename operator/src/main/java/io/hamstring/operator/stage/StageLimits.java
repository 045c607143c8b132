package io.hamstring.operator.stage;

import java.time.Duration;

/**
 * How long the operator waits during a rollout.
 *
 * @param start for a pod that cannot start yet; a new node takes minutes
 * @param startWithoutWorkers the same after an error, while no other worker is ready; also the time
 *     that the operator has to create the topic of a new lookup table
 * @param broken until a version without a ready worker counts as broken; longer than a restart
 * @param retry from a rollback to the next trial of the failed version
 */
public record StageLimits(
    Duration start, Duration startWithoutWorkers, Duration broken, Duration retry) {

  public static final StageLimits DEFAULT =
      new StageLimits(
          Duration.ofMinutes(5),
          Duration.ofSeconds(30),
          Duration.ofMinutes(2),
          Duration.ofMinutes(5));
}
