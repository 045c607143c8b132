package io.hamstring.cli.cluster;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.Base64;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.regex.Pattern;

/** An HTTP and SOCKS5 proxy on loopback. Each tunnel leads to the same loopback port. */
final class RecordingProxy implements AutoCloseable {

  private static final Pattern LOGIN = Pattern.compile("(?i)proxy-authorization: Basic (\\S+)");
  private static final int SOCKS5 = 5;

  private final InetAddress loopback = InetAddress.getLoopbackAddress();
  private final ServerSocket listener = new ServerSocket(0, 0, loopback);
  private final ExecutorService threads = Executors.newCachedThreadPool();
  private final Set<String> requests = ConcurrentHashMap.newKeySet();
  private final int targetPort;
  private volatile int status = 200;

  RecordingProxy(int targetPort) throws IOException {
    this.targetPort = targetPort;
    Callable<Void> accepting =
        () -> {
          while (true) {
            var client = listener.accept();
            threads.submit(() -> serve(client));
          }
        };
    threads.submit(accepting);
  }

  String address() {
    return "127.0.0.1:" + listener.getLocalPort();
  }

  void respondWith(int code) {
    status = code;
  }

  /** The distinct HTTP requests since the last call, each with its target and login. */
  Set<String> takeRequests() {
    var taken = Set.copyOf(requests);
    requests.clear();
    return taken;
  }

  private long serve(Socket client) throws IOException {
    try (client;
        var target = new Socket(loopback, targetPort)) {
      int first = client.getInputStream().read();
      if (first == SOCKS5) {
        acceptSocks(client);
      } else {
        acceptConnect(client, (char) first + readHead(client.getInputStream()));
      }
      threads.submit(() -> copy(target, client));
      return copy(client, target);
    }
  }

  private static long copy(Socket from, Socket to) throws IOException {
    try (to) {
      return from.getInputStream().transferTo(to.getOutputStream());
    }
  }

  /** Accepts a request for a host name, without authentication. */
  private static void acceptSocks(Socket client) throws IOException {
    var in = client.getInputStream();
    in.skipNBytes(in.read());
    client.getOutputStream().write(new byte[] {SOCKS5, 0});
    in.skipNBytes(4);
    in.skipNBytes(in.read() + 2);
    client.getOutputStream().write(new byte[] {SOCKS5, 0, 0, 1, 0, 0, 0, 0, 0, 0});
  }

  private void acceptConnect(Socket client, String head) throws IOException {
    var login =
        LOGIN
            .matcher(head)
            .results()
            .map(found -> new String(Base64.getDecoder().decode(found.group(1)), UTF_8))
            .findFirst();
    requests.add(head.substring(0, head.indexOf(" HTTP/")) + " " + login.orElse("anonymous"));
    var refusal = "Proxy-Authenticate: Basic realm=\"a\"\r\nContent-Length: 0\r\n";
    var response = "HTTP/1.1 %d Status\r\n%s\r\n".formatted(status, status == 200 ? "" : refusal);
    client.getOutputStream().write(response.getBytes(UTF_8));
  }

  private static String readHead(InputStream in) throws IOException {
    var head = new StringBuilder();
    while (head.indexOf("\r\n\r\n") < 0) {
      int next = in.read();
      if (next < 0) {
        throw new IOException("the request is incomplete");
      }
      head.append((char) next);
    }
    return head.toString();
  }

  @Override
  public void close() throws IOException {
    listener.close();
    threads.shutdownNow();
  }
}
