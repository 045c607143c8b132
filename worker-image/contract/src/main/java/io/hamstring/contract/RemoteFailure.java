package io.hamstring.contract;

import java.util.Optional;

/**
 * An exception that represents a failure in another process, such as a sidecar. Its Java class and
 * stack trace say nothing about that failure, so dead letters use these values instead.
 */
public interface RemoteFailure {

  /**
   * The type of the original exception, such as {@code KeyError}, or else a description of the
   * failure.
   */
  String remoteType();

  /** The stack trace as formatted by the other process, short enough for a record header. */
  Optional<String> remoteStackTrace();

  /** The file and line at which the user's code failed. */
  default Optional<String> remoteLocation() {
    return Optional.empty();
  }

  /** The HTTP status that a service returned to the other process. */
  default Optional<Integer> serviceStatus() {
    return Optional.empty();
  }
}
