package io.hamstring.e2e.scenario;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.hamstring.broker.RecordJson;
import io.hamstring.cli.HamstringMain;
import io.hamstring.operator.telemetry.TimeScale;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Ends an incident with the commands, against the real operator and the dead letters of a real
 * worker.
 */
@Tag("nightly")
class CommandsScenarioTest {

  @TempDir private Path folder;

  private ScenarioCluster cluster;

  @BeforeEach
  void start() throws IOException {
    cluster = ScenarioCluster.start(folder, new TimeScale(6));
  }

  @AfterEach
  void stop() {
    cluster.close();
  }

  @Test
  void eachDeadLetterGetsOneResultAfterTheCorrection() throws Exception {
    var pipeline = cluster.pipeline("shop");
    pipeline.createTopic(pipeline.input());
    pipeline.send(0, Stream.of("poison:1", "poison:2", "a"));
    pipeline.create(
        "stage: {onPoison: {deadLetterTopic: dead, maxAttempts: 1, outageTolerance: 0s}}");
    await()
        .atMost(Duration.ofMinutes(3))
        .pollInterval(Duration.ofSeconds(1))
        .ignoreExceptions()
        .until(() -> pipeline.outputs().contains("a"));

    assertThat(hamstring("dead-letters"))
        .startsWith("java.lang.IllegalArgumentException\n  count        2\n")
        .contains("the record requests a failure");
    assertThat(
            hamstring("dead-letters", "-o", "json")
                .lines()
                .map(line -> RecordJson.parse("in", line.getBytes(UTF_8))))
        .allSatisfy(record -> assertThat(record.headers()).isEmpty())
        .map(record -> new String(record.value(), UTF_8))
        .containsExactlyInAnyOrder("poison:1", "poison:2");

    pipeline.edit("stage: {config: {cured: true}}");
    String[] replay = {"replay", "--action=deadLetters", "--yes", "--id=cured", "--timeout=3m"};

    assertThat(hamstring(replay))
        .containsSubsequence("would process", "is not proven", "Completed");
    assertThat(hamstring(replay)).contains("nothing was done");
    assertThat(hamstring("dead-letters")).startsWith("Dead letters of stage work in dead: 0");
    assertThat(pipeline.outputs()).containsExactlyInAnyOrder("a", "poison:1", "poison:2");
  }

  private String hamstring(String... arguments) throws IOException, InterruptedException {
    var command =
        new ProcessBuilder(
            Path.of(System.getProperty("java.home"), "bin", "java").toString(),
            "-XX:TieredStopAtLevel=1",
            "-Dlogback.configurationFile=logback-local-run.xml",
            "-Dhamstring.run.log=/dev/null",
            "-cp",
            System.getProperty("java.class.path"),
            HamstringMain.class.getName());
    command.command().addAll(List.of(arguments));
    command
        .command()
        .addAll(List.of("shop", "work", "--kubeconfig=" + cluster.cluster().kubeconfig()));
    var errors = folder.resolve("errors");
    var process = command.redirectError(errors.toFile()).start();
    var output = new String(process.getInputStream().readAllBytes(), UTF_8);
    int code = process.waitFor();
    assertThat(code).as("%s%s", output, Files.readString(errors)).isZero();
    return output;
  }
}
