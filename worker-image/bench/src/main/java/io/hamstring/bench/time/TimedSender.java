package io.hamstring.bench.time;

import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.LockSupport;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;

/** Sends records when they are due, and measures how late the broker acknowledges them. */
final class TimedSender {

  private final AtomicLong longestMillis = new AtomicLong();
  private final AtomicReference<Exception> failure = new AtomicReference<>();

  /** Blocks until {@code dueAt}. The record's delay counts from {@code eventTime}. */
  <K, V> void send(
      Producer<K, V> producer, ProducerRecord<K, V> record, long eventTime, long dueAt) {
    while (System.currentTimeMillis() < dueAt) {
      LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(1));
    }
    producer.send(
        record,
        (_, thrown) -> {
          failure.compareAndSet(null, thrown);
          longestMillis.accumulateAndGet(System.currentTimeMillis() - eventTime, Math::max);
        });
  }

  /** Call this after closing the producer. Fails if a record was not written. */
  Duration longestDelay() {
    if (failure.get() != null) {
      throw new IllegalStateException("cannot write the input", failure.get());
    }
    return Duration.ofMillis(longestMillis.get());
  }
}
