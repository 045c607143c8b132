package io.hamstring.recovery.failure;

import io.hamstring.contract.DurationFormat;
import java.time.Duration;
import java.util.concurrent.TimeoutException;
import java.util.stream.Stream;

/**
 * Marks a {@code TimeoutException} as caused by the worker cancelling a call, rather than by a
 * service timing out. The marker is attached as a suppressed exception, so that dead letters still
 * show the class {@code TimeoutException}.
 */
public final class CallCancellation extends Exception {

  private static final long serialVersionUID = 1L;

  private CallCancellation() {
    super("the worker cancelled the call", null, false, false);
  }

  /**
   * Creates the failure of a cancelled call.
   *
   * @param thrown what the call threw after its interruption, or null
   */
  public static TimeoutException timeout(Duration maxPollInterval, Throwable thrown) {
    var timeout =
        new TimeoutException(
            "the call exceeded timeouts.maxPollInterval ("
                + DurationFormat.format(maxPollInterval)
                + ")");
    timeout.initCause(thrown);
    timeout.addSuppressed(new CallCancellation());
    return timeout;
  }

  static boolean isMarked(Throwable failure) {
    return Stream.of(failure.getSuppressed()).anyMatch(CallCancellation.class::isInstance);
  }
}
