package io.hamstring.kafka.runtime;

import io.hamstring.contract.DurationFormat;
import io.hamstring.contract.report.WorkerReport;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Starts, stops and closes a processor of the library. Each start gets a new {@link LoopRun}, after
 * the earlier one has ended. Safe to use from any thread.
 */
public final class RestartableLoop {

  private static final Logger LOG =
      LoggerFactory.getLogger("io.hamstring.kafka.ExactlyOnceProcessor");

  /** A factory for runs. Each run gets new client IDs. */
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
  private final Duration releaseLimit;
  private final Consumer<Throwable> failureListener;
  private volatile LoopRun run;
  private volatile Goal goal = Goal.STOPPED;
  private boolean isRunUsed;

  /**
   * Whether the thread of a {@link LoopRun} is alive. If so, that thread reacts to a changed {@link
   * #goal} when its run ends.
   */
  private boolean isActive;

  private OptionalLong closeDeadline = OptionalLong.empty();

  /**
   * Creates the first run without starting it.
   *
   * @param release runs once, when the last run has ended
   * @param releaseLimit after a failure, how long to wait for {@code release} before notifying the
   *     listener
   */
  public RestartableLoop(
      Runs runs, Runnable release, Duration releaseLimit, Consumer<Throwable> failureListener)
      throws IOException {
    this.runs = runs;
    this.release = release;
    this.releaseLimit = releaseLimit;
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

  /** Closes the processor. A repeated call never waits beyond the first call's deadline. */
  public void close(Duration timeout) {
    if (closeRun(timeout)) {
      release.run();
    }
  }

  /**
   * Stops the run. Returns whether the caller must release the resources, because no run thread
   * will.
   */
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

  /**
   * Handles the end of a run. The user's code is called outside the lock, because it may exit the
   * application.
   */
  private void runEnded() {
    if (followGoal() == Goal.CLOSED) {
      try {
        if (failure().isPresent()) {
          releaseAfterFailure();
        } else {
          release.run();
        }
      } finally {
        becomeInactive();
        failure().ifPresent(failureListener);
      }
    }
  }

  /**
   * Releases the resources on another thread with a time limit, because a hanging call may hold a
   * lock that the processor's {@code close} requires.
   */
  private void releaseAfterFailure() {
    var releasing =
        Thread.ofPlatform()
            .daemon()
            .name(Thread.currentThread().getName() + "-close")
            .start(release);
    try {
      TimeUnit.NANOSECONDS.timedJoin(releasing, TimeUnit.NANOSECONDS.convert(releaseLimit));
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
    }
    if (releasing.isAlive()) {
      LOG.warn(
          "the processor failed and close() is still running after {}; the state directory"
              + " remains locked; stack trace of the closing thread: {}",
          DurationFormat.format(releaseLimit),
          List.of(releasing.getStackTrace()));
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
