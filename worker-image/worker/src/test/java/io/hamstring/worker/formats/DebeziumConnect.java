package io.hamstring.worker.formats;

import static org.assertj.core.api.Assertions.assertThat;

import io.hamstring.broker.ChildProcess;
import io.hamstring.broker.PostgresServer;
import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Kafka Connect with Debezium, on loopback. {@code .ci/nightly registry} installs it. */
final class DebeziumConnect implements AutoCloseable {

  static final Path LIBRARIES = RealRegistry.PROGRAMS.resolve("debezium");

  private final Path folder;
  private final List<String> files = new ArrayList<>();
  private ChildProcess process;

  DebeziumConnect(Path folder, String bootstrapServers) throws IOException {
    this.folder = folder;
    write(
        "connect",
        """
    bootstrap.servers=%s
    listeners=http://127.0.0.1:0
    offset.storage.file.filename=%s
    offset.flush.interval.ms=1000
    plugin.discovery=service_load
    key.converter=org.apache.kafka.connect.json.JsonConverter
    value.converter=org.apache.kafka.connect.json.JsonConverter
    """
            .formatted(bootstrapServers, folder.resolve("offsets")));
  }

  /** Adds a connector, whose name is also that of its slot and the start of its topics. */
  void add(String name, String jdbcUrl, String settings) throws IOException {
    var database = URI.create(jdbcUrl.substring("jdbc:".length()));
    write(
        name,
        settings
            + """
    name=%s
    topic.prefix=%1$s
    slot.name=%1$s
    publication.name=%1$s
    database.hostname=%s
    database.port=%d
    database.dbname=%s
    database.user=%s
    database.password=%s
    """
                .formatted(
                    name,
                    database.getHost(),
                    database.getPort(),
                    database.getPath().substring(1),
                    PostgresServer.USER,
                    SqlWorkers.PASSWORD));
  }

  private void write(String name, String settings) throws IOException {
    files.add(Files.writeString(folder.resolve(name + ".properties"), settings).toString());
  }

  void start() throws IOException {
    var builder =
        new ProcessBuilder(
            Path.of(System.getProperty("java.home"), "bin", "java").toString(),
            "-Xmx400m",
            "-XX:+UseSerialGC",
            "-XX:TieredStopAtLevel=1",
            "-Dorg.slf4j.simpleLogger.defaultLogLevel=warn",
            "-cp",
            LIBRARIES + "/*",
            "org.apache.kafka.connect.cli.ConnectStandalone");
    builder.command().addAll(files);
    process =
        ChildProcess.start(
            builder.redirectErrorStream(true).redirectOutput(Redirect.appendTo(log().toFile())));
  }

  /** Throws if the process or one of its tasks has ended. */
  void check() throws IOException {
    assertThat(process.isAlive() && !Files.readString(log()).contains("unrecoverable exception"))
        .as("Kafka Connect runs; see %s", log())
        .isTrue();
  }

  private Path log() {
    return folder.resolve("connect.log");
  }

  void kill() {
    if (process != null) {
      process.kill();
    }
  }

  @Override
  public void close() {
    kill();
  }
}
