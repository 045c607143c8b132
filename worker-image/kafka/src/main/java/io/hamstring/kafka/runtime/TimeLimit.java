package io.hamstring.kafka.runtime;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/**
 * Interrupts a call that has no timeout of its own. The interrupt is cleared when the call returns,
 * so it never affects the thread's later calls.
 */
public final class TimeLimit {

  private final Thread caller = Thread.currentThread();
  private boolean isRunning = true;
  private boolean hasExpired;

  private TimeLimit() {}

  /**
   * Runs the call on the current thread.
   *
   * @return false if the call was interrupted at the limit, in which case any exception is
   *     discarded
   */
  public static boolean run(Duration limit, Runnable call) {
    var timeLimit = new TimeLimit();
    var timer = new CompletableFuture<Void>();
    timer
        .completeOnTimeout(null, TimeUnit.NANOSECONDS.convert(limit), TimeUnit.NANOSECONDS)
        .thenRun(timeLimit::interruptIfRunning);
    try {
      call.run();
      return timeLimit.end();
    } catch (RuntimeException failure) {
      if (timeLimit.end()) {
        throw failure;
      }
      return false;
    } finally {
      timeLimit.end();
      timer.complete(null);
    }
  }

  private synchronized void interruptIfRunning() {
    if (isRunning) {
      hasExpired = true;
      caller.interrupt();
    }
  }

  /** Returns whether the call has ended in time. */
  private synchronized boolean end() {
    if (isRunning && hasExpired) {
      Thread.interrupted();
    }
    isRunning = false;
    return !hasExpired;
  }
}
