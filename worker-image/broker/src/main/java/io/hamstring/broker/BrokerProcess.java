package io.hamstring.broker;

import java.io.BufferedReader;
import java.io.File;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.UncheckedIOException;
import java.net.URISyntaxException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * A Kafka broker and controller on free loopback ports. It is a single node or part of a {@link
 * BrokerCluster}. Topics are not created automatically.
 */
public final class BrokerProcess extends ServerProcess {

  // On two busy cores a start takes 2 to 9 s.
  private static final Duration START_BOUND = Duration.ofSeconds(90);
  private static final int LOG_LINES = 25;

  private BrokerOptions options;
  private final BrokerCluster cluster;
  private final int id;

  BrokerProcess(BrokerOptions options, BrokerCluster cluster, int id) {
    this.options = options;
    this.cluster = cluster;
    this.id = id;
  }

  /** Starts a single broker and waits until it is ready. */
  public static BrokerProcess start(BrokerOptions options) {
    return BrokerCluster.start(options, 1).node(1);
  }

  /** The {@code bootstrap.servers} for clients; it does not change when the broker restarts. */
  public String bootstrapServers() {
    return HOST + ":" + cluster.ports(id).clients();
  }

  /**
   * The {@code bootstrap.servers} for clients with all permissions and without authentication.
   * Without {@link BrokerSecurity} this is the same as {@link #bootstrapServers()}.
   */
  public String internalServers() {
    return options.security().isOn()
        ? HOST + ":" + cluster.ports(id).internal()
        : bootstrapServers();
  }

  /** Makes the next start use the default version of Kafka. */
  public void upgrade() {
    options = options.withKafka(null);
  }

  public int id() {
    return id;
  }

  public Path dataFolder() {
    return options.folder().resolve("data");
  }

  public Path log() {
    return options.folder().resolve("broker.log");
  }

  @Override
  void launch() {
    var settings = options.folder().resolve("server.properties");
    try {
      Files.createDirectories(options.folder());
      try (var out = Files.newOutputStream(settings)) {
        cluster.properties(id, options).store(out, null);
      }
      var command = new ArrayList<String>();
      command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
      command.addAll(options.jvmOptions());
      command.add("--enable-native-access=ALL-UNNAMED");
      command.add("-Dsun.misc.unsafe.memory.access=allow");
      command.add("-Dorg.slf4j.simpleLogger.defaultLogLevel=warn");
      command.add("-Dorg.slf4j.simpleLogger.showDateTime=true");
      command.add("-Dorg.slf4j.simpleLogger.dateTimeFormat=HH:mm:ss.SSS");
      command.addAll(List.of("-cp", classPath(), BrokerMain.class.getName(), settings.toString()));
      process =
          ChildProcess.start(
              new ProcessBuilder(command)
                  .redirectError(ProcessBuilder.Redirect.appendTo(log().toFile())));
    } catch (IOException e) {
      throw new UncheckedIOException("cannot start a broker in " + options.folder(), e);
    }
  }

  /** The classes of this module and Kafka's jars, which the build copies next to them. */
  public String classPath() throws IOException {
    var classes = classes();
    if (options.kafkaJars() != null) {
      return classes + File.pathSeparator + options.kafkaJars().resolve("*");
    }
    try (var siblings = Files.list(classes.getParent())) {
      return siblings
          .filter(path -> path.getFileName().toString().matches("kafka-\\d.*"))
          .filter(Files::isDirectory)
          .max(Comparator.comparing(Path::toString))
          .map(jars -> classes + File.pathSeparator + jars.resolve("*"))
          .orElseThrow(
              () ->
                  new IOException(
                      "no Kafka jars next to "
                          + classes
                          + ": build the broker module up to the process-classes phase"));
    }
  }

  private static Path classes() {
    try {
      return Path.of(
          BrokerProcess.class.getProtectionDomain().getCodeSource().getLocation().toURI());
    } catch (URISyntaxException e) {
      throw new IllegalStateException("the location of the broker's classes is not a path", e);
    }
  }

  /** A node is ready only when most nodes of its cluster have started. */
  @Override
  void awaitReady() {
    var output =
        new BufferedReader(new InputStreamReader(process.output(), StandardCharsets.UTF_8));
    try {
      // Kafka may print other lines before standard output is redirected.
      boolean isReady =
          CompletableFuture.supplyAsync(
                  () -> output.lines().anyMatch(BrokerMain.READY::equals),
                  task -> Thread.ofPlatform().daemon().name("broker-ready").start(task))
              .get(START_BOUND.toMillis(), TimeUnit.MILLISECONDS);
      if (!isReady) {
        throw failed("exited before it was ready");
      }
    } catch (TimeoutException e) {
      throw failed("was not ready within " + START_BOUND.toSeconds() + " s");
    } catch (ExecutionException e) {
      throw failed("failed: " + e.getCause());
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw failed("was interrupted while starting");
    }
  }

  private IllegalStateException failed(String what) {
    close();
    try {
      var lines = Files.readAllLines(log());
      return new IllegalStateException(
          "the broker on %s %s; the end of %s:\n%s"
              .formatted(
                  bootstrapServers(),
                  what,
                  log(),
                  String.join(
                      "\n", lines.subList(Math.max(0, lines.size() - LOG_LINES), lines.size()))));
    } catch (IOException e) {
      throw new UncheckedIOException("cannot read " + log(), e);
    }
  }
}
