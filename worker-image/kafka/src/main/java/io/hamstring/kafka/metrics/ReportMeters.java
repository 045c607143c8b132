package io.hamstring.kafka.metrics;

import io.hamstring.contract.BuildInfo;
import io.hamstring.contract.FailureKind;
import io.hamstring.contract.report.StateReport;
import io.hamstring.contract.report.TimeReport.PartitionTime;
import io.hamstring.contract.report.WorkerReport;
import io.hamstring.contract.report.WorkerReport.PartitionReport;
import io.hamstring.contract.report.WorkerReport.WorkerState;
import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.MultiGauge;
import io.micrometer.core.instrument.Tags;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.function.Function;
import java.util.function.ToDoubleFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Publishes the report of a worker or of the library as meters. Durations are in seconds, times in
 * seconds since 1970.
 */
public final class ReportMeters {

  private static final String PREFIX = "hamstring.worker.";

  private final MeterRegistry registry;
  private final Tags tags;
  private final Map<MultiGauge, ToDoubleFunction<PartitionReport>> partitionGauges =
      new HashMap<>();
  private final Map<MultiGauge, ToDoubleFunction<PartitionTime>> timeGauges = new HashMap<>();
  private volatile WorkerReport report;
  private volatile Map<Tags, PartitionReport> partitions = Map.of();
  private volatile Map<Tags, PartitionTime> times = Map.of();

  /** Registers the meters. They replace those of an earlier processor with the same tags. */
  public ReportMeters(MeterRegistry registry, WorkerReport first) {
    this.registry = registry;
    this.report = first;
    this.tags = LoopMeters.tagsOf(first);
    registerCounters();
    registerGauges();
    registerPartitionGauges();
    registerStateMetrics();
    registerTimeMetrics();
  }

  /** Updates the meters from this report. */
  public void update(WorkerReport latest) {
    report = latest;
    partitions =
        latest.partitions().stream()
            .collect(
                Collectors.toMap(each -> tagsOf(each.topic(), each.partition()), each -> each));
    times =
        Stream.ofNullable(latest.extensions().time())
            .flatMap(time -> time.partitions().stream())
            .collect(
                Collectors.toMap(each -> tagsOf(each.topic(), each.partition()), each -> each));
    updateRows(partitionGauges, self -> self.partitions);
    updateRows(timeGauges, self -> self.times);
  }

  private <T> void updateRows(
      Map<MultiGauge, ToDoubleFunction<T>> gauges, Function<ReportMeters, Map<Tags, T>> source) {
    var labels = source.apply(this).keySet();
    gauges.forEach(
        (gauge, value) ->
            gauge.register(labels.stream().map(each -> row(each, source, value)).toList()));
  }

  private void registerCounters() {
    counter("records.in", "Input records processed and committed", r -> r.counters().recordsIn());
    counter("records.out", "Output records committed", r -> r.counters().recordsOut());
    counter("batches", "Batches committed", r -> r.counters().batches());
    counter("commits", "Transactions committed", r -> r.counters().commits());
    counter("aborts", "Transactions aborted", r -> r.counters().aborts());
    counter(
        "stale.batches",
        "Batches dropped because their partition was reassigned",
        r -> r.counters().staleBatches());
    counter(
        "commits.rejected",
        "Commits rejected by the group coordinator",
        r -> r.counters().commitsRefused());
    counter("filtered", "Records dropped by a filter rule", r -> r.counters().filtered());
    counter("invalid", "Records rejected by a validation rule", r -> r.counters().invalid());
    counter(
        "dead.lettered", "Records sent to the dead-letter topic", r -> r.counters().deadLettered());
    counter("skipped", "Poison records skipped", r -> r.counters().skipped());
    counter("rebalances", "Rebalances that changed the assignment", r -> r.rebalances().count());
    counter(
        "rebalances.lost", "Rebalances in which partitions were lost", r -> r.rebalances().lost());
    for (var kind : FailureKind.values()) {
      counter(
          "recoveries",
          "Recoveries by cause",
          r -> r.counters().recoveries().getOrDefault(kind, 0L),
          "cause",
          kind.name());
    }
  }

  private void registerGauges() {
    gauge(
        "build.info",
        "Always 1, with the Hamstring version and commit as labels",
        _ -> 1,
        "version",
        BuildInfo.CURRENT.version(),
        "commit",
        BuildInfo.CURRENT.commit());
    gauge("restart.number", "Restart number of the worker", WorkerReport::restart);
    gauge("live", "1 while the processing loop is running", r -> r.live() ? 1 : 0);
    gauge("ready", "1 while the worker is ready", r -> r.ready() ? 1 : 0);
    gauge(
        "assignment.epoch",
        "Number of partition assignment changes since the worker started",
        WorkerReport::assignmentEpoch);
    gauge("generation", "The group's generation or member epoch", WorkerReport::generation);
    gauge(
        "recovery.attempt",
        "Number of attempts in the current recovery, or 0 if the worker is not recovering",
        r -> r.recovery() == null ? 0 : r.recovery().attempt());
    gauge(
        "memory.used.bytes",
        "Bytes held by uncommitted input records and their results",
        r -> r.memory().used());
    gauge(
        "memory.limit.bytes",
        "Limit for hamstring_worker_memory_used_bytes, at which fetching is paused",
        r -> r.memory().limit());
    gauge(
        "last.commit.time.seconds",
        "Time of the last committed transaction",
        r -> epochSeconds(r.lastCommitAt()));
    gauge(
        "start.time.seconds",
        "Start time of the worker's current run, in seconds since the Unix epoch",
        r -> epochSeconds(r.startedAt()));
    durationGauge("poll.interval.max.seconds", r -> r.latencies().pollIntervalMax());
    durationGauge("commit.p50.seconds", r -> r.latencies().commitP50());
    durationGauge("commit.p99.seconds", r -> r.latencies().commitP99());
    durationGauge("batch.p50.seconds", r -> r.latencies().batchP50());
    durationGauge("batch.p99.seconds", r -> r.latencies().batchP99());
    durationGauge("batch.max.seconds", r -> r.latencies().batchMax());
    for (var state : WorkerState.values()) {
      gauge(
          "state",
          "1 for the current state of the worker",
          r -> r.state() == state ? 1 : 0,
          "state",
          state.name().toLowerCase(Locale.ROOT));
    }
  }

  private void registerStateMetrics() {
    gauge(
        "state.bytes",
        "Bytes used by all of the worker's state stores",
        ofState(StateReport::bytes));
    gauge(
        "state.limit.bytes",
        "Memory limit for all of the worker's state stores",
        ofState(StateReport::limit));
    gauge("state.entries", "Keys in the state stores", ofState(StateReport::entries));
    gauge(
        "state.restore.seconds",
        "Time taken to restore state for the most recent partition assignment",
        ofState(state -> state.restoreTime().toNanos() / 1e9));
    counter(
        "state.evictions",
        "Keys evicted because a state store reached its size limit",
        ofState(StateReport::evictions));
    counter(
        "state.late.events",
        "Events that arrived later than the stage allows",
        ofState(StateReport::lateEvents));
    counter(
        "state.losses", "State stores that could not be restored", ofState(StateReport::losses));
  }

  private static ToDoubleFunction<WorkerReport> ofState(ToDoubleFunction<StateReport> value) {
    return r -> r.diagnostics().state() == null ? 0 : value.applyAsDouble(r.diagnostics().state());
  }

  private void registerPartitionGauges() {
    partitionGauge("position", "Next offset to fetch, -1 if unknown", PartitionReport::position);
    partitionGauge("committed", "Committed offset, -1 if unknown", PartitionReport::committed);
    partitionGauge("queued", "Records fetched and not yet in a batch", PartitionReport::queued);
    partitionGauge("paused", "1 while fetching is paused", each -> each.paused() ? 1 : 0);
    partitionGauge(
        "waiting",
        "1 while the partition is blocked; see the worker report for the reason",
        each -> each.waiting() == null ? 0 : 1);
    partitionGauge(
        "record.age.seconds",
        "Age of the oldest record not yet committed",
        each -> ageSeconds(each.oldestRecordAt()));
  }

  /** Only the partitions of a stage in a sorted chain have the gauges. */
  private void registerTimeMetrics() {
    counter(
        "late.records",
        "Late records that a sort stage has rejected or forwarded",
        r -> r.extensions().time() == null ? 0 : r.extensions().time().lateRecords());
    timeGauge(
        "event.time.delay.seconds",
        "How far the committed event time is behind the wall clock, NaN if unknown",
        each -> each.time() == null ? Double.NaN : ageSeconds(each.time()));
    timeGauge(
        "paced",
        "1 while the partition is paused because it is ahead of the stage's other partitions",
        each -> each.paced() ? 1 : 0);
    timeGauge(
        "buffered.records", "Records that a sort stage holds", PartitionTime::bufferedRecords);
    timeGauge(
        "pending.timers",
        "Timers that have not fired",
        each -> each.timers() == null ? 0 : each.timers().pending());
    timeGauge(
        "overdue.timers",
        "Pending timers that are due, counted up to 100,000",
        each -> each.timers() == null ? 0 : each.timers().overdue());
  }

  private double ageSeconds(Instant oldest) {
    // Another machine set the timestamp, and its clock may be ahead.
    return oldest == null
        ? 0
        : Math.max(0, Duration.between(oldest, report.at()).toMillis()) / 1000.0;
  }

  private static double epochSeconds(Instant at) {
    return at == null ? 0 : at.toEpochMilli() / 1000.0;
  }

  private static Tags tagsOf(String topic, int partition) {
    return Tags.of("topic", topic, "partition", String.valueOf(partition));
  }

  /**
   * Creates a partition's gauge, which reads the latest report. The gauge therefore stays
   * registered between updates, and a concurrent scrape does not miss it.
   */
  private <T> MultiGauge.Row<?> row(
      Tags partition, Function<ReportMeters, Map<Tags, T>> source, ToDoubleFunction<T> value) {
    return MultiGauge.Row.of(
        partition,
        this,
        self -> {
          var latest = source.apply(self).get(partition);
          return latest == null ? Double.NaN : value.applyAsDouble(latest);
        });
  }

  /**
   * Removes an earlier processor's meter, because a registry keeps the first meter with a given
   * name and tags.
   */
  private void removeEarlier(String name, String... more) {
    registry.find(PREFIX + name).tags(tags.and(more)).meters().forEach(registry::remove);
  }

  private void partitionGauge(
      String name, String description, ToDoubleFunction<PartitionReport> value) {
    partitionGauges.put(perPartition(name, description), value);
  }

  private void timeGauge(String name, String description, ToDoubleFunction<PartitionTime> value) {
    timeGauges.put(perPartition(name, description), value);
  }

  private MultiGauge perPartition(String name, String description) {
    removeEarlier("partition." + name);
    return MultiGauge.builder(PREFIX + "partition." + name)
        .description(description)
        .tags(tags)
        .register(registry);
  }

  private void counter(
      String name, String description, ToDoubleFunction<WorkerReport> value, String... more) {
    removeEarlier(name, more);
    FunctionCounter.builder(PREFIX + name, this, self -> value.applyAsDouble(self.report))
        .description(description)
        .tags(tags.and(more))
        .register(registry);
  }

  private void durationGauge(String name, Function<WorkerReport, Duration> value) {
    gauge(
        name,
        "Computed from recent samples: up to the last 512 for commits and batches, and the"
            + " last minute for the poll interval",
        r -> value.apply(r).toNanos() / 1e9);
  }

  private void gauge(
      String name, String description, ToDoubleFunction<WorkerReport> value, String... more) {
    removeEarlier(name, more);
    Gauge.builder(PREFIX + name, this, self -> value.applyAsDouble(self.report))
        .strongReference(true)
        .description(description)
        .tags(tags.and(more))
        .register(registry);
  }
}
