package io.hamstring.e2e.cluster;

import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.util.function.BooleanSupplier;
import org.awaitility.core.ConditionFactory;

/**
 * Waits for conditions. The variable {@code PATIENCE} multiplies all limits, for a busy machine.
 */
final class Waits {

  static final int PATIENCE = Integer.parseInt(System.getenv().getOrDefault("PATIENCE", "1"));

  private Waits() {}

  /** Waits until the assertions hold. */
  static void within(int seconds, Runnable assertions) {
    polling(seconds).untilAsserted(assertions::run);
  }

  /** Waits for a condition. An assertion that fails in it ends the wait. */
  static void until(int seconds, String description, BooleanSupplier condition) {
    polling(seconds).alias(description).until(condition::getAsBoolean);
  }

  /** Checks each second that the assertions hold, for this long. */
  static void throughout(int seconds, Runnable assertions) {
    long end = System.nanoTime() + Duration.ofSeconds(seconds).toNanos();
    polling(seconds + 60)
        .until(
            () -> {
              assertions.run();
              return System.nanoTime() - end >= 0;
            });
  }

  private static ConditionFactory polling(int seconds) {
    return await()
        .dontCatchUncaughtExceptions()
        .pollInSameThread()
        .pollDelay(Duration.ZERO)
        .pollInterval(Duration.ofSeconds(1))
        .atMost(Duration.ofSeconds((long) seconds * PATIENCE));
  }
}
