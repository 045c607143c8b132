package io.hamstring.operator.runtime;

import com.google.common.collect.MapMaker;
import com.google.common.util.concurrent.MoreExecutors;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.Executor;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * An unbounded thread pool whose threads exit when idle. A task never waits for a free thread, so a
 * blocking call delays no other task. New tasks are ignored once the pool is closed.
 */
public final class SharedThreads implements Executor, AutoCloseable {

  private static final Logger LOG = LoggerFactory.getLogger(SharedThreads.class);
  private static final int IDLE_SECONDS = 10;
  private static final int END_SECONDS = 5;

  private final ThreadPoolExecutor threads;
  private final TaskThread timer;
  private final Map<Object, Executor> queuesByKey = new MapMaker().weakValues().makeMap();

  public SharedThreads(String name) {
    threads =
        new ThreadPoolExecutor(
            0,
            Integer.MAX_VALUE,
            IDLE_SECONDS,
            TimeUnit.SECONDS,
            new SynchronousQueue<>(),
            Thread.ofPlatform().daemon().name(name).factory(),
            new ThreadPoolExecutor.DiscardPolicy());
    timer = new TaskThread(name + "-timer");
  }

  /** Runs tasks one after another like a {@link TaskThread}, but has no thread while it is idle. */
  public final class TaskQueue implements Executor {

    private final Executor inOrder = MoreExecutors.newSequentialExecutor(threads);

    @Override
    public void execute(Runnable task) {
      if (!threads.isShutdown()) {
        inOrder.execute(() -> run(task));
      }
    }

    public void schedule(Runnable task, Duration delay) {
      timer.schedule(() -> execute(task), delay);
    }
  }

  public TaskQueue newQueue() {
    return new TaskQueue();
  }

  /** Runs a task after the earlier tasks with an equal key. */
  public void executeInOrder(Object key, Runnable task) {
    queuesByKey
        .computeIfAbsent(key, _ -> MoreExecutors.newSequentialExecutor(threads))
        .execute(() -> run(task));
  }

  @Override
  public void execute(Runnable task) {
    threads.execute(() -> run(task));
  }

  private static void run(Runnable task) {
    try {
      task.run();
    } catch (Throwable bug) {
      LOG.error(
          "an unexpected error stopped a task; the operator continues with the next one", bug);
    }
  }

  /** Drops the scheduled tasks, and waits a few seconds for the others. */
  @Override
  public void close() {
    timer.close();
    threads.shutdown();
    try {
      threads.awaitTermination(END_SECONDS, TimeUnit.SECONDS);
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
    }
  }
}
