package io.hamstring.worker.stage.sidecar;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.hamstring.contract.StageType;
import io.hamstring.contract.settings.WorkerSettings.Output;
import io.hamstring.stage.Batch;
import io.hamstring.stage.InputRecord;
import io.hamstring.stage.StageProcessor;
import io.hamstring.support.TestRecords;
import io.hamstring.worker.stage.TestProcessors;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;

/** Runs the Python example as it is. */
class PythonDetectorTest {

  private static final Path SCRIPT = Path.of("../../samples/sidecar/detector.py");

  @Test
  void theExampleWritesDropsAndRejectsRecords() throws Exception {
    int port = freePort();
    var python = python(port);
    try {
      var stage = processor(port);
      Awaitility.await()
          .atMost(Duration.ofSeconds(60))
          .until(
              () -> {
                assertThat(python.isAlive()).as("the example is running").isTrue();
                return stage.unreadyReason().isEmpty();
              });

      var result =
          stage.process(
              new Batch(
                  record(0, "").partition(),
                  List.of(
                      record(0, "{\"domain_name\": \"a123456789.com\"}"),
                      record(1, "{\"domain_name\": \"example.org\"}"),
                      record(2, "no query"))),
              null);

      assertThat(result.outputs())
          .singleElement()
          .matches(output -> TestRecords.text(output.value()).contains("a123456789.com"))
          .matches(output -> TestRecords.text(output.key()).equals("10.0.0.1"));
      assertThat(result.recordsWithoutOutput())
          .singleElement()
          .matches(d -> d.rule().equals("few digits"));
      assertThat(result.rejectedRecords())
          .singleElement()
          .matches(r -> r.reason().contains("not a DNS query"));
    } finally {
      python.destroyForcibly().waitFor();
    }
  }

  @Test
  void theExampleIsShort() throws IOException {
    assertThat(Files.readAllLines(SCRIPT)).hasSizeLessThan(45);
  }

  private static StageProcessor<Object> processor(int port) {
    return TestProcessors.processor(
        StageType.CUSTOM,
        Map.of("sidecar", Map.of("port", port)),
        new Output("alerts", StageType.ALERTER));
  }

  private static Process python(int port) {
    var command = new ProcessBuilder("python3", SCRIPT.toString());
    command.environment().put("HAMSTRING_SIDECAR_PORT", String.valueOf(port));
    command.redirectErrorStream(true).redirectOutput(ProcessBuilder.Redirect.DISCARD);
    try {
      return command.start();
    } catch (IOException absent) {
      assumeTrue(false, "there is no python3: " + absent.getMessage());
      throw new IllegalStateException(absent);
    }
  }

  private static InputRecord record(long offset, String value) {
    return TestRecords.record(offset, "10.0.0.1".getBytes(UTF_8), value.getBytes(UTF_8));
  }

  private static int freePort() throws IOException {
    try (var socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      return socket.getLocalPort();
    }
  }
}
