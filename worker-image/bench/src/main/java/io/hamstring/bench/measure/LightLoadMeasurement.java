package io.hamstring.bench.measure;

import io.hamstring.bench.candidate.Candidate;
import io.hamstring.bench.support.BenchBroker;
import io.hamstring.bench.workload.Input;
import io.hamstring.bench.workload.Orders;
import io.hamstring.bench.workload.OutputCheck;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import org.apache.kafka.clients.producer.KafkaProducer;

/**
 * Measures the latency and CPU use of a candidate that receives {@value #RATE} orders per second.
 * At this rate, the benchmark's own clients use about as much CPU as the candidate, so only the
 * threads that the candidate starts are counted.
 */
public record LightLoadMeasurement(BenchBroker broker, Path folder, Input input, Duration warmUp) {

  /** Records per second. */
  public static final int RATE = 200;

  private static final long NANOS_PER_RECORD = TimeUnit.SECONDS.toNanos(1) / RATE;

  /**
   * The result of one run.
   *
   * @param medianMillis from when an order is due until a {@code read_committed} consumer has its
   *     output
   * @param cores the CPU time of the candidate's threads per second; NaN in another process
   */
  public record LightLoad(String candidate, double medianMillis, double cores) {}

  /** Runs a candidate once, and checks its output. */
  public LightLoad measure(Candidate candidate, OutputCheck check, Duration window)
      throws IOException {
    var topic = broker.newTopic("input", Input.PARTITIONS);
    var run = CandidateRun.prepare(broker, candidate, topic, folder);
    int records = (int) (warmUp.plus(window).toNanos() / NANOS_PER_RECORD);
    LightLoad result;
    try (var writer = broker.producer(1);
        var reader = broker.reader(run.task().outputTopic(), Duration.ofMillis(100))) {
      var ownThreads = threadIds().boxed().collect(Collectors.toSet());
      var running = run.start();
      try (running) {
        writer.send(input.record(topic, 0));
        CandidateRun.awaitThat("it commits", () -> run.committedRecords() == 1);
        long began = System.nanoTime();
        var cores =
            CompletableFuture.supplyAsync(
                () -> write(writer, topic, records, began, ownThreads),
                task -> new Thread(task, "light-load").start());
        ToLongFunction<byte[]> dueOf = value -> Orders.idOf(value) * NANOS_PER_RECORD;
        var sorted = LatencyMeasurement.read(reader, records, began, warmUp, window, dueOf);
        double millis = sorted[sorted.length / 2];
        double used = cores.join();
        result =
            new LightLoad(candidate.name(), millis, candidate.runsInThisJvm() ? used : Double.NaN);
      }
    }
    run.finish(check);
    broker.deleteTopics(List.of(topic));
    return result;
  }

  /**
   * Writes the orders at a constant rate, starting with the second, because the caller has sent the
   * first. Returns the number of cores that the candidate used after the warm-up.
   */
  private double write(
      KafkaProducer<byte[], byte[]> writer,
      String topic,
      int records,
      long began,
      Set<Long> ownThreads) {
    int firstMeasured = (int) (warmUp.toNanos() / NANOS_PER_RECORD);
    long cpuBefore = 0;
    for (int number = 1; number < records; number++) {
      CandidateRun.parkUntil(began + number * NANOS_PER_RECORD);
      writer.send(input.record(topic, number));
      if (number == firstMeasured) {
        cpuBefore = cpuOfOthers(ownThreads);
      }
    }
    return (double) (cpuOfOthers(ownThreads) - cpuBefore)
        / ((records - 1 - firstMeasured) * NANOS_PER_RECORD);
  }

  private static long cpuOfOthers(Set<Long> ownThreads) {
    long current = Thread.currentThread().threadId();
    return threadIds()
        .filter(id -> id != current && !ownThreads.contains(id))
        .map(ManagementFactory.getThreadMXBean()::getThreadCpuTime)
        .filter(nanos -> nanos > 0)
        .sum();
  }

  private static LongStream threadIds() {
    return LongStream.of(ManagementFactory.getThreadMXBean().getAllThreadIds());
  }
}
