package io.hamstring.bench.throughput;

import com.google.common.io.MoreFiles;
import com.google.common.math.Quantiles;
import io.hamstring.bench.support.BenchBroker;
import io.hamstring.bench.support.WorkerJvm;
import io.hamstring.bench.throughput.ChainSettings.Tuning;
import io.hamstring.broker.BrokerOptions;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.stream.IntStream;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Measures the throughput and latency of the stages with real workers and a real broker. */
@Command(
    name = "throughput.sh",
    description =
        "Measures how many log lines each stage, and the chain of all six, works off in a second,"
            + " with one real worker each, exactly once; and how long a line takes to its alert.",
    mixinStandardHelpOptions = true)
public final class ThroughputMain implements Callable<Integer> {

  private static final String SHORT = "200ms";
  private static final String BASELINE = "baseline: ";

  /** The last batches are not measured, because they wait for lines that do not come any more. */
  private static final Duration LAST_BATCHES = Duration.ofSeconds(2);

  /** The broker gets more memory than in tests and compiles normally. */
  private static final List<String> BROKER_JVM =
      List.of("-Xms512m", "-Xmx512m", "-XX:+UseSerialGC", "-XX:-UsePerfData");

  enum Part {
    STAGES,
    CHAIN,
    LATENCY
  }

  @Option(names = "--only", split = ",", description = "What to measure: ${COMPLETION-CANDIDATES}.")
  private List<Part> parts = List.of(Part.values());

  @Option(names = "--lines", description = "Log lines per run (chain: 300,000; stages: 100,000).")
  private Optional<Integer> linesOption = Optional.empty();

  @Option(names = "--warm-up", description = "Warm-up lines (chain: 1,000,000; stages: 30,000).")
  private Optional<Integer> warmUpOption = Optional.empty();

  @Option(
      names = "--settings",
      split = ",",
      description = "The settings to compare: ${COMPLETION-CANDIDATES} (no look-back, and LZ4).")
  private List<Tuning> tunings = List.of(Tuning.DEFAULT);

  @Option(names = "--runs", description = "Runs (${DEFAULT-VALUE}).")
  private int runs = 3;

  @Option(names = "--rate", description = "Lines per second for the latency (${DEFAULT-VALUE}).")
  private int rate = 500;

  @Option(names = "--seconds", description = "Duration of the latency test (${DEFAULT-VALUE}).")
  private int seconds = 120;

  @Option(names = "--batch-timeout", description = "The collector's batchTimeout.")
  private String batchTimeout = "1s";

  @Option(names = "--logs", description = "Folder for broker and workers (${DEFAULT-VALUE}).")
  private Path logs = Path.of("target", "throughput");

  @Option(
      names = "--baseline",
      paramLabel = "CLASS_PATH",
      description =
          "Also measures the worker on this class path; --released uses the last release.")
  private String baseline;

  private final Map<String, List<Double>> figures = new TreeMap<>();

  public static void main(String[] arguments) {
    System.exit(
        new CommandLine(new ThroughputMain())
            .setCaseInsensitiveEnumValuesAllowed(true)
            .execute(arguments));
  }

  @Override
  public Integer call() throws Exception {
    var candidates = new ArrayList<ChainSettings>();
    for (var tuning : tunings) {
      var label = tuning.name().toLowerCase(Locale.ROOT) + ": ";
      var jvm = WorkerJvm.DEFAULT_POD;
      candidates.add(new ChainSettings(label, jvm, tuning, SHORT));
      if (baseline != null) {
        candidates.add(
            new ChainSettings(BASELINE + label, jvm.withClassPath(baseline), tuning, SHORT));
      }
    }
    if (parts.contains(Part.CHAIN)) {
      wholeChains(candidates);
    }
    if (parts.contains(Part.STAGES) || parts.contains(Part.LATENCY)) {
      for (int run = 0; run < runs; run++) {
        for (var build : candidates) {
          measure(build, run);
        }
        Collections.reverse(candidates);
      }
    }
    System.out.println("medians of " + runs + " runs:");
    figures.forEach(
        (what, values) -> System.out.printf(Locale.ROOT, "%-72s %,10.0f%n", what, median(values)));
    printRatios();
    return 0;
  }

  /** Each build gets a new broker, so that none finds a broker that has compiled its code. */
  private void measure(ChainSettings build, int run) throws Exception {
    var folder = logs.resolve(String.valueOf(System.currentTimeMillis()));
    try (var kafka = broker(folder);
        var feed = new LogLineProducer(kafka)) {
      var testBench = new TestBench(kafka, feed, new GroupProgress(kafka), folder, build);
      if (parts.contains(Part.STAGES)) {
        eachStageAlone(testBench, run);
      }
      if (parts.contains(Part.LATENCY)) {
        latency(testBench, run);
      }
    }
  }

  private void printRatios() {
    figures.forEach(
        (what, values) -> {
          var others = figures.get(BASELINE + what);
          if (others != null) {
            var ratios =
                IntStream.range(0, runs)
                    .mapToObj(run -> values.get(run) / others.get(run))
                    .toList();
            System.out.printf(
                Locale.ROOT, "%-72s %10.2f times the baseline%n", what, median(ratios));
          }
        });
  }

  private record TestBench(
      BenchBroker kafka,
      LogLineProducer feed,
      GroupProgress groupProgress,
      Path folder,
      ChainSettings build) {}

  private void eachStageAlone(TestBench testBench, int run) throws Exception {
    List<ConsumerRecord<byte[], byte[]>> before = null;
    for (var chainStage : ChainStage.values()) {
      try (var alone =
          StageChain.start(
              testBench.kafka, testBench.build, testBench.folder, List.of(chainStage))) {
        if (before == null) {
          write(testBench, alone, run);
        } else {
          copy(testBench, alone, before);
        }
        alone.awaitDone(testBench.groupProgress);
        rate(
            testBench.build.label() + (chainStage.ordinal() + 1) + " " + chainStage.id() + " alone",
            alone);
        before = testBench.groupProgress.records(alone.lastTopic());
      }
    }
  }

  private void wholeChains(List<ChainSettings> candidates) throws IOException {
    var folder = logs.resolve(String.valueOf(System.currentTimeMillis()));
    try (var kafka = broker(folder);
        var feed = new LogLineProducer(kafka)) {
      new WarmChains(kafka, feed, new GroupProgress(kafka), this::note)
          .measure(
              candidates,
              folder,
              warmUpOption.orElse(1_000_000),
              linesOption.orElse(300_000),
              runs);
    }
    // The topics hold several gigabytes.
    MoreFiles.deleteRecursively(folder.resolve("broker"));
  }

  private static BenchBroker broker(Path folder) {
    return BenchBroker.start(
        BrokerOptions.forTests(folder.resolve("broker")).withJvmOptions(BROKER_JVM));
  }

  /** A single stage gets fewer lines, because its output is kept in memory for the next one. */
  private int stageLines() {
    return linesOption.orElse(100_000);
  }

  private int stageWarmUp() {
    return warmUpOption.orElse(30_000);
  }

  private void write(TestBench testBench, StageChain stageChain, int run) {
    var generated = LogLineProducer.generate(stageWarmUp() + stageLines(), run);
    testBench.feed.write(
        stageChain.firstTopic(), StageChain.PARTITIONS, generated.subList(0, stageWarmUp()));
    stageChain.awaitDone(testBench.groupProgress);
    stageChain.startMeasuring();
    testBench.feed.write(
        stageChain.firstTopic(),
        StageChain.PARTITIONS,
        generated.subList(stageWarmUp(), generated.size()));
  }

  /** Copies records that contain the lines in equal shares. */
  private void copy(
      TestBench testBench, StageChain alone, List<ConsumerRecord<byte[], byte[]>> records) {
    int first = (int) ((long) records.size() * stageWarmUp() / (stageWarmUp() + stageLines()));
    testBench.feed.copy(records.subList(0, first), alone.firstTopic());
    alone.awaitDone(testBench.groupProgress);
    alone.startMeasuring();
    testBench.feed.copy(records.subList(first, records.size()), alone.firstTopic());
  }

  /** The first half of the lines only warms up the workers: their JVMs compile for a minute. */
  private void latency(TestBench testBench, int run) throws Exception {
    var generated = LogLineProducer.generate(rate * seconds, run);
    try (var stageChain = chain(testBench, batchTimeout);
        var alerts = AlertReader.of(testBench.kafka, stageChain.lastTopic())) {
      long measured = System.currentTimeMillis() + seconds * 500L;
      testBench.feed.write(stageChain.firstTopic(), StageChain.PARTITIONS, generated, rate);
      long ended = System.currentTimeMillis() - LAST_BATCHES.toMillis();
      stageChain.awaitDone(testBench.groupProgress);
      var recordLineage = new RecordLineage(testBench.groupProgress, stageChain.topics());
      audited(recordLineage, generated.size());
      var sinceNewest = new ArrayList<Long>();
      var sinceOldest = new ArrayList<Long>();
      alerts
          .seen()
          .forEach(
              (alert, seen) -> {
                var written = recordLineage.written(alert);
                if (written.getMin() >= measured && written.getMax() < ended) {
                  sinceNewest.add(seen - written.getMax());
                  sinceOldest.add(seen - written.getMin());
                }
              });
      System.out.printf("at %d lines/s, batch timeout %s:%n", rate, batchTimeout);
      memory(testBench.build.label() + "at a steady rate", stageChain);
      percentiles(
          testBench.build.label() + "ms from a batch's newest line to its alert", sinceNewest);
      percentiles(
          testBench.build.label() + "ms from a batch's oldest line to its alert", sinceOldest);
    }
  }

  private static StageChain chain(TestBench testBench, String batchTimeout) throws Exception {
    return StageChain.start(
        testBench.kafka,
        testBench.build.withBatchTimeout(batchTimeout),
        testBench.folder,
        Arrays.asList(ChainStage.values()));
  }

  private static void audited(RecordLineage recordLineage, int lines) {
    long once = recordLineage.linesCollectedOnce();
    System.out.printf(
        "  %d lines written, %d collected exactly once; %d batches, %d alerts%n",
        lines, once, recordLineage.count(2), recordLineage.count(ChainStage.values().length));
    if (once != lines) {
      throw new IllegalStateException(lines - once + " lines were lost");
    }
  }

  /** Calculates the rate by elapsed time and by CPU time of workers and broker. */
  private void rate(String what, StageChain stageChain) {
    double took = stageChain.elapsedSeconds();
    double used = stageChain.cpuTimes().stream().mapToLong(Duration::toNanos).sum() / 1e9;
    System.out.println("  CPU time of the workers and the broker: " + stageChain.cpuTimes());
    note(what + ": lines per second", stageLines() / took);
    note(what + ": lines per second of CPU time", stageLines() / used);
  }

  private void memory(String what, StageChain stageChain) throws IOException {
    var peaks = stageChain.peakMemory();
    note(what + ": MiB of the smallest worker", peaks.getMin());
    note(what + ": MiB of the largest worker", peaks.getMax());
  }

  private void percentiles(String what, List<Long> values) {
    Collections.sort(values);
    if (values.isEmpty()) {
      throw new IllegalStateException("there was no alert in time");
    }
    note(what + ", p50", values.get(values.size() / 2));
    note(what + ", p99", values.get(values.size() * 99 / 100));
  }

  private void note(String what, double value) {
    System.out.printf(Locale.ROOT, "%-72s %,10.0f%n", what, value);
    figures.computeIfAbsent(what, w -> new ArrayList<>()).add(value);
  }

  private static double median(List<Double> values) {
    return Quantiles.median().compute(values);
  }
}
