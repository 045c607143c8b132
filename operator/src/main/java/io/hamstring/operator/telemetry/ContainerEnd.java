package io.hamstring.operator.telemetry;

import java.time.Instant;

/**
 * The latest end of a pod's worker container, as the kubelet reports it.
 *
 * @param count how often the container has ended in this pod
 * @param at by the node's clock, or null if unknown
 * @param isOutOfMemory whether it exceeded its memory limit or filled its heap
 */
public record ContainerEnd(int count, Instant at, boolean isOutOfMemory) {

  public static final ContainerEnd NONE = new ContainerEnd(0, null, false);
}
