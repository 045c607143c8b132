package io.hamstring.operator.stage;

import io.hamstring.operator.spec.PipelineAnnotations;
import io.hamstring.operator.telemetry.Wiring;
import java.time.Duration;
import java.util.Optional;
import java.util.OptionalInt;

/**
 * What the spec, the autoscaler and replays ask of a stage.
 *
 * @param version hash of the pod template
 * @param replicas number of pods; empty if somebody else sets it
 * @param standby how many of the pods are standby workers
 * @param asksForSleep whether the autoscaler needs none of the replicas now
 * @param stoppedFor why a replay needs the stage without workers
 * @param hasOpenReplay whether the spec asks for a replay that has not ended
 */
public record StageRequest(
    String pipeline,
    String name,
    String version,
    Wiring wiring,
    OptionalInt replicas,
    int standby,
    boolean asksForSleep,
    boolean isSuspended,
    Optional<String> stoppedFor,
    boolean hasOpenReplay,
    Duration trialDuration,
    PipelineAnnotations annotations,
    Source source) {

  /** Where the version comes from, which limits what the operator may change. */
  public enum Source {
    /** Somebody has just edited the spec, and waits for the result. */
    EDIT,
    /** The spec is as before. The version may be new because of an upgrade or a Secret. */
    SAME_SPEC,
    /** The latest spec cannot be applied, so no new pod template can be built. */
    EARLIER_SPEC,
    /** The stage was removed from the spec. */
    REMOVED,
    /** The operator may change nothing. */
    PAUSED;

    /** Whether the operator has the pod template of the version. */
    public boolean hasTemplate() {
      return this == EDIT || this == SAME_SPEC;
    }
  }

  boolean stopsFirst() {
    return annotations.stopsFirst(name);
  }
}
