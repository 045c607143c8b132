package io.hamstring.bench.measure;

import io.hamstring.bench.candidate.Candidate;
import io.hamstring.bench.support.BenchBroker;
import io.hamstring.bench.workload.Input;
import io.hamstring.bench.workload.Input.Position;
import io.hamstring.bench.workload.TransformCheck;
import io.hamstring.bench.workload.Work;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.ToLongFunction;
import java.util.stream.DoubleStream;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;

/**
 * Measures the end-to-end latency of the transform at a constant input rate. The latency runs from
 * a record's scheduled send time until a {@code read_committed} consumer receives its output, so
 * any delay of the producer counts too.
 *
 * @param warmUp the time from the first record of a run until the measurement starts
 * @param window the duration of the measurement
 */
public record LatencyMeasurement(
    BenchBroker broker, Path folder, Input input, Duration warmUp, Duration window) {

  /** Records per second. */
  public static final int RATE = 2_000;

  private static final long NANOS_PER_RECORD = TimeUnit.SECONDS.toNanos(1) / RATE;
  private static final Duration TIMEOUT = Duration.ofMinutes(1);

  /**
   * Runs a candidate once.
   *
   * @throws IllegalStateException if the candidate failed or its output is wrong
   */
  public Latency measure(Candidate candidate) throws IOException {
    var topic = broker.newTopic("input", Input.PARTITIONS);
    var run = CandidateRun.prepare(broker, candidate, topic, folder);
    Latency result;
    try (var running = run.start();
        var writer = broker.producer(1);
        var reader = broker.reader(run.task().outputTopic(), Duration.ofMillis(100))) {
      CandidateRun.awaitThat("all its threads have partitions", running::isBalanced);
      for (int number = 0; number < Input.PARTITIONS; number++) {
        writer.send(input.record(topic, number));
      }
      CandidateRun.awaitThat("it commits", () -> run.committedRecords() == Input.PARTITIONS);
      result = measure(run, writer, reader);
    }
    run.finish(new TransformCheck(input));
    broker.deleteTopics(List.of(topic));
    return result;
  }

  private Latency measure(
      CandidateRun run,
      KafkaProducer<byte[], byte[]> writer,
      KafkaConsumer<byte[], byte[]> reader) {
    long began = System.nanoTime();
    var writing = CompletableFuture.runAsync(() -> write(writer, run, began), this::inNewThread);
    var transactions =
        CompletableFuture.supplyAsync(() -> transactionRate(run, began), this::inNewThread);
    ToLongFunction<byte[]> dueOf =
        value -> Position.in(Work.transform(value)).number() * NANOS_PER_RECORD;
    var millis = read(reader, records(), began, warmUp, window, dueOf);
    writing.join();
    return new Latency(
        run.candidate().name(),
        RATE,
        millis[millis.length / 2],
        millis[(int) (millis.length * 0.99)],
        transactions.join());
  }

  private void inNewThread(Runnable task) {
    new Thread(task, "latency").start();
  }

  private int records() {
    return (int) (warmUp.plus(window).toNanos() / NANOS_PER_RECORD);
  }

  private void write(KafkaProducer<byte[], byte[]> writer, CandidateRun run, long began) {
    for (int number = Input.PARTITIONS; number < records(); number++) {
      CandidateRun.parkUntil(began + number * NANOS_PER_RECORD);
      writer.send(input.record(run.task().inputTopic(), number));
    }
  }

  private double transactionRate(CandidateRun run, long began) {
    CandidateRun.parkUntil(began + warmUp.toNanos());
    long before = broker.transactions(run.task().outputTopic());
    CandidateRun.parkUntil(began + warmUp.plus(window).toNanos());
    return (broker.transactions(run.task().outputTopic()) - before) * 1e3 / window.toMillis();
  }

  /**
   * Waits for all outputs, and returns the latencies after the warm-up in ascending order.
   *
   * @param dueOf the nanoseconds from {@code began} until an output's input record was due
   */
  static double[] read(
      KafkaConsumer<byte[], byte[]> reader,
      int records,
      long began,
      Duration warmUp,
      Duration window,
      ToLongFunction<byte[]> dueOf) {
    var millis = DoubleStream.builder();
    int missing = records;
    while (missing > 0) {
      var polled = reader.poll(Duration.ofMillis(100));
      long elapsed = System.nanoTime() - began;
      if (elapsed > warmUp.plus(window).plus(TIMEOUT).toNanos()) {
        throw new IllegalStateException(missing + " outputs are missing");
      }
      missing -= polled.count();
      for (var record : polled) {
        long due = dueOf.applyAsLong(record.value());
        if (due >= warmUp.toNanos()) {
          millis.add((elapsed - due) / 1e6);
        }
      }
    }
    return millis.build().sorted().toArray();
  }
}
