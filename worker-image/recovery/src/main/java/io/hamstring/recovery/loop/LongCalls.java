package io.hamstring.recovery.loop;

import io.hamstring.contract.report.WorkerProblem;
import io.hamstring.recovery.context.LoopContext;
import io.hamstring.recovery.context.WorkerEvent;
import io.hamstring.recovery.partition.Call;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Reports the stack trace of the oldest running stage call once that call is slow. Used by the loop
 * thread only.
 */
final class LongCalls {

  /**
   * The minimum time between stack traces, so that a stage whose calls are all slow does not flood
   * the log.
   */
  private static final Duration LOG_PERIOD = Duration.ofMinutes(1);

  private final LoopContext context;
  private final Consumer<WorkerEvent> events;
  private long loggedCallStartedAt;
  private long nextLogAt;

  LongCalls(LoopContext context, Consumer<WorkerEvent> events) {
    this.context = context;
    this.events = events;
    this.nextLogAt = context.nanos();
    this.loggedCallStartedAt = nextLogAt - 1;
  }

  /** Logs the stack trace of a slow call, once per call. */
  void logIfLong(Call call, long now) {
    if (call.startedAt() == loggedCallStartedAt || now - nextLogAt < 0) {
      return;
    }
    sample(call, now)
        .ifPresent(
            sample -> {
              loggedCallStartedAt = call.startedAt();
              nextLogAt = now + LOG_PERIOD.toNanos();
              events.accept(new WorkerEvent.CallIsLong(sample.description(), sample.stack()));
            });
  }

  Optional<WorkerProblem> problem(Call call) {
    return sample(call, context.nanos()).map(sample -> sample.asProblem(context.now()));
  }

  private static Optional<StackSample> sample(Call call, long now) {
    return StackSample.ifLong(call.stack, now - call.startedAt(), () -> nameOf(call));
  }

  private static String nameOf(Call call) {
    if (call.isDueWork()) {
      return "the stage's call for the due timers or buffered records of " + call.partition;
    }
    var first = call.firstRecord();
    return "the stage's call with %d record(s) from offset %d of %s"
        .formatted(call.records.size(), first.offset(), first.partition());
  }
}
