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
 * Where a thread is that has been in one call for long.
 *
 * @param call names the call in a sentence
 */
record StackSample(String call, Duration age, List<StackTraceElement> stack) {

  /** Shorter than the time after which any condition reports missing commits by default. */
  static final Duration LONG = Duration.ofSeconds(10);

  /** Empty if the call is not long yet, or if the thread is null or has ended. */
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
