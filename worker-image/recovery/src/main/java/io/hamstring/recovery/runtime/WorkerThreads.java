package io.hamstring.recovery.runtime;

import io.hamstring.contract.records.WorkerVersion;
import io.hamstring.recovery.client.MemoryBudget;
import io.hamstring.recovery.context.LoopContext;
import io.hamstring.recovery.context.RunningTask;
import io.hamstring.recovery.plan.BackOffPolicy;
import io.hamstring.stage.Partition;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BiPredicate;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * The threads of a worker: a pool for batches, one thread that owns the producer, one that reads
 * changelogs, and one for other requests to the brokers. All are daemon threads, so that a hanging
 * batch cannot keep the process alive. Only one loop can use them.
 */
public final class WorkerThreads implements LoopContext, AutoCloseable {

  private static final BiPredicate<Partition, Long> EVERYWHERE = (partition, offset) -> true;

  private final ThreadLocal<Boolean> isOwnThread = ThreadLocal.withInitial(() -> false);
  private final BackOffPolicy backOff;
  private final ExecutorService processing;
  private final ExecutorService requests = Executors.newSingleThreadExecutor(named("requests"));
  private final ExecutorService restores = Executors.newSingleThreadExecutor(named("restore"));
  private final ExecutorService lookups = Executors.newCachedThreadPool(named("lookup"));
  private final ExecutorService transaction =
      Executors.newSingleThreadExecutor(named("transaction"));
  private final LinkedBlockingQueue<Runnable> events = new LinkedBlockingQueue<>();
  private final Queue<RunningTask> runningTasks = new ConcurrentLinkedQueue<>();
  private volatile Runnable onPost;
  private volatile WorkerVersion workerVersion = WorkerVersion.NONE;
  private volatile BiPredicate<Partition, Long> mayGiveUpRecords = EVERYWHERE;
  private volatile Thread.UncaughtExceptionHandler uncaughtHandler;

  /**
   * @param concurrency number of batches that run at the same time
   */
  public WorkerThreads(int concurrency) {
    this(concurrency, BackOffPolicy.DEFAULT);
  }

  /** Creates the threads of a worker with other delays between its recoveries. */
  public WorkerThreads(int concurrency, BackOffPolicy backOff) {
    this.backOff = backOff;
    // One more than needed, because a thread reports the end of its call before it is free.
    processing = Executors.newFixedThreadPool(concurrency + 1, named("processing"));
  }

  /**
   * Receives what ends one of the threads, instead of the JVM's handler. Call it before the loop
   * runs.
   */
  public void onUncaught(Consumer<Throwable> handler) {
    uncaughtHandler = (thread, thrown) -> handler.accept(thrown);
  }

  /** Whether the caller runs on one of these threads. */
  public boolean ownsCurrentThread() {
    return isOwnThread.get();
  }

  private ThreadFactory named(String role) {
    var count = new AtomicInteger();
    return task -> {
      Runnable marked =
          () -> {
            isOwnThread.set(true);
            task.run();
          };
      var thread = new Thread(marked, "hamstring-" + role + "-" + count.incrementAndGet());
      thread.setDaemon(true);
      thread.setUncaughtExceptionHandler(uncaughtHandler);
      return thread;
    };
  }

  /** Interrupts all running tasks. */
  @Override
  public void close() {
    processing.shutdownNow();
    requests.shutdownNow();
    restores.shutdownNow();
    lookups.shutdownNow();
    transaction.shutdownNow();
  }

  @Override
  public Instant now() {
    return Instant.now();
  }

  @Override
  public long nanos() {
    return System.nanoTime();
  }

  @Override
  public double random() {
    return ThreadLocalRandom.current().nextDouble();
  }

  @Override
  public BackOffPolicy backOff() {
    return backOff;
  }

  @Override
  public boolean mayGiveUpRecord(Partition partition, long offset) {
    return mayGiveUpRecords.test(partition, offset);
  }

  /** Whether no restriction is set. */
  public boolean mayGiveUpRecords() {
    return mayGiveUpRecords == EVERYWHERE;
  }

  /** Allows dead letters and skipped records only at some offsets. Safe to call from any thread. */
  public void allowGivingUpRecords(BiPredicate<Partition, Long> where) {
    mayGiveUpRecords = where;
  }

  /** Allows or forbids dead letters and skipped records. Safe to call from any thread. */
  public void allowGivingUpRecords(boolean isAllowed) {
    mayGiveUpRecords = isAllowed ? EVERYWHERE : (partition, offset) -> false;
  }

  @Override
  public WorkerVersion workerVersion() {
    return workerVersion;
  }

  /** Safe to call from any thread. */
  public void setWorkerVersion(WorkerVersion version) {
    workerVersion = version;
  }

  @Override
  public MemoryBudget memoryBudget() {
    return new MemoryBudget(Runtime.getRuntime().maxMemory());
  }

  @Override
  public String version() {
    return ProgramVersion.CURRENT;
  }

  @Override
  public Runnable submitBatch(Runnable batch) {
    var interruptibleTask = new InterruptibleTask(batch);
    processing.execute(interruptibleTask);
    return interruptibleTask::interrupt;
  }

  @Override
  public Supplier<List<StackTraceElement>> stackOfThisThread() {
    return new ThreadStack(Thread.currentThread());
  }

  @Override
  public void submitRequest(Runnable request) {
    requests.execute(observed(request));
  }

  @Override
  public void submitRestore(Runnable restore) {
    restores.execute(observed(restore));
  }

  @Override
  public void submitLookup(Runnable task) {
    lookups.execute(task);
  }

  @Override
  public void submitToProducerThread(Runnable task) {
    transaction.execute(observed(task));
  }

  private Runnable observed(Runnable task) {
    return () -> {
      var running = new RunningTask(Thread.currentThread().getName(), nanos(), stackOfThisThread());
      runningTasks.add(running);
      try {
        task.run();
      } finally {
        runningTasks.remove(running);
      }
    };
  }

  @Override
  public Optional<RunningTask> oldestTask() {
    return Optional.ofNullable(runningTasks.peek());
  }

  @Override
  public void post(Runnable event) {
    events.add(event);
    var action = onPost;
    if (action != null) {
      action.run();
    }
  }

  @Override
  public void onPost(Runnable action) {
    onPost = action;
  }

  @Override
  public boolean hasEvents() {
    return !events.isEmpty();
  }

  @Override
  public Optional<Runnable> nextEvent() {
    return Optional.ofNullable(events.poll());
  }

  @Override
  public Optional<Runnable> awaitEvent(Duration timeout) {
    try {
      return Optional.ofNullable(events.poll(timeout.toNanos(), TimeUnit.NANOSECONDS));
    } catch (InterruptedException stopped) {
      Thread.currentThread().interrupt();
      return Optional.empty();
    }
  }

  /** A task with its thread. An interrupt never reaches the next task of the same thread. */
  private static final class InterruptibleTask implements Runnable {
    private final Runnable batch;
    private Thread runner;
    private boolean interrupted;

    InterruptibleTask(Runnable batch) {
      this.batch = batch;
    }

    @Override
    public void run() {
      begin();
      try {
        batch.run();
      } finally {
        end();
      }
    }

    private synchronized void begin() {
      runner = Thread.currentThread();
      if (interrupted) {
        runner.interrupt();
      }
    }

    private synchronized void end() {
      runner = null;
      Thread.interrupted();
    }

    synchronized void interrupt() {
      interrupted = true;
      if (runner != null) {
        runner.interrupt();
      }
    }
  }
}
