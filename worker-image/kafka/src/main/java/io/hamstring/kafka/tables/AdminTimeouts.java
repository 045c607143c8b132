package io.hamstring.kafka.tables;

import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;

/**
 * Adapts the waits of the {@link SharedAdminClient} to the speed of the brokers. Short waits find a
 * lost broker early, but a slow broker must still get the time to respond. Thread-safe.
 */
final class AdminTimeouts {

  /** The request timeout after a call has timed out, long enough for a slow broker. */
  static final Duration EXTENDED = Duration.ofSeconds(30);

  /** The regular timeout returns when no call has been slow for this long. */
  private static final Duration EXTENSION = Duration.ofMinutes(1);

  private static final Duration SLOW_CALL = Duration.ofSeconds(2);
  private static final Duration MIN_PATIENCE = Duration.ofMillis(500);

  /** When a call was last slow; null while the regular timeout applies. */
  private final AtomicReference<Long> slowAt = new AtomicReference<>();

  private final AtomicLong latestDescriptionNanos = new AtomicLong();
  private volatile long usualDescriptionNanos;

  boolean isExtended() {
    return slowAt.get() != null;
  }

  void timedOut(long now) {
    slowAt.set(now);
  }

  /** Notes a call that did not time out. */
  void answered(long sentAt, long now) {
    slowAt.updateAndGet(
        slow -> {
          if (slow == null) {
            return null;
          }
          if (now - sentAt >= SLOW_CALL.toNanos()) {
            return now;
          }
          return now - slow >= EXTENSION.toNanos() ? null : slow;
        });
  }

  /** Notes how long a metadata request took. A single slow one is ignored. */
  void described(long nanos) {
    usualDescriptionNanos = Math.min(nanos, latestDescriptionNanos.getAndSet(nanos));
  }

  /** How long to wait for a response before asking another broker for the metadata. */
  Duration patience() {
    return Duration.ofNanos(Math.max(MIN_PATIENCE.toNanos(), 2 * usualDescriptionNanos));
  }
}
