package io.hamstring.operator.statuspage.runtime;

import io.hamstring.contract.report.WorkerReport.PartitionReport;
import io.hamstring.contract.report.WorkerReport.PartitionWait;
import io.hamstring.contract.report.WorkerReport.WaitReason;
import io.hamstring.contract.report.WorkerRole;
import io.hamstring.operator.condition.ReportedCondition;
import io.hamstring.operator.condition.SummaryNames;
import io.hamstring.operator.condition.WorkersSymptom;
import io.hamstring.operator.runtime.ErrorBoundary;
import io.hamstring.operator.spec.PipelineStage;
import io.hamstring.operator.status.ChainHistory;
import io.hamstring.operator.status.PipelineState;
import io.hamstring.operator.statuspage.PipelineView;
import io.hamstring.operator.statuspage.PipelineView.Health;
import io.hamstring.operator.statuspage.PipelineView.Problem;
import io.hamstring.operator.statuspage.PipelineView.WorkerState;
import io.hamstring.operator.statuspage.StageProblems;
import io.hamstring.operator.symptom.ConditionStatus;
import io.hamstring.operator.symptom.SymptomType;
import io.hamstring.operator.telemetry.MaybeUnknownLong;
import io.hamstring.operator.telemetry.ObservationWindow;
import io.hamstring.operator.telemetry.Partition;
import io.hamstring.operator.telemetry.PipelineKey;
import io.hamstring.operator.telemetry.StageWorkerStatus;
import io.hamstring.operator.telemetry.TelemetryStore;
import io.hamstring.operator.telemetry.TimeReports;
import io.hamstring.operator.telemetry.WorkerObservation;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;

/** Builds what the status page shows from the states and observations in memory. */
public record PipelineViews(
    Supplier<Map<PipelineKey, PipelineState>> states,
    TelemetryStore telemetryStore,
    Function<PipelineKey, List<PipelineView.Takeover>> takeovers)
    implements StatusPageServer.Source {

  /** Reasons of the condition Ready that concern no single stage. */
  private static final Set<String> SPEC_NOT_APPLIED =
      Set.of("SpecInvalid", "ApplyFailed", "IdentityConflict");

  @Override
  public List<PipelineView> summaries() {
    return states.get().entrySet().stream()
        .flatMap(
            entry ->
                ErrorBoundary.attempt(
                    entry.getKey(), () -> view(entry.getKey(), entry.getValue(), false))
                    .stream())
        .toList();
  }

  @Override
  public Optional<PipelineView> details(PipelineKey pipeline) {
    return Optional.ofNullable(states.get().get(pipeline))
        .map(state -> view(pipeline, state, true));
  }

  private PipelineView view(PipelineKey pipeline, PipelineState state, boolean withStages) {
    var lags =
        state.workers().stream()
            .flatMap(stage -> telemetryStore.of(pipeline.stage(stage.stage())).stream())
            .map(window -> window.latest().lag().total())
            .filter(MaybeUnknownLong::isKnown)
            .toList();
    var problems = problems(state);
    return new PipelineView(
        pipeline.namespace(),
        pipeline.name(),
        health(state, problems),
        lags.isEmpty() ? null : lags.stream().mapToLong(MaybeUnknownLong::value).sum(),
        state.workers().stream().mapToInt(StageWorkerStatus::ready).sum(),
        state.workers().stream().mapToInt(StageWorkerStatus::wanted).sum(),
        problems,
        progress(state),
        withStages ? stages(pipeline, state) : List.of(),
        withStages ? takeovers.apply(pipeline) : List.of());
  }

  private static PipelineView.Progress progress(PipelineState state) {
    return Optional.ofNullable(state.conditions().conditions().get(SummaryNames.PROGRESSING))
        .map(ReportedCondition::observed)
        .filter(condition -> condition.status() == ConditionStatus.TRUE)
        .map(condition -> new PipelineView.Progress(condition.reason(), condition.message()))
        .orElse(null);
  }

  /** What prevents the operator from applying the spec, then the problems of the stages. */
  private static List<Problem> problems(PipelineState state) {
    var ready = state.conditions().conditions().get("Ready");
    var problems = new ArrayList<Problem>();
    symptoms(state, ready)
        .forEach((stage, symptoms) -> problems.addAll(StageProblems.of(stage, symptoms)));
    problems.sort(
        Comparator.comparing((Problem problem) -> !problem.stopsStage())
            .thenComparing(problem -> SymptomType.ofId(problem.type()).orElseThrow()));
    if (ready != null
        && SPEC_NOT_APPLIED.contains(ready.observed().reason())
        && problems.stream().noneMatch(one -> one.type().equals(ready.observed().reason()))) {
      problems.add(
          0,
          new Problem(
              null,
              ready.observed().reason(),
              ready.observed().message(),
              null,
              ready.since(),
              true,
              List.of()));
    }
    return problems;
  }

  /**
   * The active symptoms by stage. Missing workers clear {@code Ready} immediately, but become a
   * symptom only later. They are added early, so that another symptom does not look like the cause.
   */
  private static Map<String, Map<SymptomType, ReportedCondition>> symptoms(
      PipelineState state, ReportedCondition ready) {
    var active = state.conditions().activeSymptoms();
    if (active.isEmpty() || ready == null || ready.observed().status() != ConditionStatus.FALSE) {
      return active;
    }
    for (var workers : state.workers()) {
      var since = state.conditions().workersMissingSince().get(workers.stage());
      if (since != null) {
        active
            .computeIfAbsent(workers.stage(), stage -> new EnumMap<>(SymptomType.class))
            .merge(
                SymptomType.WORKERS_NOT_READY,
                new ReportedCondition(WorkersSymptom.missing(workers), since),
                (reported, current) ->
                    new ReportedCondition(
                        current.observed(),
                        reported.since().isBefore(since) ? reported.since() : since));
      }
    }
    return active;
  }

  private static Health health(PipelineState state, List<Problem> problems) {
    var conditions = state.conditions().conditions();
    var ready = conditions.get("Ready");
    var healthy = conditions.get("Healthy");
    if (ready == null || healthy == null) {
      return Health.STARTING;
    }
    if (ready.observed().reason().equals("Suspended")) {
      return Health.SUSPENDED;
    }
    var isReady = ready.observed().status();
    if (!problems.isEmpty()) {
      if (isReady != ConditionStatus.TRUE && problems.get(0).stopsStage()) {
        return Health.FAILING;
      }
      return isReady == ConditionStatus.UNKNOWN ? Health.UNKNOWN : Health.DEGRADED;
    }
    var isKnown = healthy.observed().status() != ConditionStatus.UNKNOWN;
    return switch (isReady) {
      case TRUE -> isKnown ? Health.HEALTHY : Health.UNKNOWN;
      case FALSE -> Health.STARTING;
      case UNKNOWN -> Health.UNKNOWN;
    };
  }

  private List<PipelineView.Stage> stages(PipelineKey key, PipelineState state) {
    var stages = new ArrayList<PipelineView.Stage>();
    for (int i = 0; i < state.workers().size(); i++) {
      var stage = state.pipeline().orElseThrow().stages().get(i);
      stages.add(
          stage(
              stage,
              state.workers().get(i),
              telemetryStore.of(key.stage(stage.name())),
              state.chains().memberOf(stage.name())));
    }
    return stages;
  }

  private static PipelineView.Stage stage(
      PipelineStage stage,
      StageWorkerStatus workers,
      Optional<ObservationWindow> window,
      Optional<ChainHistory.Member> member) {
    var latest = window.map(ObservationWindow::latest);
    return new PipelineView.Stage(
        stage.name(),
        stage.type().name().toLowerCase(Locale.ROOT),
        stage.inputTopics(),
        stage.outputTopics(),
        stage.settings().stage().onPoison().deadLetterTopic(),
        latest.map(seen -> List.copyOf(seen.topicProblems().keySet())).orElse(List.of()),
        workers.wanted(),
        workers.ready(),
        latest.map(seen -> known(seen.lag().total())).orElse(null),
        window.map(PipelineViews::history).orElse(List.of()),
        latest.stream()
            .flatMap(seen -> seen.workers().stream())
            .sorted(Comparator.comparing(WorkerObservation::pod))
            .map(one -> new PipelineView.Worker(one.pod(), state(one), one.restarts()))
            .toList(),
        window.map(PipelineViews::partitions).orElse(List.of()),
        window.stream()
            .flatMap(seen -> seen.recoveriesAfter(Instant.EPOCH).stream())
            .map(
                recovery ->
                    new PipelineView.Recovery(
                        recovery.pod(),
                        // A newer worker version may report an unknown cause.
                        recovery.cause() == null ? "UNKNOWN" : recovery.cause().name(),
                        recovery.startedAt(),
                        recovery.duration() == null ? null : recovery.duration().toMillis()))
            .toList(),
        member.map(PipelineViews::eventTime).orElse(null));
  }

  private static PipelineView.EventTime eventTime(ChainHistory.Member member) {
    return new PipelineView.EventTime(
        member.delay().map(Duration::toMillis).orElse(null),
        member.lateRecords().stream().boxed().findAny().orElse(null),
        member.timers().orElse(null));
  }

  private static Long known(MaybeUnknownLong number) {
    return number.isKnown() ? number.value() : null;
  }

  /**
   * The processed records come from the workers' counters, because offsets also count transaction
   * markers and aborted records. The sum is incomplete while a worker does not respond.
   */
  private static List<PipelineView.Sample> history(ObservationWindow window) {
    return window.samples().stream()
        .map(
            sample ->
                new PipelineView.Sample(
                    sample.at(),
                    known(sample.lag()),
                    sample.isCounted() ? sample.counters().recordsIn() : null))
        .toList();
  }

  private static WorkerState state(WorkerObservation worker) {
    var report = worker.report();
    if (report == null || worker.noReportReason() != null) {
      return worker.hasStarted() && worker.ready() ? WorkerState.SILENT : WorkerState.STARTING;
    }
    if (report.recovery() != null) {
      return WorkerState.RECOVERING;
    }
    if (report.role() != WorkerRole.ACTIVE) {
      return WorkerState.STANDBY;
    }
    return report.ready() ? WorkerState.ACTIVE : WorkerState.STARTING;
  }

  /** The partitions with their owners according to the workers that answered the last poll. */
  private static List<PipelineView.Partition> partitions(ObservationWindow window) {
    var owners = new HashMap<Partition, PartitionOwner>();
    for (var worker : window.latest().workers()) {
      if (worker.report() != null && worker.noReportReason() == null) {
        for (var held : worker.report().partitions()) {
          owners.put(Partition.of(held), new PartitionOwner(worker.pod(), held));
        }
      }
    }
    var paced = TimeReports.in(window.latest()).paced();
    return window.latest().partitions().keySet().stream()
        .map(
            partition -> {
              var owner = Optional.ofNullable(owners.get(partition));
              return new PipelineView.Partition(
                  partition.topic(),
                  partition.number(),
                  known(window.latest().lagOf(partition)),
                  owner.map(PartitionOwner::pod).orElse(null),
                  owner.map(one -> one.report().assignedAt()).orElse(null),
                  window.stalledSince().get(partition),
                  owner
                      .map(one -> one.report().waiting())
                      .map(PartitionWait::reason)
                      .map(WaitReason::name)
                      .orElse(paced.contains(partition) ? "SLOWER_PARTITIONS" : null));
            })
        .toList();
  }

  private record PartitionOwner(String pod, PartitionReport report) {}
}
