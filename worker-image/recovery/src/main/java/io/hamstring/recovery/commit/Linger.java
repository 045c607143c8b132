package io.hamstring.recovery.commit;

import io.hamstring.recovery.client.ProducerClient;
import java.time.Duration;
import java.util.concurrent.Semaphore;

/**
 * Keeps a transaction open although all its batches are written, because more are expected. {@link
 * #await} and {@link #isPaced} are for the producer thread, the rest for the loop thread.
 */
final class Linger {

  /**
   * How long the commit can be delayed beyond its deadline to include a batch that is still being
   * processed.
   */
  private static final long GRACE_NANOS = 2_000_000;

  /**
   * The longest that the producer thread waits for a signal from the loop thread. It then commits
   * anyway, so that a blocked loop does not keep the transaction open.
   */
  private static final Duration MAX_WAIT = Duration.ofMillis(25);

  private static final long SIGNAL_INTERVAL_NANOS = 5_000_000;

  private final Semaphore signal = new Semaphore(0);
  private volatile boolean isActive;
  private volatile boolean isPaced;
  private long deadline;
  private long signalledAt;

  /**
   * Keeps the transaction open for more records until {@code time}.
   *
   * @param paced whether few records are expected, so that the producer thread has idle time
   */
  void until(long time, boolean paced) {
    deadline = time;
    isPaced = paced;
    isActive = true;
  }

  boolean isPaced() {
    return isPaced;
  }

  void update(boolean isProcessing, long now) {
    if (now - deadline >= (isProcessing ? GRACE_NANOS : 0)) {
      end();
    } else if (isActive && Math.abs(now - signalledAt) >= SIGNAL_INTERVAL_NANOS) {
      signalledAt = now;
      signal.release();
    }
  }

  void end() {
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

  /**
   * Waits for another batch or for {@link #end}. Returns false if the transaction should not wait
   * any longer.
   */
  boolean await(ProducerClient producer) {
    return isActive && producer.await(signal, MAX_WAIT);
  }
}
