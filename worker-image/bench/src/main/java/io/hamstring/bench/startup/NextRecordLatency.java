package io.hamstring.bench.startup;

import io.hamstring.bench.support.BenchBroker;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.ThreadLocalRandom;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;

/** Measures how soon an idle worker writes and commits the output of the next record. */
final class NextRecordLatency implements AutoCloseable {

  private static final int RECORDS = 40;

  /** So many records are committed without delay. */
  private static final int WARM_UP_BATCH = 25;

  private static final Duration TIMEOUT = Duration.ofSeconds(30);

  private final String input;
  private final KafkaProducer<byte[], byte[]> producer;
  private final KafkaConsumer<byte[], byte[]> consumer;

  /**
   * @param output an empty topic whose records get their timestamp from the broker
   */
  NextRecordLatency(BenchBroker kafka, String input, String output) {
    this.input = input;
    producer = kafka.producer(0);
    consumer = kafka.reader(output, Duration.ofMillis(500));
  }

  /** Keeps the worker and the broker busy, so that their JVMs compile the code of a transaction. */
  void warmUp(Duration duration) {
    long began = System.nanoTime();
    while (System.nanoTime() - began < duration.toNanos()) {
      sendAndAwaitOutputs(WARM_UP_BATCH);
    }
  }

  /** Sends single records with pauses that are longer than a fetch, and describes the result. */
  String measure() {
    var written = new ArrayList<Long>();
    var committed = new ArrayList<Long>();
    for (int record = 0; record < RECORDS; record++) {
      consumer.poll(Duration.ofMillis(ThreadLocalRandom.current().nextInt(300, 800)));
      // The broker's timestamps use the wall clock.
      long sentAt = System.currentTimeMillis();
      written.add(sendAndAwaitOutputs(1) - sentAt);
      committed.add(System.currentTimeMillis() - sentAt);
    }
    return "written after " + percentiles(written) + "; committed after " + percentiles(committed);
  }

  /** Returns when the broker stored the last output. */
  private long sendAndAwaitOutputs(int records) {
    for (int record = 0; record < records; record++) {
      producer.send(new ProducerRecord<>(input, "a line".getBytes(StandardCharsets.UTF_8)));
    }
    long began = System.nanoTime();
    long storedAt = 0;
    int missing = records;
    while (missing > 0) {
      if (System.nanoTime() - began > TIMEOUT.toNanos()) {
        throw new IllegalStateException("the worker wrote no output within " + TIMEOUT);
      }
      for (var output : consumer.poll(TIMEOUT)) {
        storedAt = output.timestamp();
        missing--;
      }
    }
    return storedAt;
  }

  private static String percentiles(List<Long> millis) {
    millis.sort(null);
    return String.format(
        Locale.ROOT,
        "%d ms (p50), %d ms (p90)",
        millis.get(millis.size() / 2),
        millis.get(millis.size() * 9 / 10));
  }

  @Override
  public void close() {
    producer.close();
    consumer.close();
  }
}
