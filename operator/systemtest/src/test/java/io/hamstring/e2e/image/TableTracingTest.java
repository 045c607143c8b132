package io.hamstring.e2e.image;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.hamstring.broker.BrokerOptions;
import io.hamstring.broker.BrokerProcess;
import io.hamstring.kafka.ExactlyOnceProcessor;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Loads a lookup table in a process with the OpenTelemetry agent that the image profile copies. */
@Tag("nightly")
@Tag("release")
class TableTracingTest {

  private static final String TRACE_OF_ROW = "0123456789abcdef0123456789abcdef";
  private static final String TRACE_OF_RECORD = "4bf92f3577b34da6a3ce929d0e0e4736";

  @TempDir private Path folder;

  /** Processes the payments topic until its standard input ends. */
  static final class ProcessorMain {
    public static void main(String[] arguments) throws IOException {
      var processor =
          ExactlyOnceProcessor.builder(arguments[0], "traced")
              .from("payments")
              .to("categorized")
              .lookupTable("merchants")
              .stateFolder(Path.of(arguments[1]))
              .start(new TracedStages.Forward());
      try (processor) {
        System.in.readAllBytes();
      }
    }
  }

  @Test
  void aRecordGetsASpanButARowDoesNot() throws Exception {
    var log = folder.resolve("log");
    try (var broker = BrokerProcess.start(BrokerOptions.forTests(folder.resolve("broker")))) {
      var servers = broker.bootstrapServers();
      var topics =
          new TracedStages(servers, folder.resolve("jar"), "merchants", "payments", "categorized");
      topics.send("merchants", "00-" + TRACE_OF_ROW + "-00f067aa0ba902b7-01");
      topics.send("payments", "00-" + TRACE_OF_RECORD + "-00f067aa0ba902b7-01");
      var process = startWithAgent(servers, log);
      try {
        // The record is processed only after the row has been read.
        await()
            .atMost(Duration.ofMinutes(3))
            .until(() -> !process.isAlive() || !topics.traceParents("categorized").isEmpty());
      } finally {
        process.destroyForcibly().waitFor();
      }
    }

    assertThat(Files.readString(log, UTF_8)).contains(TRACE_OF_RECORD).doesNotContain(TRACE_OF_ROW);
  }

  private Process startWithAgent(String servers, Path log) throws IOException {
    return new ProcessBuilder(
            Path.of(System.getProperty("java.home"), "bin", "java").toString(),
            "-Xmx256m",
            "-XX:TieredStopAtLevel=1",
            "-javaagent:target/opentelemetry-javaagent.jar",
            "-Dotel.traces.sampler=parentbased_always_off",
            "-Dotel.traces.exporter=console",
            "-Dotel.metrics.exporter=none",
            "-Dotel.logs.exporter=none",
            "-cp",
            System.getProperty("java.class.path"),
            ProcessorMain.class.getName(),
            servers,
            folder.resolve("state").toString())
        .redirectErrorStream(true)
        .redirectOutput(log.toFile())
        .start();
  }
}
