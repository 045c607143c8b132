package io.hamstring.operator.status;

import io.hamstring.api.v1alpha1.HamstringPipelineStatus;
import io.hamstring.api.v1alpha1.HamstringPipelineStatus.PipelineStatusSummary;
import io.hamstring.api.v1alpha1.PipelineCondition;
import io.hamstring.api.v1alpha1.StageProblem;
import io.hamstring.api.v1alpha1.StageStatus;
import io.hamstring.api.v1alpha1.StageStatus.LookupTableStatus;
import io.hamstring.api.v1alpha1.StageStatus.RecoveryStatus;
import io.hamstring.api.v1alpha1.StageStatus.ScalingStatus;
import io.hamstring.api.v1alpha1.StageStatus.WorkerRoleStatus;
import io.hamstring.contract.BuildInfo;
import io.hamstring.contract.DurationFormat;
import io.hamstring.contract.report.LookupReport;
import io.hamstring.contract.report.WorkerReport;
import io.hamstring.contract.report.WorkerReport.PartitionReport;
import io.hamstring.contract.report.WorkerRole;
import io.hamstring.operator.autoscaler.ScalingDecision;
import io.hamstring.operator.condition.PipelineConditions;
import io.hamstring.operator.condition.ReportedCondition;
import io.hamstring.operator.message.Runbook;
import io.hamstring.operator.spec.PipelineStage;
import io.hamstring.operator.symptom.SymptomType;
import io.hamstring.operator.telemetry.ObservationWindow;
import io.hamstring.operator.telemetry.PipelineKey;
import io.hamstring.operator.telemetry.StageLookupTables;
import io.hamstring.operator.telemetry.StageObservation;
import io.hamstring.operator.telemetry.StageWorkerStatus;
import io.hamstring.operator.telemetry.StateWarnings;
import io.hamstring.operator.telemetry.TelemetryStore;
import io.hamstring.operator.telemetry.WorkerObservation;
import io.hamstring.operator.telemetry.WorkerRecovery;
import io.hamstring.operator.telemetry.WorkerStateMemory;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

public record StatusBuilder(TelemetryStore telemetryStore) {

  static final Duration MAX_LAG_AGE = Duration.ofHours(99_999);

  HamstringPipelineStatus build(PipelineState state, Instant now) {
    var status = new HamstringPipelineStatus();
    status.observedGeneration = state.observedGeneration();
    status.operatorVersion = BuildInfo.CURRENT.version();
    status.conditions =
        state.conditions().conditions().entrySet().stream()
            .map(
                entry ->
                    fill(
                        new PipelineCondition(),
                        entry.getKey(),
                        entry.getValue(),
                        state.observedGeneration()))
            .toList();
    var stored =
        Optional.ofNullable(state.written().status()).orElseGet(HamstringPipelineStatus::new);
    if (state.pipeline().isPresent()) {
      status.stages = stages(state, stored, now);
      status.memory = PersistedState.of(state, telemetryStore);
    } else {
      // Without stages to observe, the stored state stays for later.
      status.stages = stored.stages;
      status.memory = stored.memory;
    }
    status.summary =
        summary(state.conditions(), Optional.ofNullable(status.stages).orElse(List.of()));
    status.summary.rollout = RolloutSummary.of(status).map(RolloutSummary::id).orElse(null);
    return status;
  }

  private static <T extends PipelineCondition> T fill(
      T condition, String type, ReportedCondition reported, long generation) {
    condition.type = type;
    condition.status = reported.observed().status().text();
    condition.reason = reported.observed().reason();
    condition.message = reported.observed().message();
    condition.lastTransitionTime = reported.since().truncatedTo(ChronoUnit.SECONDS).toString();
    condition.observedGeneration = generation;
    return condition;
  }

  private static PipelineStatusSummary summary(
      PipelineConditions conditions, List<StageStatus> stages) {
    var summary = new PipelineStatusSummary();
    summary.workers = ratio(stages, s -> s.readyReplicas, s -> s.replicas);
    summary.standby = ratio(stages, s -> s.readyStandbyReplicas, s -> s.standbyReplicas);
    summary.problems = problems(conditions);
    var isLagKnown = !stages.isEmpty() && stages.stream().allMatch(s -> s.lag != null);
    summary.lag = isLagKnown ? stages.stream().mapToLong(s -> s.lag).sum() : null;
    summary.lagAge =
        stages.stream()
            .map(s -> s.lagAge)
            .filter(Objects::nonNull)
            .max(Comparator.comparing(DurationFormat::parse))
            .orElse(null);
    return summary;
  }

  /** Such as 1/2; null if no stage has these numbers. */
  private static String ratio(
      List<StageStatus> stages,
      Function<StageStatus, Integer> ready,
      Function<StageStatus, Integer> wanted) {
    return stages.stream().allMatch(stage -> wanted.apply(stage) == null)
        ? null
        : sum(stages, ready) + "/" + sum(stages, wanted);
  }

  private static int sum(List<StageStatus> stages, Function<StageStatus, Integer> number) {
    return stages.stream().map(number).filter(Objects::nonNull).mapToInt(Integer::intValue).sum();
  }

  /** The stages with active symptoms, or what else users must know; empty if all is well. */
  private static String problems(PipelineConditions conditions) {
    var problems =
        conditions.activeSymptoms().entrySet().stream()
            .map(
                stage ->
                    stage.getValue().keySet().stream()
                        .map(SymptomType::id)
                        .collect(Collectors.joining(", ", stage.getKey() + ": ", "")))
            .collect(Collectors.joining("; "));
    if (problems.isEmpty()) {
      return conditions.notableReason().orElse("");
    }
    return conditions.failedRollout().map(reason -> reason + "; " + problems).orElse(problems);
  }

  private List<StageStatus> stages(
      PipelineState state, HamstringPipelineStatus stored, Instant now) {
    var pipeline = state.pipeline().orElseThrow();
    var stages = new ArrayList<StageStatus>();
    var active = state.conditions().activeSymptoms();
    for (int i = 0; i < state.workers().size(); i++) {
      var stage = pipeline.stages().get(i);
      var status = workers(stage, state.workers().get(i));
      var plan = state.plans().get(stage.name());
      if (plan != null && !stage.isDraining()) {
        status.version = plan.wantedVersion();
        status.versionState = plan.history().state().id();
      }
      status.scaling =
          state.scalingPlan().scalingOf(stage.name()).map(StatusBuilder::scaling).orElse(null);
      telemetryStore
          .of(PipelineKey.of(pipeline).stage(stage.name()))
          .ifPresentOrElse(
              window -> addObservations(status, stage, window, now),
              () -> keepObservations(status, stored));
      status.eventTime =
          state
              .chains()
              .memberOf(stage.name())
              .map(member -> EventTimeStatuses.of(member, storedStage(stored, stage.name())))
              .orElse(null);
      addStandbyWarning(status, stage, state.workers().get(i));
      status.problems = problemsOf(active.get(stage.name()), state.observedGeneration());
      stages.add(status);
    }
    return stages;
  }

  private static List<StageProblem> problemsOf(
      Map<SymptomType, ReportedCondition> active, long generation) {
    return active == null
        ? null
        : active.entrySet().stream()
            .map(problem -> problem(problem.getKey(), problem.getValue(), generation))
            .toList();
  }

  private static StageProblem problem(
      SymptomType type, ReportedCondition reported, long generation) {
    var problem = fill(new StageProblem(), type.id(), reported, generation);
    problem.remedyIndex = reported.observed().explanation().remedyIndex();
    return problem;
  }

  private static StageStatus workers(PipelineStage stage, StageWorkerStatus workers) {
    var status = new StageStatus();
    status.name = stage.name();
    status.group = stage.group();
    status.topics = stage.inputTopics();
    status.replicas = workers.wantedActive();
    status.readyReplicas = workers.ready();
    if (workers.standby() > 0) {
      status.standbyReplicas = workers.standby();
      status.readyStandbyReplicas = 0;
      status.roles = List.of();
    }
    return status;
  }

  /** Whoever scales the Deployment counts pods, and the first one is always active. */
  private static void addStandbyWarning(
      StageStatus status, PipelineStage stage, StageWorkerStatus workers) {
    if (workers.wanted() > 0 && workers.standby() < stage.standby()) {
      var warning =
          "the stage has %d of %d standby workers; scale its Deployment to at least %d pods"
              .formatted(workers.standby(), stage.standby(), stage.podsFor(1));
      addWarning(status, warning);
    }
  }

  private static void addWarning(StageStatus status, String warning) {
    status.warnings =
        Stream.concat(Stream.ofNullable(status.warnings).flatMap(List::stream), Stream.of(warning))
            .toList();
  }

  private static void addObservations(
      StageStatus status, PipelineStage stage, ObservationWindow window, Instant now) {
    var latest = window.latest();
    if (status.standbyReplicas != null) {
      addRoles(status, latest.workers());
    }
    if (latest.cluster().isReachable()) {
      status.partitions = latest.partitions().size();
    }
    if (!latest.unavailableFeatures().isEmpty()) {
      status.unavailableFeatures = latest.unavailableFeatures();
    }
    StateWarnings.lasting(latest).forEach(warning -> addWarning(status, warning));
    addLookupTables(status, StageLookupTables.in(latest));
    addStateUsage(status, latest);
    new OlderWorkers(BuildInfo.CURRENT.version())
        .warningAbout(stage, latest)
        .ifPresent(warning -> addWarning(status, warning));
    var lag = latest.lag();
    if (lag.isComplete()) {
      status.lag = lag.total().value();
    }
    if (lag.total().toOptional().orElse(0) > 0) {
      status.lagAge = lagAge(latest, now);
    }
    status.lastRecovery =
        Optional.ofNullable(window.newestRecovery()).map(StatusBuilder::recovery).orElse(null);
  }

  private static void addLookupTables(StageStatus status, StageLookupTables tables) {
    var sizes = tables.largestCopies().stream().map(StatusBuilder::lookupTable).toList();
    status.lookupTables = sizes.isEmpty() ? null : sizes;
    tables.warnings().forEach(warning -> addWarning(status, warning));
  }

  private static LookupTableStatus lookupTable(LookupReport.Table table) {
    var status = new LookupTableStatus();
    status.name = table.name();
    status.rows = table.rows();
    status.bytes = table.bytes();
    return status;
  }

  private static void addStateUsage(StageStatus status, StageObservation latest) {
    WorkerStateMemory.fullestIn(latest)
        .ifPresent(
            fullest -> {
              status.state = new StageStatus.StateStatus();
              status.state.usedBytes = fullest.usedBytes();
              status.state.limitBytes = fullest.limit();
            });
    if (WorkerStateMemory.isNearlyFullIn(latest)) {
      // The text omits the usage, because each changed warning is written immediately.
      var remedy = WorkerStateMemory.remedyFor(latest);
      var memory =
          StageLookupTables.in(latest).areReported()
              ? "memory for lookup tables and state"
              : "state memory";
      addWarning(
          status,
          Runbook.pointTo(
              "HamstringStateNearlyFull",
              "a worker's %s is nearly full, and its partitions will be blocked at the limit; %s"
                  .formatted(memory, remedy)));
    }
  }

  /** Workers without a report count as active. */
  private static void addRoles(StageStatus status, List<WorkerObservation> workers) {
    var reporting =
        workers.stream()
            .filter(worker -> worker.report() != null)
            .sorted(Comparator.comparing(WorkerObservation::pod))
            .toList();
    int standby =
        (int)
            reporting.stream()
                .filter(worker -> worker.ready() && worker.report().role() != WorkerRole.ACTIVE)
                .count();
    int ready = status.readyReplicas;
    status.readyReplicas = Math.max(0, ready - standby);
    status.readyStandbyReplicas = Math.min(standby, ready);
    status.roles = reporting.stream().map(worker -> role(worker.pod(), worker.report())).toList();
  }

  private static WorkerRoleStatus role(String pod, WorkerReport report) {
    var isMember = report.memberId() != null && !report.memberId().isEmpty();
    var status = new WorkerRoleStatus();
    status.pod = pod;
    status.role =
        switch (report.role()) {
          case NONE -> "waiting";
          case STANDBY -> "standby";
          case ACTIVE -> isMember ? "active" : "joining";
        };
    return status;
  }

  /** The age of the oldest record that a worker has not finished; null if there is none. */
  private static String lagAge(StageObservation latest, Instant now) {
    return latest
        .reports()
        .flatMap(report -> report.partitions().stream())
        .map(PartitionReport::oldestRecordAt)
        .filter(Objects::nonNull)
        .min(Instant::compareTo)
        .map(oldest -> Duration.between(oldest, now).truncatedTo(ChronoUnit.SECONDS))
        .map(age -> age.isNegative() ? Duration.ZERO : age)
        .map(age -> DurationFormat.format(age.compareTo(MAX_LAG_AGE) > 0 ? MAX_LAG_AGE : age))
        .orElse(null);
  }

  /** After a restart of the operator, the stored values stay until the first poll. */
  private static void keepObservations(StageStatus status, HamstringPipelineStatus stored) {
    storedStage(stored, status.name)
        .ifPresent(
            before -> {
              status.partitions = before.partitions;
              status.lag = before.lag;
              status.lagAge = before.lagAge;
              status.state = before.state;
              status.lookupTables = before.lookupTables;
              status.lastRecovery = before.lastRecovery;
            });
  }

  private static Optional<StageStatus> storedStage(HamstringPipelineStatus stored, String name) {
    return Optional.ofNullable(stored.stages).orElse(List.of()).stream()
        .filter(stage -> name.equals(stage.name))
        .findFirst();
  }

  private static ScalingStatus scaling(ScalingDecision decision) {
    var status = new ScalingStatus();
    status.replicas = decision.replicas();
    status.reason = decision.reason().id();
    status.message = decision.message();
    status.at = decision.at().truncatedTo(ChronoUnit.SECONDS).toString();
    return status;
  }

  private static RecoveryStatus recovery(WorkerRecovery recovery) {
    var status = new RecoveryStatus();
    status.at = recovery.startedAt().truncatedTo(ChronoUnit.MILLIS).toString();
    // A newer worker version may report an unknown cause.
    status.cause = recovery.cause() == null ? "UNKNOWN" : recovery.cause().name();
    if (recovery.duration() != null) {
      status.took = DurationFormat.format(recovery.duration().truncatedTo(ChronoUnit.MILLIS));
    }
    return status;
  }
}
