package io.hamstring.kafka.runtime;

import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledThreadPoolExecutor;

/** Creates executors for the background checks of a client. */
public final class DaemonExecutors {

  private DaemonExecutors() {}

  /** An executor with one thread, which starts with the first task. */
  public static ScheduledExecutorService named(String threadName) {
    var executor =
        new ScheduledThreadPoolExecutor(1, Thread.ofPlatform().daemon().name(threadName).factory());
    executor.setRemoveOnCancelPolicy(true);
    return executor;
  }
}
