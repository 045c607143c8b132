package io.hamstring.worker.process;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.datatype.jsr310.JavaTimeModule;
import io.hamstring.contract.report.ReportExtensions;
import io.hamstring.contract.report.WorkerReport;
import io.hamstring.contract.settings.WorkerConfigFormat;
import io.hamstring.worker.config.ConfigFile;
import io.hamstring.worker.http.WorkerHttpServer;
import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests with the files that the operator and the workers of the last release have written. */
class ReleasedFormatsTest {

  private static final Path FOLDER = Path.of("src/test/resources/released/d19733a3b");
  private static final ObjectMapper JSON =
      new ObjectMapper()
          .registerModule(new JavaTimeModule())
          .disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES);

  @ParameterizedTest
  @ValueSource(strings = {"plain", "registry", "tables"})
  void aConfigurationIsReadWhole(String name) throws IOException {
    var file = ConfigFile.load(FOLDER.resolve("config-" + name + ".yaml"), Map.of());

    assertContains(tree(WorkerConfigFormat.toDocument(file.settings())), tree(file.document()), "");
  }

  @Test
  void reportsAreReadWholeAndServedWithAllTheirFields() throws IOException {
    var extensions = new ArrayList<ReportExtensions>();
    for (var line : Files.readAllLines(FOLDER.resolve("reports.jsonl"))) {
      var stored = JSON.readTree(line);
      var report = JSON.treeToValue(stored, WorkerReport.class);
      assertServedWhole(report, stored);
      extensions.add(report.extensions());
    }

    assertThat(extensions)
        .anyMatch(one -> one.stateUsage() != null)
        .anyMatch(one -> one.failedRecord() != null)
        .anyMatch(one -> one.lookup() != null)
        .anyMatch(one -> one.slowCalls() != null);
  }

  private static void assertServedWhole(WorkerReport report, JsonNode stored) throws IOException {
    try (var server =
            new WorkerHttpServer(
                new InetSocketAddress("127.0.0.1", 0),
                () -> report,
                Optional::empty,
                Optional::empty,
                Optional.empty(),
                () -> {},
                new PrometheusMeterRegistry(PrometheusConfig.DEFAULT));
        var served =
            URI.create("http://127.0.0.1:" + server.address().getPort() + "/report")
                .toURL()
                .openStream()) {
      assertContains(JSON.readTree(served), stored, "");
    }
  }

  private static JsonNode tree(Object value) throws IOException {
    return JSON.readTree(JSON.writeValueAsString(value));
  }

  private static void assertContains(JsonNode actual, JsonNode expected, String path) {
    if (expected.isObject()) {
      expected
          .properties()
          .forEach(
              field ->
                  assertContains(
                      actual.path(field.getKey()), field.getValue(), path + "." + field.getKey()));
    } else if (expected.isArray()) {
      assertThat(actual).as(path).hasSameSizeAs(expected);
      for (int i = 0; i < expected.size(); i++) {
        assertContains(actual.get(i), expected.get(i), path + "." + i);
      }
    } else {
      assertThat(actual).as(path).isEqualTo(expected);
    }
  }
}
