package io.hamstring.operator.status;

import io.hamstring.contract.BuildInfo;
import io.hamstring.operator.condition.PipelineConditions;
import io.hamstring.operator.fencing.AdminCallResult;
import io.hamstring.operator.fencing.FencingTask;
import io.hamstring.operator.runtime.ErrorBoundary;
import io.hamstring.operator.spec.Pipeline;
import io.hamstring.operator.symptom.ConditionStatus;
import io.hamstring.operator.symptom.SymptomType;
import io.hamstring.operator.telemetry.PipelineKey;
import io.hamstring.operator.telemetry.StageLookupTables;
import io.hamstring.operator.telemetry.StageObservation;
import io.hamstring.operator.telemetry.StageObservation.StageLag;
import io.hamstring.operator.telemetry.TelemetryStore;
import io.hamstring.operator.telemetry.WorkerStateMemory;
import io.micrometer.core.instrument.Meter;
import io.micrometer.core.instrument.Timer;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import io.prometheus.metrics.model.registry.MultiCollector;
import io.prometheus.metrics.model.snapshots.CounterSnapshot;
import io.prometheus.metrics.model.snapshots.CounterSnapshot.CounterDataPointSnapshot;
import io.prometheus.metrics.model.snapshots.GaugeSnapshot;
import io.prometheus.metrics.model.snapshots.GaugeSnapshot.GaugeDataPointSnapshot;
import io.prometheus.metrics.model.snapshots.InfoSnapshot;
import io.prometheus.metrics.model.snapshots.Labels;
import io.prometheus.metrics.model.snapshots.MetricSnapshots;
import java.time.Duration;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * Metrics of all pipelines. An unknown value has no series. The gauges are created for each
 * request, because permanent meters would need 10% of the operator's memory.
 */
public final class PipelineMetrics implements MultiCollector {

  private final PrometheusMeterRegistry registry;
  private final Supplier<Map<PipelineKey, PipelineState>> states;
  private final TelemetryStore telemetryStore;
  private final Supplier<Set<PipelineKey>> failingStatusWrites;
  private final Timer pollTimer;
  private final ConcurrentMap<PipelineKey, Set<Meter>> fencingTimers = new ConcurrentHashMap<>();

  private volatile Supplier<Optional<Coverage>> coverage = Optional::empty;

  /**
   * What a leader knows to exist. With it, alert rules tell a deleted pipeline from one that has no
   * metrics yet.
   *
   * @param unlistedNamespaces watched namespaces whose pipelines it could not list so far
   */
  public record Coverage(Set<String> unlistedNamespaces, Set<PipelineKey> pipelines) {
    static final Coverage NONE = new Coverage(Set.of(), Set.of());
  }

  public PipelineMetrics(
      PrometheusMeterRegistry registry,
      Supplier<Map<PipelineKey, PipelineState>> states,
      TelemetryStore telemetryStore,
      Supplier<Set<PipelineKey>> failingStatusWrites) {
    this.registry = registry;
    this.states = states;
    this.telemetryStore = telemetryStore;
    this.failingStatusWrites = failingStatusWrites;
    this.pollTimer =
        Timer.builder("hamstring_cluster_poll")
            .description("duration of one poll of a Kafka cluster, including its evaluation")
            .register(registry);
    registry.getPrometheusRegistry().register(this);
  }

  public void recordPollDuration(Duration time) {
    pollTimer.record(time);
  }

  public void recordFencing(FencingTask task) {
    var stage = task.deadWorker().stage();
    var timer =
        Timer.builder("hamstring_fencing")
            .description(
                "time from the detection of a dead worker until it is fenced and removed from its group")
            .tag("namespace", stage.pipeline().namespace())
            .tag("pipeline", stage.pipeline().name())
            .tag("stage", stage.stage())
            .tag("cause", task.deadWorker().cause().label())
            .tag("result", resultOf(task))
            .register(registry);
    fencingTimers
        .computeIfAbsent(stage.pipeline(), key -> ConcurrentHashMap.newKeySet())
        .add(timer);
    timer.record(task.took());
  }

  private static String resultOf(FencingTask task) {
    if (task.lastFailure().kind() == AdminCallResult.Kind.FORBIDDEN) {
      return "not_authorized";
    }
    if (task.lastFailure().kind() == AdminCallResult.Kind.FAILED) {
      return "failed";
    }
    return task.hasRemovedMember() ? "removed" : "nothing_left";
  }

  public void forget(PipelineKey pipeline) {
    var gone = fencingTimers.remove(pipeline);
    if (gone != null) {
      gone.forEach(registry::remove);
    }
  }

  /** Without this, the metrics are those of an operator that does not lead. */
  public void reportCoverage(Supplier<Optional<Coverage>> ofLeader) {
    coverage = ofLeader;
  }

  @Override
  public MetricSnapshots collect() {
    // Read before the states, so that a pipeline is never missing in both.
    var known = coverage.get();
    var all = states.get();
    var leading =
        gauge(
            "hamstring_operator_leading",
            "1 if this replica is the leader and has finished listing pipelines, otherwise 0");
    add(leading, Labels.EMPTY, known.isPresent() ? 1 : 0);
    var conditions =
        gauge("hamstring_pipeline_condition", "1 for the current status of a condition, else 0");
    var problems =
        gauge("hamstring_pipeline_problem", "1 for each active problem, with its stage and reason");
    var workers = gauge("hamstring_stage_workers", "number of desired and ready workers per stage");
    var lags =
        gauge(
            "hamstring_stage_lag",
            "consumer lag, as the number of unprocessed records up to the last stable offset");
    var blockedOffsets =
        gauge(
            "hamstring_stage_blocked_offsets",
            "offsets that consumers cannot read yet because of open transactions");
    var stateUsage =
        gauge(
            "hamstring_stage_state_usage_ratio",
            "unexpired state of the fullest worker, as a fraction of its state memory limit");
    var stateWarnings =
        gauge(
            "hamstring_stage_state_nearly_full",
            "1 while a worker's memory for state and lookup tables is nearly full, else 0");
    var statusWrites =
        gauge(
            "hamstring_pipeline_status_write_failing",
            "1 if the last write of the status failed, else 0");
    var timeDelays =
        gauge(
            "hamstring_stage_event_time_delay_seconds",
            "how far the event time of a stage in a sorted chain is behind the wall clock");
    var lateRecords =
        gauge(
            "hamstring_stage_late_records",
            "late records that a sort stage has rejected or forwarded in the last ten minutes");
    var pendingTimers =
        gauge("hamstring_stage_pending_timers", "timers that are set and have not fired");
    var overdueTimers =
        gauge("hamstring_stage_overdue_timers", "pending timers that are due in event time");
    var tables = new LookupTableMetrics();
    var failing = failingStatusWrites.get();
    for (var entry : all.entrySet()) {
      var key = entry.getKey();
      var pipeline = Labels.of("namespace", key.namespace(), "pipeline", key.name());
      add(statusWrites, pipeline, failing.contains(key) ? 1 : 0);
      addProblems(problems, pipeline, entry.getValue().conditions());
      tables.addFeeders(pipeline, entry.getValue());
      for (var condition : entry.getValue().conditions().conditions().entrySet()) {
        var labels = pipeline.add("condition", condition.getKey());
        var current = condition.getValue().observed().status();
        for (var status : ConditionStatus.values()) {
          var name = status.text().toLowerCase(Locale.ROOT);
          add(conditions, labels.add("status", name), current == status ? 1 : 0);
        }
      }
      for (var stage : entry.getValue().workers()) {
        var labels = pipeline.add("stage", stage.stage());
        add(workers, labels.add("state", "wanted"), stage.wanted());
        add(workers, labels.add("state", "ready"), stage.ready());
        entry
            .getValue()
            .chains()
            .memberOf(stage.stage())
            .ifPresent(
                member -> {
                  member.delay().ifPresent(time -> add(timeDelays, labels, time.toMillis() / 1e3));
                  member.lateRecords().ifPresent(late -> add(lateRecords, labels, late));
                  member
                      .timers()
                      .ifPresent(
                          timers -> {
                            add(pendingTimers, labels, timers.pending());
                            add(overdueTimers, labels, timers.overdue());
                          });
                });
        telemetryStore
            .of(key.stage(stage.stage()))
            .ifPresent(
                window -> {
                  addState(stateUsage, stateWarnings, labels, window.latest());
                  tables.addStage(labels, window.latest());
                });
        telemetryStore
            .of(key.stage(stage.stage()))
            .map(window -> window.latest().lag())
            .filter(StageLag::isComplete)
            .ifPresent(
                lag -> {
                  add(lags, labels, lag.total().value());
                  add(blockedOffsets, labels, lag.blockedByTransaction());
                });
      }
    }
    return MetricSnapshots.of(
        conditions.build(),
        problems.build(),
        workers.build(),
        lags.build(),
        blockedOffsets.build(),
        membershipLosses(all),
        stateUsage.build(),
        stateWarnings.build(),
        timeDelays.build(),
        lateRecords.build(),
        pendingTimers.build(),
        overdueTimers.build(),
        tables.rows.build(),
        tables.bytes.build(),
        tables.keylessRecords.build(),
        tables.feedersBehind.build(),
        statusWrites.build(),
        leading.build(),
        unjudged(known.orElse(Coverage.NONE), all),
        unexpectedErrors(),
        buildInfo());
  }

  private GaugeSnapshot membershipLosses(Map<PipelineKey, PipelineState> all) {
    var gauge =
        gauge(
            "hamstring_stage_membership_losses",
            "group memberships lost within spec.alerts.membershipLoss.window");
    all.forEach(
        (key, state) -> state.pipeline().ifPresent(pipeline -> addLosses(gauge, key, pipeline)));
    return gauge.build();
  }

  private void addLosses(GaugeSnapshot.Builder gauge, PipelineKey key, Pipeline pipeline) {
    var period = pipeline.alerts().membershipLossWindow();
    var labels = Labels.of("namespace", key.namespace(), "pipeline", key.name());
    for (var stage : pipeline.stages()) {
      telemetryStore
          .of(key.stage(stage.name()))
          .map(window -> window.lossesAfter(window.latest().at().minus(period)))
          .ifPresent(losses -> add(gauge, labels.add("stage", stage.name()), losses.size()));
    }
  }

  private static void addState(
      GaugeSnapshot.Builder usage,
      GaugeSnapshot.Builder warnings,
      Labels stage,
      StageObservation latest) {
    var fullest = WorkerStateMemory.fullestIn(latest);
    fullest.ifPresent(worker -> add(usage, stage, worker.usedRatio()));
    if (fullest.isPresent() || StageLookupTables.in(latest).areReported()) {
      add(warnings, stage, WorkerStateMemory.isNearlyFullIn(latest) ? 1 : 0);
    }
  }

  private static InfoSnapshot buildInfo() {
    var labels =
        Labels.of("version", BuildInfo.CURRENT.version(), "commit", BuildInfo.CURRENT.commit());
    return InfoSnapshot.builder()
        .name("hamstring_operator_build")
        .help("always 1, with the Hamstring version and commit as labels")
        .dataPoint(new InfoSnapshot.InfoDataPointSnapshot(labels))
        .build();
  }

  private GaugeSnapshot unjudged(Coverage known, Map<PipelineKey, PipelineState> all) {
    var gauge = gauge("hamstring_pipeline_unjudged", "1 until this leader has polled the pipeline");
    known
        .unlistedNamespaces()
        .forEach(namespace -> add(gauge, Labels.of("namespace", namespace, "pipeline", ""), 1));
    known.pipelines().stream()
        .filter(key -> !isJudged(key, all.get(key)))
        .forEach(
            key -> add(gauge, Labels.of("namespace", key.namespace(), "pipeline", key.name()), 1));
    return gauge.build();
  }

  private boolean isJudged(PipelineKey key, PipelineState state) {
    return state != null
        && (state.workers().isEmpty()
            || state.workers().stream()
                .anyMatch(stage -> telemetryStore.of(key.stage(stage.stage())).isPresent()));
  }

  /** A problem of the whole pipeline, such as a conflict with another one, has an empty stage. */
  private static void addProblems(
      GaugeSnapshot.Builder gauge, Labels pipeline, PipelineConditions conditions) {
    var active = conditions.activeSymptoms();
    for (var type : SymptomType.values()) {
      var condition = conditions.conditions().get(type.id());
      if (condition == null || condition.observed().status() != ConditionStatus.TRUE) {
        continue;
      }
      var byStage =
          active.keySet().stream()
              .filter(stage -> active.get(stage).containsKey(type))
              .collect(Collectors.toMap(stage -> stage, stage -> active.get(stage).get(type)));
      for (var problem : (byStage.isEmpty() ? Map.of("", condition) : byStage).entrySet()) {
        var reason = problem.getValue().observed().reason();
        add(
            gauge,
            pipeline.merge(
                Labels.of("stage", problem.getKey(), "condition", type.id(), "reason", reason)),
            1);
      }
    }
  }

  private static CounterSnapshot unexpectedErrors() {
    var counter =
        CounterSnapshot.builder()
            .name("hamstring_operator_unexpected_errors")
            .help("errors that interrupted the reconciliation or the check of a pipeline");
    ErrorBoundary.counts()
        .forEach(
            (exception, count) ->
                counter.dataPoint(
                    CounterDataPointSnapshot.builder()
                        .labels(Labels.of("exception", exception))
                        .value(count)
                        .build()));
    return counter.build();
  }

  static GaugeSnapshot.Builder gauge(String name, String help) {
    return GaugeSnapshot.builder().name(name).help(help);
  }

  static void add(GaugeSnapshot.Builder gauge, Labels labels, double value) {
    gauge.dataPoint(GaugeDataPointSnapshot.builder().labels(labels).value(value).build());
  }
}
