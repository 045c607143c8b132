package io.hamstring.recovery.loop;

import io.hamstring.contract.names.Incarnation;
import io.hamstring.contract.report.WorkerProblem;
import io.hamstring.contract.report.WorkerReport;
import io.hamstring.contract.report.WorkerRole;
import io.hamstring.contract.settings.Feeder;
import io.hamstring.contract.settings.TimeChain;
import io.hamstring.contract.settings.WorkerSettings;
import io.hamstring.recovery.client.ClientFactory;
import io.hamstring.recovery.client.ConsumerClient;
import io.hamstring.recovery.client.FeederClient;
import io.hamstring.recovery.context.LoopContext;
import io.hamstring.recovery.context.LoopObserver;
import io.hamstring.recovery.context.WorkerEvent;
import io.hamstring.recovery.lookup.TableSource;
import io.hamstring.recovery.partition.AssignedPartitions;
import io.hamstring.recovery.partition.Intake;
import io.hamstring.recovery.plan.OpenClients;
import io.hamstring.recovery.plan.RecoveryEvent;
import io.hamstring.recovery.plan.RecoveryState;
import io.hamstring.stage.OffsetStoringProcessor;
import io.hamstring.stage.StageProcessor;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Reads, processes and writes records exactly once, and recovers from failures. The thread that
 * calls {@link #run} is the loop thread: it owns the consumer and all mutable state. {@link #stop},
 * {@link #assignRole}, {@link #searchReleasedPartitions}, {@link #report} and {@link #isLive} are
 * safe to call from any thread.
 */
public final class ProcessingLoop implements Runnable {

  /** A loop without an iteration for this long is not live. */
  static final Duration LIVENESS_TIMEOUT = Duration.ofSeconds(60);

  /** For a worker that has nothing to do. Records and events end the wait early. */
  private static final Duration IDLE_POLL = Duration.ofSeconds(1);

  private final LoopContext context;
  private final LoopParts parts;
  private final LongTasks longTasks;
  private WorkerRole reportedRole;
  private boolean isStopped;
  private volatile long lastIterationAt;
  private volatile Supplier<List<StackTraceElement>> loopStack;
  private volatile boolean failed;

  /**
   * Checks that a loop can run this processor with these settings.
   *
   * @throws IllegalArgumentException if not; the message says what to do
   */
  public static void requireSupported(WorkerSettings.Stage stage, StageProcessor<?> processor) {
    boolean isStateful = processor.initialState() != null || processor.lookBack() > 0;
    if (isStateful && stage.isCustom() && stage.inputs().size() > 1 && !stage.statePerInput()) {
      throw new IllegalArgumentException(
          ("inputs: the stateful stage reads the topics %1$s, which do not share their state, even"
                  + " for the same key. Merge them in a stage of type repartition with inputs:"
                  + " {topics: [%1$s]}, and read only that stage (see \"Merge two"
                  + " topics\" in operator/docs/state.md). If separate state is intended, set"
                  + " statePerInput: true, or call statePerInput() in the library")
              .formatted(String.join(", ", stage.inputs())));
    }
    if (!stage.recordLimits().isParallel()) {
      return;
    }
    if (isStateful) {
      throw new IllegalArgumentException(StageCaller.STATE_IS_REFUSED);
    }
    if (processor instanceof OffsetStoringProcessor) {
      throw new IllegalArgumentException(
          "parallelRecords: a stage that stores its offsets in a database needs the records of each partition in order; remove it, and raise concurrency (threads in the library)");
    }
  }

  /** Creates a loop without lookup tables. */
  public ProcessingLoop(
      WorkerSettings settings,
      Incarnation incarnation,
      ClientFactory clientFactory,
      StageProcessor<?> processor,
      LoopContext context,
      Consumer<WorkerEvent> events) {
    this(settings, incarnation, clientFactory, List.of(), processor, context, events);
  }

  /**
   * Creates a loop. No client is opened before {@link #run}.
   *
   * @param tables the lookup tables that the processor has received
   * @param events receives the start and end of recoveries, on the loop thread
   */
  @SuppressWarnings("unchecked")
  public ProcessingLoop(
      WorkerSettings settings,
      Incarnation incarnation,
      ClientFactory clientFactory,
      List<TableSource> tables,
      StageProcessor<?> processor,
      LoopContext context,
      Consumer<WorkerEvent> events) {
    requireSupported(settings.stage(), processor);

    this.context = context;
    this.parts =
        new LoopParts(
            settings,
            incarnation,
            clientFactory,
            tables,
            (StageProcessor<Object>) processor,
            context,
            events,
            this::showLife);
    this.longTasks = new LongTasks(context, events);
    this.reportedRole = parts.roleController.role();
    this.lastIterationAt = context.nanos();
    parts.report.publish();
  }

  /**
   * Makes input wait for the stages that feed the lookup tables. Call it before {@link #run}.
   *
   * @param feeders returns the current feeders without blocking, upstream stages first, or nothing
   *     if they are unknown
   */
  public void waitFor(Supplier<Optional<List<Feeder>>> feeders, FeederClient client) {
    parts.lookup.waitFor(feeders, client);
  }

  /**
   * Makes the worker take part in a sorted chain. Call it before {@link #run}.
   *
   * @param chain returns the stage's current part without blocking, or nothing if that is unknown
   */
  public void follow(Supplier<Optional<TimeChain>> chain) {
    parts.time.follow(chain);
  }

  /** Passes single measurements to {@code observer}. Call it before {@link #run}. */
  public void observe(LoopObserver observer) {
    parts.metrics.observe(observer);
  }

  /** Whether the loop is running, also during an outage of Kafka. */
  public boolean isLive() {
    return !failed && context.nanos() - lastIterationAt < LIVENESS_TIMEOUT.toNanos();
  }

  /** Whether the worker left its group for good because a batch did not end. */
  public boolean hasAbandonedBatch() {
    return parts.shutdownController.hasAbandonedBatch();
  }

  /**
   * The loop's latest report. If the loop or a thread for its clients is blocked, this adds where.
   */
  public WorkerReport report() {
    var report = parts.report.latest(isLive());
    if (report.diagnostics().problem(WorkerProblem.Kind.LONG_CALL).isPresent()) {
      return report;
    }
    return StackSample.ifLong(loopStack, context.nanos() - lastIterationAt, () -> "the loop's call")
        .or(() -> longTasks.sample(context.nanos()))
        .map(sample -> report.with(report.ready(), List.of(sample.asProblem(context.now()))))
        .orElse(report);
  }

  /** Asks the worker to finish its batches, leave its group and stop. Returns at once. */
  public void stop() {
    parts.shutdownController.requestStop();
    // Starts the next iteration at once.
    context.post(() -> {});
  }

  /**
   * Ends {@link #run} without committing, after an error on any thread. The worker is no longer
   * live.
   */
  public void fail() {
    failed = true;
    parts.shutdownController.requestAbandon();
    context.post(() -> {});
  }

  /**
   * Leaves the group and closes the clients, whatever step was running. For the loop thread, after
   * {@link #fail} and the end of {@link #run}.
   */
  public void closeAfterFailure() {
    parts.shutdownController.update(context.moment());
    parts.recoveryTracker.handle(new RecoveryEvent.Stopping(context.moment()));
    long deadline = context.nanos() + LIVENESS_TIMEOUT.toNanos();
    while (!isStopped() && context.nanos() - deadline < 0) {
      runSteps();
      context.awaitEvent(Poller.BUSY_POLL).ifPresent(Runnable::run);
    }
    parts.report.publish();
  }

  /** Assigns a role to the worker. Returns at once; assigning the same role again has no effect. */
  public void assignRole(WorkerRole role) {
    context.post(() -> parts.roleController.assignRole(role));
  }

  /**
   * Searches for partitions of a worker that was just removed from the group, to take them over.
   * Returns at once.
   */
  public void searchReleasedPartitions() {
    context.post(() -> parts.consumerHolder.useConsumer(ConsumerClient::searchReleasedPartitions));
  }

  @Override
  public void run() {
    start();
    try {
      while (!isStopped() && !failed) {
        runOnce();
      }
    } finally {
      loopStack = null;
      parts.stateManager.close();
      parts.lookup.close();
    }
    parts.report.publish();
  }

  void start() {
    loopStack = context.stackOfThisThread();
    parts.recoveryTracker.handle(new RecoveryEvent.Started(context.moment()));
    parts.lookup.advance();
  }

  /** For the loop thread only. */
  RecoveryState recoveryState() {
    return parts.recoveryTracker.state();
  }

  /** For the loop thread only. */
  long usedMemory() {
    return parts.backpressure.used();
  }

  /** For the loop thread only. */
  AssignedPartitions partitions() {
    return parts.partitions;
  }

  boolean isStopped() {
    return isStopped;
  }

  private void runSteps() {
    parts.recoveryRunner.runSteps(parts.rebalanceHandler);
    isStopped =
        parts.shutdownController.isStopping()
            && parts.recoveryTracker.isStable()
            && parts.recoveryTracker.openClients().equals(OpenClients.NONE)
            && parts.committer.finish(context.nanos());
  }

  /** One iteration: handle events, continue recoveries, poll, start calls and commit. */
  void runOnce() {
    lastIterationAt = context.nanos();
    parts.recoveryTracker.loopRuns();
    longTasks.logIfLong(lastIterationAt);
    boolean handledEvents = context.hasEvents();
    for (var event = context.nextEvent(); event.isPresent(); event = context.nextEvent()) {
      event.get().run();
    }
    updateMembership();
    parts.partitions.scheduler.setIntake(intake());
    if (parts.roleController.role() != reportedRole) {
      reportedRole = parts.roleController.role();
      parts.announce(new WorkerEvent.RoleChanged(reportedRole));
    }
    runSteps();
    if (handledEvents && parts.poller.canFollowNextCall()) {
      parts.processing.advance();
    }
    // What events have finished must not wait for new records.
    parts.poller.pollOrWait(
        handledEvents
            ? Duration.ZERO
            : parts.time.limitWait(parts.lookup.limitWait(pollTimeout())));
    parts.processing.advance();
    // Only at the end: pausing costs a request to the client thread, and batches that were
    // processed at once free the queues.
    parts.consumerHolder.useConsumer(parts.backpressure::update);
    parts.consumerHolder.keepConnectionsOpen();
    parts.report.publishIfDue();
  }

  private void showLife() {
    lastIterationAt = context.nanos();
    parts.recoveryTracker.loopRuns();
    parts.report.publishIfDue();
  }

  /** Starts joining, leaving or stopping when it is time. */
  private void updateMembership() {
    var now = context.moment();
    parts.shutdownController.update(now);
    if (parts.shutdownController.isStopping() || !parts.recoveryTracker.isStable()) {
      parts.rejoinController.cancel();
    }
    if (parts.shutdownController.isStopping()) {
      return;
    }
    parts.roleController.followRole(now.nanos());
    if (parts.recoveryTracker.isStable() && !parts.roleController.isLeaving()) {
      parts.consumerHolder.useConsumer(
          consumer -> parts.rejoinController.takeReleasedPartitions(consumer, now.nanos()));
    }
  }

  private Intake intake() {
    if (parts.shutdownController.isStopping()) {
      return parts.shutdownController.intake(context.nanos());
    }
    if (parts.roleController.isLeaving()) {
      return parts.roleController.intake(context.nanos());
    }
    return parts.rejoinController.isJoiningAgain() ? Intake.NONE : Intake.ALL;
  }

  private Duration pollTimeout() {
    boolean isStable = parts.recoveryTracker.isStable();
    if (isStable
        && parts.partitions.scheduler.intake() == Intake.ALL
        && parts.executor.hasMoreWork()) {
      return Duration.ZERO;
    }
    if (isStable && parts.startOffsets.awaitsCoordinator()) {
      // The loop waits for the confirmation instead, which is lost if it arrives during a poll.
      return Duration.ZERO;
    }
    long now = context.nanos();
    boolean busy =
        !parts.executor.isIdle()
            || !parts.transactions.isEmpty()
            || !isStable
            || parts.startOffsets.isPending()
            || parts.rebalanceHandler.isInProgress();
    if (busy) {
      // Polls count whole milliseconds.
      return Duration.ofNanos(
          Math.min(parts.transactions.lingerNanos(now), Poller.BUSY_POLL.toNanos() - 1_000_000)
              + 1_000_000);
    }
    long due = parts.executor.nanosUntilDue(now);
    return due < IDLE_POLL.toNanos() ? Duration.ofNanos(Math.max(due, 1_000_000)) : IDLE_POLL;
  }
}
