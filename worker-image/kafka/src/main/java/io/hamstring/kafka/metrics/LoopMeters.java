package io.hamstring.kafka.metrics;

import io.hamstring.contract.report.WorkerReport;
import io.hamstring.recovery.context.LoopObserver;
import io.hamstring.stage.Partition;
import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tags;
import io.micrometer.core.instrument.Timer;
import java.time.Duration;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.LongStream;

/** Publishes the measurements of the processing loop as histograms and counters. */
public final class LoopMeters implements LoopObserver {

  private static final String PREFIX = "hamstring.worker.";

  private static final long[] BUCKET_MILLIS = {
    1, 5, 10, 25, 50, 100, 250, 500, 1_000, 2_500, 10_000, 30_000, 120_000, 600_000
  };

  private final MeterRegistry registry;
  private final Tags tags;
  private final Map<Latency, Timer> timers = new EnumMap<>(Latency.class);
  private final Map<RebalanceReason, Counter> rebalances = new EnumMap<>(RebalanceReason.class);
  private final Map<Pause, Counter> pauses = new HashMap<>();

  private record Pause(Partition partition, PauseReason reason) {}

  /** Registers the meters, tagged with the identity of the worker that {@code report} describes. */
  public LoopMeters(MeterRegistry registry, WorkerReport report) {
    this.registry = registry;
    this.tags = tagsOf(report);
    timer(Latency.BATCH, "batch.duration", "Time per invocation of the stage code");
    timer(Latency.COMMIT, "commit.duration", "Duration of committed transactions");
    timer(Latency.POLL_INTERVAL, "poll.gap", "Time between two polls");
    timer(
        Latency.RECORD_AGE,
        "record.age",
        "Time from the timestamp of a batch's first record to the commit of the batch");
    for (var reason : RebalanceReason.values()) {
      rebalances.put(
          reason,
          Counter.builder(PREFIX + "rebalance.reasons")
              .description("Completed rebalances by reason")
              .tags(tags.and("reason", label(reason)))
              .register(registry));
    }
  }

  /** The tags that all metrics of a worker have. */
  public static Tags tagsOf(WorkerReport report) {
    return Tags.of(
        "namespace", report.namespace(),
        "pipeline", report.pipeline(),
        "stage", report.stage(),
        "pod", report.pod());
  }

  private void timer(Latency latency, String name, String description) {
    timers.put(
        latency,
        Timer.builder(PREFIX + name)
            .description(description)
            .tags(tags)
            .serviceLevelObjectives(
                LongStream.of(BUCKET_MILLIS).mapToObj(Duration::ofMillis).toArray(Duration[]::new))
            .register(registry));
  }

  @Override
  public void took(Latency latency, long nanos) {
    timers.get(latency).record(nanos, TimeUnit.NANOSECONDS);
  }

  @Override
  public void paused(Partition partition, PauseReason reason, long nanos) {
    pauses.computeIfAbsent(new Pause(partition, reason), this::counter).increment(nanos / 1e9);
  }

  private Counter counter(Pause pause) {
    return Counter.builder(PREFIX + "partition.paused.seconds")
        .description("Total time for which fetching from the partition was paused")
        .tags(tags)
        .tag("topic", pause.partition().topic())
        .tag("partition", String.valueOf(pause.partition().number()))
        .tag("reason", label(pause.reason()))
        .register(registry);
  }

  @Override
  public void rebalanced(RebalanceReason reason) {
    rebalances.get(reason).increment();
  }

  private static String label(Enum<?> constant) {
    return constant.name().toLowerCase(Locale.ROOT);
  }
}
