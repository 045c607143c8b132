package io.hamstring.recovery.loop;

import io.hamstring.recovery.context.LoopContext;
import io.hamstring.recovery.context.RunningTask;
import io.hamstring.recovery.context.WorkerEvent;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Reports the stack trace of a slow task on the producer, request or restore thread. Broker
 * requests have timeouts, but client plug-ins and DNS lookups do not.
 */
final class LongTasks {

  /**
   * A task is reported after running for this long. The threshold is high because a task can hit
   * several timeouts in a row during an outage, which the resulting recovery already reports.
   */
  private static final Duration LONG = Duration.ofMinutes(1);

  private final LoopContext context;
  private final Consumer<WorkerEvent> events;
  private RunningTask logged;

  LongTasks(LoopContext context, Consumer<WorkerEvent> events) {
    this.context = context;
    this.events = events;
  }

  /** Logs the stack trace of a slow task, once per task. Call from the loop thread only. */
  void logIfLong(long now) {
    var task = context.oldestTask().orElse(null);
    if (task != null && !task.equals(logged)) {
      sample(task, now)
          .ifPresent(
              sample -> {
                logged = task;
                events.accept(new WorkerEvent.CallIsLong(sample.description(), sample.stack()));
              });
    }
  }

  /** Samples the stack of the oldest task if it is slow. Safe to call from any thread. */
  Optional<StackSample> sample(long now) {
    return context.oldestTask().flatMap(task -> sample(task, now));
  }

  private static Optional<StackSample> sample(RunningTask task, long now) {
    long age = now - task.startedAt();
    return age < LONG.toNanos()
        ? Optional.empty()
        : StackSample.ifLong(task.stack(), age, () -> "a call on the thread " + task.thread());
  }
}
