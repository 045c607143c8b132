package io.hamstring.recovery.loop;

import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.TimeoutException;
import java.util.function.Predicate;

/**
 * The calls that run on processing threads, and their deadline. Used by the loop thread only.
 *
 * @param <T> what identifies a call
 */
final class RunningCalls<T> {

  private final Duration deadline;

  /** In the order of their start. */
  private final Map<T, Call> calls = new LinkedHashMap<>();

  private static final class Call {
    private final long startedAt;
    private final Runnable interrupt;
    private boolean interrupted;

    Call(long startedAt, Runnable interrupt) {
      this.startedAt = startedAt;
      this.interrupt = interrupt;
    }

    void interruptOnce() {
      if (!interrupted) {
        interrupted = true;
        interrupt.run();
      }
    }
  }

  /**
   * @param deadline a call that takes longer is interrupted
   */
  RunningCalls(Duration deadline) {
    this.deadline = deadline;
  }

  int size() {
    return calls.size();
  }

  void started(T call, long now, Runnable interrupt) {
    calls.put(call, new Call(now, interrupt));
  }

  /** Removes a call and returns its outcome, which is a timeout if it was interrupted. */
  StageCaller.Outcome ended(T call, StageCaller.Outcome outcome) {
    if (!calls.remove(call).interrupted || outcome.isUnavailable()) {
      return outcome;
    }
    var timeout = new TimeoutException("the batch took longer than " + deadline);
    return new StageCaller.Outcome(null, timeout.initCause(outcome.failure()), true);
  }

  void interrupt(Predicate<T> isNeedless) {
    calls.forEach(
        (key, call) -> {
          if (isNeedless.test(key)) {
            call.interruptOnce();
          }
        });
  }

  void interruptOverdue(long now) {
    for (var call : calls.values()) {
      if (now - call.startedAt < deadline.toNanos()) {
        return;
      }
      call.interruptOnce();
    }
  }

  /** How far the longest call is over the deadline; negative if none is. */
  long nanosOverdue(long now) {
    return calls.isEmpty()
        ? -1
        : now - calls.values().iterator().next().startedAt - deadline.toNanos();
  }
}
