package io.hamstring.operator.telemetry;

import java.time.Duration;
import java.time.Instant;
import java.util.Objects;

/**
 * The latest end of a pod's worker or sidecar, as the kubelet reports it. If both ended together,
 * it is the end that explains more.
 *
 * @param count how often that container has ended in this pod
 * @param at by the node's clock, or null if unknown
 * @param isOutOfMemory whether it exceeded its memory limit or filled its heap
 * @param sidecar the name of the container if it is the sidecar, else null
 * @param eviction the kubelet's reason, possibly empty, if the whole pod has finished; else null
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

  /** One kill or node failure ends the containers of a pod within this time. */
  private static final Duration SAME_CRASH = Duration.ofSeconds(5);

  /** The end of a worker that the kubelet starts again. */
  public ContainerEnd(int count, Instant at, boolean isOutOfMemory) {
    this(count, at, isOutOfMemory, null, null, null);
  }

  /**
   * Whether the worker and the sidecar of a pod ended together at these times, which can be null.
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
    // The kubelet can drop a container's last state, which uncovers an older end or none.
    boolean isNew = at != null && (earlier.at == null || at.isAfter(earlier.at.plus(SAME_CRASH)));
    return isNew ? 1 : 0;
  }

  /** The field of a stage with the memory limit of its sidecar or its worker. */
  public static String memoryField(boolean isSidecar) {
    return (isSidecar ? "processor.container" : "template") + ".resources.limits.memory";
  }
}
