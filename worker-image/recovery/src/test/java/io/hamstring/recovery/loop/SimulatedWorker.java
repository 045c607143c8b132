package io.hamstring.recovery.loop;

import io.hamstring.contract.names.Incarnation;
import io.hamstring.contract.records.WorkerVersion;
import io.hamstring.contract.report.WorkerReport.RecoveryReport;
import io.hamstring.contract.report.WorkerRole;
import io.hamstring.contract.settings.WorkerSettings;
import io.hamstring.recovery.client.MemoryBudget;
import io.hamstring.recovery.context.CopyLimits;
import io.hamstring.recovery.context.LoopContext;
import io.hamstring.recovery.context.WorkerEvent;
import io.hamstring.recovery.lookup.TableSource;
import io.hamstring.recovery.plan.BackOffPolicy;
import io.hamstring.recovery.plan.RecoveryStep;
import io.hamstring.recovery.runtime.ThreadStack;
import io.hamstring.recovery.simulation.ResponseTimes.Request;
import io.hamstring.recovery.simulation.SimulatedClientFactory;
import io.hamstring.recovery.simulation.SimulatedKafka;
import io.hamstring.stage.InputRecord;
import io.hamstring.stage.Partition;
import io.hamstring.stage.StageProcessor;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** Runs the real processing loop step by step, without threads. */
final class SimulatedWorker implements LoopContext {

  /** A call that {@link #takes} this time ends when it is interrupted. */
  static final Duration UNTIL_INTERRUPTED = Duration.ofDays(1_000);

  /** Gets the age of each call that is interrupted. */
  Consumer<Duration> onInterrupt = age -> {};

  /** During a trial, only records before this offset may be discarded. */
  long knownBadEnd;

  boolean isOnTrial;
  String version = "first";
  WorkerVersion workerVersion = WorkerVersion.NONE;
  CopyLimits copyLimits = CopyLimits.DEFAULT;

  final Incarnation incarnation;
  final SimulatedClientFactory client;
  final ProcessingLoop processingLoop;
  boolean paused;
  boolean dead;

  /** Whether batches never end. */
  boolean batchesHang;

  /** Whether the producer thread does nothing. */
  boolean commitsHang;

  /** Whether changelogs are not read. */
  boolean restoresHang;

  int interrupts;

  /** How many calls have begun to run. */
  int calls;

  /** How often a processing thread was given work. */
  int turns;

  /** How far the wall clock was set forward; negative if it was set back. */
  Duration clockChange = Duration.ZERO;

  final List<RecoveryReport> endedRecoveries = new ArrayList<>();

  final List<WorkerEvent.RecordFailed> loggedFailures = new ArrayList<>();
  final List<WorkerEvent.CallCancelled> loggedCancellations = new ArrayList<>();

  final List<WorkerEvent.CallIsLong> loggedLongCalls = new ArrayList<>();
  final List<WorkerEvent.AssignmentChanged> loggedAssignments = new ArrayList<>();

  final List<String> loggedStateProblems = new ArrayList<>();
  final List<String> loggedStateWarnings = new ArrayList<>();

  int replacedConsumers;

  /** The roles that the worker has reported. */
  final List<WorkerRole> roles = new ArrayList<>();

  private final SimulatedKafka kafka;
  private final MemoryBudget memoryBudget;
  private final ArrayDeque<Runnable> events = new ArrayDeque<>();
  private final ArrayDeque<Runnable> transactions = new ArrayDeque<>();
  private final List<Runnable> batches = new ArrayList<>();
  private final ArrayDeque<ClientTask> requests = new ArrayDeque<>();
  private final Map<ClientThread, Long> busyUntil = new EnumMap<>(ClientThread.class);
  private final ArrayDeque<ClientTask> hangingRestores = new ArrayDeque<>();
  private final ArrayDeque<Runnable> slowBatches = new ArrayDeque<>();
  private final List<Runnable> lookups = new ArrayList<>();
  private final List<TimedCall> timedCalls = new ArrayList<>();
  private final List<LateEvent> lateEvents = new ArrayList<>();
  private final List<SubmittedCall> interruptedCalls = new ArrayList<>();
  private final int maxCalls;
  private SubmittedCall currentCall = new SubmittedCall();
  private boolean holdsBack = true;
  private boolean currentBatchIsSlow;
  private Duration currentCallTakes;
  private Runnable currentCallReturns;
  private boolean inLoop;
  private boolean inTransaction;

  /** A call from the moment of its submission, when its deadline starts to run. */
  private static final class SubmittedCall {

    /** The first record that fails if the call is interrupted; null until the call runs. */
    private InputRecord record;
  }

  /** A call whose code has run, and that seems to run until a later time. */
  private record TimedCall(long endsAt, Runnable returns, Runnable event) {}

  /** The threads that wait for brokers. Each runs one task at a time. */
  private enum ClientThread {
    REQUESTS,
    RESTORES,
    PRODUCER
  }

  /** The result of a task that has waited for slow responses. */
  private record LateEvent(long dueAt, Runnable event) {}

  private record ClientTask(ClientThread thread, Runnable work) {}

  /** Thrown by a batch that crashes the process. */
  static final class ProcessCrash extends Error {
    private static final long serialVersionUID = 1L;
  }

  SimulatedWorker(
      SimulatedKafka kafka,
      Incarnation incarnation,
      WorkerSettings settings,
      StageProcessor<?> processor,
      MemoryBudget memoryBudget) {
    this(kafka, incarnation, settings, List.of(), processor, memoryBudget);
  }

  SimulatedWorker(
      SimulatedKafka kafka,
      Incarnation incarnation,
      WorkerSettings settings,
      List<TableSource> tables,
      StageProcessor<?> processor,
      MemoryBudget memoryBudget) {
    this.kafka = kafka;
    this.maxCalls = settings.stage().maxCalls();
    this.memoryBudget = memoryBudget;
    this.incarnation = incarnation;
    this.client = kafka.client(incarnation, settings.stage().inputs());
    this.processingLoop =
        new ProcessingLoop(settings, incarnation, client, tables, processor, this, this::note);
    processingLoop.start();
  }

  /** Runs one step of a random thread, unless that thread is busy. */
  void step() {
    if (paused || processingLoop.isStopped()) {
      return;
    }
    endTimedCalls();
    // A step can interrupt a task of this worker.
    var interruptedTask = client.taskTime;
    client.taskTime = Duration.ZERO;
    if (!lookups.isEmpty() && kafka.random().nextBoolean()) {
      client.taskTime = kafka.responseTimes.of(Request.LEADER_OFFSETS);
      lookups.remove(kafka.random().nextInt(lookups.size())).run();
      client.taskTime = Duration.ZERO;
    }
    switch (kafka.random().nextInt(4)) {
      case 0, 1 -> runLoopOnce();
      case 2 -> transact();
      default -> {
        if (!sendRequest()) {
          process();
        }
      }
    }
    client.taskTime = interruptedTask;
  }

  void runLoopOnce() {
    if (inLoop) {
      return;
    }
    inLoop = true;
    boolean hadEvents = hasEvents();
    boolean hadTransaction =
        !transactions.isEmpty() && processingLoop.recoveryState().openClients().transaction();
    boolean hadBatches = !batches.isEmpty() || hadTransaction;
    client.hasWaitedForRecords();
    try {
      processingLoop.runOnce();
    } catch (ProcessCrash crash) {
      crash();
    } finally {
      inLoop = false;
    }
    if (client.hasPolledWhilePaused()) {
      throw new AssertionError(incarnation + " waits in a poll although partitions are paused");
    }
    if (client.hasWaitedForRecords() && hadEvents) {
      throw new AssertionError(incarnation + " waits for records before it commits what is ready");
    }
    if (client.hasJoinedAgain() && hadBatches) {
      throw new AssertionError(incarnation + " joins again before its batches are committed");
    }
    var plan = processingLoop.recoveryState().ongoing();
    boolean waits = !dead && plan.filter(p -> p.step() == RecoveryStep.BACK_OFF).isPresent();
    if (!dead
        && processingLoop.recoveryState().isStable()
        && !processingLoop.recoveryState().joinsGroup()) {
      var openClients = processingLoop.recoveryState().openClients();
      if (openClients.consumer() || openClients.transaction()) {
        throw new AssertionError(
            incarnation + " is not in its group, but has these clients: " + openClients);
      }
    }
    if (waits && processingLoop.recoveryState().openClients().consumer()) {
      throw new AssertionError(incarnation + " backs off inside its group: " + plan);
    }
  }

  private boolean transact() {
    if (inTransaction || commitsHang || transactions.isEmpty() || isBusy(ClientThread.PRODUCER)) {
      return false;
    }
    inTransaction = true;
    try {
      run(new ClientTask(ClientThread.PRODUCER, transactions.pollFirst()));
    } finally {
      inTransaction = false;
    }
    return true;
  }

  private boolean sendRequest() {
    var next = requests.stream().filter(task -> !isBusy(task.thread)).findFirst();
    next.ifPresent(
        task -> {
          requests.remove(task);
          run(task);
        });
    return next.isPresent();
  }

  private boolean isBusy(ClientThread thread) {
    return busyUntil.getOrDefault(thread, Long.MIN_VALUE) > kafka.now();
  }

  private void run(ClientTask task) {
    try {
      task.work.run();
      busyUntil.put(task.thread, kafka.now() + client.taskTime.toNanos());
    } finally {
      client.taskTime = Duration.ZERO;
    }
  }

  private boolean process() {
    if (batches.isEmpty() || batchesHang) {
      return false;
    }
    try {
      calls++;
      batches.remove(kafka.random().nextInt(batches.size())).run();
    } catch (ProcessCrash crash) {
      crash();
    }
    return true;
  }

  private void crash() {
    paused = true;
    dead = true;
    client.stopped(true);
  }

  @Override
  public Runnable submitBatch(Runnable batch) {
    var call = new SubmittedCall();
    batches.add(() -> runCall(call, batch));
    turns++;
    if (runningBatches() > maxCalls) {
      throw new SimulationError(incarnation + " runs more than " + maxCalls + " batches");
    }
    long submittedAt = kafka.now();
    return () -> interrupt(call, submittedAt);
  }

  private void runCall(SubmittedCall call, Runnable batch) {
    var outer = currentCall;
    currentCall = call;
    try {
      batch.run();
    } finally {
      currentCall = outer;
    }
  }

  /** Called by a batch with the first record that fails if its call is interrupted. */
  void isAt(InputRecord record) {
    currentCall.record = record;
  }

  /**
   * Whether a call was interrupted at this record. The call has either hung, or waited for its turn
   * while the simulation skipped the time that another call hung.
   */
  boolean wasInterruptedAt(Partition partition, long offset) {
    return interruptedCalls.stream()
        .map(call -> call.record)
        .anyMatch(at -> at != null && at.partition().equals(partition) && at.offset() == offset);
  }

  private void interrupt(SubmittedCall interrupted, long submittedAt) {
    interrupts++;
    interruptedCalls.add(interrupted);
    onInterrupt.accept(Duration.ofNanos(kafka.now() - submittedAt));
    timedCalls.replaceAll(
        call ->
            call.endsAt() - kafka.now() > UNTIL_INTERRUPTED.toNanos() / 2
                ? new TimedCall(kafka.now(), call.returns(), call.event())
                : call);
  }

  /** Whether the loop can run while the current call does, and no earlier batch was part of it. */
  boolean canRunLoopInCall() {
    return !inLoop && currentCallTakes == null;
  }

  int runningBatches() {
    return batches.size() + slowBatches.size() + timedCalls.size();
  }

  /** Ends the batches that {@link #endsLate} has held back, and holds back no further ones. */
  void finishSlowBatches() {
    holdsBack = false;
    events.addAll(slowBatches);
    slowBatches.clear();
  }

  /** Called by a batch, so that it seems to run until {@link #finishSlowBatches}. */
  void endsLate() {
    currentBatchIsSlow = holdsBack;
  }

  /**
   * Called by a batch, so that its call seems to run for this much more time. Then {@code returns}
   * runs.
   */
  void takes(Duration time, Runnable returns) {
    var earlier = currentCallTakes == null ? null : currentCallReturns;
    currentCallTakes = earlier == null ? time : currentCallTakes.plus(time);
    currentCallReturns =
        earlier == null
            ? returns
            : () -> {
              earlier.run();
              returns.run();
            };
  }

  private void endTimedCalls() {
    lateEvents.stream()
        .filter(late -> late.dueAt <= kafka.now())
        .map(LateEvent::event)
        .forEach(events::addLast);
    lateEvents.removeIf(late -> late.dueAt <= kafka.now());
    for (var calls = timedCalls.iterator(); calls.hasNext(); ) {
      var call = calls.next();
      if (call.endsAt() <= kafka.now()) {
        calls.remove();
        call.returns().run();
        events.addLast(call.event());
      }
    }
  }

  private void note(WorkerEvent event) {
    if (event instanceof WorkerEvent.RecoveryEnded recovery) {
      endedRecoveries.add(recovery.report());
    } else if (event instanceof WorkerEvent.RecordFailed failure) {
      loggedFailures.add(failure);
    } else if (event instanceof WorkerEvent.CallCancelled cancelled) {
      loggedCancellations.add(cancelled);
    } else if (event instanceof WorkerEvent.CallIsLong call) {
      loggedLongCalls.add(call);
    } else if (event instanceof WorkerEvent.StateProblem problem) {
      loggedStateProblems.add(problem.detail());
    } else if (event instanceof WorkerEvent.StateWarning warning) {
      loggedStateWarnings.add(warning.detail());
    } else if (event instanceof WorkerEvent.AssignmentChanged assignment) {
      loggedAssignments.add(assignment);
    } else if (event instanceof WorkerEvent.ConsumerReplaced) {
      replacedConsumers++;
    } else if (event instanceof WorkerEvent.RoleChanged change) {
      roles.add(change.role());
    }
  }

  @Override
  public Supplier<List<StackTraceElement>> stackOfThisThread() {
    return new ThreadStack(Thread.currentThread());
  }

  @Override
  public void submitRequest(Runnable request) {
    requests.addLast(new ClientTask(ClientThread.REQUESTS, request));
  }

  @Override
  public void submitRestore(Runnable restore) {
    (restoresHang ? hangingRestores : requests)
        .addLast(new ClientTask(ClientThread.RESTORES, restore));
  }

  /** Ends {@link #restoresHang}. */
  void resumeRestores() {
    restoresHang = false;
    requests.addAll(hangingRestores);
    hangingRestores.clear();
  }

  @Override
  public void submitToProducerThread(Runnable task) {
    transactions.addLast(task);
  }

  @Override
  public void post(Runnable event) {
    if (!client.taskTime.isZero()) {
      lateEvents.add(new LateEvent(kafka.now() + client.taskTime.toNanos(), event));
      return;
    }
    if (currentCallTakes == null) {
      (currentBatchIsSlow ? slowBatches : events).addLast(event);
    } else {
      timedCalls.add(
          new TimedCall(kafka.now() + currentCallTakes.toNanos(), currentCallReturns, event));
    }
    currentBatchIsSlow = false;
    currentCallTakes = null;
  }

  @Override
  public void submitLookup(Runnable task) {
    lookups.add(task);
  }

  @Override
  public void onPost(Runnable action) {
    // Nothing waits.
  }

  @Override
  public boolean hasEvents() {
    return !events.isEmpty();
  }

  @Override
  public Optional<Runnable> nextEvent() {
    return Optional.ofNullable(events.pollFirst());
  }

  @Override
  public Optional<Runnable> awaitEvent(Duration timeout) {
    if (dead) {
      throw new ProcessCrash();
    }
    endTimedCalls();
    if (events.isEmpty() && !transact() && !sendRequest() && !process()) {
      kafka.advanceTime(
          timeout.compareTo(Duration.ofMillis(500)) < 0 ? timeout : Duration.ofMillis(500));
    }
    return nextEvent();
  }

  @Override
  public Instant now() {
    return Instant.ofEpochMilli(kafka.now() / 1_000_000).plus(clockChange);
  }

  @Override
  public long nanos() {
    return kafka.now();
  }

  @Override
  public double random() {
    return kafka.random().nextDouble();
  }

  @Override
  public BackOffPolicy backOff() {
    return BackOffPolicy.DEFAULT;
  }

  @Override
  public boolean mayGiveUpRecord(Partition partition, long offset) {
    return !isOnTrial || offset < knownBadEnd;
  }

  @Override
  public WorkerVersion workerVersion() {
    return workerVersion;
  }

  @Override
  public String version() {
    return version;
  }

  @Override
  public CopyLimits copyLimits() {
    return copyLimits;
  }

  @Override
  public MemoryBudget memoryBudget() {
    return memoryBudget;
  }
}
