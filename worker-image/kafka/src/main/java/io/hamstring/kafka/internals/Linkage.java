package io.hamstring.kafka.internals;

import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Tracks whether the hand-written protocol requests work with the application's kafka-clients,
 * which may be newer than this code. This class references no Kafka class itself. Thread-safe.
 */
public final class Linkage {
  private static final Logger LOG = LoggerFactory.getLogger(Linkage.class);
  private static volatile String problem;

  static {
    try {
      DryRun.run();
    } catch (LinkageError | RuntimeException unsupported) {
      failed(unsupported);
    }
  }

  private Linkage() {}

  /**
   * Why the hand-written protocol requests cannot be used, with the remedy; empty if they work. The
   * first call runs the {@code DryRun}, and logs a warning if it fails.
   */
  public static Optional<String> problem() {
    return Optional.ofNullable(problem);
  }

  /**
   * Disables the hand-written protocol requests. This can also happen after a successful {@link
   * DryRun}, because a real response can reach code that the dry run did not.
   */
  public static void failed(Throwable cause) {
    problem =
        "this version of kafka-clients cannot write missing transaction markers (%s); use kafka-clients 4.1 to 4.4"
            .formatted(cause);
    LOG.warn(
        "{}; until you upgrade, a hanging transaction that Kafka leaves open blocks the"
            + " processor",
        problem);
  }
}
