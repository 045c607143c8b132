package io.hamstring.worker.stage.sidecar;

/** The sidecar's code has failed for a request. It counts like an exception of a Java stage. */
class SidecarFailedException extends Exception {

  private static final long serialVersionUID = 1L;

  SidecarFailedException(String message) {
    super(message);
  }

  /** This becomes the reason of a dead letter, where the name of a Java class would not help. */
  @Override
  public String toString() {
    return getMessage();
  }
}
