package io.hamstring.e2e.scenario;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.regex.Pattern;

/**
 * Forwards connections to an HTTP server on this machine. It can cut them, or keep them open and
 * drop all data, and it records the requests that write.
 */
final class FaultyHttpProxy implements AutoCloseable {

  private static final Pattern WRITE =
      Pattern.compile("((POST|PUT|PATCH|DELETE) [^\\r\\n]*) HTTP/1.1\\r\\n");

  private final ServerSocket listener;
  private final int serverPort;
  private final List<String> writes = new CopyOnWriteArrayList<>();
  private final Set<Connection> connections = ConcurrentHashMap.newKeySet();
  private final ExecutorService threads =
      Executors.newCachedThreadPool(
          task -> {
            var thread = new Thread(task, "proxy");
            thread.setDaemon(true);
            return thread;
          });

  private volatile boolean isCutOff;

  FaultyHttpProxy(int server) {
    this.serverPort = server;
    try {
      listener = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
    } catch (IOException noPort) {
      throw new UncheckedIOException(noPort);
    }
    threads.execute(this::accept);
  }

  int port() {
    return listener.getLocalPort();
  }

  /** Closes all existing connections; new ones work. */
  void closeConnections() {
    connections.forEach(Connection::close);
  }

  /** Keeps all existing connections open but drops their data; new ones work. */
  void dropData() {
    connections.forEach(connection -> connection.dropsData = true);
  }

  /** The same for new connections too, as if the network were cut. */
  void dropDataOfAllConnections() {
    isCutOff = true;
  }

  /** The first lines of all requests so far that are not reads. */
  List<String> writes() {
    return List.copyOf(writes);
  }

  // Clients wait for the response before they send the next request, so each request starts a new
  // read.
  private void recordWrite(byte[] sent, int length) {
    var matcher = WRITE.matcher(new String(sent, 0, length, StandardCharsets.ISO_8859_1));
    if (matcher.lookingAt()) {
      writes.add(matcher.group(1));
    }
  }

  private void accept() {
    try {
      while (true) {
        var connection =
            new Connection(
                listener.accept(), new Socket(InetAddress.getLoopbackAddress(), serverPort));
        connections.add(connection);
        threads.execute(() -> connection.forward(connection.clientSocket, connection.serverSocket));
        threads.execute(() -> connection.forward(connection.serverSocket, connection.clientSocket));
      }
    } catch (IOException closed) {
      connections.forEach(Connection::close);
    }
  }

  @Override
  public void close() throws IOException {
    listener.close();
    threads.shutdownNow();
    connections.forEach(Connection::close);
  }

  private final class Connection {
    private final Socket clientSocket;
    private final Socket serverSocket;
    private volatile boolean dropsData;

    private Connection(Socket near, Socket far) {
      this.clientSocket = near;
      this.serverSocket = far;
    }

    private void forward(Socket from, Socket to) {
      var buffer = new byte[16_384];
      try {
        for (int read; (read = from.getInputStream().read(buffer)) >= 0; ) {
          if (from == clientSocket) {
            recordWrite(buffer, read);
          }
          if (!dropsData && !isCutOff) {
            to.getOutputStream().write(buffer, 0, read);
          }
        }
      } catch (IOException broken) {
        // One side closed the connection.
      }
      close();
    }

    private void close() {
      connections.remove(this);
      try {
        clientSocket.close();
        serverSocket.close();
      } catch (IOException already) {
        // Nothing is left to close.
      }
    }
  }
}
