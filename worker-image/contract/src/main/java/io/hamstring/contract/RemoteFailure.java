package io.hamstring.contract;

import java.util.Optional;

/**
 * An exception that stands for a failure in another process, such as a sidecar. Its Java class and
 * frames say nothing about that failure, so a dead letter has these values instead.
 */
public interface RemoteFailure {

  /** The type of the original exception, such as {@code KeyError}, or else what has happened. */
  String remoteType();

  /** The stack trace as the other process has formatted it, short enough for a header. */
  Optional<String> remoteStackTrace();

  /** The file and line of the user's code at which it has failed. */
  default Optional<String> remoteLocation() {
    return Optional.empty();
  }

  /** The HTTP status with which a service has answered the other process. */
  default Optional<Integer> serviceStatus() {
    return Optional.empty();
  }
}
