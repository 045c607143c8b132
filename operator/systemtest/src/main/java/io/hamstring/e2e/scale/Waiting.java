package io.hamstring.e2e.scale;

import java.time.Duration;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/** Waits for a step of a long run. */
public final class Waiting {

  private static final Duration LIMIT = Duration.ofMinutes(10);

  private Waiting() {}

  public static void until(String what, Duration interval, BooleanSupplier condition) {
    forValue(what, interval, () -> Optional.of(what).filter(_ -> condition.getAsBoolean()));
  }

  public static <T> T forValue(String what, Duration interval, Supplier<Optional<T>> attempt) {
    long began = System.nanoTime();
    while (System.nanoTime() - began < LIMIT.toNanos()) {
      var value = attempt.get();
      if (value.isPresent()) {
        return value.get();
      }
      pause(interval);
    }
    throw new IllegalStateException("waited in vain for " + what);
  }

  public static void pause(Duration time) {
    try {
      Thread.sleep(time.toMillis());
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException("the run was stopped", interrupted);
    }
  }
}
