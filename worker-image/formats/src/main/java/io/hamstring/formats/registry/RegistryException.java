package io.hamstring.formats.registry;

import java.time.Duration;

/**
 * Signals that a schema is currently unavailable. The message contains the cause and the remedy.
 */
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

  /** Creates the exception for a registry that gives no usable response for any schema. */
  public static RegistryException outage(String message) {
    return outage(message, Duration.ZERO);
  }

  static RegistryException outage(String message, Duration pause) {
    return new RegistryException(message, true, pause);
  }

  /**
   * Creates the exception for a schema that is unknown or unusable, although the registry works.
   */
  public static RegistryException ofSchema(String message) {
    return new RegistryException(message, false, Duration.ZERO);
  }

  public boolean isOutage() {
    return isOutage;
  }

  /** How long to wait before retrying the request. */
  public Duration pause() {
    return pause;
  }
}
