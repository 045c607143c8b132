package io.hamstring.recovery.commit;

import io.hamstring.recovery.context.LoopContext;
import java.time.Duration;
import java.util.OptionalLong;

/**
 * Decides when the producer thread looks for lost markers without a failure: regularly, and when
 * the worker stops. Used by the loop thread only.
 */
final class MarkerChecks {
  /** A worker also has to stop while Kafka is away. */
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

  /** The consumer joins its group meanwhile. */
  void producerOpened() {
    start(writer::noteLeaders);
  }

  /** Call it between two transactions. */
  void startIfDue(long now) {
    if (running == 0 && now - endedAt >= TransactionMarkers.ROUND.toNanos()) {
      start(writer::checkMarkers);
    }
  }

  /** Starts the last check once, and returns whether the worker need not wait for it any longer. */
  boolean finish(long now) {
    if (stopDeadline.isEmpty()) {
      stopDeadline = OptionalLong.of(now + LAST_CHECK_TIMEOUT.toNanos());
      start(writer::endLastTransactions);
    }
    return running == 0 || (now - stopDeadline.getAsLong() >= 0 && !writer.isWritingMarkers());
  }

  /** After a failure, the next check or transaction tries again. */
  private void start(Runnable check) {
    running++;
    context.runOnProducerThread(
        check,
        failure -> {
          running--;
          endedAt = context.nanos();
          afterCheck.run();
        });
  }
}
