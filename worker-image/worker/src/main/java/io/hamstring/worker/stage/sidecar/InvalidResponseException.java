package io.hamstring.worker.stage.sidecar;

/** Thrown if a response does not follow the protocol. */
final class InvalidResponseException extends SidecarFailedException {

  private static final long serialVersionUID = 1L;

  InvalidResponseException(String message) {
    super("invalid response from the sidecar: " + message);
  }
}
