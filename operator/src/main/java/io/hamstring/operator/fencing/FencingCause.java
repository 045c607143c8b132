package io.hamstring.operator.fencing;

import java.util.Locale;

/** Why a worker is fenced and removed from its consumer group. */
public enum FencingCause {
  TERMINATED("its container exited"),
  POD_GONE("its pod is gone"),
  /** The worker does not answer or commit. Its node may be lost without Kubernetes knowing yet. */
  FROZEN("it is not responding or committing"),
  /** The same, and Kubernetes reports the node as lost. */
  LOST_NODE("its node is lost"),
  /** The worker reports that it cannot reach the brokers, while another one commits. */
  LOST_KAFKA("it cannot reach Kafka and is not committing"),
  /** The consumer group lists a member whose pod already reports a later ID. */
  GHOST("the pod now uses a new ID"),
  /** The annotation {@code hamstring.io/remove-members} names it. */
  REQUESTED("it is listed in a pipeline annotation");

  private final String description;

  FencingCause(String description) {
    this.description = description;
  }

  /** Whether the worker is dead for ever. A frozen or unreachable worker may continue later. */
  public boolean isCertain() {
    return this == TERMINATED || this == POD_GONE || this == GHOST;
  }

  public String description() {
    return description;
  }

  public String label() {
    return name().toLowerCase(Locale.ROOT);
  }
}
