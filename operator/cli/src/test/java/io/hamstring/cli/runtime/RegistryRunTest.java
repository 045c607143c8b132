package io.hamstring.cli.runtime;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.hamstring.formats.RecordedRegistry;
import io.hamstring.formats.RecordedRegistry.Example;
import io.hamstring.stage.InputRecord;
import io.hamstring.stage.RecordOutput;
import io.hamstring.stage.RecordProcessor;
import io.hamstring.support.Json;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs a pipeline with Avro on a registry's recorded answers, as a user does. */
class RegistryRunTest {

  private static final String PIPELINE =
      """
      apiVersion: v1
      kind: Secret
      metadata: {name: registry}
      stringData: {password: open-sesame}
      ---
      apiVersion: hamstring.io/v1alpha1
      kind: HamstringPipeline
      metadata: {name: shop}
      spec:
        kafka: {bootstrapServers: 'kafka:9092', topics: {partitions: 1}}
        schemaRegistry: {url: '%s', mapping: v2, username: shop, passwordSecret: {name: registry, key: password}}
        stages:
          - name: copy
            type: custom
            processor: {className: %s}
            inputs: {topics: [orders], keyFormat: registry, valueFormat: registry}
            outputs:
              topics: [copies]
              schemas: [{topic: copies, value: {subject: orders-value, version: 1}}]
            onPoison: {deadLetterTopic: invalid, maxAttempts: 1, outageTolerance: 0s}
      """;
  private static final List<Example> EXAMPLES = RecordedRegistry.examples();
  private static final String ORDER = EXAMPLES.get(1).json();

  @TempDir private Path folder;

  private final ByteArrayOutputStream printed = new ByteArrayOutputStream();
  private RecordedRegistry registry;

  /** Passes each record on. */
  public static final class Copy implements RecordProcessor {
    @Override
    public void process(InputRecord record, RecordOutput output) {
      output.send(record.key(), record.value());
    }
  }

  @BeforeEach
  void startRegistry() throws IOException {
    registry = new RecordedRegistry();
    var login = "Basic " + base64("shop:open-sesame".getBytes(UTF_8));
    registry.handleWith(
        exchange -> {
          if (login.equals(exchange.getRequestHeaders().getFirst("Authorization"))) {
            registry.answer(exchange);
          } else {
            RecordedRegistry.send(exchange, 401, "{}");
          }
        });
  }

  @AfterEach
  void stopRegistry() {
    registry.close();
  }

  @Test
  @Tag("slow")
  void inputAndOutputAreJsonAndDeadLettersKeepTheirBytes() throws IOException {
    var older = EXAMPLES.get(0);
    var truncated = base64(Arrays.copyOf(older.value(), 20));
    var review = base64(EXAMPLES.get(3).value());

    int code =
        run(
            "{\"key\": {\"number\": 1}, \"value\": " + ORDER + "}",
            "{\"valueBase64\": \"" + truncated + "\"}",
            "{\"valueBase64\": \"" + base64(older.value()) + "\"}",
            "{\"valueBase64\": \"" + review + "\"}",
            "{\"key\": {\"number\": 2}, \"value\": null}");

    assertThat(code).as(printed.toString(UTF_8)).isZero();
    assertThat(field("copies", "value"))
        .containsExactly(ORDER, older.json().replaceFirst("}$", ",\"channel\":\"shop\"}"), null);
    assertThat(field("copies", "key")).containsExactly("{\"number\":1}", null, "{\"number\":2}");
    assertThat(lines("invalid").stream().map(RegistryRunTest::valueInBase64))
        .containsExactly(truncated, review);
    assertThat(lines("invalid").get(1).get("headers").toString()).contains("field /stars");
    assertThat(printed.toString(UTF_8))
        .contains("output of copies: {\"number\":1} = {\"number\":1,");
  }

  @Test
  void inputThatDoesNotFitIsReportedBeforeAnythingStarts() throws IOException {
    int code = run("{\"value\": " + ORDER + "}", "{\"value\": {\"number\": \"two\"}}");

    assertThat(code).isEqualTo(2);
    assertThat(printed.toString(UTF_8))
        .contains("orders.jsonl, record 2: the value does not fit", "field /number")
        .contains(
            "provide the value as JSON that matches the schema, or as valueBase64 with the magic byte")
        .doesNotContain("starting");
  }

  private int run(String... records) throws IOException {
    var pipeline = PIPELINE.formatted(registry.url(), Copy.class.getName());
    var out = new PrintStream(printed, true, UTF_8);
    return LocalRunMain.commandLine(out)
        .setErr(new PrintWriter(out, true, UTF_8))
        .execute(
            Files.writeString(folder.resolve("pipeline.yaml"), pipeline).toString(),
            "--once",
            "--timeout=3m",
            "--classpath=target/test-classes",
            "--input-format=records",
            "--input=" + Files.write(folder.resolve("orders.jsonl"), List.of(records)),
            "--output=" + folder.resolve("output"));
  }

  private List<JsonNode> lines(String topic) throws IOException {
    return Files.readAllLines(folder.resolve("output/" + topic + ".jsonl")).stream()
        .map(line -> Json.line(line).orElseThrow())
        .toList();
  }

  private List<String> field(String topic, String name) throws IOException {
    return lines(topic).stream().map(line -> line.get(name).textValue()).toList();
  }

  /** Bytes that happen to be UTF-8 are written as text. */
  private static String valueInBase64(JsonNode line) {
    return line.has("value")
        ? base64(line.get("value").asText().getBytes(UTF_8))
        : line.get("valueBase64").asText();
  }

  private static String base64(byte[] bytes) {
    return Base64.getEncoder().encodeToString(bytes);
  }
}
