package io.hamstring.cli.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import io.hamstring.broker.BrokerOptions;
import io.hamstring.broker.BrokerProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Mends a stage in Java, and processes its records again on the user's Kafka. */
@Tag("nightly")
class ReplayRunTest {

  private static final String PIPELINE =
      """
      apiVersion: hamstring.io/v1alpha1
      kind: HamstringPipeline
      metadata: {name: shop}
      spec:
        kafka: {bootstrapServers: "kafka:9092", topics: {partitions: 2}}
        stages:
          - name: copy
            type: custom
            inputs: {topics: [in]}
            outputs: {topics: [out]}
            onPoison: {deadLetterTopic: dead, maxAttempts: 1, outageTolerance: 0s}
            processor: {className: org.example.SlowCopy}
            template:
              env:
                - {name: MILLIS, value: "%s"}
                # The class path also has the logging of the tests.
                - {name: JAVA_TOOL_OPTIONS, value: -Dlogback.configurationFile=logback.xml}
        replays: [%s]
      """;

  private final List<String> numbers = IntStream.range(0, 60).mapToObj(Integer::toString).toList();

  @TempDir private Path folder;

  private BrokerProcess broker;
  private Path pipeline;
  private String input;

  @BeforeEach
  void startBroker() throws IOException {
    broker = BrokerProcess.start(BrokerOptions.forTests(folder.resolve("broker")));
    pipeline = folder.resolve("pipeline.yaml");
    input = "--input=" + Files.write(folder.resolve("in"), numbers);
  }

  @AfterEach
  void stopBroker() {
    broker.close();
  }

  @Test
  void theRunWaitsForAllDeadLetters() throws IOException {
    var broken = run("many", "", input);
    assertThat(FinishedRun.values(pipeline, "dead")).as(broken.text()).hasSameSizeAs(numbers);

    var mended = run("200", "{stage: copy, id: mended, action: deadLetters}");

    assertThat(mended.code()).as(mended.text()).isZero();
    assertThat(FinishedRun.values(pipeline, "out")).containsExactlyInAnyOrderElementsOf(numbers);
    assertThat(mended.text()).contains("request mended of stage copy: Completed");
    assertThat(broken.text()).containsOnlyOnce("at org.example.SlowCopy.process(SlowCopy.java:");
  }

  @Test
  void aRewindIsNoDuplicate() throws IOException {
    run("0", "", input);

    var again = run("0", "{stage: copy, id: again, action: fromBeginning}", input);

    assertThat(again.code()).as(again.text()).isZero();
    assertThat(FinishedRun.values(pipeline, "out"))
        .containsExactlyInAnyOrderElementsOf(
            Stream.concat(numbers.stream(), numbers.stream()).toList());
  }

  @Test
  void aFailedRequestFailsTheRun() throws IOException {
    var run =
        run(
            "0",
            "{stage: copy, id: far, action: fromOffsets, offsets: [{topic: in, partition: 0, offset: 9}]}");

    assertThat(run.code()).as(run.text()).isEqualTo(ExitStatus.FAILED.code());
    assertThat(run.text())
        .contains("request far of stage copy: Failed", "give the request a new id");
  }

  private FinishedRun run(String millis, String request, String... options) throws IOException {
    Files.writeString(pipeline, PIPELINE.formatted(millis, request));
    return FinishedRun.of(
        pipeline,
        Stream.concat(Stream.of("--kafka=" + broker.bootstrapServers()), Stream.of(options))
            .toArray(String[]::new));
  }
}
