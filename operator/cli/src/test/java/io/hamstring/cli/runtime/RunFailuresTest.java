package io.hamstring.cli.runtime;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.client.KubernetesClientException;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeoutException;
import java.util.stream.Stream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

class RunFailuresTest {

  private static final String PIPELINE =
      """
      apiVersion: hamstring.io/v1alpha1
      kind: HamstringPipeline
      metadata: {name: dns}
      spec:
        kafka: {bootstrapServers: "kafka:9092"}
        stages: [{name: alerter, type: alerter, inputs: {topics: [a]}, outputs: {topics: [b]}}]
      """;

  @TempDir private Path folder;

  static Stream<Arguments> failures() {
    return Stream.of(
        Arguments.of(
            new KubernetesClientException(null, new TimeoutException()),
            "the local API server is not responding"),
        Arguments.of(new IllegalStateException("No space left on device"), "is full"),
        Arguments.of(new IllegalStateException(), "java.lang.IllegalStateException; see "),
        Arguments.of(
            new CompletionException(new ArithmeticException("first\nsecond")),
            "java.lang.ArithmeticException: first; see "));
  }

  @ParameterizedTest
  @MethodSource("failures")
  void anyFailureIsOneLineAndIsInTheReport(RuntimeException failure, String message)
      throws IOException {
    var pipeline = Files.writeString(folder.resolve("pipeline.yaml"), PIPELINE);
    var input = Files.writeString(folder.resolve("input"), "{}");
    var failingAtTheStart =
        new PrintStream(new ByteArrayOutputStream(), true, UTF_8) {
          @Override
          public void write(byte[] bytes, int from, int length) {
            if (new String(bytes, from, length, UTF_8).contains("starting ")) {
              throw failure;
            }
          }
        };
    var errors = new StringWriter();

    int code =
        LocalRunMain.commandLine(failingAtTheStart)
            .setErr(new PrintWriter(errors))
            .execute(pipeline.toString(), "--once", "--input=" + input);

    assertThat(errors.toString()).hasLineCount(1).contains(message);
    assertThat(code).isEqualTo(ExitStatus.FAILED.code());
    assertThat(lastRun().resolve("report.html")).content().contains("The run failed", message);
  }

  private static Path lastRun() {
    return Path.of(System.getProperty("hamstring.run.log")).getParent();
  }
}
