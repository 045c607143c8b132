package io.hamstring.bench;

import io.hamstring.contract.report.WorkerReport;
import io.hamstring.kafka.ExactlyOnceProcessor;
import io.hamstring.stage.Batch;
import io.hamstring.stage.Result;
import io.hamstring.stage.StageProcessor;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.apache.kafka.clients.CommonClientConfigs;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.streams.KafkaStreams;
import org.apache.kafka.streams.StreamsBuilder;
import org.apache.kafka.streams.StreamsConfig;

/** An implementation that is measured. */
interface Candidate {

  String name();

  RunningTask start(CopyTask task);

  /**
   * The work of a candidate: read all records of a topic, transform their values and write them to
   * another topic.
   *
   * @param group a new consumer group
   * @param folder an empty folder for the candidate
   */
  record CopyTask(
      String bootstrapServers, String inputTopic, String outputTopic, String group, Path folder) {}

  /** A task that runs until it is closed. */
  interface RunningTask extends AutoCloseable {

    /** Stops the task. Open transactions are committed or aborted first. */
    @Override
    void close();
  }

  /**
   * The transformation that every candidate applies to each value: XOR with a constant. Applying it
   * twice gives the original value.
   */
  static byte[] transform(byte[] value) {
    var result = new byte[value.length];
    for (int i = 0; i < result.length; i++) {
      result[i] = (byte) (value[i] ^ 0x5A);
    }
    return result;
  }

  /** The recovery core with the default settings of a pipeline. */
  record RecoveryCore(String name) implements Candidate {

    @Override
    public RunningTask start(CopyTask task) {
      try {
        var core =
            ExactlyOnceProcessor.builder(task.bootstrapServers, task.group)
                .from(task.inputTopic)
                .to(task.outputTopic)
                .consumerProtocol()
                .stateFolder(task.folder)
                .startBatches(new TransformProcessor(task.outputTopic));
        return () -> {
          core.close();
          if (core.report().state() != WorkerReport.WorkerState.STOPPED) {
            throw new IllegalStateException(name + " failed or does not stop");
          }
        };
      } catch (IOException e) {
        throw new UncheckedIOException("cannot write to " + task.folder, e);
      }
    }
  }

  /** Applies {@link #transform} in a stage. */
  record TransformProcessor(String topic) implements StageProcessor<Void> {

    @Override
    public boolean isNonBlocking() {
      return true;
    }

    @Override
    public Result<Void> process(Batch batch, Void state) {
      var result = new Result.Builder();
      for (var record : batch.records()) {
        result.output(topic, record.key(), transform(record.value()), record.headers(), record);
      }
      return result.build();
    }
  }

  /** Kafka Streams with {@code exactly_once_v2} and its default commit interval of 100 ms. */
  record Streams(String name, int threads) implements Candidate {

    @Override
    public RunningTask start(CopyTask task) {
      var properties = new Properties();
      properties.put(StreamsConfig.BOOTSTRAP_SERVERS_CONFIG, task.bootstrapServers);
      properties.put(StreamsConfig.APPLICATION_ID_CONFIG, task.group);
      properties.put(StreamsConfig.PROCESSING_GUARANTEE_CONFIG, StreamsConfig.EXACTLY_ONCE_V2);
      properties.put(StreamsConfig.COMMIT_INTERVAL_MS_CONFIG, 100);
      properties.put(StreamsConfig.NUM_STREAM_THREADS_CONFIG, threads);
      properties.put(StreamsConfig.STATE_DIR_CONFIG, task.folder.toString());
      properties.put(StreamsConfig.REPLICATION_FACTOR_CONFIG, 1);
      properties.put(
          StreamsConfig.DEFAULT_KEY_SERDE_CLASS_CONFIG, Serdes.ByteArraySerde.class.getName());
      properties.put(
          StreamsConfig.DEFAULT_VALUE_SERDE_CLASS_CONFIG, Serdes.ByteArraySerde.class.getName());
      properties.put(CommonClientConfigs.ENABLE_METRICS_PUSH_CONFIG, false);
      var builder = new StreamsBuilder();
      builder.<byte[], byte[]>stream(task.inputTopic)
          .mapValues(Candidate::transform)
          .to(task.outputTopic);
      var streams = new KafkaStreams(builder.build(), properties);
      streams.start();
      return () -> streams.close(Duration.ofSeconds(30));
    }
  }

  /**
   * The simplest consume-transform-produce loop: poll, send and commit on one thread. Its clients
   * have the same settings as those of the recovery core, so that only the loops differ.
   *
   * @param transactional whether it commits transactions; otherwise a crash duplicates records
   * @param maxPollRecords maximum number of records per poll
   * @param commitInterval time between commits; zero commits after each poll
   * @param retryBackoffMillis delay before a retry while the previous transaction is completing
   */
  record PlainLoop(
      String name,
      boolean transactional,
      int maxPollRecords,
      Duration commitInterval,
      int retryBackoffMillis)
      implements Candidate {

    @Override
    public RunningTask start(CopyTask task) {
      var stopped = new AtomicBoolean();
      var loop = CompletableFuture.runAsync(() -> run(task, stopped));
      return () -> {
        stopped.set(true);
        try {
          loop.orTimeout(1, TimeUnit.MINUTES).join();
        } catch (CompletionException failed) {
          throw new IllegalStateException(name + " failed or does not stop", failed.getCause());
        }
      };
    }

    private void run(CopyTask task, AtomicBoolean stopped) {
      try (var consumer = consumer(task);
          var producer = producer(task)) {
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
                    task.outputTopic,
                    null,
                    record.key(),
                    transform(record.value()),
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
      var properties = new HashMap<String, Object>();
      properties.put("bootstrap.servers", task.bootstrapServers);
      properties.put("group.id", task.group);
      properties.put("group.protocol", "consumer");
      properties.put("enable.auto.commit", false);
      properties.put("isolation.level", "read_committed");
      properties.put("auto.offset.reset", "earliest");
      properties.put("max.poll.records", maxPollRecords);
      properties.put("fetch.max.wait.ms", 50);
      var consumer =
          new KafkaConsumer<>(properties, new ByteArrayDeserializer(), new ByteArrayDeserializer());
      consumer.subscribe(List.of(task.inputTopic));
      return consumer;
    }

    private KafkaProducer<byte[], byte[]> producer(CopyTask task) {
      var properties = new HashMap<String, Object>();
      properties.put("bootstrap.servers", task.bootstrapServers);
      properties.put("linger.ms", 5);
      properties.put("batch.size", 64 * 1024);
      properties.put("retry.backoff.ms", retryBackoffMillis);
      if (transactional) {
        properties.put("transactional.id", task.group);
      }
      return new KafkaProducer<>(properties, new ByteArraySerializer(), new ByteArraySerializer());
    }
  }
}
