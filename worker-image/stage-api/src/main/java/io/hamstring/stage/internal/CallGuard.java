package io.hamstring.stage.internal;

import io.hamstring.stage.Batch;
import io.hamstring.stage.PartialResult;
import io.hamstring.stage.Partition;
import io.hamstring.stage.StageTestDriver;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/**
 * Runs stage calls, and detects stage code that sends a record or updates state after its call has
 * returned. Such a result is lost, and the first loss is reported. Used by the worker and {@link
 * StageTestDriver}, not by stage code. Thread-safe.
 */
public final class CallGuard {

  /** The prefix of every report. */
  public static final String MESSAGE_START = "the stage has lost a result: ";

  private final Consumer<String> report;
  private final AtomicBoolean hasReported = new AtomicBoolean();

  /**
   * Creates a guard for one stage.
   *
   * @param report receives the message on the thread that made the late send or update
   */
  public CallGuard(Consumer<String> report) {
    this.report = report;
  }

  /**
   * Runs one call on the current thread. The outputs, builders and stores used by the call become
   * invalid when it returns.
   *
   * @param isCancelled whether the call has timed out, in which case its result is discarded
   */
  public <S> PartialResult<S> run(
      Batch batch, BooleanSupplier isCancelled, Callable<PartialResult<S>> code) throws Exception {
    var call = StageCall.begin(batch.partition(), this);
    PartialResult<S> returned = null;
    try {
      returned = code.call();
      return returned;
    } finally {
      call.end(batch, isCancelled.getAsBoolean() ? null : returned);
    }
  }

  /** Returns the message for a lost result. Only the first loss is reported. */
  String reportLoss(String action, Partition partition) {
    var message =
        MESSAGE_START
            + "it tried to %s after its call for %s had returned.".formatted(action, partition)
            + " Wait for your other threads before you return, and keep no output or store for"
            + " later. To overlap calls, see operator/docs/concurrency.md";
    if (!hasReported.getAndSet(true)) {
      report.accept(message);
    }
    return message;
  }
}
