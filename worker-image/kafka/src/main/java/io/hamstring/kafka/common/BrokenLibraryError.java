package io.hamstring.kafka.common;

/**
 * Terminates the worker because a class that the Kafka client requires failed to load. The JVM does
 * not retry loading it, even after the cause is fixed.
 */
final class BrokenLibraryError extends Error {

  private static final long serialVersionUID = 1L;

  BrokenLibraryError(String detail, Throwable cause) {
    super(detail, cause);
  }
}
