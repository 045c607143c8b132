package io.hamstring.kafka.internals;

import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Knows whether our own requests work with the program's kafka-clients, which may be newer than
 * this code. It uses no class of Kafka itself. Thread-safe.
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

  /** Why the requests cannot be used, with the remedy. The first call finds out, and warns. */
  public static Optional<String> problem() {
    return Optional.ofNullable(problem);
  }

  /** Turns the requests off. A real answer can reach code that the dry run has not. */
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
