package io.hamstring.cli.watch;

import io.hamstring.contract.settings.ConnectTimeouts;
import java.util.HashMap;
import java.util.Map;

/**
 * The address of a Kafka cluster, and what a client needs to connect to it.
 *
 * @param security client settings for TLS and authentication; they can contain secrets
 */
public record KafkaConnection(String bootstrapServers, Map<String, String> security) {

  /** A connection without encryption and authentication. */
  public static KafkaConnection plaintext(String bootstrapServers) {
    return new KafkaConnection(bootstrapServers, Map.of());
  }

  /** The complete client configuration: the given settings merged with this connection's. */
  public Map<String, Object> clientSettings(Map<String, String> own) {
    var settings = new HashMap<String, Object>(security);
    if (!ConnectTimeouts.includeLogin(security)) {
      settings.putAll(ConnectTimeouts.SETTINGS);
    }
    settings.putAll(own);
    settings.put("bootstrap.servers", bootstrapServers);
    return settings;
  }

  @Override
  public String toString() {
    return bootstrapServers;
  }
}
