package io.hamstring.stage;

import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/**
 * Runs the calls of a stage, and reports the first send or change of state that comes after its
 * call has returned. The worker and {@link StageTestDriver} use it; a stage does not. Thread-safe.
 */
public final class CallGuard {

  /** Each report begins with this text. */
  public static final String MESSAGE_START = "the stage has lost a result: ";

  private final Consumer<String> report;
  private final AtomicBoolean hasReported = new AtomicBoolean();

  /**
   * Creates the guard of one stage.
   *
   * @param report gets the message, on the thread that was too late
   */
  public CallGuard(Consumer<String> report) {
    this.report = report;
  }

  /**
   * Runs one call on this thread. The outputs, builders and stores that it uses end with it.
   *
   * @param isCancelled whether the call has timed out, so that its result is discarded anyway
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

  /** Reports a loss unless it has reported one before, and returns its message. */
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
