package io.hamstring.operator.telemetry;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.hamstring.operator.spec.Mappers;
import io.hamstring.operator.telemetry.StageObservations.Report;
import java.time.Duration;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What the status remembers of a stage's offsets and of its state. */
class PersistedOffsetsTest {

  private static final ObjectMapper JSON = Mappers.acrossReleases().build();
  private static final Duration SPAN = Duration.ofMinutes(10);

  private final KafkaContent kafka = new KafkaContent("A");

  /** The text that an operator stores which has started with {@code stored}. */
  private static String storedAfter(String stored, StageObservations poll)
      throws JsonProcessingException {
    var memory = JSON.readValue(stored, PersistedWindow.class);
    return JSON.writeValueAsString(
        ObservationWindow.startingWith(SPAN, memory, poll.build()).toPersistedWindow());
  }

  private static boolean needsChangelog(String stored) throws JsonProcessingException {
    return JSON.readValue(stored, PersistedWindow.class).needsChangelog();
  }

  @ParameterizedTest
  @CsvSource({
    "state=1:9:ab, true",
    "state=none, true",
    "state=1:9:ab replay=0, false",
    "'', false"
  })
  void onlyAStoreWithoutLookBackNeedsItsChangelog(String metadata, boolean needsIt)
      throws JsonProcessingException {
    kafka.workerCommits(0, 9, metadata);

    assertThat(needsChangelog(storedAfter("{}", kafka.polledAt(0)))).isEqualTo(needsIt);
  }

  @Test
  void storeIsRememberedUntilAWorkerCommitsWithoutOne() throws JsonProcessingException {
    var stored = storedAfter("{}", kafka.workerCommits(0, 9, "state=1:9:ab").polledAt(0));
    stored = storedAfter(stored, StageObservations.at(5).unreachable());
    stored = storedAfter(stored, kafka.toolResets(0, 3).at("other").polledAt(10));
    assertThat(needsChangelog(stored)).isTrue();

    stored = storedAfter(stored, kafka.workerCommits(0, 12).polledAt(15));
    assertThat(needsChangelog(stored)).isFalse();
  }

  @Test
  void statusDoesNotGrowWithThePartitions() throws JsonProcessingException {
    IntStream.range(0, 1000).forEach(partition -> kafka.workerCommits(partition, 1_000_000));

    assertThat(storedAfter("{}", kafka.polledAt(0))).contains("1000000000").hasSizeLessThan(200);
  }

  @Test
  void commitsOfARunningStageDoNotChangeTheStatus() throws JsonProcessingException {
    var worker = Report.of("w-0", 1).report();
    var stored = storedAfter("{}", kafka.workerCommits(0, 9).polledAt(0).worker(worker));

    assertThat(storedAfter(stored, kafka.workerCommits(0, 99).polledAt(5).worker(worker)))
        .isEqualTo(stored);
  }

  @Test
  void stoppedStageOfAnEarlierReleaseKeepsItsTimeAndLosesNoHistory()
      throws JsonProcessingException {
    var earlier = "{\"unusedSince\":\"2025-12-30T00:00:00Z\",\"offsetsId\":\"kafka\"}";
    var memory = JSON.readValue(earlier, PersistedWindow.class);
    kafka.workerCommits(0, 9);

    var window =
        ObservationWindow.startingWith(SPAN, memory, kafka.polledAt(0).build())
            .plus(SPAN, kafka.polledAt(5).build());

    assertThat(memory.needsChangelog()).isFalse();
    assertThat(window.group().unusedSince().orElseThrow()).isEqualTo("2025-12-30T00:00:00Z");
    assertThat(window.group().loss()).isEmpty();
  }
}
