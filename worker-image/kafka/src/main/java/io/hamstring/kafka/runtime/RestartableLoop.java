package io.hamstring.kafka.runtime;

import io.hamstring.contract.report.WorkerReport;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * Starts, stops and closes a processor of the library. Each start gets a new {@link LoopRun}, after
 * the earlier one has ended. Safe to use from any thread.
 */
public final class RestartableLoop {

  /** Creates a run with new client IDs. */
  public interface Runs {
    LoopRun next() throws IOException;
  }

  private enum Goal {
    RUNNING,
    STOPPED,
    CLOSED
  }

  private final Runs runs;
  private final Runnable release;
  private final Consumer<Throwable> failureListener;
  private volatile LoopRun run;
  private volatile Goal goal = Goal.STOPPED;
  private boolean isRunUsed;

  /** Whether the thread of a run exists. It then follows each change of the goal. */
  private boolean isActive;

  private OptionalLong closeDeadline = OptionalLong.empty();

  /** Starts nothing yet. {@code release} runs once, when the last run has ended. */
  public RestartableLoop(Runs runs, Runnable release, Consumer<Throwable> failureListener)
      throws IOException {
    this.runs = runs;
    this.release = release;
    this.failureListener = failureListener;
    this.run = runs.next();
  }

  public synchronized void start() {
    if (goal == Goal.STOPPED) {
      if (!isActive) {
        startRun();
      }
      goal = Goal.RUNNING;
    }
  }

  private void startRun() {
    try {
      run = isRunUsed ? runs.next() : run;
    } catch (IOException unwritable) {
      throw new UncheckedIOException("cannot write the state folder", unwritable);
    }
    isRunUsed = true;
    isActive = true;
    run.start(this::runEnded);
  }

  public synchronized void stop(Duration timeout) {
    if (goal == Goal.RUNNING) {
      goal = Goal.STOPPED;
      run.stop();
    }
    awaitEnd(System.nanoTime() + TimeUnit.NANOSECONDS.convert(timeout));
  }

  /** A later call waits no longer than the first one. */
  public void close(Duration timeout) {
    if (closeRun(timeout)) {
      release.run();
    }
  }

  /** Returns whether the caller has to release, because no thread will. */
  private synchronized boolean closeRun(Duration timeout) {
    boolean mustRelease = goal != Goal.CLOSED && !isActive;
    goal = Goal.CLOSED;
    if (isActive) {
      run.stop();
      long own = System.nanoTime() + TimeUnit.NANOSECONDS.convert(timeout);
      long earlier = closeDeadline.orElse(own);
      closeDeadline = OptionalLong.of(earlier - own < 0 ? earlier : own);
      awaitEnd(closeDeadline.getAsLong());
    }
    return mustRelease;
  }

  private void awaitEnd(long deadline) {
    try {
      while (isActive
          && goal != Goal.RUNNING
          && !run.ownsCurrentThread()
          && deadline - System.nanoTime() > 0) {
        TimeUnit.NANOSECONDS.timedWait(this, deadline - System.nanoTime());
      }
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
    }
  }

  /** The user's code runs outside the lock, because it may end the program. */
  private void runEnded() {
    if (followGoal() == Goal.CLOSED) {
      try {
        release.run();
      } finally {
        becomeInactive();
        failure().ifPresent(failureListener);
      }
    }
  }

  private synchronized Goal followGoal() {
    if (goal == Goal.RUNNING && failure().isEmpty()) {
      try {
        startRun();
        notifyAll();
        return goal;
      } catch (RuntimeException thrown) {
        run.fail(thrown);
      }
    }
    if (failure().isPresent()) {
      goal = Goal.CLOSED;
    } else if (goal == Goal.STOPPED) {
      becomeInactive();
    }
    return goal;
  }

  private synchronized void becomeInactive() {
    isActive = false;
    notifyAll();
  }

  public boolean isRunning() {
    return goal == Goal.RUNNING;
  }

  public boolean isClosed() {
    return goal == Goal.CLOSED;
  }

  public Optional<Throwable> failure() {
    return run.failure();
  }

  public WorkerReport report() {
    return run.report();
  }
}
