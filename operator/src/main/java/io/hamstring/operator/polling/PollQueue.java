package io.hamstring.operator.polling;

import io.hamstring.operator.runtime.SharedThreads;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/**
 * Limits the polls of one Kafka address, and runs their steps one after another. Other addresses
 * have their own queues.
 *
 * <p>A poll gives up its turn after a second, and continues without one. So polls that wait for
 * their timeouts do not keep the other pipelines from noticing an outage, and one user whom Kafka
 * throttles delays no other.
 */
final class PollQueue {

  static final int TURNS = 50;
  private static final Duration MAX_TURN = Duration.ofSeconds(1);

  private final SharedThreads.TaskQueue tasks;

  // Used by the tasks only.
  private final Deque<Supplier<CompletableFuture<?>>> waiting = new ArrayDeque<>();
  private int turnsInUse;

  PollQueue(SharedThreads threads) {
    tasks = threads.newQueue();
  }

  SharedThreads.TaskQueue tasks() {
    return tasks;
  }

  /** Starts the poll in one of the {@link #tasks} when its turn has come. */
  void add(Supplier<CompletableFuture<?>> poll) {
    tasks.execute(
        () -> {
          waiting.add(poll);
          startNext();
        });
  }

  private void startNext() {
    if (turnsInUse < TURNS && !waiting.isEmpty()) {
      var running = waiting.remove().get();
      turnsInUse++;
      running
          .copy()
          .orTimeout(MAX_TURN.toMillis(), TimeUnit.MILLISECONDS)
          .whenCompleteAsync(
              (done, late) -> {
                turnsInUse--;
                startNext();
              },
              tasks);
    }
  }
}
