package io.hamstring.dns.format;

import com.fasterxml.jackson.databind.JsonNode;

/** One end of a packet or flow. Both values may be missing. */
record Endpoint(JsonNode address, JsonNode port) {

  private static final int DNS_PORT = 53;

  /** The lowest ephemeral port that operating systems assign to clients. */
  private static final int FIRST_EPHEMERAL_PORT = 32_768;

  /**
   * Whether this endpoint is the DNS server and {@code other} is the client, judging by their
   * ports. Logs differ in which of the two they call the source of a response.
   *
   * @param otherwise the result if the ports are inconclusive
   */
  boolean isServerOf(Endpoint other, boolean otherwise) {
    int own = JsonPaths.number(port).orElse(0);
    int others = JsonPaths.number(other.port).orElse(0);
    if ((own == DNS_PORT) != (others == DNS_PORT)) {
      return own == DNS_PORT;
    }
    boolean isEphemeral = own >= FIRST_EPHEMERAL_PORT;
    return isEphemeral == (others >= FIRST_EPHEMERAL_PORT) ? otherwise : !isEphemeral;
  }
}
