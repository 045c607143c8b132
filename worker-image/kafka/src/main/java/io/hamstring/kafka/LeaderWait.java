package io.hamstring.kafka;

import io.hamstring.recovery.client.AdaptiveTimeout;
import java.time.Duration;
import java.util.Collection;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

/**
 * How long a repeated read waits for partition leaders. Thread-safe.
 *
 * <p>A request continues after its read has stopped waiting, and a late response makes the next
 * read wait longer. A leader that never responds therefore costs each read only the minimum.
 */
final class LeaderWait {

  /**
   * The longest wait, and the timeout of the requests. It allows for a new connection, a leader
   * lookup and three requests at three seconds each.
   */
  static final Duration MAX = Duration.ofSeconds(20);

  private final AdaptiveTimeout wait;

  LeaderWait(Duration min) {
    this.wait = new AdaptiveTimeout(min, MAX);
  }

  Duration get() {
    return wait.get();
  }

  /** Like {@link #observe}, but returns only when all requests have ended or the wait is over. */
  void await(Collection<? extends CompletableFuture<?>> requests) {
    long nanos = get().toNanos();
    KafkaOffsetReader.await(observe(requests).completeOnTimeout(null, nanos, TimeUnit.NANOSECONDS));
  }

  /**
   * Measures requests that were just sent. When all have ended, the wait becomes twice the time of
   * the slowest successful one, and the returned future completes.
   */
  CompletableFuture<Void> observe(Collection<? extends CompletableFuture<?>> requests) {
    if (requests.isEmpty()) {
      return CompletableFuture.completedFuture(null);
    }
    long sentAt = System.nanoTime();
    var slowest = new AtomicLong();
    Runnable measure = () -> slowest.accumulateAndGet(System.nanoTime() - sentAt, Math::max);
    return CompletableFuture.allOf(
            requests.stream()
                .map(request -> request.thenRun(measure))
                .toArray(CompletableFuture<?>[]::new))
        .whenComplete((all, failure) -> wait.endedAfter(Duration.ofNanos(slowest.get())))
        .exceptionally(failure -> null);
  }
}
