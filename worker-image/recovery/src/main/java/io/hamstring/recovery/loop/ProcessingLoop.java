package io.hamstring.recovery.loop;

import io.hamstring.contract.FailureKind;
import io.hamstring.contract.names.Incarnation;
import io.hamstring.contract.report.WorkerReport;
import io.hamstring.contract.report.WorkerRole;
import io.hamstring.contract.settings.BatchSettings.GroupCommit;
import io.hamstring.contract.settings.WorkerSettings;
import io.hamstring.recovery.client.ClientFactory;
import io.hamstring.recovery.client.ConsumerClient;
import io.hamstring.recovery.client.KafkaCallException;
import io.hamstring.recovery.client.PollResult;
import io.hamstring.recovery.commit.AuditTrail;
import io.hamstring.recovery.commit.Committer;
import io.hamstring.recovery.commit.TransactionBuilder;
import io.hamstring.recovery.commit.TransactionalWriter;
import io.hamstring.recovery.context.ConsumerHolder;
import io.hamstring.recovery.context.LoopContext;
import io.hamstring.recovery.context.LoopMetrics;
import io.hamstring.recovery.context.LoopObserver;
import io.hamstring.recovery.context.RecoveryTracker;
import io.hamstring.recovery.context.WorkerEvent;
import io.hamstring.recovery.membership.RebalanceHandler;
import io.hamstring.recovery.membership.RecoveryRunner;
import io.hamstring.recovery.membership.RejoinController;
import io.hamstring.recovery.membership.RoleController;
import io.hamstring.recovery.membership.ShutdownController;
import io.hamstring.recovery.membership.UncommittedWork;
import io.hamstring.recovery.partition.AssignedPartitions;
import io.hamstring.recovery.partition.StartOffsetResolver;
import io.hamstring.recovery.plan.OpenClients;
import io.hamstring.recovery.plan.RecoveryEvent;
import io.hamstring.recovery.plan.RecoveryState;
import io.hamstring.recovery.poison.BatchResultHandler;
import io.hamstring.recovery.poison.FailureLog;
import io.hamstring.recovery.poison.OutageDetector;
import io.hamstring.recovery.poison.PoisonRecordHandler;
import io.hamstring.recovery.state.ChangelogAbortHandler;
import io.hamstring.recovery.state.StateManager;
import io.hamstring.stage.StageProcessor;
import java.time.Duration;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Reads, processes and writes records exactly once, and recovers from failures. The thread that
 * calls {@link #run} is the loop thread: it owns the consumer and all mutable state. {@link #stop},
 * {@link #assignRole}, {@link #searchReleasedPartitions}, {@link #report} and {@link #isLive} are
 * safe to call from any thread.
 */
public final class ProcessingLoop implements Runnable {

  /** A loop without an iteration for this long is not live. */
  static final Duration LIVENESS_TIMEOUT = Duration.ofSeconds(60);

  /**
   * After this time without a response, the worker checks the connection. It is longer than several
   * heartbeats with their retries.
   */
  private static final Duration MAX_SILENCE = Duration.ofSeconds(20);

  private static final Duration BUSY_POLL = Duration.ofMillis(10);

  /** For a worker that has nothing to do. Records and events end the wait early. */
  private static final Duration IDLE_POLL = Duration.ofSeconds(1);

  private static final Duration WAIT_WITHOUT_CONSUMER = Duration.ofMillis(200);

  static final String STATE_IS_REFUSED =
      "parallelRecords cannot be used for a stage with state or a look-back, because its state changes in the order of a partition; remove it, and use more partitions and threads instead";

  private final LoopContext context;
  private final ClientFactory clientFactory;
  private final String firstInput;
  private final AssignedPartitions assignedPartitions;
  private final TransactionBuilder transactionBuilder;
  private final StateManager stateManager;
  private final Backpressure backpressure;
  private final StageExecutor batchExecutor;
  private final ProcessorOutage processorOutage;
  private final RateLimit rateLimit;
  private final PoisonRecordHandler poisonRecordHandler;
  private final StartOffsetResolver startOffsetResolver;
  private final LoopMetrics loopMetrics;
  private final RecoveryTracker recoveryTracker;
  private final ConsumerHolder consumerHolder;
  private final Committer committer;
  private final RecoveryRunner recoveryRunner;
  private final RebalanceHandler rebalanceHandler;
  private final RoleController roleController;
  private final ShutdownController shutdownController;
  private final RejoinController rejoinController;
  private final LatestWorkerReport latestWorkerReport;
  private final Consumer<WorkerEvent> events;
  private WorkerRole reportedRole;
  private boolean checkingConnection;
  private long nextConnectionCheckAt;
  private long polledAt;
  private volatile long lastIterationAt;
  private volatile boolean failed;
  private volatile boolean stopRequested;

  /**
   * Checks that a loop can run this processor with these settings.
   *
   * @throws IllegalArgumentException if not; the message says what to do
   */
  public static void requireSupported(WorkerSettings.Stage stage, StageProcessor<?> processor) {
    if (stage.recordLimits().isParallel()
        && (processor.initialState() != null || processor.lookBack() > 0)) {
      throw new IllegalArgumentException(STATE_IS_REFUSED);
    }
  }

  /**
   * Creates a loop. No client is opened before {@link #run}.
   *
   * @param events receives the start and end of recoveries, on the loop thread
   */
  @SuppressWarnings("unchecked")
  public ProcessingLoop(
      WorkerSettings settings,
      Incarnation incarnation,
      ClientFactory clientFactory,
      StageProcessor<?> processor,
      LoopContext context,
      Consumer<WorkerEvent> events) {
    requireSupported(settings.stage(), processor);
    this.context = context;
    this.clientFactory = clientFactory;
    this.firstInput = settings.stage().inputs().get(0);
    this.events =
        event -> {
          // The next steps may take long; do not wait for the next regular report.
          publish();
          events.accept(event);
        };
    var stageProcessor = (StageProcessor<Object>) processor;
    var groupCommit =
        processor.writesOutsideKafka() ? GroupCommit.OFF : settings.effectiveGroupCommit();
    this.loopMetrics = new LoopMetrics(settings.timeouts().maxPollInterval());
    this.assignedPartitions =
        AssignedPartitions.of(settings, incarnation, stageProcessor, groupCommit);
    this.transactionBuilder =
        new TransactionBuilder(groupCommit, !processor.isNonBlocking(), assignedPartitions);
    this.stateManager =
        new StateManager(
            settings.stage(), processor, context, clientFactory, assignedPartitions, events);
    var auditTrail = new AuditTrail(settings.stage().name(), settings.audit());
    var timeouts = settings.timeouts();
    this.recoveryTracker =
        new RecoveryTracker(
            !settings.stage().startsAsStandby(),
            settings.timeouts(),
            context,
            loopMetrics,
            this.events);
    this.consumerHolder = new ConsumerHolder(clientFactory, incarnation, context, recoveryTracker);
    var failureLog = new FailureLog(context, events);
    var outageDetector =
        new OutageDetector(
            settings.stage(), processor.isNonBlocking(), context, assignedPartitions);
    this.poisonRecordHandler =
        new PoisonRecordHandler(
            settings,
            context,
            clientFactory,
            assignedPartitions,
            transactionBuilder,
            auditTrail,
            loopMetrics,
            failureLog);
    this.committer =
        new Committer(
            timeouts,
            context,
            transactionBuilder,
            new TransactionalWriter(auditTrail),
            new ChangelogAbortHandler(
                stateManager, assignedPartitions, transactionBuilder, poisonRecordHandler),
            recoveryTracker,
            loopMetrics);
    this.recoveryRunner =
        new RecoveryRunner(
            timeouts, context, clientFactory, recoveryTracker, consumerHolder, committer);
    this.startOffsetResolver =
        new StartOffsetResolver(
            settings, context, assignedPartitions, recoveryTracker, consumerHolder);
    this.rebalanceHandler =
        new RebalanceHandler(
            settings,
            context,
            assignedPartitions,
            transactionBuilder,
            loopMetrics,
            recoveryTracker,
            consumerHolder,
            committer,
            recoveryRunner,
            startOffsetResolver);
    var recordLimits = settings.stage().recordLimits();
    this.processorOutage = new ProcessorOutage(context, assignedPartitions, recoveryTracker);
    this.rateLimit = new RateLimit(recordLimits.maxRecordsPerSecond(), context.nanos());
    var parts =
        new ExecutorParts(
            new StageCaller(stageProcessor),
            context,
            assignedPartitions,
            transactionBuilder,
            loopMetrics,
            new BatchResultHandler(
                context,
                transactionBuilder,
                auditTrail,
                poisonRecordHandler,
                outageDetector,
                failureLog),
            processorOutage,
            rateLimit);
    this.batchExecutor =
        recordLimits.isParallel()
            ? new ParallelExecutor(parts, settings)
            : new BatchExecutor(parts, settings, stateManager, () -> stopRequested);
    this.backpressure =
        new Backpressure(parts, batchExecutor, stateManager, recordLimits.parallelRecords());
    var work = new UncommittedWork(batchExecutor, transactionBuilder, assignedPartitions);
    this.roleController =
        new RoleController(settings, context, recoveryTracker, recoveryRunner, work);
    this.shutdownController =
        new ShutdownController(timeouts.shutdown(), work, recoveryTracker, recoveryRunner);
    this.rejoinController = new RejoinController(work, loopMetrics, context.nanos());
    this.latestWorkerReport =
        new LatestWorkerReport(
            settings,
            context,
            assignedPartitions,
            loopMetrics,
            recoveryTracker,
            consumerHolder,
            shutdownController,
            rebalanceHandler,
            batchExecutor,
            processorOutage,
            roleController,
            backpressure,
            stateManager,
            () ->
                Stream.concat(
                        clientFactory.writeProblems().stream(), outageDetector.problem().stream())
                    .toList());
    this.reportedRole = roleController.role();
    this.nextConnectionCheckAt = context.nanos();
    this.polledAt = context.nanos();
    this.lastIterationAt = context.nanos();
    publish();
  }

  /** Passes single measurements to {@code observer}. Call it before {@link #run}. */
  public void observe(LoopObserver observer) {
    loopMetrics.observe(observer);
  }

  /** Whether the loop is running, also during an outage of Kafka. */
  public boolean isLive() {
    return !failed && context.nanos() - lastIterationAt < LIVENESS_TIMEOUT.toNanos();
  }

  /** Whether the worker left its group for good because a batch did not end. */
  public boolean hasAbandonedBatch() {
    return shutdownController.hasAbandonedBatch();
  }

  public WorkerReport report() {
    return latestWorkerReport.latest(isLive());
  }

  /** Asks the worker to finish its batches, leave its group and stop. Returns at once. */
  public void stop() {
    stopRequested = true;
    shutdownController.requestStop();
    // Starts the next iteration at once.
    context.post(() -> {});
  }

  /**
   * Ends {@link #run} without committing, after an error on any thread. The worker is no longer
   * live.
   */
  public void fail() {
    failed = true;
    shutdownController.requestAbandon();
    context.post(() -> {});
  }

  /**
   * Leaves the group and closes the clients, whatever step was running. For the loop thread, after
   * {@link #fail} and the end of {@link #run}.
   */
  public void closeAfterFailure() {
    shutdownController.update(context.moment());
    recoveryTracker.handle(new RecoveryEvent.Stopping(context.moment()));
    long deadline = context.nanos() + LIVENESS_TIMEOUT.toNanos();
    while (!isStopped() && context.nanos() - deadline < 0) {
      recoveryRunner.runSteps(rebalanceHandler);
      context.awaitEvent(BUSY_POLL).ifPresent(Runnable::run);
    }
    publish();
  }

  /** Assigns a role to the worker. Returns at once; assigning the same role again has no effect. */
  public void assignRole(WorkerRole role) {
    context.post(() -> roleController.assignRole(role));
  }

  /**
   * Searches for partitions of a worker that was just removed from the group, to take them over.
   * Returns at once.
   */
  public void searchReleasedPartitions() {
    context.post(() -> consumerHolder.useConsumer(ConsumerClient::searchReleasedPartitions));
  }

  @Override
  public void run() {
    start();
    try {
      while (!isStopped() && !failed) {
        runOnce();
      }
    } finally {
      stateManager.close();
    }
    publish();
  }

  void start() {
    recoveryTracker.handle(new RecoveryEvent.Started(context.moment()));
  }

  /** For the loop thread only. */
  RecoveryState recoveryState() {
    return recoveryTracker.state();
  }

  /** For the loop thread only. */
  long usedMemory() {
    return backpressure.used();
  }

  boolean isStopped() {
    return shutdownController.isStopping()
        && recoveryTracker.isStable()
        && recoveryTracker.openClients().equals(OpenClients.NONE);
  }

  /** One iteration: handle events, continue recoveries, poll, start batches and commit. */
  void runOnce() {
    lastIterationAt = context.nanos();
    recoveryTracker.loopRuns();
    boolean handledEvents = context.hasEvents();
    for (var event = context.nextEvent(); event.isPresent(); event = context.nextEvent()) {
      event.get().run();
    }
    updateMembership();
    if (roleController.role() != reportedRole) {
      reportedRole = roleController.role();
      events.accept(new WorkerEvent.RoleChanged(reportedRole));
    }
    recoveryRunner.runSteps(rebalanceHandler);
    transactionBuilder
        .takeRewinds()
        .forEach(
            (partition, position) ->
                consumerHolder.useConsumer(
                    consumer -> startOffsetResolver.readAgain(consumer, partition, position)));
    // What events have finished must not wait for new records.
    pollOrWait(handledEvents ? Duration.ZERO : pollTimeout());
    stateManager.followAssignment();
    processorOutage.followAssignment();
    batchExecutor.interruptOverdue(context.nanos());
    if (recoveryTracker.isStable()) {
      consumerHolder.consumer().ifPresent(this::processAndCommit);
    }
    // Only at the end: pausing costs a request to the client thread, and batches that were
    // processed at once free the queues.
    consumerHolder.useConsumer(backpressure::update);
    consumerHolder.keepConnectionsOpen();
    latestWorkerReport.publishIfDue();
  }

  /** Starts joining, leaving or stopping when it is time. */
  private void updateMembership() {
    var now = context.moment();
    shutdownController.update(now);
    if (shutdownController.isStopping() || !recoveryTracker.isStable()) {
      rejoinController.cancel();
    }
    if (shutdownController.isStopping()) {
      return;
    }
    roleController.followRole(now.nanos());
    if (recoveryTracker.isStable() && !roleController.isLeavingToStandBy()) {
      consumerHolder.useConsumer(
          consumer -> rejoinController.takeReleasedPartitions(consumer, now.nanos()));
    }
  }

  private boolean acceptsWork() {
    return !shutdownController.isStopping()
        && !roleController.isLeavingToStandBy()
        && !rejoinController.isJoiningAgain();
  }

  private void processAndCommit(ConsumerClient consumerClient) {
    var now = context.nanos();
    startOffsetResolver.requestIfNeeded(consumerClient, now);
    if (startOffsetResolver.mustCheckTopics()) {
      return;
    }
    consumerHolder.useConsumer(stateManager::advance);
    if (!recoveryTracker.isStable()) {
      return;
    }
    poisonRecordHandler.checkDeadLetterTopic(now);
    batchExecutor.collectResults(now);
    if (acceptsWork()) {
      assignedPartitions.chooseSuspect(batchExecutor.isIdle(), now);
      // Hand over what is ready first; the producer thread can write it while new batches are
      // processed here.
      if (transactionBuilder.hasWaitingBatches()) {
        committer.commitIfDue(consumerClient.membership(), now);
      }
      batchExecutor.startBatches(now);
    }
    committer.commitIfDue(consumerClient.membership(), now);
  }

  private void pollOrWait(Duration timeout) {
    var consumer = consumerHolder.consumer();
    if (consumer.isEmpty() || recoveryTracker.isFenced()) {
      loopMetrics.pollingStopped();
      context.awaitEvent(WAIT_WITHOUT_CONSUMER).ifPresent(Runnable::run);
      return;
    }
    if (hasEnoughRecords()) {
      var untilPoll =
          Duration.ofNanos(Math.max(0, polledAt + BUSY_POLL.toNanos() - context.nanos()));
      context
          .awaitEvent(timeout.compareTo(untilPoll) < 0 ? timeout : untilPoll)
          .ifPresent(Runnable::run);
      return;
    }
    polledAt = context.nanos();
    loopMetrics.recordPoll(polledAt);
    try {
      if (recoveryTracker.isStable()) {
        checkConnectionIfSilent(consumer.get());
      }
      var pollResult = poll(consumer.get(), timeout);
      assignedPartitions.addRecords(pollResult, context.nanos());
      assignedPartitions.noteLag(pollResult, consumer.get()::lag);
      assignedPartitions.addFetchFailures(pollResult.failures(), context.now(), context.nanos());
      startOffsetResolver.addOutOfRange(pollResult.outOfRange());
    } catch (KafkaCallException failed) {
      // After a long pause of the process, the consumer reports here that it is no longer a group
      // member.
      loopMetrics.recordPoll(context.nanos());
      recoveryTracker.fail(failed);
    }
  }

  /**
   * Whether the next poll can wait. A poll after each event would cost time, and records that wait
   * in the queues cost more garbage collection than the client's unparsed responses.
   */
  private boolean hasEnoughRecords() {
    return context.nanos() - polledAt < BUSY_POLL.toNanos()
        && recoveryTracker.isStable()
        && (!batchExecutor.isIdle() || transactionBuilder.isFull())
        && backpressure.hasEnoughRecords();
  }

  /**
   * Detects an outage while nothing is committed, because polling does not fail then. It asks the
   * brokers on another thread; the consumer may only be waiting for a rebalance.
   */
  private void checkConnectionIfSilent(ConsumerClient consumerClient) {
    if (consumerClient.timeSinceLastResponse().compareTo(MAX_SILENCE) > 0
        && !checkingConnection
        && context.nanos() - nextConnectionCheckAt >= 0) {
      checkingConnection = true;
      context.request(
          () -> clientFactory.topicExists(firstInput),
          (exists, failure) -> connectionChecked(failure));
    }
  }

  private void connectionChecked(KafkaCallException failure) {
    checkingConnection = false;
    nextConnectionCheckAt = context.nanos() + MAX_SILENCE.toNanos();
    if (failure != null
        && failure.kind() == FailureKind.TRANSPORT_LOST
        && recoveryTracker.isStable()) {
      recoveryTracker.fail(failure.kind(), "no broker answers: " + failure.getMessage());
    }
  }

  // An event ends the wait. Events that arrived before {@code onPost} was set are found by {@code
  // hasEvents}.
  private PollResult poll(ConsumerClient consumerClient, Duration timeout) {
    if (assignedPartitions.all().stream().anyMatch(partitionState -> partitionState.isPaused())) {
      return pollWithoutWaiting(consumerClient, timeout);
    }
    context.onPost(consumerClient::wakeUp);
    try {
      return consumerClient.poll(context.hasEvents() ? Duration.ZERO : timeout);
    } finally {
      context.onPost(null);
    }
  }

  /**
   * Kafka's consumer (4.3, 4.4) does not wait in a poll while it has records of a paused partition.
   * It checks them in a busy loop until the poll times out, which uses a whole core.
   */
  private PollResult pollWithoutWaiting(ConsumerClient consumerClient, Duration timeout) {
    context
        .awaitEvent(timeout.compareTo(BUSY_POLL) < 0 ? timeout : BUSY_POLL)
        .ifPresent(Runnable::run);
    return consumerClient.poll(Duration.ZERO);
  }

  private Duration pollTimeout() {
    if (recoveryTracker.isStable() && acceptsWork() && batchExecutor.hasMoreWork()) {
      return Duration.ZERO;
    }
    long now = context.nanos();
    boolean busy =
        !batchExecutor.isIdle()
            || !transactionBuilder.isEmpty()
            || !recoveryTracker.isStable()
            || startOffsetResolver.isPending()
            || rebalanceHandler.isInProgress();
    if (busy) {
      // Polls count whole milliseconds.
      return Duration.ofNanos(
          Math.min(transactionBuilder.lingerNanos(now), BUSY_POLL.toNanos() - 1_000_000)
              + 1_000_000);
    }
    long due = Math.max(assignedPartitions.nanosUntilDue(now), rateLimit.nanosUntilAvailable(now));
    return due < IDLE_POLL.toNanos() ? Duration.ofNanos(Math.max(due, 1_000_000)) : IDLE_POLL;
  }

  private void publish() {
    latestWorkerReport.publish();
  }
}
