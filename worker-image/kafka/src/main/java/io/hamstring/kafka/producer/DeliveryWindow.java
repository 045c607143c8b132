package io.hamstring.kafka.producer;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * Limits the number of unacknowledged records by blocking the sender. The producer's buffer limits
 * only the bytes of records, but the producer also keeps several objects per record until it is
 * acknowledged. With small records, these objects would fill the heap. Used by one thread at a
 * time.
 */
final class DeliveryWindow {

  /**
   * The approximate size of the client's objects per record, including the input record that they
   * reference.
   */
  private static final int OVERHEAD = 400;

  private static final int BYTES_PER_MARK = 512 << 10;
  private static final int MAX_MARKS = 4;

  private final ArrayDeque<Future<?>> marks = new ArrayDeque<>();
  private final Duration limit;
  private long bytes;

  DeliveryWindow(Duration limit) {
    this.limit = limit;
  }

  /**
   * Tracks a sent record, and may wait for the delivery of a much earlier one.
   *
   * @throws TimeoutException if the earlier record is neither acknowledged nor failed within the
   *     limit
   */
  void sent(int size, Future<?> delivery) throws TimeoutException {
    bytes += size + OVERHEAD;
    if (bytes < BYTES_PER_MARK) {
      return;
    }
    bytes = 0;
    marks.addLast(delivery);
    if (marks.size() > MAX_MARKS) {
      await(marks.removeFirst());
    }
  }

  private void await(Future<?> delivery) throws TimeoutException {
    try {
      delivery.get(limit.toMillis(), TimeUnit.MILLISECONDS);
    } catch (ExecutionException failed) {
      // The record's send callback reports the failure.
    } catch (InterruptedException closing) {
      Thread.currentThread().interrupt();
    }
  }

  void clear() {
    marks.clear();
    bytes = 0;
  }
}
