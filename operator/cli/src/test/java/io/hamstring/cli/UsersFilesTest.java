package io.hamstring.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Gives the commands the files of {@code dns-inputs-3}, and their variants. */
class UsersFilesTest {

  private static final Path INPUTS =
      Path.of("../../worker-image/dns-stages/src/test/resources/dns-inputs-3");

  private record Result(int code, String out, String err) {}

  @ParameterizedTest
  @ValueSource(strings = {"validate", "run"})
  void theNameOfAFieldIsPrintedWithEscapes(String command, @TempDir Path folder)
      throws IOException {
    var pipeline = text("pipeline-escape.yaml").replace("type: sql", "type: custom");
    var file = Files.writeString(folder.resolve("pipeline.yaml"), pipeline);

    var result = hamstring("", command, file.toString());

    assertThat(result.out() + result.err()).contains("\\x1b[2J").doesNotContain("\u001b", "\u0007");
    assertThat(result.code()).isNotZero();
  }

  @ParameterizedTest
  @CsvSource({
    "hostname: kafka1, 'hostname: \"k\\e[2J\"'",
    "max_workers: 1, 'max_workers: \"\\e[2J\"'",
    "log_to_kafka: 1, '\"\\e[2J\": 1, log_to_kafka: 1'"
  })
  void convertPrintsNoControlCharacters(String old, String text) throws IOException {
    var config = text("config-flag-one.yaml").replace(old, text);

    var result = hamstring(config, "convert", "--verbose", "-");

    assertThat(result.err()).contains("\\x1b[2J");
    assertThat(result.out() + result.err()).doesNotContain("\u001b");
  }

  @ParameterizedTest
  @CsvSource({"'', ''", "': ', ':\t'", "'[orders]', '[\torders\t]\t# a\tcomment'"})
  void tabsBetweenTokensAreValid(String old, String text) throws IOException {
    var pipeline = text("pipeline-trailing-tab.yaml").replace(old, text);

    assertThat(hamstring(pipeline, "validate", "-").out()).endsWith("orders is valid\n");
  }

  @Test
  void aTabInATextStays() throws IOException {
    var config = text("config-flag-one.yaml").replace("hostname: kafka1", "hostname:\t'a:\tb'");

    assertThat(converted(config).at("/spec/kafka/bootstrapServers").asText())
        .isEqualTo("a:\tb:19092");
  }

  @ParameterizedTest
  @CsvSource({
    "limits: {memory: 512m}, limits.memory",
    "requests: {ephemeral-storage: 512m}, requests.ephemeral-storage"
  })
  void thousandthsOfAByteAreAProblem(String resources, String field) throws IOException {
    var pipeline = text("pipeline-memory-512m.yaml").replace("limits: {memory: 512m}", resources);

    var result = hamstring(pipeline, "validate", "-");

    assertThat(result.out()).contains(":18: spec.stages[0].template.resources." + field, "512Mi");
    assertThat(result.code()).isEqualTo(1);
  }

  @Test
  void thousandthsOfACoreAreValid() throws IOException {
    var pipeline = text("pipeline-memory-512m.yaml").replace("memory:", "cpu:");

    assertThat(hamstring(pipeline, "validate", "--strict", "-").code()).isZero();
  }

  @Test
  void oneMeansTrue() throws IOException {
    var config = text("config-flag-one.yaml");
    var withTrue = config.replaceAll("(alerter|kafka): 1", "$1: true");

    assertThat(converted(config)).isEqualTo(converted(withTrue));
    assertThat(converted(config).toString()).contains("soc_alerts", "\"dga\"", "\"tunnel\"");
  }

  @Test
  void aFlagWithAnUnclearValueIsRefused() throws IOException {
    var config = text("config-flag-one.yaml").replace("alerter: 1", "alerter: maybe");

    assertThat(hamstring(config, "convert", "-").err())
        .contains("data_analysis[0].send_to_alerter must be true or false");
  }

  @Test
  void topicsGetTheLargestLimitsAndAMessage() throws IOException {
    var config = text("config-topic-limits.yaml");
    var topics = converted(config).at("/spec/kafka/topics");

    assertThat(topics.get("partitions").asInt()).isEqualTo(3);
    assertThat(topics.get("config").toString())
        .isEqualTo("{\"retention.ms\":\"86400000\",\"retention.bytes\":\"536870912\"}");
    assertThat(hamstring(config, "convert", "-").err()).contains("kafka_topics", "the largest");
    assertThat(converted(config.replace("1800000", "-1")).findValue("retention.ms").asText())
        .isEqualTo("-1");
  }

  @Test
  void aKubeconfigWithoutContextsIsExplained() {
    var file = INPUTS.resolve("kubeconfig-no-contexts.yaml").toString();

    assertThat(hamstring("", "status", "--kubeconfig", file, "--context", "c").err())
        .contains("has no context 'c'");
    assertThat(hamstring("", "status", "--kubeconfig", file).err())
        .contains("has no current context");
  }

  private static JsonNode converted(String config) throws IOException {
    return new YAMLMapper().readTree(hamstring(config, "convert", "-").out());
  }

  private static String text(String file) throws IOException {
    return Files.readString(INPUTS.resolve(file));
  }

  private static Result hamstring(String input, String... arguments) {
    var out = new ByteArrayOutputStream();
    var err = new ByteArrayOutputStream();
    int code =
        HamstringMain.commandLine(
                new ByteArrayInputStream(input.getBytes(UTF_8)),
                new PrintStream(out, true, UTF_8),
                new PrintStream(err, true, UTF_8))
            .execute(arguments);
    return new Result(code, out.toString(UTF_8), err.toString(UTF_8));
  }
}
