package io.hamstring.operator.autoscaler;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.time.Duration;
import java.time.Instant;
import java.util.List;

/**
 * Decides when the autoscaler discards the measured per-worker rate and tries fewer workers.
 *
 * <p>The rate can be measured only during a backlog. If an incident slowed the workers down at that
 * time, the rate would stay too low, and the stage would keep too many workers. An attempt with
 * fewer workers corrects this. Attempts back off, because each one that fails causes a short
 * backlog.
 *
 * <p>This record is stored as JSON in {@code status.memory}.
 *
 * @param usualRate the highest per-worker rate observed, or 0
 * @param tries how often the rate was discarded since it was last at its usual level
 * @param triedAt when workers were last removed as an attempt; null if none were removed since the
 *     rate was discarded
 * @param callMillis the median duration of a call to the stage's code, in the slowest worker, at
 *     {@code triedAt}
 */
@JsonInclude(JsonInclude.Include.NON_DEFAULT)
public record RateReview(double usualRate, int tries, Instant triedAt, long callMillis) {

  static final RateReview NONE = new RateReview(0, 0, null, 0);

  /**
   * The fraction of the usual rate below which a rate counts as slow. Such a drop is more likely an
   * incident than a measurement error.
   */
  private static final double SLOW = 0.8;

  /**
   * The backoff before the next attempt with fewer workers, indexed by {@code tries}. The values
   * are multiples of the autoscaler's scale-down delay. With the default delay, they are no pause,
   * 20 minutes, three hours and a day.
   */
  private static final List<Integer> PAUSES = List.of(0, 4, 36, 288);

  private static final int DAILY = PAUSES.size() - 1;

  public RateReview {
    tries = Math.clamp(tries, 0, DAILY);
  }

  boolean isDue(double rate, Duration callTime, Duration scaleDownDelay, Instant now) {
    int pause = PAUSES.get(isSlow(rate) ? tries : DAILY);
    return triedAt == null
        || areCallsFaster(callTime)
        || !now.isBefore(triedAt.plus(scaleDownDelay.multipliedBy(pause)));
  }

  /**
   * Returns the updated review after the autoscaler has discarded {@code rate}. If {@code rate} is
   * slow, an incident is assumed and {@code usualRate} is kept; otherwise {@code usualRate} is
   * reset. Once the backoff has reached its maximum, a slow rate counts as an incident only if the
   * calls to the stage's code have become faster since the last attempt.
   */
  RateReview forgetting(double rate, Duration callTime) {
    boolean isIncident = isSlow(rate) && (tries < DAILY || areCallsFaster(callTime));
    return new RateReview(
        isIncident ? usualRate : 0, triedAt == null ? Math.max(1, tries) : tries + 1, null, 0);
  }

  RateReview tried(Duration callTime, Instant now) {
    return new RateReview(usualRate, tries, now, callTime.toMillis());
  }

  boolean hasTriedWithin(Duration time, Instant now) {
    return triedAt != null && now.isBefore(triedAt.plus(time));
  }

  /**
   * Records that each worker has processed at least {@code rate} records per second without a
   * backlog. The backoff is reset if this rate is not slow, or if {@code isAtMinimum} is true.
   */
  RateReview shown(double rate, boolean isAtMinimum) {
    boolean isOver = isAtMinimum || !isSlow(rate);
    return new RateReview(Math.max(usualRate, rate), isOver ? 0 : tries, triedAt, callMillis);
  }

  private boolean areCallsFaster(Duration callTime) {
    return !callTime.isZero() && callTime.multipliedBy(2).toMillis() < callMillis - 1;
  }

  private boolean isSlow(double rate) {
    return rate < SLOW * usualRate;
  }
}
