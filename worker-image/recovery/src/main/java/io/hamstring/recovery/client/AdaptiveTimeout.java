package io.hamstring.recovery.client;

import java.time.Duration;

/**
 * The timeout of a repeated Kafka read. It is short at first, so that a failed broker is noticed
 * quickly, and grows while the brokers need longer. Safe to use from any thread.
 */
public final class AdaptiveTimeout {

  /**
   * The default upper limit. It is long enough for a read that makes 15 requests in sequence to
   * brokers that take three seconds to respond.
   */
  public static final Duration MAX = Duration.ofSeconds(45);

  private final Duration min;
  private final Duration max;
  private volatile Duration current;

  public AdaptiveTimeout(Duration min) {
    this(min, MAX);
  }

  public AdaptiveTimeout(Duration min, Duration max) {
    this.min = min;
    this.max = max;
    this.current = min;
  }

  /**
   * Returns the timeout for the next read: twice the duration of {@code previousRead}, but between
   * {@code min} and {@link #MAX}. The previous read may have succeeded or timed out.
   */
  public static Duration after(Duration previousRead, Duration min) {
    return clamp(previousRead.multipliedBy(2), min, MAX);
  }

  public Duration get() {
    return current;
  }

  /**
   * The current timeout in milliseconds, as an {@code int} for the options of Kafka's admin client.
   */
  public int millis() {
    return (int) current.toMillis();
  }

  /** Doubles the timeout. */
  public void timedOut() {
    endedAfter(current);
  }

  /** Sets the timeout to twice the time that a read took to succeed or to time out. */
  public void endedAfter(Duration duration) {
    current = clamp(duration.multipliedBy(2), min, max);
  }

  /** Halves the timeout after a successful read of unknown duration. */
  public void answered() {
    current = clamp(current.dividedBy(2), min, max);
  }

  private static Duration clamp(Duration duration, Duration min, Duration max) {
    var capped = duration.compareTo(max) < 0 ? duration : max;
    return capped.compareTo(min) > 0 ? capped : min;
  }
}
