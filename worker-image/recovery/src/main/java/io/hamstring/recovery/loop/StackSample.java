package io.hamstring.recovery.loop;

import io.hamstring.contract.DurationFormat;
import io.hamstring.contract.report.WorkerProblem;
import io.hamstring.recovery.failure.StackFrames;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * The stack trace of a thread that has been in one call for a long time.
 *
 * @param call a description of the call, used as the subject of a message
 */
record StackSample(String call, Duration age, List<StackTraceElement> stack) {

  /**
   * A call counts as long after this time. With default settings, the stack trace is therefore
   * available by the time a status condition reports that the stage is not committing.
   */
  static final Duration LONG = Duration.ofSeconds(10);

  /**
   * Samples the stack. Empty if the call is below the threshold, or if the thread is null or has
   * exited.
   */
  static Optional<StackSample> ifLong(
      Supplier<List<StackTraceElement>> thread, long ageNanos, Supplier<String> call) {
    if (thread == null || ageNanos < LONG.toNanos()) {
      return Optional.empty();
    }
    var stack = thread.get();
    return stack.isEmpty()
        ? Optional.empty()
        : Optional.of(new StackSample(call.get(), Duration.ofNanos(ageNanos), stack));
  }

  String description() {
    return "%s has run for %s, and is in %s"
        .formatted(
            call,
            DurationFormat.format(age.truncatedTo(ChronoUnit.SECONDS)),
            StackFrames.summary(stack));
  }

  WorkerProblem asProblem(Instant now) {
    return new WorkerProblem(WorkerProblem.Kind.LONG_CALL, description(), now.minus(age));
  }
}
