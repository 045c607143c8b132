package io.hamstring.cli.runtime;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PipelineMistakesTest {

  private static final String PIPELINE =
      """
      apiVersion: hamstring.io/v1alpha1
      kind: HamstringPipeline
      metadata: {name: orders}
      spec:
        kafka: {bootstrapServers: "kafka:9092"}
        stages:
          - &first
            name: first
            type: custom
            inputs: {topics: [&topic orders]}
            outputs: {topics: [checked]}
            batch: {timeout: 50ms}
            processor: {className: org.example.Check}
          - <<: *first
            name: second
            config: {value: *topic}
      """;

  @TempDir private Path folder;

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          outputs:       | output:           | :11: spec.stages[0].output: is unknown; did you mean outputs?
          type: custom   | ''                | :7: spec.stages[0].type: is missing; set it to one of
          50ms           | 50                | :12: spec.stages[0].batch.timeout: must be a duration with a unit; use a whole number and a unit from 0s to 1h
          batch:         | groupCommit:      | :12: spec.stages[0].groupCommit: is unknown; did you mean group or spec.batch.groupCommit?
          '{timeout:'    | '{groupCommit:'   | is unknown; did you mean spec.batch.groupCommit? Valid fields are size, timeout
          '{timeout:'    | '{onPoison:'      | is unknown; did you mean spec.stages[].onPoison?
          '{timeout:'    | '{name:'          | is unknown; valid fields are size, timeout
          50ms           | 5 seconds         | :12: spec.stages[0].batch.timeout: Invalid value: use a whole number and a unit
          ' "kafka:9092"' | kafka:9092       | :5: warning: spec.kafka.bootstrapServers:kafka:9092: is ignored, because no space follows its colon
          [checked]      | checked           | must be of type array; write a list
          name: second   | name: no          | :15: spec.stages[1].name: Invalid value: false: must be of type string; write
          ' batch:'      | batch:            | line 12:
          type: custom   | name: again       | line 9: spec.stages[0].name is also set in line 8
          *topic         | *other            | line 16: found undefined alias other
          *topic         | &self [*self]     | check for a recursive alias
          example.Check  | example.Check.java  | :13: spec.stages[0].processor.className: is a file name; write org.example.Check
          example.Check  | example.Check.class | is a file name; write org.example.Check
          org.example.Check | src/main/java/org/example/Check.java | write "org.example.Check"
          kafka:9092     | PLAINTEXT://a:1,SSL://b:2 | without a protocol, which is derived from spec.kafka.tls and authentication; write "a:1,b:2"
          kafka:9092     | kafka             | write "kafka:9092"
          name: second   | name: count_visits | :15: spec.stages[1].name: is "count_visits", but requires lower-case letters, digits and '-', with a letter or digit at each end; write "count-visits"
          name: second   | name: countVisits | write "count-visits"
          name: orders   | name: My_Orders   | write "my-orders"
          [checked]      | [checked orders]  | write "checked-orders"
          v1alpha1       | v1                | :1: apiVersion: must be hamstring.io/v1alpha1
          '  stages:'    | stages:           | :6: stages: is unknown
          topics: [&     | stages: [&        | :10: spec.stages[0].inputs.stages
          """)
  void aMistakeIsReportedWithItsLineBeforeAnythingStarts(String right, String wrong, String message)
      throws IOException {
    var out = new ByteArrayOutputStream();
    var errors = new StringWriter();

    int code =
        LocalRunMain.commandLine(new PrintStream(out))
            .setErr(new PrintWriter(errors))
            .execute("--once", "--timeout=1s", write(PIPELINE.replace(right, wrong)).toString());

    assertThat(errors.toString()).contains(message);
    assertThat(code).isEqualTo(ExitStatus.USAGE.code());
    assertThat(out.size()).isZero();
  }

  @Test
  void conflictingTimeoutsAreQuotedWithTheValuesInEffect() throws IOException {
    aMistakeIsReportedWithItsLineBeforeAnythingStarts(
        "  stages:",
        "  timeouts: {transaction: 10s}\n  stages:",
        "timeouts.message is 20s, but must be shorter than timeouts.transaction, which is 10s");
  }

  @ParameterizedTest
  @CsvSource({
    "*topic, \"orders\"",
    "yes, true",
    "n, false",
    "\"on\", \"on\"",
    "010, 8",
    "2.0, 2",
    "0.5, 0.5",
    "12:30, \"12:30\"",
    "2026-01-01, \"2026-01-01\""
  })
  void valuesAndMergesAreReadAsByKubectl(String yaml, String json) throws IOException {
    var file = PipelineFile.read(write(PIPELINE.replace("*topic", yaml)));

    file.check();

    assertThat(file.stages()).containsExactly("first", "second");
    assertThat(file.object().at("/spec/stages/1/type").asText()).isEqualTo("custom");
    assertThat(file.object().at("/spec/stages/1/config/value")).hasToString(json);
  }

  @Test
  void aConfigMustFitIntoAConfigMap() throws IOException {
    var large = PipelineFile.read(write(PIPELINE.replace("*topic", listOfKilobytes(1_300))));
    var fitting = PipelineFile.read(write(PIPELINE.replace("*topic", listOfKilobytes(1_000))));

    assertThatThrownBy(large::check)
        .hasMessageContainingAll(":16: spec.stages[1].config: needs", "1024 KiB", "file");
    assertThat(fitting.check()).isEmpty();
  }

  private static String listOfKilobytes(int count) {
    return Collections.nCopies(count, "\n        " + "x".repeat(1_000)).toString();
  }

  @ParameterizedTest
  @CsvSource({"8080, 8080", "1.10, 1.1", "yes, true"})
  void aVariableWithoutQuotesGetsAWarningWithItsValue(String written, String passed)
      throws IOException {
    var variable = "      template: {env: [{name: A, value: %s}]}".formatted(written);

    assertThat(PipelineFile.read(write(PIPELINE + variable)).check())
        .singleElement()
        .asString()
        .contains(
            ":17: warning: spec.stages[1].template.env[0].value",
            "is set to \"" + passed + "\"",
            "quote the value");
  }

  @Test
  void windowsFilesJsonAndListsGiveTheSamePipeline() throws IOException {
    var expected = PipelineFile.read(write(PIPELINE)).object();
    var windows =
        Files.writeString(
            folder.resolve("windows.yaml"),
            PIPELINE.replace("\n", "\r\n"),
            StandardCharsets.UTF_16);

    assertThat(PipelineFile.read(windows).object()).isEqualTo(expected);
    assertThat(PipelineFile.read(write(expected.toPrettyString().replace("  ", "\t"))).object())
        .isEqualTo(expected);
    assertThat(PipelineFile.read(write("kind: List\nitems:\n-\n" + PIPELINE.indent(2))).object())
        .isEqualTo(expected);
  }

  @Test
  void theSamplesHaveNoMistakes() throws IOException {
    try (var files = Files.list(Path.of("../../samples"))) {
      // The sample for a shared Kafka uses OAuth, which the local run refuses.
      assertThat(
              files.filter(
                  file -> file.getFileName().toString().matches("(?!shared).*-pipeline.yaml")))
          .isNotEmpty()
          .allSatisfy(file -> PipelineFile.read(file).check());
    }
  }

  private Path write(String content) throws IOException {
    return Files.writeString(folder.resolve("pipeline.yaml"), content);
  }
}
