package io.hamstring.e2e.cluster;

import io.hamstring.broker.PostgresServer;
import java.nio.file.Path;
import java.util.stream.Stream;

/** A PostgreSQL server on the node. Only the cluster's own network reaches it, without a login. */
record NodeDatabase(Kubernetes kubernetes, Path logs) implements AutoCloseable {

  static final String URL = "jdbc:postgresql://" + Kubernetes.NODE + "/postgres";
  static final String USER = "nobody";

  /** The cluster has its own {@code /run}, which ends with it. */
  private static final String DATA = "/run/database";

  static NodeDatabase start(Kubernetes kubernetes, Path logs) {
    var database = new NodeDatabase(kubernetes, logs);
    kubernetes.run("install", "--directory", "--owner=" + USER, DATA);
    database.run("initdb", "--no-sync", "--auth=trust", "--encoding=UTF8", "--no-locale");
    kubernetes.runWith("host all all samenet trust\n", "tee", DATA + "/pg_hba.conf");
    var options = "-h " + Kubernetes.NODE + " -k " + DATA + " --dynamic_shared_memory_type=mmap";
    database.run("pg_ctl", "start", "--log=" + DATA + "/log", "--options=" + options);
    return database;
  }

  /** Returns one line per row, with | between the columns. */
  String query(String sql) {
    return run("psql", "-XAtq", "--host=" + Kubernetes.NODE, "--dbname=postgres", "-c", sql);
  }

  private String run(String program, String... arguments) {
    var start =
        Stream.of(
            "env",
            "--chdir=" + DATA,
            "PGDATA=" + DATA,
            "setpriv",
            "--reuid=" + USER,
            "--regid=65534",
            "--clear-groups",
            PostgresServer.programs().orElseThrow().resolve(program).toString());
    return kubernetes.run(Stream.concat(start, Stream.of(arguments)).toArray(String[]::new));
  }

  @Override
  public void close() {
    run("pg_ctl", "stop", "--mode=immediate");
    kubernetes.run("install", "--mode=644", DATA + "/log", logs.resolve("database.log").toString());
  }
}
