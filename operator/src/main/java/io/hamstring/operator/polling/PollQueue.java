package io.hamstring.operator.polling;

import io.hamstring.operator.runtime.SharedThreads;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/**
 * Limits the concurrent polls of one Kafka address, and runs their steps serially. Each address has
 * its own queue.
 *
 * <p>A poll releases its slot (turn) after one second and continues without it. As a result, polls
 * that run into timeouts do not keep other pipelines from detecting an outage, and a user that
 * Kafka throttles does not delay other users.
 */
final class PollQueue {

  static final int TURNS = 50;
  private static final Duration MAX_TURN = Duration.ofSeconds(1);

  private final SharedThreads.TaskQueue tasks;

  // Accessed only from {@link #tasks}.
  private final Deque<Supplier<CompletableFuture<?>>> waiting = new ArrayDeque<>();
  private int turnsInUse;

  PollQueue(SharedThreads threads) {
    tasks = threads.newQueue();
  }

  SharedThreads.TaskQueue tasks() {
    return tasks;
  }

  /** Starts the poll in one of the {@link #tasks} as soon as a slot is free. */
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
              (_, _) -> {
                turnsInUse--;
                startNext();
              },
              tasks);
    }
  }
}
