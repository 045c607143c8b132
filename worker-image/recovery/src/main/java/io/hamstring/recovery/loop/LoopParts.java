package io.hamstring.recovery.loop;

import io.hamstring.contract.names.Incarnation;
import io.hamstring.contract.settings.BatchSettings.GroupCommit;
import io.hamstring.contract.settings.WorkerSettings;
import io.hamstring.recovery.client.ClientFactory;
import io.hamstring.recovery.commit.AuditTrail;
import io.hamstring.recovery.commit.Committer;
import io.hamstring.recovery.commit.PendingBatches;
import io.hamstring.recovery.commit.TransactionBuilder;
import io.hamstring.recovery.commit.TransactionalWriter;
import io.hamstring.recovery.context.ConsumerHolder;
import io.hamstring.recovery.context.LoopContext;
import io.hamstring.recovery.context.LoopMetrics;
import io.hamstring.recovery.context.RecoveryTracker;
import io.hamstring.recovery.context.WorkerEvent;
import io.hamstring.recovery.failure.FailureLog;
import io.hamstring.recovery.failure.FailurePolicy;
import io.hamstring.recovery.failure.OutputLimit;
import io.hamstring.recovery.failure.PoisonRecordHandler;
import io.hamstring.recovery.lookup.LookupManager;
import io.hamstring.recovery.lookup.TableSource;
import io.hamstring.recovery.membership.RebalanceHandler;
import io.hamstring.recovery.membership.RecoveryRunner;
import io.hamstring.recovery.membership.RejoinController;
import io.hamstring.recovery.membership.Revocation;
import io.hamstring.recovery.membership.RoleController;
import io.hamstring.recovery.membership.ShutdownController;
import io.hamstring.recovery.membership.UncommittedWork;
import io.hamstring.recovery.partition.AddedPartitionsCheck;
import io.hamstring.recovery.partition.AssignedPartitions;
import io.hamstring.recovery.partition.CallSize;
import io.hamstring.recovery.partition.CrashTracker;
import io.hamstring.recovery.partition.OutputKeyFormats;
import io.hamstring.recovery.partition.PartitionSettings;
import io.hamstring.recovery.partition.StartOffsetResolver;
import io.hamstring.recovery.state.ChangelogAbortHandler;
import io.hamstring.recovery.state.StateManager;
import io.hamstring.recovery.time.TimeManager;
import io.hamstring.stage.StageProcessor;
import io.hamstring.stage.internal.CallGuard;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;

/** Creates the parts of a {@link ProcessingLoop} and connects them. It opens no client. */
final class LoopParts {

  final LoopMetrics metrics;
  final RecoveryTracker recoveryTracker;
  final ConsumerHolder consumerHolder;
  final AssignedPartitions partitions;
  final StartOffsetResolver startOffsets;
  final TransactionBuilder transactions;
  final Committer committer;
  final StateManager stateManager;
  final LookupManager lookup;
  final TimeManager time;
  final LaneExecutor executor;
  final ProcessingStep processing;
  final Backpressure backpressure;
  final Poller poller;
  final RecoveryRunner recoveryRunner;
  final RebalanceHandler rebalanceHandler;
  final RoleController roleController;
  final ShutdownController shutdownController;
  final RejoinController rejoinController;
  final LatestWorkerReport report;

  private final Consumer<WorkerEvent> events;

  /**
   * @param signalLiveness called periodically to signal liveness while a rebalance blocks the loop
   */
  LoopParts(
      WorkerSettings settings,
      Incarnation incarnation,
      ClientFactory clients,
      List<TableSource> tables,
      StageProcessor<Object> processor,
      LoopContext context,
      Consumer<WorkerEvent> events,
      Runnable signalLiveness) {
    this.events = events;
    var stage = settings.stage();
    var timeouts = settings.timeouts();
    var groupCommit =
        processor.writesOutsideKafka() ? GroupCommit.OFF : settings.effectiveGroupCommit();
    metrics = new LoopMetrics(timeouts.maxPollInterval());
    recoveryTracker =
        new RecoveryTracker(!stage.startsAsStandby(), timeouts, context, metrics, this::announce);
    consumerHolder = new ConsumerHolder(clients, incarnation, context, recoveryTracker);

    var partitionSettings = PartitionSettings.of(settings, processor, groupCommit);
    var onPoison = stage.onPoison();
    partitions =
        new AssignedPartitions(
            partitionSettings,
            new OutputKeyFormats(stage),
            processor::initialState,
            () -> new CallSize(partitionSettings, partitionSettings.firstBatchSize()),
            () ->
                new CrashTracker(
                    incarnation.instanceId(), context::version, onPoison.maxAttempts()),
            context::workerVersion);
    startOffsets =
        new StartOffsetResolver(settings, context, partitions, recoveryTracker, consumerHolder);
    lookup =
        new LookupManager(
            tables,
            context,
            partitions,
            context.memoryBudget().state(stage.stateMemory()),
            this::stateBytes,
            this::hasRunningCalls,
            events);
    stateManager =
        new StateManager(stage, processor, context, clients, partitions, lookup::bytes, events);

    time =
        new TimeManager(
            stage,
            context,
            partitions,
            OutputLimit.of(settings.kafka()).maxRequestBytes(),
            () -> stateManager.report().lateEvents());
    transactions =
        new TransactionBuilder(
            groupCommit,
            !processor.isNonBlocking(),
            partitions,
            new PendingBatches(partitions, startOffsets::readAgain),
            partition -> !context.mayGiveUpRecords(partition));
    var auditTrail = new AuditTrail(stage.name(), settings.audit());
    var failureLog = new FailureLog(context, events);
    var poisonRecords =
        new PoisonRecordHandler(
            settings, context, clients, partitions, transactions, auditTrail, metrics, failureLog);
    committer =
        new Committer(
            timeouts,
            context,
            transactions,
            new TransactionalWriter(auditTrail),
            new ChangelogAbortHandler(stateManager, partitions, transactions, poisonRecords),
            recoveryTracker,
            metrics);

    var policy =
        new FailurePolicy(
            stage, processor.isNonBlocking(), context, partitions, poisonRecords, failureLog);
    var outage = new ProcessorOutage(context, partitions, recoveryTracker);
    var deliveryCheck = new DeliveryCheck(processor, context, partitions);
    executor =
        new LaneExecutor(
            settings,
            new StageCaller(
                processor,
                new CallGuard(
                    message ->
                        context.post(() -> events.accept(new WorkerEvent.ResultLost(message)))),
                context,
                partitionSettings,
                onPoison.rejectDataErrors(),
                OutputLimit.of(settings.kafka()),
                partitions.keyFormats,
                this::isStopRequested),
            partitions,
            transactions,
            stateManager,
            metrics,
            auditTrail,
            poisonRecords,
            policy,
            outage,
            new LongCalls(context, events));
    processing =
        new ProcessingStep(
            context,
            recoveryTracker,
            consumerHolder,
            partitions,
            startOffsets,
            stateManager,
            new AddedPartitionsCheck(stage.onStateMismatch(), context, partitions, events),
            lookup,
            time,
            executor,
            outage,
            poisonRecords,
            deliveryCheck,
            transactions,
            committer);
    backpressure =
        new Backpressure(
            context,
            metrics,
            partitions,
            transactions,
            () -> stateBytes() + lookup.bytes(),
            lookup::queueIsFull);
    poller =
        new Poller(
            context,
            recoveryTracker,
            consumerHolder,
            partitions,
            startOffsets,
            lookup,
            time,
            metrics,
            () -> clients.topicExists(stage.inputs().getFirst()),
            () -> !executor.isIdle() || transactions.isFull());

    recoveryRunner =
        new RecoveryRunner(
            timeouts,
            context,
            clients,
            recoveryTracker,
            consumerHolder,
            committer,
            lookup::isLoaded);
    var revocation =
        new Revocation(
            timeouts,
            context,
            partitions,
            transactions,
            recoveryTracker,
            consumerHolder,
            committer,
            recoveryRunner,
            processing,
            signalLiveness);
    rebalanceHandler =
        new RebalanceHandler(
            context,
            partitions,
            transactions,
            metrics,
            recoveryTracker,
            consumerHolder,
            revocation,
            startOffsets,
            events);
    var work = new UncommittedWork(executor, transactions, partitions);
    roleController =
        new RoleController(
            settings, context, recoveryTracker, recoveryRunner, work, startOffsets, events);
    shutdownController =
        new ShutdownController(timeouts.shutdown(), work, recoveryTracker, recoveryRunner);
    rejoinController = new RejoinController(work, metrics, context.nanos());

    report =
        new LatestWorkerReport(
            settings,
            context,
            partitions,
            metrics,
            recoveryTracker,
            consumerHolder,
            shutdownController,
            rebalanceHandler,
            outage,
            roleController,
            recoveryRunner,
            lookup,
            backpressure,
            stateManager,
            deliveryCheck,
            executor::slowCalls,
            time::report,
            () ->
                Stream.of(
                        clients.writeProblems().stream(),
                        committer.problem().stream(),
                        policy.problem().stream(),
                        poller.problem().stream(),
                        executor.problem().stream(),
                        deliveryCheck.problem().stream())
                    .flatMap(Function.identity())
                    .toList());
  }

  /** Publishes a fresh report before forwarding an event, because the next steps may take long. */
  void announce(WorkerEvent event) {
    report.publish();
    events.accept(event);
  }

  private boolean hasRunningCalls() {
    return executor.hasRunningCalls();
  }

  private long stateBytes() {
    return stateManager.usedBytes();
  }

  private boolean isStopRequested() {
    return shutdownController.isStopRequested();
  }
}
