package io.hamstring.broker;

import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * A PostgreSQL server on a free loopback port. Its data is in a temporary directory, which {@link
 * #close} deletes. PostgreSQL refuses to run as root, so if this JVM runs as root, the server runs
 * as {@code nobody}.
 */
public final class PostgresServer extends DatabaseServer {

  /** The superuser. */
  public static final String USER = "postgres";

  private static final Path RELEASES = Path.of("/usr/lib/postgresql");
  private static final String PATH = System.getenv().getOrDefault("PATH", "/usr/bin:/bin");
  private static final String UNPRIVILEGED_USER = "nobody";
  private static final boolean IS_ROOT = System.getProperty("user.name").equals("root");
  private static final Duration START_BOUND = Duration.ofSeconds(60);

  final String password;
  final int port = freePorts(1)[0];
  private final Map<String, String> settings = new TreeMap<>();
  private final Path folder;

  /**
   * Prepares the server without starting it.
   *
   * @param password password of the user {@link #USER}
   */
  public PostgresServer(String password) throws IOException {
    this.password = password;
    folder = handOver(Files.createTempDirectory("hamstring-postgres"));
    settings.put("listen_addresses", HOST);
    settings.put("port", Integer.toString(port));
    settings.put("unix_socket_directories", "");
    // Keep dynamic shared memory in files. They are deleted with the data directory, whereas shared
    // memory segments would remain after a kill.
    settings.put("dynamic_shared_memory_type", "mmap");
  }

  /**
   * The directory with PostgreSQL's binaries: Debian's newest installed release, or else the first
   * match in PATH.
   */
  public static Optional<Path> programs() {
    return programs(RELEASES, PATH);
  }

  static Optional<Path> programs(Path debian, String path) {
    var releases =
        Stream.ofNullable(debian.toFile().listFiles())
            .flatMap(Stream::of)
            .map(release -> release.toPath().resolve("bin"))
            .sorted(Comparator.reverseOrder());
    // Require both programs, because a client-only package can contain initdb too.
    return Stream.concat(releases, Stream.of(path.split(File.pathSeparator)).map(Path::of))
        .filter(programs -> Files.isExecutable(programs.resolve("initdb")))
        .filter(programs -> Files.isExecutable(programs.resolve("postgres")))
        .map(Path::toAbsolutePath)
        .findFirst();
  }

  /** Adds a setting, such as {@code fsync}, for the next start. */
  public PostgresServer with(String setting, String value) {
    settings.put(setting, value);
    return this;
  }

  /** Also accepts TLS connections after the next start. The files are PEM. */
  public PostgresServer withTls(Path certificate, Path key) throws IOException {
    write("server.crt", Files.readString(certificate));
    write("server.key", Files.readString(key));
    return with("ssl", "on")
        .with("ssl_cert_file", folder.resolve("server.crt").toString())
        .with("ssl_key_file", folder.resolve("server.key").toString());
  }

  @Override
  public String url(String database) {
    return "jdbc:postgresql://" + HOST + ":" + port + "/" + database;
  }

  @Override
  public String user() {
    return USER;
  }

  @Override
  public void createDatabase(String name) {
    query("postgres", "CREATE DATABASE " + name);
  }

  @Override
  public String query(String database, String sql) {
    return run(sql, "psql", "-XAtq", "-v", "ON_ERROR_STOP=1", "-d", database);
  }

  /** Writes the rows of a query to a file, one per line, without holding them in memory. */
  public void export(String database, String sql, Path file) throws IOException {
    var arguments =
        List.of("-XAtq", "-v", "ON_ERROR_STOP=1", "-v", "FETCH_COUNT=1000", "-d", database);
    var running =
        command("psql", arguments)
            .redirectErrorStream(false)
            .redirectInput(write("input", sql).toFile())
            .redirectOutput(file.toFile())
            .start();
    var errors = new String(running.getErrorStream().readAllBytes(), StandardCharsets.UTF_8);
    if (running.onExit().join().exitValue() != 0) {
      throw new IOException("cannot write " + file + ": " + errors.strip());
    }
  }

  /** Returns the statements that bring the database back to its present content. */
  public String backUp(String database) {
    return run("", "pg_dump", "--clean", "--if-exists", "-d", database);
  }

  /** Starts a standby that streams from this server. {@code SELECT pg_promote()} promotes it. */
  public PostgresServer startStandby() throws IOException {
    var standby = new PostgresServer(password);
    run(
        "",
        "pg_basebackup",
        "--no-sync",
        "--checkpoint=fast",
        "--write-recovery-conf",
        "--pgdata=" + standby.data());
    settings.forEach(standby.settings::putIfAbsent);
    standby.start();
    return standby;
  }

  @Override
  void launch() {
    try {
      if (!Files.exists(data())) {
        var passwordFile = write("password", password);
        run(
            "",
            "initdb",
            "--no-sync",
            "--auth=scram-sha-256",
            "--encoding=UTF8",
            "--no-locale",
            "--username=" + USER,
            "--pwfile=" + passwordFile);
      }
      var arguments = settings.entrySet().stream().map(setting -> "--" + setting).toList();
      var log = ProcessBuilder.Redirect.appendTo(log().toFile());
      process = ChildProcess.start(command("postgres", arguments).redirectOutput(log));
    } catch (IOException e) {
      throw new UncheckedIOException("cannot start PostgreSQL in " + folder, e);
    }
  }

  @Override
  void awaitReady() {
    if (!answersWithin(START_BOUND, () -> query("postgres", "SELECT 1"))) {
      throw new IllegalStateException("PostgreSQL did not start: " + read(log()));
    }
  }

  /** Ends the sessions and writes a checkpoint. SIGTERM would wait until all clients have left. */
  @Override
  public void stop() {
    shutDown("fast");
  }

  /** Ends all of the server's processes at once. The next start recovers as after a crash. */
  @Override
  public void kill() {
    shutDown("immediate");
  }

  private void shutDown(String mode) {
    if (isRunning()) {
      process.resume();
      run("", "pg_ctl", "stop", "--no-wait", "--mode=" + mode);
      process.waitFor(START_BOUND);
    }
  }

  /** Kills the server and deletes its data. */
  @Override
  public void close() {
    kill();
    delete(folder);
  }

  private String run(String input, String program, String... arguments) {
    try {
      var inputFile = write("input", input).toFile();
      var running = command(program, List.of(arguments)).redirectInput(inputFile).start();
      var output = new String(running.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
      if (running.onExit().join().exitValue() != 0) {
        throw new IllegalStateException(program + " has failed: " + output);
      }
      return output.strip();
    } catch (IOException e) {
      throw new UncheckedIOException("cannot run " + program, e);
    }
  }

  ProcessBuilder command(String program, List<String> arguments) throws IOException {
    var words = new ArrayList<String>();
    if (IS_ROOT) {
      words.addAll(
          List.of("setpriv", "--reuid=" + UNPRIVILEGED_USER, "--regid=65534", "--clear-groups"));
    }
    var programs = programs().orElseThrow(() -> new IOException("PostgreSQL is not installed"));
    words.add(programs.resolve(program).toString());
    words.addAll(arguments);
    var command = new ProcessBuilder(words).directory(folder.toFile()).redirectErrorStream(true);
    // Clear the environment, so that the user's PG* variables cannot point to another server.
    var environment = command.environment();
    environment.clear();
    environment.put("PGDATA", data().toString());
    environment.put("PGHOST", HOST);
    environment.put("PGPORT", Integer.toString(port));
    environment.put("PGUSER", USER);
    environment.put("PGPASSWORD", password);
    environment.put("PGCLIENTENCODING", "UTF8");
    environment.put("PGOPTIONS", "-c client_min_messages=warning");
    // On macOS, the server does not start without a locale.
    environment.put("LC_ALL", "C");
    environment.put("PATH", PATH);
    return command;
  }

  Path write(String name, String content) throws IOException {
    var file = Files.writeString(folder.resolve(name), content);
    return handOver(
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-------")));
  }

  private static Path handOver(Path file) throws IOException {
    var users = file.getFileSystem().getUserPrincipalLookupService();
    return IS_ROOT ? Files.setOwner(file, users.lookupPrincipalByName(UNPRIVILEGED_USER)) : file;
  }

  private Path data() {
    return folder.resolve("data");
  }

  Path log() {
    return folder.resolve("log");
  }
}
