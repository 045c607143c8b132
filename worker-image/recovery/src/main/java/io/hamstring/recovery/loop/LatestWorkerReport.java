package io.hamstring.recovery.loop;

import io.hamstring.contract.report.Details;
import io.hamstring.contract.report.Diagnostics;
import io.hamstring.contract.report.LookupReport;
import io.hamstring.contract.report.ReportExtensions;
import io.hamstring.contract.report.SlowCalls;
import io.hamstring.contract.report.TimeReport;
import io.hamstring.contract.report.WorkerProblem;
import io.hamstring.contract.report.WorkerReport;
import io.hamstring.contract.report.WorkerReport.Memory;
import io.hamstring.contract.report.WorkerReport.RecoveryInProgress;
import io.hamstring.contract.report.WorkerReport.WorkerState;
import io.hamstring.contract.report.WorkerRole;
import io.hamstring.contract.settings.WorkerSettings;
import io.hamstring.recovery.client.ConsumerClient;
import io.hamstring.recovery.context.ConsumerHolder;
import io.hamstring.recovery.context.LoopContext;
import io.hamstring.recovery.context.LoopMetrics;
import io.hamstring.recovery.context.RecoveryTracker;
import io.hamstring.recovery.lookup.LookupManager;
import io.hamstring.recovery.membership.RebalanceHandler;
import io.hamstring.recovery.membership.RecoveryRunner;
import io.hamstring.recovery.membership.RoleController;
import io.hamstring.recovery.membership.ShutdownController;
import io.hamstring.recovery.partition.AssignedPartitions;
import io.hamstring.recovery.partition.PartitionState;
import io.hamstring.recovery.plan.OngoingRecovery;
import io.hamstring.recovery.plan.RecoveryState;
import io.hamstring.recovery.plan.RecoveryStep;
import io.hamstring.recovery.state.StateManager;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Publishes an immutable report of the worker, several times a second, or once if the worker is
 * idle.
 */
final class LatestWorkerReport {

  private static final Duration INTERVAL = Duration.ofMillis(200);

  private final WorkerSettings settings;
  private final LoopContext context;
  private final AssignedPartitions partitions;
  private final LoopMetrics metrics;
  private final RecoveryTracker recoveryTracker;
  private final ConsumerHolder consumerHolder;
  private final ShutdownController shutdownController;
  private final RebalanceHandler rebalanceHandler;

  private final ProcessorOutage processorOutage;
  private final RoleController roleController;
  private final RecoveryRunner recoveryRunner;
  private final LookupManager lookup;
  private final Backpressure backpressure;
  private final Supplier<List<WorkerProblem>> problems;
  private final Supplier<SlowCalls> slowCalls;
  private final Supplier<TimeReport> time;
  private final StateManager stateManager;
  private final DeliveryCheck deliveryCheck;
  private final Instant startedAt;
  private long publishedAt;
  private volatile WorkerReport latest;

  /** What to report if the loop hangs after the latest report. */
  private volatile WorkerReport latestIfNotLive;

  LatestWorkerReport(
      WorkerSettings settings,
      LoopContext context,
      AssignedPartitions partitions,
      LoopMetrics metrics,
      RecoveryTracker recoveryTracker,
      ConsumerHolder consumerHolder,
      ShutdownController shutdownController,
      RebalanceHandler rebalanceHandler,
      ProcessorOutage processorOutage,
      RoleController roleController,
      RecoveryRunner recoveryRunner,
      LookupManager lookup,
      Backpressure backpressure,
      StateManager stateManager,
      DeliveryCheck deliveryCheck,
      Supplier<SlowCalls> slowCalls,
      Supplier<TimeReport> time,
      Supplier<List<WorkerProblem>> problems) {
    this.slowCalls = slowCalls;
    this.time = time;
    this.problems = problems;
    this.stateManager = stateManager;
    this.deliveryCheck = deliveryCheck;
    this.settings = settings;
    this.context = context;
    this.partitions = partitions;
    this.metrics = metrics;
    this.recoveryTracker = recoveryTracker;
    this.consumerHolder = consumerHolder;
    this.shutdownController = shutdownController;
    this.rebalanceHandler = rebalanceHandler;

    this.processorOutage = processorOutage;
    this.roleController = roleController;
    this.recoveryRunner = recoveryRunner;
    this.lookup = lookup;
    this.backpressure = backpressure;
    this.startedAt = context.now();
  }

  void publishIfDue() {
    if (context.nanos() - publishedAt >= INTERVAL.toNanos()) {
      publish();
    }
  }

  void publish() {
    publishedAt = context.nanos();
    var usage = stateManager.usage();
    var extensions =
        new ReportExtensions(usage, null, lookup.report(usage), slowCalls.get(), time.get());
    latest = report(true, extensions);
    latestIfNotLive = report(false, extensions);
  }

  private WorkerReport report(boolean live, ReportExtensions extensions) {
    var incarnation = consumerHolder.incarnation();
    var recovery = recoveryTracker.state();
    var role = roleController.role();
    boolean stopping = shutdownController.isStopping();
    var membership = consumerHolder.consumer().map(ConsumerClient::membership);
    boolean hasItsRole =
        role == WorkerRole.ACTIVE
            ? recovery.openClients().consumer() && rebalanceHandler.hasAssignment()
            : role == WorkerRole.STANDBY && recovery.openClients().preparedConsumer();
    // The failure that began a plan is over when only the lookup tables delay that plan.
    boolean awaitsTables = recoveryRunner.awaitsTables() && !stopping;
    boolean ready =
        live
            && !stopping
            && hasItsRole
            && lookup.isLoaded()
            && recovery.openClients().producer()
            && recovery.ongoing().filter(LatestWorkerReport::closesClient).isEmpty();
    return new WorkerReport(
        WorkerReport.VERSION,
        settings.namespace(),
        settings.pipeline(),
        settings.stage().name(),
        incarnation.pod(),
        incarnation.restart(),
        incarnation.instanceId(),
        incarnation.transactionalId(),
        context.now(),
        startedAt,
        awaitsTables ? WorkerState.STARTING : state(recovery, stopping),
        live,
        ready,
        recovering(recovery)
            .filter(any -> !awaitsTables)
            .or(() -> processorOutage.ongoing().map(LatestWorkerReport::inProgress))
            .orElse(null),
        partitions.latestEpoch(),
        membership.map(m -> m.memberId()).orElse(null),
        membership.map(m -> m.generation()).orElse(-1),
        Details.boundedIn(partitions.all().stream().map(PartitionState::report).toList()),
        metrics.rebalances(),
        metrics.latencies(publishedAt),
        metrics.counters(),
        metrics.lastCommitAt(),
        metrics.recoveries(),
        role,
        new Memory(backpressure.used(), backpressure.limit),
        metrics.lastPoisonRecord(),
        metrics.lastBrokenRule(),
        new Diagnostics(
            Stream.concat(problems.get().stream(), tableProblem(extensions).stream()).toList(),
            metrics.offsetJumps.latest(),
            metrics.recordAgeMax(publishedAt),
            stateManager.report(),
            null,
            deliveryCheck.report(),
            List.of(),
            null),
        extensions);
  }

  private static Optional<WorkerProblem> tableProblem(ReportExtensions extensions) {
    return Optional.ofNullable(extensions.lookup())
        .flatMap(LookupReport::firstWait)
        .map(
            wait ->
                new WorkerProblem(
                    WorkerProblem.Kind.LOOKUP_TABLE, wait.cause(), wait.detail(), wait.since()));
  }

  WorkerReport latest(boolean live) {
    return live ? latest : latestIfNotLive;
  }

  private static boolean closesClient(OngoingRecovery plan) {
    return plan.steps().stream()
        .anyMatch(
            step -> step == RecoveryStep.CLOSE_CONSUMER || step == RecoveryStep.CLOSE_PRODUCER);
  }

  private static WorkerState state(RecoveryState recovery, boolean stopping) {
    if (stopping) {
      boolean hasOpenClients =
          recovery.openClients().consumer() || recovery.openClients().producer();
      return hasOpenClients ? WorkerState.STOPPING : WorkerState.STOPPED;
    }
    return recovery
        .ongoing()
        .map(
            plan ->
                switch (plan.purpose()) {
                  case START -> WorkerState.STARTING;
                  case CHANGE_ROLE -> WorkerState.RUNNING;
                  case RECOVER, STOP -> WorkerState.RECOVERING;
                })
        .orElse(WorkerState.RUNNING);
  }

  private static Optional<RecoveryInProgress> recovering(RecoveryState recovery) {
    return recovery
        .ongoing()
        .filter(plan -> plan.cause() != null)
        .map(LatestWorkerReport::inProgress);
  }

  private static RecoveryInProgress inProgress(OngoingRecovery recovery) {
    return new RecoveryInProgress(
        recovery.cause(),
        recovery.code(),
        recovery.detail(),
        recovery.steps().stream().map(RecoveryStep::label).toList(),
        recovery.attempt(),
        recovery.since().wallClock());
  }
}
