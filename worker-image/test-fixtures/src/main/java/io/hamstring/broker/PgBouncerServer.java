package io.hamstring.broker;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/**
 * PgBouncer (the Debian package) in transaction pooling mode, on a free loopback port, in front of
 * a {@link PostgresServer}. PgBouncer's files are in that server's directory, and are deleted with
 * it.
 */
public final class PgBouncerServer extends ServerProcess {

  private static final Path PROGRAM = Path.of("/usr/sbin/pgbouncer");
  private static final Duration START_BOUND = Duration.ofSeconds(20);

  private final PostgresServer server;
  private final int port = freePorts(1)[0];

  /** Prepares PgBouncer without starting it. */
  public PgBouncerServer(PostgresServer server) {
    this.server = server;
  }

  public static boolean isInstalled() {
    return Files.isExecutable(PROGRAM);
  }

  /** The JDBC URL of a database. */
  public String url(String database) {
    return "jdbc:postgresql://" + HOST + ":" + port + "/" + database;
  }

  @Override
  void launch() {
    try {
      var users =
          server.write(
              "users.txt", "\"%s\" \"%s\"%n".formatted(PostgresServer.USER, server.password));
      var settings =
          """
          [databases]
          * = host=%1$s port=%2$d
          [pgbouncer]
          listen_addr = %1$s
          listen_port = %3$d
          unix_socket_dir =
          auth_type = scram-sha-256
          auth_file = %4$s
          pool_mode = transaction
          server_round_robin = 1
          server_login_retry = 1
          """
              .formatted(HOST, server.port, port, users);
      var file = server.write("pgbouncer.ini", settings);
      var command = server.command(PROGRAM.toString(), List.of(file.toString()));
      process =
          ChildProcess.start(
              command.redirectOutput(ProcessBuilder.Redirect.appendTo(server.log().toFile())));
    } catch (IOException e) {
      throw new UncheckedIOException("cannot start PgBouncer", e);
    }
  }

  @Override
  void awaitReady() {
    if (!answersWithin(START_BOUND, this::accepts)) {
      throw new IllegalStateException(
          "PgBouncer did not start: " + PostgresServer.read(server.log()));
    }
  }

  private boolean accepts() throws IOException {
    try (var socket = new Socket(HOST, port)) {
      return socket.isConnected();
    }
  }
}
