package io.hamstring.contract.settings;

import java.util.Map;

/**
 * How long Kafka clients wait for a TCP connection. A lost node does not refuse connections, so
 * with the defaults a client waits 10 to 30 seconds before trying another broker.
 */
public final class ConnectTimeouts {
  public static final long FIRST_MILLIS = 1_000;
  public static final long MAX_MILLIS = 3_000;

  /**
   * The client configs that set these timeouts. Do not use them for a client whose login may be
   * slow, because the TLS and SASL handshakes must also finish within the timeouts.
   */
  public static final Map<String, Long> SETTINGS =
      Map.of(
          "socket.connection.setup.timeout.ms", FIRST_MILLIS,
          "socket.connection.setup.timeout.max.ms", MAX_MILLIS);

  /**
   * Whether a client with these settings uses TLS or SASL, so that its connection timeout also
   * covers a handshake or login.
   */
  public static boolean includeLogin(Map<String, ?> settings) {
    var protocol = settings.get("security.protocol");
    return protocol != null && !protocol.toString().equalsIgnoreCase("PLAINTEXT");
  }

  private ConnectTimeouts() {}
}
