package io.hamstring.operator.telemetry;

import java.time.Instant;

/** Why a pod does not run, or why Kubernetes cannot create it. */
public record StartProblem(Kind kind, String reason, Instant since) {

  /** The kinds differ in what may end the problem. */
  public enum Kind {
    /** There is no error, as while an image is pulled. */
    SLOW,
    /** It may end when another pod of the stage stops. */
    NO_ROOM,
    /** It may end by itself, as with a new node or the next attempt to pull. */
    ERROR,
    /** Only another version ends it. */
    INVALID,
    /** A container has ended several times. */
    CRASHING
  }
}
