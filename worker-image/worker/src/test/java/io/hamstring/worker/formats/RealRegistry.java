package io.hamstring.worker.formats;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.hamstring.broker.ChildProcess;
import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/** Apicurio on loopback, and Confluent's client. {@code .ci/nightly registry} installs both. */
final class RealRegistry implements AutoCloseable {

  static final Path PROGRAMS = Path.of("../../target/registry").toAbsolutePath().normalize();

  private static final Duration TIMEOUT = Duration.ofMinutes(3);

  private final Path folder;
  private final int port;
  private ChildProcess server;

  RealRegistry(Path folder) throws IOException {
    this.folder = folder;
    try (var socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      port = socket.getLocalPort();
    }
  }

  String url() {
    return "http://127.0.0.1:" + port + "/apis/ccompat/v6";
  }

  /** It has the schemas of earlier starts. */
  void start() throws IOException {
    var command =
        new ProcessBuilder(
            Path.of(System.getProperty("java.home"), "bin", "java").toString(),
            "-Xmx400m",
            "-XX:+UseSerialGC",
            "-XX:TieredStopAtLevel=1",
            "-Dquarkus.http.host=127.0.0.1",
            "-Dquarkus.http.port=" + port,
            "-Dquarkus.datasource.jdbc.url=jdbc:h2:file:" + folder.resolve("registry"),
            "-jar",
            PROGRAMS.resolve("apicurio-registry-app-2.3.1.Final-runner.jar").toString());
    var log = folder.resolve("registry.log");
    server =
        ChildProcess.start(
            command.redirectErrorStream(true).redirectOutput(Redirect.appendTo(log.toFile())));
    await()
        .atMost(TIMEOUT)
        .pollInterval(Duration.ofMillis(500))
        .ignoreExceptionsInstanceOf(IOException.class)
        .failFast("the registry has ended; see " + log, () -> !server.isAlive())
        .untilAsserted(() -> URI.create(url() + "/subjects").toURL().openStream().close());
  }

  void stop() {
    server.terminate();
    assertThat(server.waitFor(TIMEOUT)).isTrue();
  }

  /** Runs a command of the client, and returns the lines that it prints. */
  List<String> client(String command, Object argument) throws IOException {
    var output = folder.resolve("client.out");
    var errors = folder.resolve("client.err");
    var builder =
        new ProcessBuilder(
                "node", "../formats/src/test/node/client.js", command, url(), argument.toString())
            .redirectOutput(output.toFile())
            .redirectError(errors.toFile());
    builder.environment().put("NODE_PATH", PROGRAMS.resolve("node_modules").toString());
    var client = ChildProcess.start(builder);
    client.waitFor(TIMEOUT);
    assertThat(client.exitValue()).as(Files.readString(errors)).contains(0);
    return Files.readAllLines(output);
  }

  @Override
  public void close() {
    if (server != null) {
      server.kill();
    }
  }
}
