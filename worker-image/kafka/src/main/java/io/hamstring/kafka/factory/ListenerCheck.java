package io.hamstring.kafka.factory;

import io.hamstring.contract.FailureKind;
import io.hamstring.recovery.client.KafkaCallException;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.HashSet;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * Checks that the bootstrap servers speak Kafka's protocol without TLS. A Kafka client would
 * interpret the first four bytes of any other protocol's response as a length, and run out of
 * memory. Used by one thread at a time.
 */
final class ListenerCheck {

  private static final int CONNECT_TIMEOUT_MILLIS = 1_000;
  private static final int ANSWER_TIMEOUT_MILLIS = 3_000;
  private static final int MAX_ANSWER_LENGTH = 1 << 20;
  private static final int TLS_ALERT = 0x1503;
  private static final short API_VERSIONS = 18;
  private static final int HEADER_LENGTH = 10;
  private static final Pattern ADDRESS = Pattern.compile("(.*://)?(?<host>.+):(?<port>\\d+)");

  /**
   * The client ID of the test request. It ends with an empty line, which is how HTTP headers end.
   * An HTTP server therefore responds instead of waiting for more bytes.
   */
  private static final byte[] CLIENT_ID = "hamstring\r\n\r\n".getBytes(StandardCharsets.US_ASCII);

  /**
   * The ports already verified. Brokers use the same listener on the same port, so one response per
   * port is enough.
   */
  private final Set<Integer> goodPorts = new HashSet<>();

  /**
   * Checks the bootstrap servers of a client without TLS, ignoring those that do not respond.
   *
   * @throws KafkaCallException if one of them speaks another protocol
   */
  void check(Map<String, Object> clientProperties) {
    var protocol = String.valueOf(clientProperties.getOrDefault("security.protocol", "PLAINTEXT"));
    if (!protocol.toUpperCase(Locale.ROOT).endsWith("PLAINTEXT")) {
      return;
    }
    for (var server : clientProperties.get("bootstrap.servers").toString().split(",")) {
      checkServer(server.strip());
    }
  }

  private void checkServer(String server) {
    var address = ADDRESS.matcher(server);
    if (!address.matches()) {
      return;
    }
    int length;
    try {
      int port = Integer.parseInt(address.group("port"));
      if (goodPorts.contains(port)) {
        return;
      }
      length = answerLength(new InetSocketAddress(address.group("host"), port));
      if (length >= 0 && length <= MAX_ANSWER_LENGTH) {
        goodPorts.add(port);
        return;
      }
    } catch (IOException | IllegalArgumentException unanswered) {
      return;
    }
    var problem =
        length >>> Short.SIZE == TLS_ALERT
            ? "this listener expects TLS; set spec.kafka.tls (in the library: security.protocol)"
            : "this port is not a Kafka listener; correct the bootstrap servers";
    throw new KafkaCallException(FailureKind.MISCONFIGURED, server + ": " + problem, null);
  }

  private static int answerLength(InetSocketAddress address) throws IOException {
    int length = HEADER_LENGTH + CLIENT_ID.length;
    var request =
        ByteBuffer.allocate(Integer.BYTES + length)
            .putInt(length)
            .putShort(API_VERSIONS)
            .putShort((short) 0)
            .putInt(0)
            .putShort((short) CLIENT_ID.length)
            .put(CLIENT_ID);
    try (var socket = new Socket()) {
      socket.connect(address, CONNECT_TIMEOUT_MILLIS);
      socket.setSoTimeout(ANSWER_TIMEOUT_MILLIS);
      socket.getOutputStream().write(request.array());
      return new DataInputStream(socket.getInputStream()).readInt();
    }
  }
}
