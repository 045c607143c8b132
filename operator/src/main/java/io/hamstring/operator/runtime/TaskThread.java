package io.hamstring.operator.runtime;

import java.time.Duration;
import java.util.OptionalLong;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A thread that runs tasks one after another, so that their data needs no locks. It logs unexpected
 * errors and continues. After it was closed, it ignores new tasks.
 */
public final class TaskThread implements AutoCloseable {

  private static final Logger LOG = LoggerFactory.getLogger(TaskThread.class);

  private final String name;
  private final ScheduledThreadPoolExecutor executor;
  private volatile OptionalLong busySince = OptionalLong.empty();

  public TaskThread(String name) {
    this.name = name;
    this.executor =
        new ScheduledThreadPoolExecutor(1, Thread.ofPlatform().daemon().name(name).factory());
    executor.setExecuteExistingDelayedTasksAfterShutdownPolicy(false);
  }

  public void execute(Runnable task) {
    schedule(task, Duration.ZERO);
  }

  public void schedule(Runnable task, Duration delay) {
    try {
      executor.schedule(() -> run(task), delay.toMillis(), TimeUnit.MILLISECONDS);
    } catch (RejectedExecutionException closed) {
      LOG.debug("closed");
    }
  }

  /** Runs a task again and again, with a pause of {@code interval}. */
  public void repeat(Runnable task, Duration firstDelay, Duration interval) {
    executor.scheduleWithFixedDelay(
        () -> run(task), firstDelay.toMillis(), interval.toMillis(), TimeUnit.MILLISECONDS);
  }

  private void run(Runnable task) {
    busySince = OptionalLong.of(System.nanoTime());
    try {
      task.run();
    } catch (Throwable bug) {
      // An executor stops a repeated task that throws, so everything is caught here.
      LOG.atError()
          .addKeyValue("thread", name)
          .setCause(bug)
          .log("an unexpected error stopped a task; the operator continues with the next one");
    } finally {
      busySince = OptionalLong.empty();
    }
  }

  /** How long the current task has been running; zero if there is none. */
  public Duration busyFor() {
    var since = busySince;
    return since.isEmpty()
        ? Duration.ZERO
        : Duration.ofNanos(System.nanoTime() - since.getAsLong());
  }

  /** Finishes the tasks that are due, without waiting for them, and drops the scheduled ones. */
  @Override
  public void close() {
    executor.shutdown();
  }

  /** Interrupts the running task and drops all others. */
  void interrupt() {
    executor.shutdownNow();
  }

  /** Waits after {@link #close} until all tasks are finished; returns whether they are. */
  public boolean awaitEnd(Duration timeout) {
    try {
      return executor.awaitTermination(timeout.toMillis(), TimeUnit.MILLISECONDS);
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
      return false;
    }
  }
}
