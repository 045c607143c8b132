package io.hamstring.worker.stage.sidecar;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.hamstring.stage.LookupTable;
import io.hamstring.stage.internal.storage.LookupTableStore;
import io.hamstring.support.runtime.HttpServers;
import io.hamstring.support.runtime.RequestThreads;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.UUID;

/**
 * Serves the rows of a stage's lookup tables to its sidecar. It listens only on the loopback
 * interface, and its URLs contain a random token, so that only the receiver of the worker's
 * requests can read rows.
 */
final class TableServer implements AutoCloseable {

  private static final String HOST = "127.0.0.1";

  /** With {@code parallelRecords}, many threads of the sidecar connect at the same time. */
  private static final int MAX_CONNECTIONS = 1024;

  private final List<LookupTable> tables;
  private final String token = UUID.randomUUID().toString();
  private final HttpServer server;
  private final RequestThreads threads = new RequestThreads("table-server", MAX_CONNECTIONS);

  /**
   * Where a sidecar reads a table.
   *
   * @param version differs from every earlier version once the table has changed
   */
  record Address(String name, String url, String version) {}

  TableServer(List<LookupTable> tables) {
    this.tables = tables;
    try {
      server = HttpServers.bind(new InetSocketAddress(HOST, 0), MAX_CONNECTIONS);
    } catch (IOException failure) {
      throw new UncheckedIOException("the lookup tables cannot be served to the sidecar", failure);
    }
    for (int i = 0; i < tables.size(); i++) {
      var table = tables.get(i);
      server.createContext(path(i), exchange -> serve(table, exchange));
    }
    server.setExecutor(threads);
    server.start();
  }

  private String path(int index) {
    return "/" + token + "/" + index + "/row";
  }

  /** The addresses of all tables, with their current versions. */
  List<Address> addresses() {
    var addresses = new Address[tables.size()];
    for (int i = 0; i < addresses.length; i++) {
      var table = tables.get(i);
      var url = "http://" + HOST + ":" + server.getAddress().getPort() + path(i);
      addresses[i] =
          new Address(table.name(), url, token + "-" + LookupTableStore.versionOf(table));
    }
    return List.of(addresses);
  }

  private static void serve(LookupTable table, HttpExchange exchange) throws IOException {
    try (exchange) {
      var key = exchange.getRequestBody().readAllBytes();
      if (!exchange.getRequestMethod().equals("POST")) {
        exchange.sendResponseHeaders(405, -1);
        return;
      }
      byte[] value;
      try {
        value = table.get(key);
      } catch (IllegalStateException reloading) {
        exchange.sendResponseHeaders(503, -1);
        return;
      }
      boolean hasBody = value != null && value.length > 0;
      exchange.sendResponseHeaders(value == null ? 204 : 200, hasBody ? value.length : -1);
      if (hasBody) {
        exchange.getResponseBody().write(value);
      }
    }
  }

  @Override
  public void close() {
    server.stop(0);
    threads.close();
  }
}
