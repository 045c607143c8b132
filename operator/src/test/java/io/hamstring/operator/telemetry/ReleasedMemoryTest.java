package io.hamstring.operator.telemetry;

import static io.hamstring.operator.telemetry.StageObservations.T0;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.hamstring.operator.spec.Mappers;
import io.hamstring.operator.telemetry.StageObservations.Report;
import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * The entries of {@code status.memory} that 0.8.0 has written for a stage at the offsets 400 and
 * 200, on brokers that keep offsets for an hour.
 */
class ReleasedMemoryTest {

  private static final ObjectMapper JSON = Mappers.acrossReleases().build();
  private static final Duration SPAN = Duration.ofMinutes(10);
  private static final Partition FIRST = new Partition("in", 0);
  private static final Partition SECOND = new Partition("in", 1);

  private final KafkaContent kafka =
      new KafkaContent("A")
          .keepingOffsetsFor(Duration.ofHours(1))
          .workerCommits(0, 400, "state=1:400:ab")
          .workerCommits(1, 200);
  private final JsonNode released;

  ReleasedMemoryTest() throws IOException {
    try (var file = getClass().getResourceAsStream("/released/d19733a3b/stage-memory.json")) {
      released = JSON.readTree(file);
    }
  }

  private ObservationWindow upgraded(String situation, StageObservations poll) {
    var memory = JSON.convertValue(released.get(situation), PersistedWindow.class);
    return ObservationWindow.startingWith(SPAN, memory, poll.build()).plus(SPAN, poll.build());
  }

  private StageObservations withWorker(long second) {
    return kafka.polledAt(second).worker(Report.of("w-0", 1).report()).member("w-0", 0, 1);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "running",
        "stalled",
        "stalled-partition",
        "suspended",
        "applied-suspended",
        "deleted",
        "expired"
      })
  void everyValueOutlastsAnUpgradeWhileKafkaIsUnreachable(String situation) throws IOException {
    var stored = upgraded(situation, StageObservations.at(5000).unreachable()).toPersistedWindow();

    assertThat(JSON.readTree(JSON.writeValueAsString(stored))).isEqualTo(released.get(situation));
  }

  @ParameterizedTest
  @ValueSource(strings = {"running", "suspended", "applied-suspended", "deleted", "expired"})
  void stageWithItsOffsetsIsNotStopped(String situation) {
    var history = upgraded(situation, kafka.polledAt(5000)).group();

    assertThat(history.obstacle()).isEmpty();
    assertThat(history.loss()).isEmpty();
  }

  @Test
  void stallsKeepTheirTime() {
    kafka.logEnds(0, 500);
    assertThat(upgraded("stalled", withWorker(90)).noCommitSince()).contains(T0);

    kafka.workerCommits(1, 220);
    assertThat(upgraded("stalled-partition", withWorker(90)).stalledSince())
        .isEqualTo(Map.of(FIRST, T0));
  }

  @Test
  void expiryIsToldFromADeletion() {
    kafka.withoutOffset(0).withoutOffset(1);

    assertThat(upgraded("expired", kafka.polledAt(5000)).group().lost())
        .containsExactly(FIRST, SECOND);
    assertThat(upgraded("suspended", kafka.polledAt(5000)).group().lost())
        .containsExactly(FIRST, SECOND);
    assertThat(upgraded("suspended", kafka.polledAt(100)).group().deleted())
        .containsExactly(FIRST, SECOND);
    assertThat(upgraded("deleted", kafka.polledAt(5000)).group().deleted())
        .containsExactly(FIRST, SECOND);
  }

  @Test
  void offsetsThatWentBackDuringTheUpgradeAreNoticed() {
    kafka.workerCommits(0, 300);

    assertThat(upgraded("suspended", kafka.polledAt(100)).group().loss().map(HistoryLoss::kind))
        .contains(HistoryLoss.Kind.OFFSETS_WENT_BACK);
  }
}
