package io.hamstring.formats.registry;

import java.time.Duration;

/** A schema cannot be had now. The message has the cause and the remedy. */
public final class RegistryException extends Exception {

  private static final long serialVersionUID = 1L;
  private static final Duration SHORTEST_PAUSE = Duration.ofSeconds(1);

  private final boolean isOutage;
  private final Duration pause;

  private RegistryException(String message, boolean isOutage, Duration pause) {
    super(message, null, false, false);
    this.isOutage = isOutage;
    this.pause = pause.compareTo(SHORTEST_PAUSE) > 0 ? pause : SHORTEST_PAUSE;
  }

  /** The registry gives no usable answer, whichever schema is asked for. */
  public static RegistryException outage(String message) {
    return outage(message, Duration.ZERO);
  }

  static RegistryException outage(String message, Duration pause) {
    return new RegistryException(message, true, pause);
  }

  /** The registry works, but this schema is unknown or cannot be used. */
  public static RegistryException ofSchema(String message) {
    return new RegistryException(message, false, Duration.ZERO);
  }

  public boolean isOutage() {
    return isOutage;
  }

  /** How long the same request should not be repeated. */
  public Duration pause() {
    return pause;
  }
}
