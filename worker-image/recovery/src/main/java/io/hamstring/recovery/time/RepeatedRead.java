package io.hamstring.recovery.time;

import io.hamstring.recovery.context.LoopContext;
import java.time.Duration;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** Runs one read at a time on another thread, in intervals. Used by the loop thread only. */
final class RepeatedRead {

  private final LoopContext context;
  private boolean isRunning;
  private boolean hasStarted;
  private long startedAt;

  RepeatedRead(LoopContext context) {
    this.context = context;
  }

  /** How long until the next read is due; forever while one is running. */
  long nanosUntilDue(Duration interval) {
    if (isRunning) {
      return Long.MAX_VALUE;
    }
    return hasStarted ? Math.max(0, startedAt + interval.toNanos() - context.nanos()) : 0;
  }

  /** Makes the next read due as soon as the current one has ended. */
  void expedite() {
    hasStarted = false;
  }

  /** Starts a read that throws nothing. The handler runs on the loop thread. */
  <T> void start(Supplier<T> read, Consumer<T> handler) {
    isRunning = true;
    hasStarted = true;
    startedAt = context.nanos();
    context.submitLookup(
        () -> {
          var result = read.get();
          context.post(
              () -> {
                isRunning = false;
                handler.accept(result);
              });
        });
  }
}
