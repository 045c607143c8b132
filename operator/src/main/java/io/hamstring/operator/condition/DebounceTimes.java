package io.hamstring.operator.condition;

import io.hamstring.operator.symptom.ConditionStatus;
import io.hamstring.operator.symptom.ObservedCondition;
import io.hamstring.operator.symptom.ProblemReason.Trait;
import io.hamstring.operator.symptom.SymptomEvaluator;
import io.hamstring.operator.symptom.SymptomType;
import io.hamstring.operator.telemetry.TimeScale;
import java.time.Duration;
import java.util.Optional;

/**
 * How long a new status must last before it is reported.
 *
 * @param raiseAfter before a symptom becomes active
 * @param clearAfter before an active symptom ends
 * @param unknownAfter before a healthy condition becomes unknown
 */
public record DebounceTimes(Duration raiseAfter, Duration clearAfter, Duration unknownAfter) {

  public static DebounceTimes of(SymptomType type, TimeScale timeScale) {
    return switch (type) {
      case KAFKA_UNREACHABLE -> ofSeconds(20, 20, timeScale);
      case NOT_AUTHORIZED -> ofSeconds(60, 20, timeScale);
      case MISCONFIGURED -> ofSeconds(0, 20, timeScale);
      case TOPIC_MISSING, DEAD_LETTER_UNAVAILABLE -> ofSeconds(15, 10, timeScale);
      case IDENTITY_CONFLICT, MAX_POLL_EXCEEDED, ABORTS_WHILE_LAG_GROWS, FALLING_BEHIND ->
          ofSeconds(0, 60, timeScale);
      case DATA_LOSS -> ofSeconds(0, 3600, timeScale);
      case SINK_UNAVAILABLE, PROCESSOR_UNAVAILABLE -> ofSeconds(15, 20, timeScale);
      case WORKERS_NOT_READY -> ofSeconds(50, 10, timeScale);
      case INPUT_WITHOUT_OUTPUT, BLOCKED_BY_TRANSACTION, POISON_RECORDS, LATE_RECORDS ->
          ofSeconds(0, 10, timeScale);
      case REPEATED_MEMBERSHIP_LOSS -> ofSeconds(0, 120, timeScale);
      case PARTITION_STALLED -> ofSeconds(20, 10, timeScale);
      case GHOST_MEMBER, EVENT_TIME_STALLED -> ofSeconds(10, 10, timeScale);
      case RECORDS_REJECTED -> ofSeconds(15, 60, timeScale);
      case STATE_DEGRADED -> ofSeconds(40, 20, timeScale);
      case WRITES_DELAYED -> ofSeconds(15, 60, timeScale);
      case SLOW_BATCHES, RETENTION_RISK -> ofSeconds(30, 120, timeScale);
    };
  }

  /**
   * The times while a condition has this reason. A loss stays visible for an hour, but not the
   * advice for a gap that has been closed, or for a rollout that is over.
   */
  static DebounceTimes of(SymptomType type, String reason, TimeScale timeScale) {
    if (WorkersSymptom.isAboutRollout(reason)) {
      return ofSeconds(0, 0, timeScale);
    }
    return Trait.ENDS_PROMPTLY.appliesTo(reason)
        ? ofSeconds(0, 10, timeScale)
        : of(type, timeScale);
  }

  /** The same times for this new observation. */
  DebounceTimes before(ObservedCondition observed) {
    if (observed.reason().equals(SymptomEvaluator.NO_WORKERS)) {
      // The usual restart of a stage's only worker changes no condition.
      return new DebounceTimes(raiseAfter, clearAfter, unknownAfter.multipliedBy(2));
    }
    if (observed.reason().equals(SymptomEvaluator.NOT_OBSERVED_YET)) {
      // A new operator needs minutes for the first poll of hundreds of pipelines.
      return new DebounceTimes(raiseAfter, clearAfter, unknownAfter.multipliedBy(10));
    }
    return Trait.BEGINS_AT_ONCE.appliesTo(observed.reason())
        ? new DebounceTimes(Duration.ZERO, clearAfter, unknownAfter)
        : this;
  }

  private static DebounceTimes ofSeconds(long raise, long clear, TimeScale timeScale) {
    return new DebounceTimes(
        timeScale.scaled(Duration.ofSeconds(raise)),
        timeScale.scaled(Duration.ofSeconds(clear)),
        timeScale.scaled(Duration.ofSeconds(30)));
  }

  /**
   * The delay before {@code to} replaces {@code from}; empty if it never does. An active symptom
   * does not end only because information is missing.
   */
  public Optional<Duration> delayBefore(ConditionStatus from, ConditionStatus to) {
    return switch (to) {
      case TRUE -> Optional.of(raiseAfter);
      case FALSE -> Optional.of(from == ConditionStatus.TRUE ? clearAfter : Duration.ZERO);
      case UNKNOWN -> from == ConditionStatus.TRUE ? Optional.empty() : Optional.of(unknownAfter);
    };
  }
}
