package io.hamstring.broker;

import java.io.Closeable;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.function.Consumer;

/**
 * Forwards TCP connections from one loopback port to another. A test can change the target, close
 * the connections, or drop their data.
 */
public final class TcpRelay implements AutoCloseable {

  private final ServerSocket listener;
  private final Executor threads;
  private final Set<Socket> open = ConcurrentHashMap.newKeySet();
  private final Set<Socket> silenced = ConcurrentHashMap.newKeySet();
  private volatile Consumer<String> clientData = _ -> {};
  private volatile int target;
  private volatile boolean isCutOff;

  /**
   * Opens a relay that has no target until {@link #forwardTo} is called. The executor must provide
   * one thread, plus two for each connection.
   */
  public TcpRelay(Executor threads) {
    this(threads, new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
  }

  TcpRelay(Executor threads, InetSocketAddress address) {
    this.threads = threads;
    try {
      listener = new ServerSocket(address.getPort(), 50, address.getAddress());
    } catch (IOException noPort) {
      throw new UncheckedIOException(noPort);
    }
    threads.execute(this::accept);
  }

  public int port() {
    return listener.getLocalPort();
  }

  public String address() {
    return "127.0.0.1:" + port();
  }

  /** Closes the connections, and forwards new ones to an address such as {@code 127.0.0.1:9092}. */
  public TcpRelay forwardTo(String address) {
    target = Integer.parseInt(address.substring(address.indexOf(':') + 1));
    closeConnections();
    return this;
  }

  /**
   * Passes each chunk of data that a client sends to the observer, decoded as ISO 8859-1 (one
   * character per byte).
   */
  public void onClientData(Consumer<String> observer) {
    clientData = observer;
  }

  /** Closes all existing connections; new ones work. */
  public void closeConnections() {
    open.forEach(TcpRelay::end);
  }

  /** Keeps all existing connections open but drops their data; new ones work. */
  public void dropData() {
    silenced.addAll(open);
  }

  /** Drops the data of all existing and new connections, as in a network partition. */
  public void dropDataOfAllConnections() {
    isCutOff = true;
  }

  /** Ends a network partition. Existing connections have lost data, so they are closed. */
  void reconnect() {
    closeConnections();
    isCutOff = false;
  }

  @Override
  public void close() {
    end(listener);
    closeConnections();
  }

  private void accept() {
    try {
      while (true) {
        var client = listener.accept();
        open.add(client);
        threads.execute(() -> connect(client));
      }
    } catch (IOException closed) {
      closeConnections();
    }
  }

  private void connect(Socket client) {
    var server = new Socket();
    open.add(server);
    try (client;
        server) {
      server.connect(new InetSocketAddress(InetAddress.getLoopbackAddress(), target));
      threads.execute(() -> forward(server, client, _ -> {}));
      forward(client, server, clientData);
    } catch (IOException expected) {
      // The target does not listen, so the client sees its connection close.
    } finally {
      open.removeAll(Set.of(client, server));
    }
  }

  private void forward(Socket from, Socket to, Consumer<String> observer) {
    var buffer = new byte[16_384];
    try (from;
        to) {
      int length;
      while ((length = from.getInputStream().read(buffer)) >= 0) {
        observer.accept(new String(buffer, 0, length, StandardCharsets.ISO_8859_1));
        if (!isCutOff && !silenced.contains(from)) {
          to.getOutputStream().write(buffer, 0, length);
        }
      }
    } catch (IOException expected) {
      // One side has closed the connection, so both are closed now.
    }
  }

  private static void end(Closeable socket) {
    try {
      socket.close();
    } catch (IOException failed) {
      throw new UncheckedIOException(failed);
    }
  }
}
