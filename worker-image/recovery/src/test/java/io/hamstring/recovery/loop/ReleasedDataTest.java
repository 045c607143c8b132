package io.hamstring.recovery.loop;

import static org.assertj.core.api.Assertions.assertThat;

import io.hamstring.contract.report.ProblemCode;
import io.hamstring.contract.settings.WorkerSettings.OnPoison;
import io.hamstring.recovery.client.CommittedOffset;
import io.hamstring.recovery.client.Position;
import io.hamstring.recovery.simulation.SimulatedKafka;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvFileSource;

/**
 * Tests with what a worker of commit cd58f0ac has stored in a real broker. Its input was a good
 * record, one that throws, and one that crashes the process.
 */
class ReleasedDataTest {

  private static final String FOLDER = "/released/cd58f0ac/";

  @ParameterizedTest(name = "{0}")
  @CsvFileSource(resources = FOLDER + "offsets.csv")
  void aWorkerContinuesAtAStoredOffsetAndKeepsItsMetadata(
      String situation, int offset, String metadata) {
    var scenario = Scenario.of(CopyProcessor.everything(), "a", "b", "c", "d");
    var stored = store(scenario, offset, metadata);
    var worker = scenario.start("pod");

    scenario.runUntilNoLag();

    assertThat(scenario.outputs())
        .as(situation)
        .isEqualTo(List.of("a", "b", "c", "d").subList(offset, 4));
    assertThat(Scenario.causes(worker)).isEmpty();
    assertThat(scenario.kafka.offset(Scenario.partition(0)).orElseThrow().metadata())
        .startsWith(stored.replaceFirst(" starts=.*", ""))
        .doesNotContain("starts=", "attempt=");
  }

  @Test
  void storedCrashesStillCountButThisVersionTriesOnce() throws IOException {
    var crashing =
        CopyProcessor.except(
            record -> {
              throw new SimulatedWorker.ProcessCrash();
            });
    var scenario = Scenario.of(crashing, "good", "bad", "crash");
    var lines = lines("offsets.csv");
    store(scenario, 2, lines.get(lines.size() - 1).split(",")[2]);
    scenario.onPoison = new OnPoison(2, Scenario.DEAD, OnPoison.Then.STOP);
    var worker = scenario.start("pod");
    scenario.runUntil(() -> worker.dead);
    var next = scenario.killAndRestart(worker);

    scenario.runFor(Duration.ofSeconds(10));

    assertThat(next.processingLoop.report().partitions().get(0).waiting().cause())
        .isEqualTo(ProblemCode.WORKER_CRASHES);
    assertThat(crashing.batchSizes).containsExactly(1);
  }

  @Test
  void aDeadLetterHasAllThatItHadThen() throws IOException {
    var scenario = Scenario.of(CopyProcessor.except(record -> record.offset() == 1), "good", "bad");
    scenario.onPoison =
        new OnPoison(
            3,
            Scenario.DEAD,
            OnPoison.Then.STOP,
            new OnPoison.Retry(Duration.ofMillis(1), Duration.ofMillis(1), Duration.ZERO),
            false,
            0);
    scenario.start("pod");

    scenario.runUntilNoLag();

    var letter = scenario.kafka.outputs(Scenario.DEAD).get(0);
    var content = new ArrayList<>(List.of("value=" + letter.text()));
    letter
        .headers()
        .forEach(
            header ->
                content.add(
                    header.name() + "=" + new String(header.value(), StandardCharsets.UTF_8)));
    assertThat(content)
        .containsSequence(
            lines("dead-letter.txt").stream()
                .map(
                    line ->
                        line.replace("stage=copy", "stage=stage")
                            .replaceFirst(
                                "timestamp=\\d+", "timestamp=" + letter.source().timestamp()))
                .toList());
  }

  /** Stores the metadata with the IDs of the simulated cluster and its input topic. */
  private static String store(Scenario scenario, int offset, String metadata) {
    var stored =
        metadata.replaceFirst(
            "cluster=\\S+ topic=\\S+", "cluster=" + SimulatedKafka.CLUSTER + " topic=id-3");
    scenario.kafka.setOffset(
        Scenario.partition(0), new CommittedOffset(Position.at(offset), stored));
    scenario.onPoison = new OnPoison(3, Scenario.DEAD, OnPoison.Then.STOP);
    return stored;
  }

  private static List<String> lines(String file) throws IOException {
    return Files.readAllLines(Path.of("src/test/resources" + FOLDER + file));
  }
}
