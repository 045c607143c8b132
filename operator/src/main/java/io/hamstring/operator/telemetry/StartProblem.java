package io.hamstring.operator.telemetry;

import java.time.Instant;
import java.util.stream.Stream;

/** Why a pod does not run, or why Kubernetes cannot create it. */
public record StartProblem(Kind kind, String reason, Instant since) {

  public static final String FIX_SPEC = "; correct the spec";

  public static final String CREATE_OR_FIX_SPEC = "; create what is missing, or correct the spec";

  /** A reason without its generic advice, which is wrong for a rollout that no edit has caused. */
  public static String withoutSpecAdvice(String reason) {
    return Stream.of(FIX_SPEC, CREATE_OR_FIX_SPEC)
        .filter(reason::endsWith)
        .map(advice -> reason.substring(0, reason.length() - advice.length()))
        .findFirst()
        .orElse(reason);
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
