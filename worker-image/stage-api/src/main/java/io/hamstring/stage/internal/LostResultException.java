package io.hamstring.stage.internal;

/**
 * Thrown at stage code that sends a record or updates state after its call has returned. The {@link
 * CallGuard} has already reported the loss.
 */
public final class LostResultException extends IllegalStateException {

  private static final long serialVersionUID = 1L;

  LostResultException(String message) {
    super(message);
  }
}
