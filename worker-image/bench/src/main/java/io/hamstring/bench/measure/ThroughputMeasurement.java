package io.hamstring.bench.measure;

import io.hamstring.bench.candidate.Candidate;
import io.hamstring.bench.support.BenchBroker;
import io.hamstring.bench.workload.Input;
import io.hamstring.bench.workload.OutputCheck;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.function.LongSupplier;

/** Writes a backlog once, and measures how fast each candidate processes it. */
public final class ThroughputMeasurement implements AutoCloseable {

  /**
   * Extra time for which the backlog must last, to cover the records processed before the first
   * commit is seen.
   */
  private static final Duration START = Duration.ofMillis(400);

  /**
   * The highest rate, in records per second, at which progress is measured by reading the output
   * topic. At higher rates, the reader would take CPU time from the candidate.
   */
  private static final double MAX_READ_RATE = 20_000;

  /** The minimum number of samples: the offset at the start, and two commits. */
  private static final int MIN_SAMPLES = 3;

  private static final Duration MAX_EXTENSION = Duration.ofSeconds(30);

  private final BenchBroker broker;
  private final Path folder;
  private final Duration warmUp;
  private final boolean countsOutputs;
  private final int records;
  private final String topic;

  /**
   * Writes the backlog.
   *
   * @param maxRate a rate in records per second that no candidate reaches
   * @param warmUp the time from a run's first commit until the measurement starts
   */
  public ThroughputMeasurement(
      BenchBroker broker,
      Path folder,
      Input input,
      double maxRate,
      Duration warmUp,
      Duration longestWindow) {
    this.broker = broker;
    this.folder = folder;
    this.warmUp = warmUp;
    countsOutputs = maxRate <= MAX_READ_RATE;
    records = (int) (maxRate * START.plus(warmUp).plus(longestWindow).toMillis() / 1e3);
    topic = broker.newTopic("input", Input.PARTITIONS);
    broker.write(records, number -> input.record(topic, number));
  }

  /**
   * Runs a candidate once.
   *
   * @throws IllegalStateException if the candidate failed or its output is wrong
   */
  public Throughput measure(Candidate candidate, OutputCheck check, Duration window)
      throws IOException {
    var run = CandidateRun.prepare(broker, candidate, topic, folder);
    Throughput result;
    long startedAt = System.nanoTime();
    try (var running = run.start()) {
      CandidateRun.awaitThat("it commits", () -> run.committedRecords() > 0);
      double startSeconds = (System.nanoTime() - startedAt) / 1e9;
      CandidateRun.awaitThat("all its threads have partitions", running::isBalanced);
      while (run.committedRecords() < candidate.warmUpRecords()) {
        long before = run.committedRecords();
        CandidateRun.awaitThat("it commits again", () -> run.committedRecords() > before);
      }
      result =
          countsOutputs
              ? measureOutputs(run, startSeconds, window)
              : measureProgress(run, startSeconds, window, run::committedRecords);
    }
    run.finish(check);
    return result;
  }

  /**
   * Measures the throughput by counting output records. Unlike the committed offsets, this count
   * includes the records that a candidate committed out of order.
   */
  private Throughput measureOutputs(CandidateRun run, double startSeconds, Duration window) {
    var outputs = new AtomicLong();
    try (var reader = broker.reader(run.task().outputTopic(), Duration.ofMillis(100))) {
      return measureProgress(
          run,
          startSeconds,
          window,
          () -> outputs.addAndGet(reader.poll(CandidateRun.POLL_INTERVAL).count()));
    }
  }

  private Throughput measureProgress(
      CandidateRun run, double startSeconds, Duration window, LongSupplier progress) {
    var candidate = run.candidate();
    watch(progress, candidate.warmUp(warmUp), 0);
    long transactionsBefore = broker.transactions(run.task().outputTopic());
    var before = ResourceUsage.now(broker.pid());
    long began = System.nanoTime();
    double rate = rate(watch(progress, window, MIN_SAMPLES));
    double seconds = (System.nanoTime() - began) / 1e9;
    double processed = rate * seconds;
    var used = ResourceUsage.now(broker.pid()).since(before);
    return new Throughput(
        candidate.name(),
        rate,
        startSeconds,
        candidate.runsInThisJvm() ? used.allocatedBytes() / processed : Double.NaN,
        used.cpuNanos() / 1e3 / processed,
        candidate.runsInThisJvm() ? used.collectorMillis() * 1e3 / processed : Double.NaN,
        used.brokerCpuNanos() / 1e3 / processed,
        (broker.transactions(run.task().outputTopic()) - transactionsBefore) / seconds);
  }

  /** A number of committed records that was seen at a monotonic time. */
  record Sample(long nanos, long records) {}

  /**
   * Polls {@code progress}, and records a sample whenever its value changes. Stops after {@code
   * time}, or when the whole input is committed. While there are fewer than {@code minSamples}
   * samples, polling continues for up to {@link #MAX_EXTENSION} longer.
   */
  private List<Sample> watch(LongSupplier progress, Duration time, int minSamples) {
    var samples = new ArrayList<Sample>();
    long startedAt = System.nanoTime();
    long last = -1;
    while (last < records) {
      var limit = samples.size() < minSamples ? time.plus(MAX_EXTENSION) : time;
      if (System.nanoTime() - startedAt >= limit.toNanos()) {
        break;
      }
      long now = progress.getAsLong();
      if (now != last) {
        samples.add(new Sample(System.nanoTime(), now));
        last = now;
      }
      if (!countsOutputs) {
        LockSupport.parkNanos(CandidateRun.POLL_INTERVAL.toNanos());
      }
    }
    return samples;
  }

  /**
   * The records per second between the first and the last observed commit. The result therefore
   * does not depend on where the measurement starts or ends between two commits.
   *
   * @param samples the first sample is ignored, because it shows the progress at the start rather
   *     than a new commit
   */
  static double rate(List<Sample> samples) {
    if (samples.size() < MIN_SAMPLES) {
      throw new IllegalStateException("there were too few commits; use more --seconds");
    }
    var first = samples.get(1);
    var last = samples.getLast();
    return (last.records - first.records) * 1e9 / (last.nanos - first.nanos);
  }

  @Override
  public void close() {
    broker.deleteTopics(List.of(topic));
  }
}
