package io.hamstring.worker.stage.sidecar;

import io.hamstring.contract.RemoteFailure;
import java.util.Optional;

/** A failure of the sidecar's code, which is handled like an exception from a Java stage. */
class SidecarFailedException extends Exception implements RemoteFailure {

  private static final long serialVersionUID = 1L;

  private static final int MAX_TYPE_LENGTH = 200;
  private static final int MAX_STACK_TRACE_LENGTH = 8_000;

  private final String remoteType;
  private final String remoteStackTrace;
  private final String location;
  private final Integer serviceStatus;

  SidecarFailedException(String message) {
    this(message, null, null, null, null);
  }

  /** Creates the exception. Each detail is null if the sidecar did not report it. */
  SidecarFailedException(
      String message, String type, String stackTrace, String location, Integer serviceStatus) {
    super(message);
    this.remoteType = shortened(type, MAX_TYPE_LENGTH);
    this.remoteStackTrace = shortened(stackTrace, MAX_STACK_TRACE_LENGTH);
    this.location = shortened(location, MAX_TYPE_LENGTH);
    this.serviceStatus = serviceStatus;
  }

  private static String shortened(String text, int length) {
    return text == null || text.isBlank()
        ? null
        : text.substring(0, Math.min(text.length(), length));
  }

  @Override
  public String remoteType() {
    return remoteType == null ? getMessage().split(":", 2)[0] : remoteType;
  }

  @Override
  public Optional<String> remoteStackTrace() {
    return Optional.ofNullable(remoteStackTrace);
  }

  @Override
  public Optional<String> remoteLocation() {
    return Optional.ofNullable(location);
  }

  @Override
  public Optional<Integer> serviceStatus() {
    return Optional.ofNullable(serviceStatus);
  }

  /**
   * Returns only the message, because this becomes a dead letter's reason, where a Java class name
   * would not help.
   */
  @Override
  public String toString() {
    return getMessage();
  }
}
