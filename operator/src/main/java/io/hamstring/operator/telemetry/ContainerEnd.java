package io.hamstring.operator.telemetry;

import java.time.Instant;

/**
 * The latest end of a pod's worker or sidecar, as the kubelet reports it.
 *
 * @param count how often these containers have ended in this pod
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

  /** The end of a worker that the kubelet starts again. */
  public ContainerEnd(int count, Instant at, boolean isOutOfMemory) {
    this(count, at, isOutOfMemory, null, null, null);
  }

  /** The field of a stage with the memory limit of its sidecar or its worker. */
  public static String memoryField(boolean isSidecar) {
    return (isSidecar ? "processor.container" : "template") + ".resources.limits.memory";
  }
}
