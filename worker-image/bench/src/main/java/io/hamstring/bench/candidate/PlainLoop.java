package io.hamstring.bench.candidate;

import io.hamstring.bench.workload.Input;
import io.hamstring.bench.workload.Work;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.IntStream;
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
 * @param threads each runs such a loop, with its own clients and its share of the partitions
 * @param transactional whether it commits transactions; otherwise a crash duplicates records
 * @param commitInterval time between commits; zero commits after each poll
 * @param consumerOverrides settings that differ from {@code clients}
 */
public record PlainLoop(
    String name,
    int threads,
    boolean transactional,
    Duration commitInterval,
    Map<String, String> consumerOverrides,
    ClientSettings clients)
    implements Candidate {

  /** The name prefix of the fastest transactional loops. */
  public static final String SERIAL_100 = "serial100";

  private static final Duration COMMIT_INTERVAL = Duration.ofMillis(100);

  /** Commits a transaction every 100 ms in each thread. */
  public static Candidate serial100(int threads, ClientSettings clients) {
    var name = threads == 1 ? SERIAL_100 : SERIAL_100 + "x" + threads;
    return new PlainLoop(name, threads, true, COMMIT_INTERVAL, Map.of(), clients);
  }

  /** Commits a transaction after each poll of 50 records. */
  public static Candidate serial50(ClientSettings clients) {
    return new PlainLoop(
        "serial50", 1, true, Duration.ZERO, Map.of("max.poll.records", "50"), clients);
  }

  /** Commits its offsets every 100 ms, without transactions. */
  public static Candidate atLeastOnce(ClientSettings clients) {
    return new PlainLoop("atLeastOnce", 1, false, COMMIT_INTERVAL, Map.of(), clients);
  }

  @Override
  public RunningTask start(CopyTask task) {
    var stopped = new AtomicBoolean();
    var loops =
        IntStream.range(0, threads)
            .mapToObj(
                thread ->
                    CompletableFuture.runAsync(
                        () -> run(task, thread, stopped), work -> new Thread(work, name).start()))
            .toArray(CompletableFuture<?>[]::new);
    return () -> {
      stopped.set(true);
      try {
        CompletableFuture.allOf(loops).orTimeout(1, TimeUnit.MINUTES).join();
      } catch (CompletionException failed) {
        throw new IllegalStateException("it failed or does not stop", failed.getCause());
      }
    };
  }

  private void run(CopyTask task, int thread, AtomicBoolean stopped) {
    try (var consumer = consumer(task, thread);
        var producer =
            new KafkaProducer<>(
                producerProperties(task, thread),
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

  private Map<String, Object> producerProperties(CopyTask task, int thread) {
    var properties = clients.producerOf(task, transactional);
    properties.computeIfPresent("transactional.id", (_, id) -> id + "-" + thread);
    return properties;
  }

  private KafkaConsumer<byte[], byte[]> consumer(CopyTask task, int thread) {
    var properties = clients.consumerOf(task);
    properties.putAll(consumerOverrides);
    var consumer =
        new KafkaConsumer<>(properties, new ByteArrayDeserializer(), new ByteArrayDeserializer());
    consumer.assign(
        IntStream.range(0, Input.PARTITIONS)
            .filter(partition -> partition % threads == thread)
            .mapToObj(partition -> new TopicPartition(task.inputTopic(), partition))
            .toList());
    return consumer;
  }
}
