package io.hamstring.kafka;

/**
 * Ends the worker, because a class that the Kafka client needs has failed to load. Java does not
 * try that again, even after the cause is gone.
 */
final class BrokenLibraryError extends Error {

  private static final long serialVersionUID = 1L;

  BrokenLibraryError(String detail, Throwable cause) {
    super(detail, cause);
  }
}
