package io.hamstring.e2e.scale;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.sun.net.httpserver.HttpServer;
import io.hamstring.operator.spec.Mappers;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Serves the HTTP endpoints of the simulated workers to the operator. Each worker has its own
 * loopback address.
 */
final class WorkerServers implements AutoCloseable {

  private static final ObjectMapper JSON = Mappers.acrossReleases().build();

  private final Map<InetSocketAddress, byte[]> reports = new ConcurrentHashMap<>();
  private final Map<SimulatedWorker, HttpServer> killable = new ConcurrentHashMap<>();
  private final Set<InetSocketAddress> watched = ConcurrentHashMap.newKeySet();
  private final HttpServer shared;

  /**
   * Starts one server for all workers that use this address's port. A worker with any other port
   * gets its own server.
   */
  WorkerServers(InetSocketAddress sharedAddress) throws IOException {
    // Raise the idle limits, because the operator keeps two connections to each worker.
    System.setProperty("sun.net.httpserver.maxIdleConnections", "100000");
    System.setProperty("sun.net.httpserver.idleInterval", "3600");
    System.setProperty("sun.net.httpserver.nodelay", "true");
    shared = listen(sharedAddress);
  }

  int sharedPort() {
    return shared.getAddress().getPort();
  }

  private HttpServer listen(InetSocketAddress address) throws IOException {
    var server = HttpServer.create(address, 4096);
    server.createContext(
        "/",
        exchange -> {
          try (exchange) {
            var path = exchange.getRequestURI().getPath();
            if (path.equals("/livez")) {
              watched.add(exchange.getLocalAddress());
            }
            var isReport = path.equals("/report");
            var body = isReport ? reports.get(exchange.getLocalAddress()) : new byte[1];
            exchange.sendResponseHeaders(200, body.length);
            exchange.getResponseBody().write(body);
          }
        });
    server.start();
    return server;
  }

  void add(SimulatedWorker worker) {
    try {
      reports.put(worker.address(), JSON.writeValueAsBytes(worker.report()));
      if (worker.address().getPort() != sharedPort()) {
        killable.put(worker, listen(worker.address()));
      }
    } catch (IOException failed) {
      throw new UncheckedIOException(failed);
    }
  }

  /**
   * Whether the operator has connected to the worker's {@code /livez} endpoint. The operator
   * detects the worker's death when that connection closes.
   */
  boolean isWatched(SimulatedWorker worker) {
    return watched.contains(worker.address());
  }

  int unwatchedWorkers() {
    return reports.size() - watched.size();
  }

  void onOperatorEnded() {
    watched.clear();
  }

  /** The workers that have their own server. Only these can be killed. */
  List<SimulatedWorker> killable() {
    return List.copyOf(killable.keySet());
  }

  /** Closes the worker's connections and refuses new ones, as the end of a process does. */
  void kill(SimulatedWorker worker) {
    killable.remove(worker).stop(0);
  }

  @Override
  public void close() {
    killable().forEach(this::kill);
    shared.stop(0);
  }
}
