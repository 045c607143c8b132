package io.hamstring.kafka.config;

import io.hamstring.contract.StageType;
import io.hamstring.contract.settings.WorkerSettings.Timeouts;
import io.hamstring.kafka.common.KafkaErrorClassifier;
import java.time.Duration;

/**
 * The retry limit for a commit. The Kafka client retries transient coordinator errors itself, until
 * the call times out. Most stages then give up. A stage of type {@code monitoring} has already
 * inserted the transaction's rows into its database, so it repeats the call until {@code
 * timeouts.commitRetry} has passed.
 *
 * @param callTimeout the client's {@code max.block.ms}
 * @param calls how many calls of one transaction may time out
 */
public record CommitRetry(Duration callTimeout, long calls) {

  /** The minimum retry window, because even a single call requires time for its response. */
  private static final long MIN_WINDOW_MILLIS = 1_000;

  static CommitRetry of(StageType type, Timeouts timeouts) {
    if (type != StageType.MONITORING) {
      return new CommitRetry(timeouts.transactionApi(), 1);
    }
    long window = Math.max(MIN_WINDOW_MILLIS, timeouts.commitRetry().toMillis());
    long calls = (window - 1) / timeouts.transactionApi().toMillis() + 1;
    return new CommitRetry(Duration.ofMillis(window / calls), calls);
  }

  /** Creates the retry budget that all calls of one transaction share. */
  public Window newWindow() {
    return new Window(calls);
  }

  /**
   * Creates the retry budget for a call that is not part of a commit. The call is retried for about
   * {@code limit}.
   */
  public Window newWindow(Duration limit) {
    return new Window(limit.dividedBy(callTimeout));
  }

  /** A retry budget: the number of calls that may still time out. Not thread-safe. */
  public static final class Window {

    private long callsLeft;

    private Window(long calls) {
      callsLeft = calls;
    }

    /** Repeats the call while it times out. Any other failure is thrown at once. */
    public void run(Runnable call) {
      while (true) {
        try {
          call.run();
          return;
        } catch (RuntimeException failure) {
          if (!KafkaErrorClassifier.isTimeout(failure) || --callsLeft <= 0) {
            throw failure;
          }
        }
      }
    }
  }
}
