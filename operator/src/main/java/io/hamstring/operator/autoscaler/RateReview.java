package io.hamstring.operator.autoscaler;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.time.Duration;
import java.time.Instant;
import java.util.List;

/**
 * Decides when the autoscaler forgets the measured rate of a worker and tries fewer workers. Only a
 * backlog shows that rate, so a low rate from an incident would otherwise never be corrected. A
 * failed try causes a short backlog, so the pauses between tries grow. Its JSON is part of {@code
 * status.memory}.
 *
 * @param usualRate the best rate that a worker has shown, or 0
 * @param tries how often the rate was forgotten since it was last usual
 * @param triedAt when workers were last removed on trial; null if not since the rate was forgotten
 * @param callMillis how long calls took then
 */
@JsonInclude(JsonInclude.Include.NON_DEFAULT)
public record RateReview(double usualRate, int tries, Instant triedAt, long callMillis) {

  static final RateReview NONE = new RateReview(0, 0, null, 0);

  /**
   * The share of the usual rate below which a rate counts as slow. Below it, an incident is more
   * likely than an error of measurement.
   */
  private static final double SLOW = 0.8;

  /**
   * The pause after each number of tries, in multiples of the autoscaler's scale-down delay. By
   * default, these are no pause, 20 minutes, three hours and a day.
   */
  private static final List<Integer> PAUSES = List.of(0, 4, 36, 288);

  private static final int DAILY = PAUSES.size() - 1;

  public RateReview {
    tries = Math.max(0, Math.min(tries, DAILY));
  }

  boolean isDue(double rate, Duration callTime, Duration patience, Instant now) {
    int pause = PAUSES.get(isSlow(rate) ? tries : DAILY);
    return triedAt == null
        || areQuicker(callTime)
        || !now.isBefore(triedAt.plus(patience.multipliedBy(pause)));
  }

  /**
   * The review after the autoscaler has forgotten this rate. It keeps the usual rate only during an
   * incident. A rate that stays slow through all tries is no incident, unless calls have become
   * quicker.
   */
  RateReview forgetting(double rate, Duration callTime) {
    boolean isIncident = isSlow(rate) && (tries < DAILY || areQuicker(callTime));
    return new RateReview(
        isIncident ? usualRate : 0, triedAt == null ? Math.max(1, tries) : tries + 1, null, 0);
  }

  RateReview tried(Duration callTime, Instant now) {
    return new RateReview(usualRate, tries, now, callTime.toMillis());
  }

  boolean hasTriedWithin(Duration time, Instant now) {
    return triedAt != null && now.isBefore(triedAt.plus(time));
  }

  /** The review after each worker has shown at least this rate while the stage had no backlog. */
  RateReview shown(double rate, boolean isAtMinimum) {
    boolean isOver = isAtMinimum || !isSlow(rate);
    return new RateReview(Math.max(usualRate, rate), isOver ? 0 : tries, triedAt, callMillis);
  }

  private boolean areQuicker(Duration callTime) {
    return !callTime.isZero() && callTime.multipliedBy(2).toMillis() < callMillis - 1;
  }

  private boolean isSlow(double rate) {
    return rate < SLOW * usualRate;
  }
}
