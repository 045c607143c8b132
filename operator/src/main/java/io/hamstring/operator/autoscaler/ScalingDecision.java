package io.hamstring.operator.autoscaler;

import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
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
 * @param unsettledSince since when workers start, stop or recover, or since when the lag of a
 *     sleeping stage is unknown; or null
 * @param idle null unless the stage may sleep, is awake and has nothing to do
 * @param stateWorkers the number of workers that the state requires; 0 for a stateless stage
 */
@JsonInclude(JsonInclude.Include.NON_DEFAULT)
@JsonIgnoreProperties({"message", "unsettledSince", "idle"})
public record ScalingDecision(
    int replicas,
    @JsonProperty(required = true) ScalingReason reason,
    String message,
    @JsonProperty(required = true) Instant at,
    Double workerRate,
    Instant fewerNeededSince,
    int mostNeededSince,
    Instant unsettledSince,
    Idle idle,
    RateReview review,
    int stateWorkers) {

  /** Since when all records are committed, and where the logs have ended since then. */
  public record Idle(Instant since, long logEndSum) {}

  public ScalingDecision {
    reason = replicas == 0 ? ScalingReason.SLEEPING : reason;
    message = message == null ? "this decision was made before the operator restarted" : message;
    review = review == null ? RateReview.NONE : review;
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
        null,
        null,
        RateReview.NONE,
        0);
  }

  /** Whether the autoscaler asks for no workers. */
  @JsonIgnore
  public boolean isAsleep() {
    return replicas == 0;
  }

  /** Whether the stage sleeps, or has just woken and waits for its worker. */
  public boolean sleepsOrWakes() {
    return isAsleep() || reason == ScalingReason.WAKING;
  }

  /** An edit wakes the stage, and its idle time begins again. */
  public ScalingDecision afterEdit(Instant now) {
    return isAsleep() ? woken("the spec has changed", now) : with(null);
  }

  ScalingDecision woken(String cause, Instant now) {
    return scaledTo(
        Math.max(1, stateWorkers),
        ScalingReason.WAKING,
        "the stage is waking up because " + cause,
        now);
  }

  ScalingDecision with(Idle newIdle) {
    return measured(workerRate, unsettledSince, newIdle, review, stateWorkers);
  }

  ScalingDecision unchanged(ScalingReason newReason, String newMessage, Instant now) {
    var since = newReason == reason ? at : now;
    return decided(newReason, newMessage, since, fewerNeededSince, mostNeededSince);
  }

  /** The same decision with other measurements. */
  ScalingDecision withMeasurements(Double newWorkerRate, Instant since) {
    return measured(newWorkerRate, since, idle, review, stateWorkers);
  }

  ScalingDecision reviewed(Double newWorkerRate, RateReview newReview) {
    return measured(newWorkerRate, unsettledSince, idle, newReview, stateWorkers);
  }

  ScalingDecision withStateWorkers(int required) {
    return measured(workerRate, unsettledSince, idle, review, required);
  }

  /** Fewer workers are enough since {@code since}; null if all are needed. */
  ScalingDecision fewerNeeded(Instant since, int most) {
    return decided(reason, message, at, since, most);
  }

  private ScalingDecision decided(
      ScalingReason why, String text, Instant changedAt, Instant fewerSince, int most) {
    return new ScalingDecision(
        replicas,
        why,
        text,
        changedAt,
        workerRate,
        fewerSince,
        most,
        unsettledSince,
        idle,
        review,
        stateWorkers);
  }

  private ScalingDecision measured(
      Double rate, Instant unsettled, Idle newIdle, RateReview newReview, int required) {
    return new ScalingDecision(
        replicas,
        reason,
        message,
        at,
        rate,
        fewerNeededSince,
        mostNeededSince,
        unsettled,
        newIdle,
        newReview,
        required);
  }

  ScalingDecision scaledTo(int to, ScalingReason newReason, String newMessage, Instant now) {
    return new ScalingDecision(
        to, newReason, newMessage, now, workerRate, null, 0, null, idle, review, stateWorkers);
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
    /** The load allows fewer workers, but their state might not fit in memory. */
    HELD_BY_STATE("ScaleDownBlocked"),
    /** The load asks for more workers, but the stage is waiting for a lookup table. */
    HELD_BY_TABLE("WaitingForLookupTable"),
    /** Workers were added because a worker's state memory is full or nearly full. */
    STATE_GREW("StateIncreased"),
    SLEEPING("Sleeping"),
    WAKING("Waking"),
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
