package io.hamstring.operator.stage;

import java.time.Duration;

/**
 * The time limits of a rollout.
 *
 * @param start how long to wait for a pod that cannot start yet; provisioning a node takes minutes
 * @param startWithoutWorkers how long to wait for a pod that has an error while no other worker is
 *     ready; also how long to wait for a lookup table whose topic is missing or forbidden, which
 *     gives the operator time to create a new topic
 * @param broken how long a version can have no ready worker before it counts as broken; longer than
 *     a restart
 * @param retry the time from a rollback to the next trial of the failed version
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
