package io.hamstring.e2e.image;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import io.hamstring.stage.InputRecord;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the documented tracing recipe with the OpenTelemetry jars that the image profile copies. */
@Tag("nightly")
@Tag("release")
class TraceContextRecipeTest {

  private static final String TRACE_ID = "0123456789abcdef0123456789abcdef";

  private static final String STAGE =
      """
      import io.hamstring.stage.*;
      import io.opentelemetry.api.trace.propagation.W3CTraceContextPropagator;
      import io.opentelemetry.context.Context;
      import io.opentelemetry.context.propagation.TextMapGetter;
      import java.nio.charset.StandardCharsets;
      import java.util.List;

      public class Traced implements RecordProcessor {
        %s

        byte[] callService(InputRecord record) throws Exception {
          return java.net.URI.create(record.text()).toURL().openStream().readAllBytes();
        }

        public static void main(String[] arguments) throws Exception {
          var driver = StageTestDriver.of(new Traced()).withoutRepetition();
          var headers = List.of(new RecordHeader("traceparent", arguments[1].getBytes()));
          driver.process(List.of(driver.record(null, arguments[0], java.time.Instant.EPOCH, headers)));
          driver.process(arguments[0]);
        }
      }
      """;

  @TempDir private Path directory;

  @Test
  void anHttpCallJoinsOnlyTheTraceOfItsOwnRecord() throws Exception {
    var traceParents = new CopyOnWriteArrayList<String>();
    var service = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
    service.createContext(
        "/",
        exchange -> {
          traceParents.add(exchange.getRequestHeaders().getFirst("traceparent"));
          exchange.sendResponseHeaders(204, -1);
          exchange.close();
        });
    service.start();
    try {
      runStage("http://127.0.0.1:" + service.getAddress().getPort() + "/");
    } finally {
      service.stop(0);
    }

    assertThat(traceParents)
        .satisfiesExactly(
            traced -> assertThat(traced).contains(TRACE_ID),
            untraced -> assertThat(untraced).doesNotContain(TRACE_ID));
  }

  private void runStage(String serviceUrl) throws Exception {
    var recipe =
        Stream.of(Files.readString(Path.of("../docs/tracing.md")).split("```(java)?"))
            .filter(block -> block.contains("TextMapGetter<"))
            .findFirst()
            .orElseThrow();
    var source = Files.writeString(directory.resolve("Traced.java"), STAGE.formatted(recipe));
    var stageApi =
        Path.of(InputRecord.class.getProtectionDomain().getCodeSource().getLocation().toURI());
    var classPath =
        directory
            + ":"
            + stageApi
            + ":target/opentelemetry-api.jar:target/opentelemetry-context.jar:target/opentelemetry-common.jar";
    assertThat(
            ToolProvider.getSystemJavaCompiler()
                .run(null, null, null, "-proc:none", "-cp", classPath, source.toString()))
        .isZero();
    var log = directory.resolve("log");
    var stage =
        new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:TieredStopAtLevel=1",
                "-javaagent:target/opentelemetry-javaagent.jar",
                "-Dotel.traces.exporter=none",
                "-Dotel.metrics.exporter=none",
                "-Dotel.logs.exporter=none",
                "-cp",
                classPath,
                "Traced",
                serviceUrl,
                "00-" + TRACE_ID + "-0123456789abcdef-01")
            .redirectErrorStream(true)
            .redirectOutput(log.toFile())
            .start();
    try {
      assertThat(stage.waitFor(2, TimeUnit.MINUTES)).isTrue();
      assertThat(stage.exitValue()).as(Files.readString(log)).isZero();
    } finally {
      stage.destroyForcibly();
    }
  }
}
