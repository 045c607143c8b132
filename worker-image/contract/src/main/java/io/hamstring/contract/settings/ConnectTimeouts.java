package io.hamstring.contract.settings;

import java.util.Map;

/**
 * How long Kafka's clients wait for a TCP connection. A lost node refuses none, and by default a
 * client waits 10 to 30 seconds before it asks another broker. A slow broker is not affected,
 * because its kernel accepts the connection.
 */
public final class ConnectTimeouts {

  public static final Map<String, Long> SETTINGS =
      Map.of(
          "socket.connection.setup.timeout.ms", 1_000L,
          "socket.connection.setup.timeout.max.ms", 3_000L);

  private ConnectTimeouts() {}
}
