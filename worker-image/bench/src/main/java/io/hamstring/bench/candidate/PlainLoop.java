package io.hamstring.bench.candidate;

import io.hamstring.bench.workload.Work;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.common.serialization.ByteArraySerializer;

/**
 * The simplest consume-transform-produce loop: poll, send and commit on one thread, without
 * recovery.
 *
 * @param transactional whether it commits transactions; otherwise a crash duplicates records
 * @param commitInterval time between commits; zero commits after each poll
 * @param consumerOverrides settings that differ from {@code clients}
 */
public record PlainLoop(
    String name,
    boolean transactional,
    Duration commitInterval,
    Map<String, String> consumerOverrides,
    ClientSettings clients)
    implements Candidate {

  public static final String SERIAL_100 = "serial100";

  private static final Duration COMMIT_INTERVAL = Duration.ofMillis(100);

  /** Commits a transaction every 100 ms. */
  public static Candidate serial100(ClientSettings clients) {
    return new PlainLoop(SERIAL_100, true, COMMIT_INTERVAL, Map.of(), clients);
  }

  /** Commits a transaction after each poll of 50 records. */
  public static Candidate serial50(ClientSettings clients) {
    return new PlainLoop(
        "serial50", true, Duration.ZERO, Map.of("max.poll.records", "50"), clients);
  }

  /** Commits its offsets every 100 ms, without transactions. */
  public static Candidate atLeastOnce(ClientSettings clients) {
    return new PlainLoop("atLeastOnce", false, COMMIT_INTERVAL, Map.of(), clients);
  }

  @Override
  public RunningTask start(CopyTask task) {
    var stopped = new AtomicBoolean();
    var loop = CompletableFuture.runAsync(() -> run(task, stopped));
    return () -> {
      stopped.set(true);
      try {
        loop.orTimeout(1, TimeUnit.MINUTES).join();
      } catch (CompletionException failed) {
        throw new IllegalStateException("it failed or does not stop", failed.getCause());
      }
    };
  }

  private void run(CopyTask task, AtomicBoolean stopped) {
    try (var consumer = consumer(task);
        var producer =
            new KafkaProducer<>(
                clients.producerOf(task, transactional),
                new ByteArraySerializer(),
                new ByteArraySerializer())) {
      if (transactional) {
        producer.initTransactions();
      }
      var offsets = new HashMap<TopicPartition, OffsetAndMetadata>();
      long began = 0;
      while (!stopped.get() || !offsets.isEmpty()) {
        var polled = consumer.poll(Duration.ofMillis(50));
        if (offsets.isEmpty() && !polled.isEmpty()) {
          began = System.nanoTime();
          if (transactional) {
            producer.beginTransaction();
          }
        }
        for (var record : polled) {
          producer.send(
              new ProducerRecord<>(
                  task.outputTopic(),
                  null,
                  record.key(),
                  Work.transform(record.value()),
                  record.headers()));
        }
        offsets.putAll(polled.nextOffsets());
        boolean due = System.nanoTime() - began >= commitInterval.toNanos();
        if (!offsets.isEmpty() && (due || stopped.get())) {
          commit(consumer, producer, offsets);
          offsets.clear();
        }
      }
    }
  }

  private void commit(
      KafkaConsumer<byte[], byte[]> consumer,
      KafkaProducer<byte[], byte[]> producer,
      Map<TopicPartition, OffsetAndMetadata> offsets) {
    if (transactional) {
      producer.sendOffsetsToTransaction(offsets, consumer.groupMetadata());
      producer.commitTransaction();
    } else {
      producer.flush();
      consumer.commitSync(offsets);
    }
  }

  private KafkaConsumer<byte[], byte[]> consumer(CopyTask task) {
    var properties = clients.consumerOf(task);
    properties.putAll(consumerOverrides);
    var consumer =
        new KafkaConsumer<>(properties, new ByteArrayDeserializer(), new ByteArrayDeserializer());
    consumer.subscribe(List.of(task.inputTopic()));
    return consumer;
  }
}
