package io.hamstring.worker.stage.sidecar;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.BufferedInputStream;
import java.io.ByteArrayOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.net.ProtocolException;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.SocketChannel;
import java.time.Duration;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * A blocking HTTP/1.1 connection to the loopback address. Neither JDK client is suitable: {@code
 * HttpClient} hands each request between threads, and {@code HttpURLConnection} ignores interrupts
 * and may send a request twice. Any thread can close the connection, which aborts a running call.
 */
final class SidecarConnection implements AutoCloseable {

  private static final String HOST = "127.0.0.1";
  private static final Pattern STATUS_LINE = Pattern.compile("HTTP/1\\.([01]) (\\d{3})( .*)?");
  private static final int MAX_LINE_BYTES = 64 << 10;
  private static final int MAX_HEADERS = 200;

  /**
   * The maximum size of one socket read or write. For each thread, the JDK caches a buffer as large
   * as the largest transfer.
   */
  private static final int PIECE_BYTES = 64 << 10;

  /**
   * The longest idle time after which a connection is still reused. Servers close idle connections
   * after two seconds or more, and a request sent at that moment would fail.
   */
  private static final Duration MAX_IDLE_TIME = Duration.ofSeconds(1);

  /**
   * A response.
   *
   * @param headers keyed by lowercase name
   * @param body empty if the body exceeds the size limit
   */
  record Response(int status, Map<String, String> headers, Optional<byte[]> body) {}

  private final InetSocketAddress address;
  private final SocketChannel channel;
  private final InputStream in;
  private long idleSince;

  SidecarConnection(int port) throws IOException {
    address = new InetSocketAddress(HOST, port);
    channel = SocketChannel.open();
    in = new BufferedInputStream(Channels.newInputStream(channel));
  }

  /** Connects, unless the connection is already open. */
  void connect() throws IOException {
    if (!channel.isConnected()) {
      channel.setOption(StandardSocketOptions.TCP_NODELAY, true).connect(address);
    }
  }

  /**
   * Whether the connection is still open and has been idle for less than {@link #MAX_IDLE_TIME}.
   * This check rules out stale connections. If a request then fails, the worker can assume that the
   * sidecar received it.
   */
  boolean isReusable() {
    try {
      boolean isSilent =
          System.nanoTime() - idleSince < MAX_IDLE_TIME.toNanos()
              && in.available() == 0
              && ((SocketChannel) channel.configureBlocking(false)).read(ByteBuffer.allocate(1))
                  == 0;
      channel.configureBlocking(true);
      return isSilent;
    } catch (IOException closed) {
      return false;
    }
  }

  /**
   * Sends a request and reads its response.
   *
   * @param json the body of a POST, or null for a GET
   * @throws ProtocolException if the response is not HTTP
   */
  Response exchange(String path, ByteBuffer json, int maxBodyBytes) throws IOException {
    try {
      write(path, json);
    } catch (IOException closed) {
      // Try to read the response anyway. A server may reject a large request, and close the
      // connection before it has read all of it.
      try {
        return read(maxBodyBytes);
      } finally {
        close();
      }
    }
    return read(maxBodyBytes);
  }

  private void write(String path, ByteBuffer json) throws IOException {
    var target = path + " HTTP/1.1\r\nHost: " + HOST + ":" + address.getPort() + "\r\n";
    var head =
        json == null
            ? "GET " + target
            : "POST "
                + target
                + "Content-Type: application/json\r\nContent-Length: "
                + json.remaining()
                + "\r\n";
    var rest = json == null ? ByteBuffer.allocate(0) : json.slice();
    var parts = new ByteBuffer[] {ByteBuffer.wrap((head + "\r\n").getBytes(ISO_8859_1)), rest};
    while (parts[0].hasRemaining() || rest.position() < rest.capacity()) {
      rest.limit(rest.position() + Math.min(PIECE_BYTES, rest.capacity() - rest.position()));
      channel.write(parts);
    }
  }

  private Response read(int maxBodyBytes) throws IOException {
    var statusLine = STATUS_LINE.matcher(line());
    if (!statusLine.matches()) {
      throw new ProtocolException("the response does not begin with a status line of HTTP/1.1");
    }
    int status = Integer.parseInt(statusLine.group(2));
    var headers = headers();
    if (status < 200) {
      return read(maxBodyBytes);
    }
    var length = status == 204 || status == 304 ? "0" : headers.get("content-length");
    Optional<byte[]> body;
    if ("chunked".equalsIgnoreCase(headers.get("transfer-encoding"))) {
      body = chunks(maxBodyBytes);
    } else if (length != null) {
      long bytes = length(length, 10);
      body = bytes > maxBodyBytes ? Optional.empty() : Optional.of(bytes((int) bytes));
    } else {
      body = Optional.of(in.readNBytes(maxBodyBytes));
      body = in.read() < 0 ? body : Optional.empty();
    }
    if (body.isEmpty()
        || statusLine.group(1).equals("0")
        || "close".equalsIgnoreCase(headers.get("connection"))) {
      close();
    }
    idleSince = System.nanoTime();
    return new Response(status, headers, body);
  }

  private Map<String, String> headers() throws IOException {
    var headers = new HashMap<String, String>();
    for (int count = 0; count < MAX_HEADERS; count++) {
      var parts = line().split(":", 2);
      if (parts[0].isEmpty()) {
        return headers;
      }
      if (parts.length == 2) {
        headers.merge(parts[0].toLowerCase(Locale.ROOT), parts[1].strip(), (a, b) -> a + "," + b);
      }
    }
    throw new ProtocolException("the response has too many headers");
  }

  private Optional<byte[]> chunks(int maxBodyBytes) throws IOException {
    var body = new ByteArrayOutputStream();
    for (long size = chunkSize(); size > 0; size = chunkSize()) {
      if (size > maxBodyBytes - body.size()) {
        return Optional.empty();
      }
      body.writeBytes(bytes((int) size));
      line();
    }
    headers();
    return Optional.of(body.toByteArray());
  }

  private long chunkSize() throws IOException {
    return length(line().split(";", 2)[0].strip(), 16);
  }

  private static long length(String text, int radix) throws ProtocolException {
    try {
      long length = Long.parseLong(text, radix);
      if (length >= 0) {
        return length;
      }
      throw new NumberFormatException();
    } catch (NumberFormatException invalid) {
      throw new ProtocolException("the response has an invalid length");
    }
  }

  private byte[] bytes(int length) throws IOException {
    var bytes = new byte[length];
    int done = 0;
    while (done < length) {
      done += notEnded(in.read(bytes, done, Math.min(PIECE_BYTES, length - done)));
    }
    return bytes;
  }

  private String line() throws IOException {
    var line = new StringBuilder();
    for (int next = notEnded(in.read()); next != '\n'; next = notEnded(in.read())) {
      if (line.append((char) next).length() > MAX_LINE_BYTES) {
        throw new ProtocolException("a line of the response's head is too long");
      }
    }
    return line.toString().stripTrailing();
  }

  private static int notEnded(int read) throws EOFException {
    if (read < 0) {
      throw new EOFException();
    }
    return read;
  }

  @Override
  public void close() {
    try {
      channel.close();
    } catch (IOException failure) {
      throw new UncheckedIOException("the connection to the sidecar cannot be closed", failure);
    }
  }
}
