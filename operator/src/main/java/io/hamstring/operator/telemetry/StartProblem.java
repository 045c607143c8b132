package io.hamstring.operator.telemetry;

import java.time.Instant;

/**
 * Why a pod does not run, or why Kubernetes cannot create it.
 *
 * @param specAdvice generic advice to correct the spec, or empty. It is wrong for a rollout that no
 *     edit has caused.
 */
public record StartProblem(Kind kind, String reason, String specAdvice, Instant since) {

  /** A problem without advice about the spec. */
  public StartProblem(Kind kind, String reason, Instant since) {
    this(kind, reason, "", since);
  }

  /** The reason, followed by the advice if there is any. */
  public String reasonWithAdvice() {
    return specAdvice.isEmpty() ? reason : reason + "; " + specAdvice;
  }

  /** Whether the pod only waits for a node, for room or for its image. */
  public boolean isOnlyWaiting() {
    return kind == Kind.SLOW || kind == Kind.NO_NODE || kind == Kind.NO_ROOM;
  }

  /** The kinds differ in what may end the problem. */
  public enum Kind {
    /** There is no error, as while an image is pulled. */
    SLOW,
    /** No node matches the pod, as with an empty node pool. Stopping another pod does not help. */
    NO_NODE,
    /** It may end when another pod of the stage stops. */
    NO_ROOM,
    /** It may end by itself, as with the next attempt to pull. */
    ERROR,
    /** Only another version ends it. */
    INVALID,
    /** A container has ended several times. */
    CRASHING
  }
}
