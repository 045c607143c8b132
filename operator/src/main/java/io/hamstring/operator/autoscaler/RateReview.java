package io.hamstring.operator.autoscaler;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.time.Duration;
import java.time.Instant;
import java.util.List;

/**
 * Says when the autoscaler forgets a worker's rate, and tries fewer workers. Only a backlog shows
 * that rate, so the low rate of an incident would prevent its own correction. A failed try costs a
 * short backlog, so tries become rare. Its JSON is part of {@code status.memory}.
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
   * Below this share of the usual rate, an incident is more likely than an error of measurement.
   */
  private static final double SLOW = 0.8;

  /** After each number of tries, in units of the patience: none, 20 minutes, three hours, a day. */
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
   * Only an incident keeps the usual rate. A low rate that has lasted through all tries is none.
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

  /** The stage has no backlog, and each worker can process at least this rate. */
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
