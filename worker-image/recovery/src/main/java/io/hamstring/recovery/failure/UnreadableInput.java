package io.hamstring.recovery.failure;

import java.util.stream.Stream;

/**
 * Marks an exception as caused by a key or value that cannot be deserialized. It is added as a
 * suppressed exception, so that applications can still catch the deserializer's original exception.
 */
public final class UnreadableInput extends Exception {

  private static final long serialVersionUID = 1L;

  private UnreadableInput() {
    super("the input record cannot be deserialized", null, false, false);
  }

  public static void mark(Throwable failure) {
    if (!isMarked(failure)) {
      failure.addSuppressed(new UnreadableInput());
    }
  }

  static boolean isMarked(Throwable failure) {
    return Stream.of(failure.getSuppressed()).anyMatch(UnreadableInput.class::isInstance);
  }
}
