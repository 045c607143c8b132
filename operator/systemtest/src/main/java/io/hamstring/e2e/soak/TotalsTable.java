package io.hamstring.e2e.soak;

import io.hamstring.broker.PostgresServer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.stream.Stream;

/** The database of the {@code sql} stage. It runs on the node, in the cluster's own network. */
final class TotalsTable implements AutoCloseable {

  private static final String NODE = "10.200.0.1";
  private static final String LOOPBACK = "127.0.0.1";
  private static final String DATABASE = "postgres";

  private final PostgresServer server;

  TotalsTable() throws IOException {
    server = new PostgresServer("right").with("listen_addresses", LOOPBACK + "," + NODE);
  }

  /** Starts the server, and returns its URL for pods. */
  String create() throws IOException {
    server.start();
    var clients = Path.of(server.query(DATABASE, "SHOW hba_file"));
    Files.writeString(clients, "host all all samenet scram-sha-256\n", StandardOpenOption.APPEND);
    // The table has no unique key, because a key would hide duplicates.
    server.query(
        DATABASE,
        "SELECT pg_reload_conf(); CREATE TABLE totals (id bigserial, account text, total text)");
    return server.url(DATABASE).replace(LOOPBACK, NODE);
  }

  void closeConnectionsOfPods() {
    server.query(
        DATABASE,
        "SELECT pg_terminate_backend(pid) FROM pg_stat_activity WHERE client_addr <> inet_client_addr()");
  }

  long size() {
    return Long.parseLong(server.query(DATABASE, "SELECT count(*) FROM totals"));
  }

  /** The rows in the order in which they were written. */
  Stream<String> rows() {
    return server.query(DATABASE, "SELECT account, total FROM totals ORDER BY id").lines();
  }

  @Override
  public void close() {
    server.close();
  }
}
