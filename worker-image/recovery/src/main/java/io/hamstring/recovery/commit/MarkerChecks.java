package io.hamstring.recovery.commit;

import io.hamstring.recovery.context.LoopContext;
import java.time.Duration;
import java.util.OptionalLong;

/**
 * Schedules the producer thread's routine checks for lost transaction markers, which run
 * periodically and at shutdown. Used by the loop thread only.
 */
final class MarkerChecks {
  /**
   * How long a stopping worker waits for the final marker check. The limit lets the worker shut
   * down while Kafka is unavailable. The worker waits longer while it is writing missing markers.
   */
  private static final Duration LAST_CHECK_TIMEOUT = Duration.ofSeconds(5);

  private final LoopContext context;
  private final TransactionalWriter writer;
  private final Runnable afterCheck;
  private int running;
  private long endedAt;
  private OptionalLong stopDeadline = OptionalLong.empty();

  MarkerChecks(LoopContext context, TransactionalWriter writer, Runnable afterCheck) {
    this.context = context;
    this.writer = writer;
    this.afterCheck = afterCheck;
  }

  /**
   * Starts reading the leader epochs of the output partitions on the producer thread, while the
   * consumer joins its group.
   */
  void producerOpened() {
    start(writer::noteLeaders);
  }

  /** Starts a periodic check if one is due. Must be called between transactions. */
  void startIfDue(long now) {
    if (running == 0 && now - endedAt >= TransactionMarkers.ROUND.toNanos()) {
      start(writer::checkMarkers);
    }
  }

  /**
   * Starts the final check on the first call. Returns whether the worker can stop waiting for it.
   */
  boolean finish(long now) {
    if (stopDeadline.isEmpty()) {
      stopDeadline = OptionalLong.of(now + LAST_CHECK_TIMEOUT.toNanos());
      start(writer::endLastTransactions);
    }
    return running == 0 || (now - stopDeadline.getAsLong() >= 0 && !writer.isWritingMarkers());
  }

  /**
   * Runs a check on the producer thread. A failed check is retried by the next check or
   * transaction.
   */
  private void start(Runnable check) {
    running++;
    context.runOnProducerThread(
        check,
        _ -> {
          running--;
          endedAt = context.nanos();
          afterCheck.run();
        });
  }
}
