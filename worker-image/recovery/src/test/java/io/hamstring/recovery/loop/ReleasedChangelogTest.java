package io.hamstring.recovery.loop;

import static org.assertj.core.api.Assertions.assertThat;

import io.hamstring.recovery.client.CommittedOffset;
import io.hamstring.recovery.client.Position;
import io.hamstring.recovery.simulation.ChangelogWriter;
import io.hamstring.stage.Partition;
import io.hamstring.stage.RecordHeader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests with the changelog and the offset that a worker of a release has written for {@link
 * CountingProcessor}. It had counted a=35, c=1 and é=1, stored one value that never expires, and
 * deleted b. One more key had expired, and was not removed yet.
 */
class ReleasedChangelogTest {

  private static final Path FOLDER = Path.of("src/test/resources/released");
  private static final Partition CHANGELOG = new Partition("group-changelog-in", 0);

  @ParameterizedTest
  @ValueSource(strings = {"b779c243", "3aeccc53"})
  void workerContinuesWithTheWholeState(String release) throws IOException {
    var scenario = Scenario.of(new CountingProcessor(0, false), new String[0]);
    scenario.kafka.create(CHANGELOG.topic(), 1, 10_000);
    rows(release, "changelog.csv").forEach(row -> write(scenario, row));
    setOffset(scenario, release);

    var worker = scenario.start("pod");
    scenario.runFor(Duration.ofSeconds(5));
    var state = worker.processingLoop.report().diagnostics().state();
    assertThat(state.entries()).isEqualTo(5);
    assertThat(state.losses()).isZero();
    assertThat(scenario.kafka.changelog(CHANGELOG)).hasSameSizeAs(rows(release, "changelog.csv"));

    scenario.write(0, "a", "b", "c", "é");
    scenario.runUntilNoLag();
    scenario.killAndRestart(worker);
    scenario.write(0, "a", "é");
    scenario.runUntilNoLag();
    assertThat(scenario.outputs()).containsExactly("a=36", "b=1", "c=2", "é=2", "a=37", "é=3");
  }

  /** That worker had counted a=3 and é=1, stored one value, and deleted b and c. */
  @Test
  void restoreBeginsAtTheReleasedCopy() throws IOException {
    var scenario = Scenario.of(new CountingProcessor(0, false), new String[0]);
    scenario.kafka.create(CHANGELOG.topic(), 1, 10_000);
    var log = scenario.kafka.changelogPartition(CHANGELOG);
    for (var row : rows("5ad05b9d", "copied-changelog.csv")) {
      int markers = (int) (Long.parseLong(row[0]) - log.end());
      new ChangelogWriter(scenario.kafka, CHANGELOG).writeMarkers(markers);
      write(scenario, Arrays.copyOfRange(row, 1, row.length));
    }
    setOffset(scenario, "5ad05b9d");

    var worker = scenario.start("pod");
    scenario.runFor(Duration.ofSeconds(5));
    assertThat(worker.processingLoop.report().diagnostics().state().entries()).isEqualTo(3);
    assertThat(log.bytesRead()).isBetween(1L, 2_000L);

    scenario.write(0, "a", "b", "c", "é");
    scenario.runUntilNoLag();
    assertThat(scenario.outputs()).containsExactly("a=4", "b=1", "c=1", "é=2");
  }

  private static void write(Scenario scenario, String[] row) {
    var hex = HexFormat.of();
    var headers =
        Stream.of(row)
            .skip(2)
            .map(header -> header.split("="))
            .map(header -> new RecordHeader(header[0], hex.parseHex(header[1])))
            .toArray(RecordHeader[]::new);
    new ChangelogWriter(scenario.kafka, CHANGELOG)
        .write(hex.parseHex(row[0]), row[1].isEmpty() ? null : hex.parseHex(row[1]), headers);
  }

  private static void setOffset(Scenario scenario, String release) throws IOException {
    var stored = rows(release, "changelog-offset.csv").get(0);
    int offset = Integer.parseInt(stored[0]);
    scenario.writeNumbers(0, offset);
    scenario.kafka.setOffset(
        Scenario.partition(0), new CommittedOffset(Position.at(offset), stored[1]));
  }

  private static List<String[]> rows(String release, String file) throws IOException {
    return Files.readAllLines(FOLDER.resolve(release).resolve(file)).stream()
        .filter(line -> !line.startsWith("#"))
        .map(line -> line.split(",", -1))
        .toList();
  }
}
