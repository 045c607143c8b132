package io.hamstring.operator.stage;

import io.hamstring.operator.spec.PipelineAnnotations;
import io.hamstring.operator.spec.Wiring;
import java.time.Duration;
import java.util.Optional;
import java.util.OptionalInt;

/**
 * What the spec, the autoscaler and replays request for a stage.
 *
 * @param version hash of the pod template
 * @param replicas number of pods; empty if the stage is scaled externally
 * @param standby how many of the pods are standby workers
 * @param asksForSleep whether the autoscaler wants to scale the stage to zero
 * @param stoppedFor why a replay requires the stage to be stopped
 * @param hasOpenReplay whether the spec asks for a replay that has not ended
 * @param offsetWait why no worker can start until the offsets are checked or set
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
    Optional<String> offsetWait,
    Duration trialDuration,
    PipelineAnnotations annotations,
    Source source) {

  /** Where the version comes from, which limits what the operator is allowed to change. */
  public enum Source {
    /** A user has just edited the spec, and is waiting for the result. */
    EDIT,
    /** The spec is as before. The version may be new because of an upgrade or a Secret. */
    SAME_SPEC,
    /** The latest spec cannot be applied, so no new pod template can be built. */
    EARLIER_SPEC,
    /** The stage was removed from the spec. */
    REMOVED,
    /** Reconciliation is paused, so the operator changes nothing. */
    PAUSED;

    /** Whether the operator has the pod template of the version. */
    public boolean hasTemplate() {
      return this == EDIT || this == SAME_SPEC;
    }
  }

  /** The same request for a stage that must wait for its offsets. */
  public StageRequest waitingForOffsets(String reason) {
    return new StageRequest(
        pipeline,
        name,
        version,
        wiring,
        replicas,
        standby,
        asksForSleep,
        isSuspended,
        stoppedFor,
        hasOpenReplay,
        Optional.of(reason),
        trialDuration,
        annotations,
        source);
  }

  boolean stopsFirst() {
    return annotations.stopsFirst(name);
  }
}
