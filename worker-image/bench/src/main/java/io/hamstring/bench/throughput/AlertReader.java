package io.hamstring.bench.throughput;

import io.hamstring.bench.support.BenchBroker;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.kafka.clients.consumer.KafkaConsumer;

/** Reads a topic with read_committed and remembers when it saw each record. */
final class AlertReader implements AutoCloseable {

  private final KafkaConsumer<byte[], byte[]> consumer;
  private final Map<String, Long> seen = new ConcurrentHashMap<>();
  private final Thread thread = new Thread(this::read, "alerts");
  private volatile boolean stopped;

  private AlertReader(KafkaConsumer<byte[], byte[]> consumer) {
    this.consumer = consumer;
  }

  static AlertReader of(BenchBroker kafka, String topic) {
    var reader = new AlertReader(kafka.reader(topic, Duration.ofMillis(500)));
    reader.thread.setDaemon(true);
    reader.thread.start();
    return reader;
  }

  /** The time in milliseconds at which each record was seen, by record id. */
  Map<String, Long> seen() {
    return Map.copyOf(seen);
  }

  @Override
  public void close() {
    stopped = true;
    try {
      thread.join();
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
    }
  }

  private void read() {
    try (consumer) {
      while (!stopped) {
        consumer
            .poll(Duration.ofMillis(100))
            .forEach(record -> seen.put(RecordLineage.id(record), System.currentTimeMillis()));
      }
    }
  }
}
