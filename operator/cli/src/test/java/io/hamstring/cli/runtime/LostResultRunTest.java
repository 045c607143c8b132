package io.hamstring.cli.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import io.hamstring.broker.RecordJson;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs stages in Java and Python that send after their call. One gets a large saved record. */
@Tag("nightly")
class LostResultRunTest {

  private static final String PIPELINE =
      """
      apiVersion: hamstring.io/v1alpha1
      kind: HamstringPipeline
      metadata: {name: late}
      spec:
        kafka: {bootstrapServers: "kafka:9092", topics: {partitions: 1}}
        stages:
          - name: java
            type: custom
            inputs: {topics: [large]}
            outputs: {topics: [sizes]}
            batch: {size: 1}
            processor: {className: org.example.KeepsItsOutput}
            template:
              env:
                # The class path also has the logging of the tests.
                - {name: JAVA_TOOL_OPTIONS, value: -Dlogback.configurationFile=logback.xml}
          - name: python
            type: custom
            inputs: {topics: [small]}
            outputs: {topics: [copies]}
            batch: {size: 1}
            processor: {container: {image: late, command: [python3, /app/late.py]}}
      """;

  private static final String SCRIPT =
      """
      import sidecar

      outputs = []

      def process(record, output):
          outputs.append(output)
          outputs[0].send(record.key, record.value)

      sidecar.serve(process)
      """;

  @Test
  void theVerdictHasAWarningForEachStageAndKeepsItsExitCode(@TempDir Path folder)
      throws IOException {
    Files.copy(Path.of("src/package/templates/python/sidecar.py"), folder.resolve("sidecar.py"));
    Files.writeString(folder.resolve("late.py"), SCRIPT);
    var pipeline = Files.writeString(folder.resolve("pipeline.yaml"), PIPELINE);
    var value = new byte[1_000_000];
    new Random(1).nextBytes(value);
    var large = RecordJson.format(new ConsumerRecord<>("large", 0, 0, null, value));
    var small = "{\"value\": 1}";

    var run =
        FinishedRun.of(
            pipeline,
            "--input=large=" + Files.write(folder.resolve("large"), List.of(large, small)),
            "--input=small=" + Files.write(folder.resolve("small"), List.of(small, small)),
            "--input-format=records");

    assertThat(run.code()).as(run.text()).isZero();
    assertThat(FinishedRun.values(pipeline, "sizes")).containsExactly("1000000");
    assertThat(FinishedRun.values(pipeline, "copies")).containsExactly("1");
    assertThat(run.text())
        .containsSubsequence(
            "report: ",
            "\nwarning     stage java: the stage has lost a result: ",
            "\nwarning     stage python: the stage has lost a result: ",
            "\n4 records in ");
  }
}
