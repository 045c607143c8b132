package io.hamstring.recovery.context;

import io.hamstring.contract.records.WorkerVersion;
import io.hamstring.recovery.client.KafkaCallException;
import io.hamstring.recovery.client.MemoryBudget;
import io.hamstring.recovery.plan.BackOffPolicy;
import io.hamstring.recovery.plan.Moment;
import io.hamstring.stage.Partition;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * The clocks, threads, random numbers and memory that the loop uses. Tests replace them. A task on
 * another thread ends by posting an event, which is an action that the loop thread runs.
 */
public interface LoopContext {

  /** Wall clock, only for what people read. */
  Instant now();

  /** Monotonic clock in nanoseconds, for durations. */
  long nanos();

  default Moment moment() {
    return new Moment(now(), nanos());
  }

  /** A random number from 0 (inclusive) to 1. */
  double random();

  BackOffPolicy backOff();

  MemoryBudget memoryBudget();

  default CopyLimits copyLimits() {
    return CopyLimits.DEFAULT;
  }

  /**
   * Whether the record may be dead-lettered or skipped. A canary trial allows this for at most one
   * contiguous offset range per partition. Any other poison record blocks its partition.
   */
  default boolean mayGiveUpRecord(Partition partition, long offset) {
    return true;
  }

  /** Whether {@link #mayGiveUpRecord} has no upper bound in this partition. */
  default boolean mayGiveUpRecords(Partition partition) {
    return mayGiveUpRecord(partition, Long.MAX_VALUE);
  }

  /** The version of the worker's pod, which may become the proven one at any time. */
  default WorkerVersion workerVersion() {
    return WorkerVersion.NONE;
  }

  /** A short text that changes with the program and with its resources. */
  String version();

  /** Processes a batch on a pool thread. Returns an action that interrupts it. */
  Runnable submitBatch(Runnable batch);

  /** Lets other threads read the stack of the calling thread later. */
  Supplier<List<StackTraceElement>> stackOfThisThread();

  /** Sends a request to the brokers, on a thread that only waits for such answers. */
  void submitRequest(Runnable request);

  /** Reads a changelog on a thread of its own, because that can take seconds. */
  void submitRestore(Runnable restore);

  /** Runs a task for a lookup table on a thread of its own, without waiting for other tasks. */
  void submitLookup(Runnable task);

  /** Runs a task on the thread that owns the producer, in the order of the calls. */
  void submitToProducerThread(Runnable task);

  /** The oldest running task of these three threads. Safe to call from any thread. */
  default Optional<RunningTask> oldestTask() {
    return Optional.empty();
  }

  /** Adds an event. Safe to call from any thread. */
  void post(Runnable event);

  /**
   * Sets an action that runs whenever an event is added.
   *
   * @param action runs on the thread that adds the event; null for none
   */
  void onPost(Runnable action);

  boolean hasEvents();

  Optional<Runnable> nextEvent();

  /** The next event; waits for it up to {@code timeout}. */
  Optional<Runnable> awaitEvent(Duration timeout);

  /**
   * Sends a request to the brokers on another thread.
   *
   * @param handler receives the answer or the failure, on the loop thread
   */
  default <T> void request(Supplier<T> request, BiConsumer<T, KafkaCallException> handler) {
    submitRequest(() -> post(ending(request, handler)));
  }

  /** Like {@link #request}, on the thread that reads changelogs. */
  default <T> void restore(Supplier<T> restore, BiConsumer<T, KafkaCallException> handler) {
    submitRestore(() -> post(ending(restore, handler)));
  }

  /**
   * Runs a task on the thread that owns the producer.
   *
   * @param handler receives the failure, or null, on the loop thread
   */
  default void runOnProducerThread(Runnable task, Consumer<KafkaCallException> handler) {
    Supplier<Void> call =
        () -> {
          task.run();
          return null;
        };
    submitToProducerThread(() -> post(ending(call, (nothing, failure) -> handler.accept(failure))));
  }

  private static <T> Runnable ending(Supplier<T> call, BiConsumer<T, KafkaCallException> handler) {
    try {
      var answer = call.get();
      return () -> handler.accept(answer, null);
    } catch (KafkaCallException failure) {
      return () -> handler.accept(null, failure);
    }
  }
}
