package io.hamstring.worker.stage.sidecar;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.hamstring.stage.LookupTable;
import io.hamstring.stage.internal.storage.LookupTableStore;
import io.hamstring.support.Json;
import io.hamstring.support.runtime.HttpServers;
import io.hamstring.support.runtime.RequestThreads;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Serves the rows of a stage's lookup tables, and their latest changes, to its sidecar. It listens
 * only on the loopback interface, and its URLs contain a random token, so that only the receiver of
 * the worker's requests can read rows.
 */
final class TableServer implements AutoCloseable {

  private static final String HOST = "127.0.0.1";

  /** With {@code parallelRecords}, many threads of the sidecar connect at the same time. */
  private static final int MAX_CONNECTIONS = 1024;

  /** The total size of the values in one list of changes. Further rows are listed without one. */
  private static final int MAX_CHANGED_VALUE_BYTES = 1 << 20;

  private final List<LookupTable> tables;
  private final String token = UUID.randomUUID().toString();
  private final Pattern ownVersion = Pattern.compile(token + "-(\\d{1,18})");
  private final HttpServer server;
  private final RequestThreads threads = new RequestThreads("table-server", MAX_CONNECTIONS);

  /**
   * Where a sidecar reads a table.
   *
   * @param version differs from every earlier version once the table has changed
   */
  record Address(String name, String url, String changesUrl, String version) {}

  TableServer(List<LookupTable> tables) {
    this.tables = tables;
    try {
      server = HttpServers.bind(new InetSocketAddress(HOST, 0), MAX_CONNECTIONS);
    } catch (IOException failure) {
      throw new UncheckedIOException("the lookup tables cannot be served to the sidecar", failure);
    }
    for (int i = 0; i < tables.size(); i++) {
      var table = tables.get(i);
      LookupTableStore.logKeysOf(table);
      server.createContext(path(i) + "row", exchange -> serve(exchange, table::get));
      server.createContext(
          path(i) + "changes",
          exchange -> serve(exchange, version -> changesSince(version, table)));
    }
    server.setExecutor(threads);
    server.start();
  }

  private String path(int index) {
    return "/" + token + "/" + index + "/";
  }

  /** The addresses of all tables, with their current versions. */
  List<Address> addresses() {
    var addresses = new Address[tables.size()];
    for (int i = 0; i < addresses.length; i++) {
      var table = tables.get(i);
      var url = "http://" + HOST + ":" + server.getAddress().getPort() + path(i);
      var version = version(LookupTableStore.changesOf(table).version());
      addresses[i] = new Address(table.name(), url + "row", url + "changes", version);
    }
    return List.of(addresses);
  }

  private String version(long number) {
    return token + "-" + number;
  }

  /** The rows that have changed after a version as JSON, or null if they are unknown. */
  private byte[] changesSince(byte[] version, LookupTable table) {
    var log = LookupTableStore.changesOf(table);
    return Optional.of(ownVersion.matcher(new String(version, UTF_8)))
        .filter(Matcher::matches)
        .flatMap(own -> log.since(Long.parseLong(own.group(1))))
        .map(keys -> withValues(keys, log.version(), table))
        .orElse(null);
  }

  /** A value can be newer than the version. Its key is then listed again in the next changes. */
  private byte[] withValues(List<byte[]> keys, long version, LookupTable table) {
    var response = Json.object().put("version", version(version));
    var rows = response.putArray("rows");
    var listed = new HashSet<ByteBuffer>();
    long valueBytes = 0;
    for (var key : keys) {
      if (listed.add(ByteBuffer.wrap(key))) {
        var row = rows.addObject().put("keyBase64", key);
        var value = valueBytes <= MAX_CHANGED_VALUE_BYTES ? table.get(key) : null;
        valueBytes += value == null ? 0 : value.length;
        if (valueBytes <= MAX_CHANGED_VALUE_BYTES) {
          row.put("valueBase64", value);
        }
      }
    }
    return Json.bytes(response);
  }

  /** Responds with the result for the request's body, or with status 204 if that is null. */
  private static void serve(HttpExchange exchange, UnaryOperator<byte[]> read) throws IOException {
    try (exchange) {
      var body = exchange.getRequestBody().readAllBytes();
      if (!exchange.getRequestMethod().equals("POST")) {
        exchange.sendResponseHeaders(405, -1);
        return;
      }
      byte[] value;
      try {
        value = read.apply(body);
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
