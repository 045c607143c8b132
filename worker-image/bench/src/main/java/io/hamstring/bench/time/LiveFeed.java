package io.hamstring.bench.time;

import io.hamstring.bench.support.BenchBroker;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;

/** Sends each event when it is due, on a thread of its own. */
final class LiveFeed implements AutoCloseable {

  private static final int LINGER_MILLIS = 5;

  private final TimedSender sender = new TimedSender();
  private final Duration lateness;
  private final CompletableFuture<Void> sending;
  private volatile boolean isClosed;

  LiveFeed(BenchBroker kafka, String topic, Events events, Duration lateness) {
    this.lateness = lateness;
    sending =
        CompletableFuture.runAsync(
            () -> send(kafka, topic, events), Thread.ofPlatform().name("live-feed")::start);
  }

  private void send(BenchBroker kafka, String topic, Events events) {
    try (var producer = kafka.producer(LINGER_MILLIS)) {
      for (int number = 0; number < events.count() && !isClosed; number++) {
        long time = events.get(number).time();
        sender.send(producer, events.record(topic, number), time, events.sentAt(number));
      }
    }
  }

  /** Stops sending, and fails unless each event has reached the topic within the lateness. */
  @Override
  public void close() {
    isClosed = true;
    sending.join();
    long longestMillis = sender.longestDelay().toMillis();
    if (longestMillis > lateness.toMillis()) {
      throw new IllegalStateException(
          "an event took %d ms to reach the source topic, which exceeds the lateness of %d ms; use an idle machine"
              .formatted(longestMillis, lateness.toMillis()));
    }
  }
}
