package io.hamstring.kafka.runtime;

import io.hamstring.contract.report.WorkerReport;
import io.hamstring.recovery.loop.ProcessingLoop;
import io.hamstring.recovery.runtime.WorkerThreads;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One run of a processing loop in a library application, from its start until it has left its
 * group.
 */
public final class LoopRun {

  private static final Logger LOG =
      LoggerFactory.getLogger("io.hamstring.kafka.ExactlyOnceProcessor");

  private static final Duration REPORT_INTERVAL = Duration.ofSeconds(1);

  /**
   * Limits the wait for the final report, because the application's meter registry or logging may
   * block.
   */
  private static final Duration LAST_REPORT_LIMIT = Duration.ofSeconds(10);

  private final String name;
  private final ProcessingLoop loop;
  private final WorkerThreads workerThreads;
  private final Consumer<WorkerReport> reports;
  private final AtomicReference<Throwable> failure = new AtomicReference<>();
  private volatile Thread thread;

  /**
   * Creates the run without starting a thread. {@code reports} receives a report every second, and
   * one at the end.
   */
  public LoopRun(
      String name,
      ProcessingLoop loop,
      WorkerThreads workerThreads,
      Consumer<WorkerReport> reports) {
    this.name = name;
    this.loop = loop;
    this.workerThreads = workerThreads;
    this.reports = reports;
    workerThreads.onUncaught(this::fail);
  }

  void start(Runnable afterEnd) {
    thread =
        new Thread(
            () -> {
              try {
                runWithReports();
              } finally {
                afterEnd.run();
              }
            },
            name);
    thread.start();
  }

  private void runWithReports() {
    var updates =
        Executors.newSingleThreadScheduledExecutor(
            Thread.ofPlatform().name(name + "-meters").factory());
    Runnable update = () -> reports.accept(report());
    updates.scheduleWithFixedDelay(update, 0, REPORT_INTERVAL.toMillis(), TimeUnit.MILLISECONDS);
    try (workerThreads) {
      run();
    } finally {
      // Publish the final report after the periodic ones, and before the next run registers its
      // meters.
      CompletableFuture.runAsync(update, updates)
          .whenComplete((_, _) -> updates.shutdown())
          .completeOnTimeout(null, LAST_REPORT_LIMIT.toMillis(), TimeUnit.MILLISECONDS)
          .join();
    }
  }

  private void run() {
    try {
      loop.run();
      if (loop.hasAbandonedBatch()) {
        fail(
            new TimeoutException(
                "a call of the processor took longer than max.poll.interval.ms and ignored its interruption; give the calls that it makes a timeout"));
      }
    } catch (RuntimeException | Error thrown) {
      fail(thrown);
    }
    if (failure.get() != null) {
      loop.closeAfterFailure();
    }
  }

  void fail(Throwable thrown) {
    if (failure.compareAndSet(null, thrown)) {
      loop.fail();
      LOG.error("{} has failed and leaves its group; no record is lost", name, thrown);
    }
  }

  void stop() {
    loop.stop();
  }

  boolean ownsCurrentThread() {
    return Thread.currentThread() == thread || workerThreads.ownsCurrentThread();
  }

  Optional<Throwable> failure() {
    return Optional.ofNullable(failure.get());
  }

  WorkerReport report() {
    return loop.report();
  }
}
