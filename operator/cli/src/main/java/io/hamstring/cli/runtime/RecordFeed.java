package io.hamstring.cli.runtime;

import io.hamstring.cli.traffic.LogFile;
import io.hamstring.cli.watch.KafkaConnection;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.serialization.ByteArraySerializer;

/**
 * Sends records on its own thread with an idempotent producer. Any thread may read the counters.
 */
public final class RecordFeed implements AutoCloseable {

  private static final long RATE_CHECK_MILLIS = 5;
  private static final Duration CLOSE_TIMEOUT = Duration.ofSeconds(30);

  /** One batch holds as much as the five that a default producer has in flight. */
  private static final int BATCH_BYTES = 5 * 16_384;

  private final Stream<ProducerRecord<byte[], byte[]>> records;
  private final FeedRate feedRate;
  private final List<String> firstTopics;
  private final KafkaProducer<byte[], byte[]> producer;
  private final Thread thread = new Thread(this::run, "feed");
  private final AtomicLong sent = new AtomicLong();
  private final AtomicLong acknowledged = new AtomicLong();
  private final AtomicReference<Exception> failure = new AtomicReference<>();
  private volatile long startNanos = System.nanoTime();
  private volatile boolean stopped;
  private volatile boolean allSent;

  /** Limits how fast records are sent. */
  @FunctionalInterface
  public interface FeedRate {

    /** No limit but the broker's speed. */
    FeedRate UNBOUNDED = elapsed -> Long.MAX_VALUE;

    /** Returns how many records may have been sent after this time. */
    long allowedRecords(Duration elapsed);

    static FeedRate steady(double perSecond) {
      return elapsed -> (long) (elapsed.toMillis() / 1_000.0 * perSecond);
    }
  }

  /** Starts a feed whose producer has this {@code compression.type}. */
  public RecordFeed(
      String bootstrapServers,
      Stream<ProducerRecord<byte[], byte[]>> records,
      FeedRate feedRate,
      String compressionType) {
    this(
        KafkaConnection.plaintext(bootstrapServers), records, feedRate, compressionType, List.of());
  }

  /**
   * @param firstTopics topics whose records are acknowledged before those of another topic are sent
   */
  RecordFeed(
      KafkaConnection kafka,
      Stream<ProducerRecord<byte[], byte[]>> records,
      FeedRate feedRate,
      String compressionType,
      List<String> firstTopics) {
    this.firstTopics = firstTopics;
    this.records = records;
    this.feedRate = feedRate;
    producer =
        new KafkaProducer<>(
            kafka.clientSettings(
                Map.of(
                    "acks",
                    "all",
                    "enable.idempotence",
                    "true",
                    // A new partition may refuse the first batch. If the second overtakes it,
                    // Kafka refuses the first until it expires (KAFKA-15591).
                    "max.in.flight.requests.per.connection",
                    "1",
                    "batch.size",
                    Integer.toString(BATCH_BYTES),
                    "linger.ms",
                    "5",
                    // The files were checked against the pipeline's own limit.
                    "max.request.size",
                    Integer.toString(LogFile.MAX_JSON_LINE_BYTES),
                    "compression.type",
                    compressionType,
                    "client.id",
                    "hamstring-feed")),
            new ByteArraySerializer(),
            new ByteArraySerializer());
    thread.setDaemon(true);
    thread.start();
  }

  public long acknowledged() {
    return acknowledged.get();
  }

  /** Lets {@link #elapsed} count from now, for records that were written ahead of the workers. */
  void restartClock() {
    startNanos = System.nanoTime();
  }

  /** Time since the start of the feed. */
  public Duration elapsed() {
    return Duration.ofNanos(System.nanoTime() - startNanos);
  }

  /** Whether all records have been sent and each was acknowledged. */
  public boolean isDone() {
    return allSent && acknowledged.get() == sent.get();
  }

  /** The error that stopped the feed, if any. */
  public Optional<Exception> failure() {
    return Optional.ofNullable(failure.get());
  }

  /** Waits until all records are acknowledged, or one has failed. */
  void awaitEnd() throws InterruptedException {
    while (thread.isAlive() && failure.get() == null) {
      thread.join(RATE_CHECK_MILLIS);
    }
  }

  /** Stops sending, and waits until the records that were sent are acknowledged. */
  public void stop() throws InterruptedException {
    stopped = true;
    thread.join(CLOSE_TIMEOUT.toMillis());
  }

  @Override
  public void close() {
    try {
      stop();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    producer.close(Duration.ZERO);
  }

  private void run() {
    try (records) {
      var iterator = records.iterator();
      var previousTopic = "";
      while (!stopped && iterator.hasNext()) {
        if (feedRate.allowedRecords(elapsed()) > sent.get()) {
          var record = iterator.next();
          flushAfter(previousTopic, record.topic());
          previousTopic = record.topic();
          send(record);
        } else {
          Thread.sleep(RATE_CHECK_MILLIS);
        }
      }
      producer.flush();
      allSent = true;
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } catch (UncheckedIOException | KafkaException e) {
      failure.compareAndSet(null, e);
    }
  }

  private void flushAfter(String previousTopic, String nextTopic) {
    if (!previousTopic.equals(nextTopic) && firstTopics.contains(previousTopic)) {
      producer.flush();
    }
  }

  private void send(ProducerRecord<byte[], byte[]> record) {
    sent.incrementAndGet();
    producer.send(
        record,
        (metadata, exception) -> {
          if (exception == null) {
            acknowledged.incrementAndGet();
          } else {
            failure.compareAndSet(null, exception);
          }
        });
  }
}
