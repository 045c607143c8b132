package io.hamstring.kafka.producer;

import java.util.Arrays;
import java.util.Comparator;
import java.util.Objects;
import java.util.Optional;
import org.apache.kafka.clients.producer.KafkaProducer;

/**
 * Captures why a producer's network thread died. The client only logs an {@link Error} on that
 * thread, and all later calls then wait in vain. Thread-safe.
 */
public final class NetworkThread {

  private volatile Throwable failure;

  /** Must be called on the thread that has just created the producer. */
  public NetworkThread(String clientId) {
    var name = KafkaProducer.NETWORK_THREAD_PREFIX + " | " + clientId;
    var threads = new Thread[2 * Thread.activeCount()];
    Thread.enumerate(threads);
    Arrays.stream(threads)
        .filter(Objects::nonNull)
        .filter(thread -> thread.getName().equals(name))
        .max(Comparator.comparingLong(Thread::threadId))
        .ifPresent(this::watch);
  }

  private void watch(Thread thread) {
    var logging = thread.getUncaughtExceptionHandler();
    thread.setUncaughtExceptionHandler(
        (ended, thrown) -> {
          failure = thrown;
          logging.uncaughtException(ended, thrown);
        });
  }

  /**
   * The error that killed the thread; empty while the thread is running, or if it was not found.
   */
  Optional<Throwable> failure() {
    return Optional.ofNullable(failure);
  }
}
