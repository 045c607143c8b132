package io.hamstring.operator.condition;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import io.hamstring.operator.symptom.ConditionStatus;
import io.hamstring.operator.symptom.ObservedCondition;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/**
 * A condition of a stage or of a whole pipeline, as it is reported.
 *
 * @param since when its status last changed
 * @param pendingStatus a new status that has not lasted long enough to be reported, or null
 * @param pendingSince since when the new status lasts, or null
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record ReportedCondition(
    @JsonProperty(required = true) ObservedCondition observed,
    @JsonProperty(required = true) Instant since,
    ConditionStatus pendingStatus,
    Instant pendingSince) {

  public ReportedCondition(ObservedCondition observed, Instant since) {
    this(observed, since, null, null);
  }

  ReportedCondition afterObservation(ObservedCondition newer, Instant now) {
    return new ReportedCondition(newer, observed.status() == newer.status() ? since : now);
  }

  /** The condition after one more observation. A new status must last for a while. */
  public ReportedCondition afterObservation(
      ObservedCondition newer, DebounceTimes debounceTimes, Instant now) {
    if (newer.status() == observed.status()) {
      return new ReportedCondition(observed.isOutdatedBy(newer) ? newer : observed, since);
    }
    var isEnded = newer.ends(observed);
    var delay =
        isEnded
            ? Optional.of(debounceTimes.clearAfter())
            : debounceTimes.delayBefore(observed.status(), newer.status());
    // A symptom that was seen to be over ends, even if later polls cannot tell.
    var isEnding = pendingStatus == ConditionStatus.FALSE && newer.status() == pendingStatus;
    var isKept =
        newer.keepsEarlier()
            && newer.status() != ConditionStatus.UNKNOWN
            && observed.status() != ConditionStatus.UNKNOWN
            && !isEnded
            && !isEnding;
    if (isKept || delay.isEmpty()) {
      return new ReportedCondition(observed, since);
    }
    var newerSince = newer.status() == pendingStatus ? pendingSince : now;
    if (newer.presentSince() != null && newer.presentSince().isBefore(newerSince)) {
      newerSince = newer.presentSince();
    }
    return Duration.between(newerSince, now).compareTo(delay.get()) >= 0
        ? new ReportedCondition(newer, now)
        : new ReportedCondition(observed, since, newer.status(), newerSince);
  }
}
