package io.hamstring.recovery.loop;

import io.hamstring.recovery.failure.CallCancellation;
import io.hamstring.recovery.partition.Call;
import io.hamstring.recovery.partition.CallOutcome;
import io.hamstring.recovery.partition.PartitionSettings;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.BiConsumer;

/**
 * The calls that run on processing threads, and their time limits. A call is interrupted only at
 * its deadline, because an interrupt can close channels that the stage shares between partitions.
 * Used by the loop thread only.
 */
final class RunningCalls {

  /** How long a batch of slow records can occupy a thread before it yields to other partitions. */
  private static final Duration SLOW_BATCH = Duration.ofMillis(100);

  private final Duration deadline;

  /** After this time a call starts no further record. */
  private final long stopAfterNanos;

  /**
   * The calls in start order, each with the action that interrupts it, or null once it was
   * interrupted.
   */
  private final Map<Call, Runnable> calls = new LinkedHashMap<>();

  RunningCalls(Duration deadline, PartitionSettings settings) {
    this.deadline = deadline;
    if (settings.hasKeyLanes()) {
      this.stopAfterNanos = deadline.toNanos();
    } else {
      this.stopAfterNanos =
          (settings.allowsPartialBatches() ? SLOW_BATCH : deadline.dividedBy(2)).toNanos();
    }
  }

  int size() {
    return calls.size();
  }

  void started(Call call, Runnable interrupt) {
    calls.put(call, interrupt);
  }

  /** Removes a call and returns its outcome, which is a timeout if it was interrupted. */
  CallOutcome ended(Call call, CallOutcome outcome) {
    call.isCancelled = false;
    if (calls.remove(call) != null) {
      return outcome;
    }
    return outcome.failedWith(CallCancellation.timeout(deadline, outcome.failure()));
  }

  void enforceLimits(long now, BiConsumer<Call, Duration> onCancel) {
    for (var running : calls.entrySet()) {
      long age = now - running.getKey().startedAt();
      if (age < stopAfterNanos) {
        return;
      }
      running.getKey().askToStop();
      if (age >= deadline.toNanos() && running.getValue() != null) {
        running.getKey().isCancelled = true;
        onCancel.accept(running.getKey(), deadline);
        running.setValue(null).run();
      }
    }
  }

  /** The call that has run longest, or null. */
  Call oldest() {
    return calls.isEmpty() ? null : calls.keySet().iterator().next();
  }

  /** How far the oldest call is past its deadline; negative if no call is overdue. */
  long nanosOverdue(long now) {
    return calls.isEmpty() ? -1 : now - oldest().startedAt() - deadline.toNanos();
  }
}
