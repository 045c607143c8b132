package io.hamstring.operator.telemetry;

import java.time.Duration;
import java.time.Instant;
import java.util.Objects;

/**
 * The latest termination of a pod's worker or sidecar container, as reported by the kubelet. If
 * both terminated together, it is the termination that better explains the crash.
 *
 * @param count how often that container has terminated in this pod
 * @param at the termination time by the node's clock, or null if unknown
 * @param isOutOfMemory whether the container exceeded its memory limit or filled its heap
 * @param sidecar the container name if it is the sidecar, otherwise null
 * @param eviction the kubelet's reason, possibly empty, if the whole pod has finished; otherwise
 *     null
 * @param exit the exit status, or null if it is unknown or the whole pod has finished
 */
public record ContainerEnd(
    int count,
    Instant at,
    boolean isOutOfMemory,
    String sidecar,
    String eviction,
    ContainerExit exit) {

  public static final ContainerEnd NONE = new ContainerEnd(0, null, false);

  /**
   * Containers of a pod that terminate within this time of each other count as one crash, such as a
   * single kill or node failure.
   */
  private static final Duration SAME_CRASH = Duration.ofSeconds(5);

  /** Creates the termination of a worker container that the kubelet restarts. */
  public ContainerEnd(int count, Instant at, boolean isOutOfMemory) {
    this(count, at, isOutOfMemory, null, null, null);
  }

  /**
   * Whether a pod's worker and sidecar, given their termination times, terminated together. Either
   * time may be null.
   */
  public static boolean areOneCrash(Instant one, Instant other) {
    return one != null
        && other != null
        && Duration.between(one, other).abs().compareTo(SAME_CRASH) <= 0;
  }

  /** How often the pod has crashed since a poll showed {@code earlier}. */
  int crashesSince(ContainerEnd earlier) {
    if (earlier.count == 0 || Objects.equals(sidecar, earlier.sidecar)) {
      return Math.max(0, count - earlier.count);
    }
    // The counts of different containers are not comparable, so compare the times. The termination
    // can also be older or missing, because the kubelet can drop a container's last state.
    boolean isNew = at != null && (earlier.at == null || at.isAfter(earlier.at.plus(SAME_CRASH)));
    return isNew ? 1 : 0;
  }

  /** The path of the stage field that sets the memory limit of the sidecar or the worker. */
  public static String memoryField(boolean isSidecar) {
    return (isSidecar ? "processor.container" : "template") + ".resources.limits.memory";
  }
}
