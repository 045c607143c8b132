package io.hamstring.bench;

import com.sun.management.ThreadMXBean;
import io.hamstring.bench.Candidate.CopyTask;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.management.ManagementFactory;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.common.serialization.ByteArraySerializer;

/** Runs one candidate after another on the same broker, and measures them. */
final class Benchmark implements AutoCloseable {

  private static final int PARTITIONS = 6;
  private static final String INPUT = "input";
  private static final Duration POLL_INTERVAL = Duration.ofMillis(10);
  private static final Duration START_TIMEOUT = Duration.ofMinutes(1);
  private static final Duration THROUGHPUT_WARM_UP = Duration.ofMillis(300);
  private static final Duration LATENCY_WARM_UP = Duration.ofSeconds(2);
  private static final Duration READ_TIMEOUT = Duration.ofSeconds(60);

  /** A record contains its partition and sequence number. */
  private static final int MIN_RECORD_SIZE = Integer.BYTES + Long.BYTES;

  private final String bootstrapServers;
  private final Path folder;
  private final int size;
  private final Admin admin;
  private int runs;
  private long inputRecords;

  /**
   * The throughput of one run.
   *
   * @param recordsPerSecond committed records per second
   * @param startSeconds time from the start to the first commit
   * @param bytesPerRecord bytes that this JVM allocated per record, including the measurement
   */
  record Throughput(
      String candidate, double recordsPerSecond, double startSeconds, double bytesPerRecord) {}

  /** Latency percentiles in milliseconds. */
  record Latency(String candidate, double recordsPerSecond, double p50, double p99) {}

  /**
   * @param folder for files of the candidates
   * @param size of a record's value in bytes
   */
  Benchmark(String bootstrapServers, Path folder, int size) {
    if (size < MIN_RECORD_SIZE) {
      throw new IllegalStateException("--size must be at least " + MIN_RECORD_SIZE);
    }
    this.bootstrapServers = bootstrapServers;
    this.folder = folder;
    this.size = size;
    admin = Admin.create(Map.of("bootstrap.servers", bootstrapServers));
  }

  /** Writes the input for {@link #throughput}, distributed evenly to all partitions. */
  void writeInput(long records) {
    inputRecords = records;
    createTopic(INPUT);
    try (var producer = producer(20)) {
      for (long i = 0; i < records; i++) {
        int partition = (int) (i % PARTITIONS);
        var value = ByteBuffer.allocate(size).putInt(partition).putLong(i / PARTITIONS).array();
        producer.send(new ProducerRecord<>(INPUT, partition, null, Candidate.transform(value)));
      }
    }
  }

  /**
   * Measures how fast a candidate processes the input.
   *
   * @param check whether to check that the output contains each record exactly once
   * @throws IllegalStateException if the candidate failed or its output is wrong
   */
  Throughput throughput(Candidate candidate, Duration window, boolean check) {
    var task = newTask(candidate, INPUT);
    Throughput result;
    var running = candidate.start(task);
    try (running) {
      long startedAt = System.nanoTime();
      while (committed(task.group()) == 0) {
        if (System.nanoTime() - startedAt > START_TIMEOUT.toNanos()) {
          throw new IllegalStateException(task.group() + " committed nothing in " + START_TIMEOUT);
        }
        LockSupport.parkNanos(POLL_INTERVAL.toNanos());
      }
      double startSeconds = (System.nanoTime() - startedAt) / 1e9;
      LockSupport.parkNanos(THROUGHPUT_WARM_UP.toNanos());
      long bytes = allocatedBytes();
      long records = committed(task.group());
      double rate = rate(commits(task.group(), window));
      result =
          new Throughput(
              candidate.name(),
              rate,
              startSeconds,
              (double) (allocatedBytes() - bytes) / (committed(task.group()) - records));
    }
    if (check) {
      checkOutput(task.outputTopic(), committed(task.group()));
    }
    await(admin.deleteTopics(List.of(task.outputTopic())).all());
    return result;
  }

  /** A number of committed records that was seen at a monotonic time. */
  record Sample(long nanos, long records) {}

  /** Watches a group until {@code window} is over or the whole input is committed. */
  private List<Sample> commits(String group, Duration window) {
    var samples = new ArrayList<Sample>();
    long startedAt = System.nanoTime();
    long last = -1;
    while (System.nanoTime() - startedAt < window.toNanos() && last < inputRecords) {
      long now = committed(group);
      if (now != last) {
        samples.add(new Sample(System.nanoTime(), now));
        last = now;
      }
      LockSupport.parkNanos(POLL_INTERVAL.toNanos());
    }
    return samples;
  }

  /**
   * The records per second between the first and the last commit, so that neither the start nor the
   * end of the measurement matters.
   *
   * @param samples the first one shows the offset at the start, not a new commit
   */
  static double rate(List<Sample> samples) {
    if (samples.size() < 3) {
      throw new IllegalStateException("there were too few commits; use more --seconds");
    }
    var first = samples.get(1);
    var last = samples.get(samples.size() - 1);
    return (last.records - first.records) * 1e9 / (last.nanos - first.nanos);
  }

  private long committed(String group) {
    try {
      return admin
          .listConsumerGroupOffsets(group)
          .partitionsToOffsetAndMetadata()
          .get()
          .values()
          .stream()
          .filter(offset -> offset != null)
          .mapToLong(offset -> offset.offset())
          .sum();
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException("interrupted", interrupted);
    } catch (ExecutionException notYet) {
      return 0;
    }
  }

  /**
   * Measures the end-to-end latency at a constant rate: from the moment when a record should be
   * written until a {@code read_committed} consumer has its output. If the writer falls behind,
   * this counts as latency.
   */
  Latency latency(Candidate candidate, double rate, Duration window) {
    var input = "latency-input-" + runs;
    createTopic(input);
    var task = newTask(candidate, input);
    var stopped = new AtomicBoolean();
    double[] millis;
    var running = candidate.start(task);
    try (running;
        var reader = reader(task.outputTopic())) {
      var writer = CompletableFuture.runAsync(() -> write(input, rate, stopped));
      try {
        millis = latencies(reader, window);
      } finally {
        stopped.set(true);
      }
      try {
        writer.orTimeout(1, TimeUnit.MINUTES).join();
      } catch (CompletionException failed) {
        throw new IllegalStateException("the writer failed or does not stop", failed.getCause());
      }
    }
    await(admin.deleteTopics(List.of(input, task.outputTopic())).all());
    if (millis.length == 0) {
      throw new IllegalStateException(candidate.name() + " wrote no output at " + rate + "/s");
    }
    return new Latency(
        candidate.name(), rate, millis[millis.length / 2], millis[(int) (millis.length * 0.99)]);
  }

  /** Returns the latencies in ascending order. */
  private static double[] latencies(KafkaConsumer<byte[], byte[]> reader, Duration window) {
    var millis = DoubleStream.builder();
    long first = 0;
    long began = System.nanoTime();
    long now = began;
    while (first == 0 || now - first < LATENCY_WARM_UP.plus(window).toNanos()) {
      var polled = reader.poll(Duration.ofMillis(50));
      now = System.nanoTime();
      first = first == 0 && !polled.isEmpty() ? now : first;
      if (first == 0 && now - began > START_TIMEOUT.toNanos()) {
        throw new IllegalStateException("there is no output after " + START_TIMEOUT);
      }
      for (var record : polled) {
        long due = ByteBuffer.wrap(Candidate.transform(record.value())).getLong();
        if (due - first > LATENCY_WARM_UP.toNanos()) {
          millis.add((now - due) / 1e6);
        }
      }
    }
    return millis.build().sorted().toArray();
  }

  /** Writes records that contain the monotonic time at which they should be written. */
  private void write(String topic, double rate, AtomicBoolean stopped) {
    try (var producer = producer(1)) {
      long began = System.nanoTime();
      for (long written = 0; !stopped.get(); written++) {
        long due = began + (long) (written / rate * 1e9);
        while (System.nanoTime() < due) {
          LockSupport.parkNanos(due - System.nanoTime());
        }
        producer.send(new ProducerRecord<>(topic, ByteBuffer.allocate(size).putLong(due).array()));
      }
    }
  }

  /** Checks that a topic contains each committed input record exactly once. */
  private void checkOutput(String topic, long committed) {
    var seen = Stream.generate(BitSet::new).limit(PARTITIONS).toList();
    long read = 0;
    try (var reader = reader(topic)) {
      var ends = reader.endOffsets(reader.assignment());
      long deadline = System.nanoTime() + READ_TIMEOUT.toNanos();
      while (ends.entrySet().stream()
              .anyMatch(end -> reader.position(end.getKey()) < end.getValue())
          && System.nanoTime() < deadline) {
        for (var record : reader.poll(Duration.ofMillis(200))) {
          var value = ByteBuffer.wrap(record.value());
          seen.get(value.getInt()).set((int) value.getLong());
          read++;
        }
      }
    }
    long different = seen.stream().mapToLong(BitSet::cardinality).sum();
    long expected = seen.stream().mapToLong(BitSet::length).sum();
    if (different != expected || read != different || read != committed) {
      throw new IllegalStateException(
          "%s has %d records, %d of them different, for %d committed and %d expected ones"
              .formatted(topic, read, different, committed, expected));
    }
  }

  private CopyTask newTask(Candidate candidate, String input) {
    var name = candidate.name() + "-" + ++runs;
    createTopic(name);
    try {
      return new CopyTask(
          bootstrapServers,
          input,
          name,
          "group-" + name,
          Files.createDirectories(folder.resolve(name)));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /**
   * Also waits until the broker leads all partitions. If it rejects the first batch of a producer
   * but accepts the second, the producer repeats the first one until its delivery times out.
   */
  private void createTopic(String name) {
    await(admin.createTopics(List.of(new NewTopic(name, PARTITIONS, (short) 1))).all());
    try (var reader = reader(name)) {
      reader.endOffsets(reader.assignment());
    }
  }

  private static void await(KafkaFuture<Void> answer) {
    try {
      answer.get();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException("interrupted", e);
    } catch (ExecutionException e) {
      throw new IllegalStateException("cannot create or delete a topic", e.getCause());
    }
  }

  private KafkaProducer<byte[], byte[]> producer(int lingerMillis) {
    return new KafkaProducer<>(
        Map.of(
            "bootstrap.servers", bootstrapServers,
            "linger.ms", lingerMillis,
            "batch.size", 128 * 1024),
        new ByteArraySerializer(),
        new ByteArraySerializer());
  }

  private KafkaConsumer<byte[], byte[]> reader(String topic) {
    Map<String, Object> properties =
        Map.of(
            "bootstrap.servers", bootstrapServers,
            "isolation.level", "read_committed",
            "auto.offset.reset", "earliest",
            "enable.auto.commit", "false",
            "max.poll.records", "5000");
    var reader =
        new KafkaConsumer<>(properties, new ByteArrayDeserializer(), new ByteArrayDeserializer());
    reader.assign(
        IntStream.range(0, PARTITIONS).mapToObj(i -> new TopicPartition(topic, i)).toList());
    return reader;
  }

  /** Bytes that all running threads of this JVM have allocated. */
  private static long allocatedBytes() {
    var threads = ManagementFactory.getPlatformMXBean(ThreadMXBean.class);
    return LongStream.of(threads.getThreadAllocatedBytes(threads.getAllThreadIds()))
        .filter(bytes -> bytes > 0)
        .sum();
  }

  @Override
  public void close() {
    admin.close();
  }
}
