package io.hamstring.operator.runtime;

import java.time.Duration;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** Applies a timeout to a call that ignores interrupts, such as a read from a socket. */
public final class TimeLimit {

  private TimeLimit() {}

  /**
   * Runs the work on a new thread with this name. The work must eventually finish on its own,
   * because it may ignore the interrupt at the timeout.
   */
  public static <T> T call(String name, Duration limit, Callable<T> work)
      throws InterruptedException, ExecutionException, TimeoutException {
    var task = new FutureTask<>(work);
    Thread.ofPlatform().daemon().name(name).start(task);
    try {
      return task.get(limit.toNanos(), TimeUnit.NANOSECONDS);
    } finally {
      task.cancel(true);
    }
  }
}
