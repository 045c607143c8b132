package io.hamstring.operator.autoscaler;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.databind.annotation.JsonSerialize;
import com.fasterxml.jackson.databind.util.StdConverter;
import java.time.Instant;

/**
 * The latest decision of the autoscaler for a stage, and the measurements that the next decision
 * needs. Its JSON is part of {@code status.memory}.
 *
 * @param message the reason with the measured values
 * @param at when {@code replicas} or {@code reason} last changed
 * @param workerRate records per second that one worker processed while records were waiting, or
 *     null
 * @param fewerNeededSince since when fewer workers would be enough, or null
 * @param mostNeededSince the highest number of workers needed since then
 * @param unsettledSince since when workers start, stop or recover, or null
 */
@JsonInclude(JsonInclude.Include.NON_DEFAULT)
@JsonIgnoreProperties({"message", "unsettledSince"})
public record ScalingDecision(
    int replicas,
    @JsonProperty(required = true) @JsonSerialize(converter = StoredReason.class)
        ScalingReason reason,
    String message,
    @JsonProperty(required = true) Instant at,
    Double workerRate,
    Instant fewerNeededSince,
    int mostNeededSince,
    Instant unsettledSince) {

  public ScalingDecision {
    message = message == null ? "this is the decision from before the operator restarted" : message;
  }

  /** The first decision, which keeps the current number of workers. */
  public static ScalingDecision of(int replicas, Instant at) {
    return new ScalingDecision(
        replicas,
        ScalingReason.NOTHING_SEEN,
        "the number of workers stays the same until the load is known",
        at,
        null,
        null,
        0,
        null);
  }

  ScalingDecision unchanged(ScalingReason newReason, String newMessage, Instant now) {
    return new ScalingDecision(
        replicas,
        newReason,
        newMessage,
        newReason == reason ? at : now,
        workerRate,
        fewerNeededSince,
        mostNeededSince,
        unsettledSince);
  }

  /** The same decision with other measurements. */
  ScalingDecision withMeasurements(Double newWorkerRate, Instant since) {
    return new ScalingDecision(
        replicas, reason, message, at, newWorkerRate, fewerNeededSince, mostNeededSince, since);
  }

  /** Fewer workers are enough since {@code since}; null if all are needed. */
  ScalingDecision fewerNeeded(Instant since, int most) {
    return new ScalingDecision(
        replicas, reason, message, at, workerRate, since, most, unsettledSince);
  }

  ScalingDecision scaledTo(int to, ScalingReason newReason, String newMessage, Instant now) {
    return new ScalingDecision(to, newReason, newMessage, now, workerRate, null, 0, null);
  }

  /** After a rollback, version 0.1.0 would discard the whole memory for a reason that it lacks. */
  static final class StoredReason extends StdConverter<ScalingReason, ScalingReason> {
    @Override
    public ScalingReason convert(ScalingReason reason) {
      return reason == ScalingReason.AT_MAXIMUM ? ScalingReason.FITS : reason;
    }
  }

  /**
   * Why the autoscaler chose the number of workers. The texts are part of the status and stay
   * stable.
   */
  public enum ScalingReason {
    /** No poll result yet; the number of workers stays the same. */
    NOTHING_SEEN("NotObservedYet"),
    FITS("LoadFits"),
    /** The stage has all workers that it may have, and the load needs more. */
    AT_MAXIMUM("MaximumReached"),
    GREW("LoadIncreased"),
    /** Fewer workers were enough for long enough. */
    SHRANK("LoadDecreased"),
    /** Fewer workers are enough, but not for long enough yet. */
    WAITS("ScaleDownDelayed"),
    MEASURING("Measuring"),
    LAG_UNKNOWN("LagUnknown"),
    UNSETTLED("WorkersChanging"),
    /** The spec has other limits now. */
    BOUNDS("LimitsChanged");

    private final String id;

    ScalingReason(String id) {
      this.id = id;
    }

    public String id() {
      return id;
    }
  }
}
