package io.hamstring.operator.resources;

import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongSupplier;

/** Distinguishes a watch that fails from one that the client is renewing. Thread-safe. */
final class WatchGaps {

  /**
   * How long a watch can be closed before it counts as failed. The client renews each watch every
   * few minutes, which takes a second or two.
   */
  private static final Duration LONGEST_RENEWAL = Duration.ofSeconds(5);

  private final LongSupplier nanoTime;
  private final Map<String, Long> closedSince = new ConcurrentHashMap<>();

  WatchGaps(LongSupplier nanoTime) {
    this.nanoTime = nanoTime;
  }

  /**
   * Records the state of a namespace's watch, and returns whether it is open or closed only
   * recently.
   */
  boolean isWorking(String namespace, boolean isOpen) {
    if (isOpen) {
      closedSince.remove(namespace);
      return true;
    }
    long now = nanoTime.getAsLong();
    return now - closedSince.computeIfAbsent(namespace, _ -> now) < LONGEST_RENEWAL.toNanos();
  }
}
