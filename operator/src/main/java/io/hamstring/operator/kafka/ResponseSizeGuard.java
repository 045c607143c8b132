package io.hamstring.operator.kafka;

import io.hamstring.operator.telemetry.ClusterConnectivity;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;

/**
 * Refuses implausibly large responses before memory is allocated for them. Kafka's client
 * interprets the first four bytes of any response as its size, which for a TLS alert is 352 MB.
 */
public final class ResponseSizeGuard {

  private static final int MAX_BYTES = 32 << 20;

  /** The first two bytes of a TLS alert. */
  private static final int TLS_ALERT = 0x1503;

  /** The letters {@code HTTP}. */
  private static final int HTTP = 0x48545450;

  private final AtomicReference<ClusterConnectivity> refusal = new AtomicReference<>();

  /** Whether a response of this size can plausibly come from a broker. */
  boolean accepts(int size) {
    if (size > MAX_BYTES) {
      refusal.set(diagnose(size));
      return false;
    }
    return true;
  }

  private static ClusterConnectivity diagnose(int size) {
    if (size >>> Short.SIZE == TLS_ALERT) {
      return new ClusterConnectivity(
          ClusterConnectivity.State.EXPECTS_TLS, "this listener expects TLS");
    }
    return new ClusterConnectivity(
        ClusterConnectivity.State.NOT_KAFKA,
        "this port is not a Kafka listener: "
            + (size == HTTP
                ? "it responds with HTTP"
                : "it announces a response of " + size + " bytes"));
  }

  /**
   * Returns and clears the diagnosis of the last refused response; empty if no response was refused
   * since the previous call.
   */
  public Optional<ClusterConnectivity> takeRefusal() {
    return Optional.ofNullable(refusal.getAndSet(null));
  }
}
