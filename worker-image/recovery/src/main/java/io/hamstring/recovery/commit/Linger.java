package io.hamstring.recovery.commit;

import io.hamstring.recovery.client.ProducerClient;
import java.time.Duration;
import java.util.concurrent.Semaphore;

/**
 * Keeps a transaction open although all its batches are written, because more are expected. {@link
 * #await} and {@link #isPaced} are for the producer thread, the rest for the loop thread.
 */
final class Linger {

  /** How long a batch that is being processed may delay the commit. */
  private static final long GRACE_NANOS = 2_000_000;

  /** The producer thread commits after this time without a signal, as when the loop is blocked. */
  private static final Duration MAX_WAIT = Duration.ofMillis(25);

  private final Semaphore signal = new Semaphore(0);
  private volatile boolean isActive;
  private volatile boolean isPaced;
  private boolean hasDeadline;
  private long deadline;

  /** Waits for more records at least until {@code time}, from the next {@link #update} on. */
  void extendTo(long time) {
    deadline = hasDeadline && deadline - time > 0 ? deadline : time;
    hasDeadline = true;
  }

  /** Waits until {@code time} because the previous transaction has only just ended. */
  void pace(long time) {
    extendTo(time);
    isPaced = true;
    isActive = true;
  }

  boolean isPaced() {
    return isPaced;
  }

  void update(boolean isProcessing, long now) {
    if (hasDeadline && now - deadline < (isProcessing && isActive ? GRACE_NANOS : 0)) {
      isActive = true;
    } else {
      end();
    }
  }

  void end() {
    hasDeadline = false;
    if (isActive) {
      isActive = false;
      signal.release();
    }
  }

  /** How long until {@link #update} has to be called. */
  long nanosLeft(long now) {
    return isActive ? Math.max(0, deadline - now) : Long.MAX_VALUE;
  }

  void batchAdded() {
    signal.release();
  }

  /** Waits for a batch or the end. Returns false if the transaction should not wait any longer. */
  boolean await(ProducerClient producer) {
    return isActive && producer.await(signal, MAX_WAIT);
  }
}
