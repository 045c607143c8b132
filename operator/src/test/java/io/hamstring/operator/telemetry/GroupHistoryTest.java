package io.hamstring.operator.telemetry;

import static io.hamstring.operator.telemetry.StageObservations.T0;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.hamstring.operator.spec.Mappers;
import io.hamstring.operator.telemetry.StageObservations.Report;
import java.time.Duration;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A stage that stops after its first poll, on brokers that keep offsets for an hour. */
class GroupHistoryTest {

  private static final ObjectMapper JSON = Mappers.acrossReleases().build();
  private static final Duration SPAN = Duration.ofMinutes(10);
  private static final Partition FIRST = new Partition("in", 0);
  private static final Partition SECOND = new Partition("in", 1);
  private static final long LATE = 4000;

  private final KafkaContent kafka =
      new KafkaContent("A")
          .keepingOffsetsFor(Duration.ofHours(1))
          .workerCommits(0, 400, "state=1:400:ab")
          .workerCommits(1, 200);
  private PersistedWindow memory = PersistedWindow.EMPTY;
  private ObservationWindow window;

  GroupHistoryTest() {
    see(withWorker(kafka.polledAt(0)));
    see(kafka.polledAt(5));
  }

  private static StageObservations withWorker(StageObservations poll) {
    return poll.worker(Report.of("w-0", 1).report()).member("w-0", 0, 1);
  }

  private GroupHistory see(StageObservations poll) {
    window =
        window == null
            ? ObservationWindow.startingWith(SPAN, memory, poll.build())
            : window.plus(SPAN, poll.build());
    return window.group();
  }

  private void restartOperator() {
    memory = JSON.convertValue(JSON.valueToTree(window.toPersistedWindow()), PersistedWindow.class);
    window = null;
  }

  private KafkaContent withoutOffsets() {
    return kafka.withoutOffset(0).withoutOffset(1);
  }

  @Test
  void expiredOffsetsAreRestorableWithTheirMetadata() {
    var restorable = see(withoutOffsets().polledAt(LATE)).restorable();

    assertThat(restorable).containsOnlyKeys(FIRST, SECOND);
    assertThat(restorable.get(FIRST).offset()).isEqualTo(400);
    assertThat(restorable.get(FIRST).metadata()).contains("state=1:400:ab");
  }

  @Test
  void publishedTimesAtUnchangedOffsetsChangeNothingThatIsStored() {
    see(withWorker(kafka.workerCommits(0, 400, "state=1:400:ab time=10000").polledAt(10)));
    var stored = window.toPersistedWindow();

    for (long second = 15; second <= 120; second += 5) {
      var time = "time=" + second * 1000;
      kafka.workerCommits(0, 400, "state=1:400:ab " + time).workerCommits(1, 200, time);
      var history = see(withWorker(kafka.polledAt(second)));

      assertThat(window.latest().origins().of(FIRST).time()).hasValue(second * 1000);
      assertThat(window.toPersistedWindow()).isEqualTo(stored);
      assertThat(history.loss()).isEmpty();
      assertThat(history.obstacle()).isEmpty();
    }
  }

  @Test
  void offsetsThatAToolHasSetAreTheOnesToRestore() {
    see(kafka.toolResets(0, 0).polledAt(100));

    assertThat(see(withoutOffsets().polledAt(LATE)).restorable().get(FIRST).offset()).isZero();
  }

  @Test
  void restartedOperatorReadsTheOffsetsAgain() {
    restartOperator();
    see(kafka.polledAt(100));

    assertThat(see(withoutOffsets().polledAt(LATE)).restorable()).hasSize(2);
  }

  @Test
  void offsetsThatExpireWithoutAnOperatorAreLostUntilEachIsSet() {
    restartOperator();
    assertThat(GroupHistory.of(memory).isUnchecked()).isTrue();
    assertThat(see(withoutOffsets().polledAt(LATE)).lost()).containsExactly(FIRST, SECOND);

    see(kafka.toolResets(0, 400).polledAt(LATE + 5));
    restartOperator();
    see(StageObservations.at(LATE + 10).unreachable());
    restartOperator();
    assertThat(see(kafka.polledAt(LATE + 15)).lost()).containsExactly(SECOND);

    assertThat(see(kafka.toolResets(1, 200).polledAt(LATE + 20)).obstacle()).isEmpty();
  }

  @Test
  void singleOffsetThatExpiresWithoutAnOperatorIsLost() {
    restartOperator();

    assertThat(see(kafka.withoutOffset(1).polledAt(LATE)).lost()).containsExactly(SECOND);
  }

  @Test
  void addedPartitionHasLostNothing() {
    restartOperator();

    assertThat(see(kafka.logEnds(2, 50).polledAt(LATE)).obstacle()).isEmpty();
  }

  @Test
  void offsetsThatTheLastReleaseReportedAsMissingAreLost() throws Exception {
    window = null;
    memory =
        JSON.readValue(
            """
            {"unusedSince": "2025-12-01T00:00:00Z", "offsetsId": "kafka",
             "offsets": {"id": "kafka", "cluster": "A"}}
            """,
            PersistedWindow.class);

    assertThat(see(withoutOffsets().polledAt(LATE)).lost()).containsExactly(FIRST, SECOND);
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void offsetsThatVanishEarlyWereDeletedForGood(boolean isOperatorDown) {
    if (isOperatorDown) {
      restartOperator();
    }
    assertThat(see(withoutOffsets().polledAt(3500)).obstacle()).isEmpty();

    restartOperator();
    assertThat(GroupHistory.of(memory).isUnchecked()).isFalse();
    assertThat(see(kafka.polledAt(LATE)).obstacle()).isEmpty();
  }

  @Test
  void restoredOffsetsCanBeDeletedOnPurpose() {
    var restored = kafka.snapshot();
    see(withoutOffsets().polledAt(LATE));
    see(restored.polledAt(LATE + 5));

    assertThat(see(kafka.polledAt(LATE + 60)).obstacle()).isEmpty();
  }

  @Test
  void restoredOffsetsAreRestoredAgain() {
    var restored = kafka.snapshot();
    see(withoutOffsets().polledAt(LATE));
    see(restored.polledAt(LATE + 5));

    assertThat(see(kafka.polledAt(2 * LATE)).restorable()).hasSize(2);
  }

  @Test
  void unknownRetentionProvesNoDeletion() {
    window = null;
    see(withWorker(kafka.keepingOffsetsFor(null).polledAt(0)));
    see(kafka.polledAt(5));

    assertThat(see(withoutOffsets().polledAt(100)).restorable()).hasSize(2);
  }

  @Test
  void logThatWentBackNeedsADecisionEvenIfItGrowsAgain() {
    see(withoutOffsets().logEnds(0, 390).polledAt(LATE));
    var history = see(kafka.logEnds(0, 500).polledAt(LATE + 5));

    assertThat(history.lost()).containsExactly(FIRST);
    assertThat(history.restorable()).containsOnlyKeys(SECOND);
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void recreatedTopicHasNoExpiredOffsets(boolean isOperatorDown) {
    if (isOperatorDown) {
      restartOperator();
    }

    assertThat(see(kafka.recreateTopic().logEnds(0, 900).polledAt(LATE)).obstacle()).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void otherClusterWithTheInputStartsNoWorkerUntilEachOffsetIsSet(boolean isOperatorDown) {
    if (isOperatorDown) {
      restartOperator();
    }
    var other = withoutOffsets().mirroredTo("B");

    assertThat(see(other.polledAt(10)).lost()).containsExactly(FIRST, SECOND);
    see(other.toolResets(0, 400).polledAt(15));
    restartOperator();
    var history = see(other.polledAt(20));
    assertThat(history.restorable()).isEmpty();
    assertThat(history.obstacle().orElseThrow()).contains("another Kafka cluster", "in-1");
    assertThat(see(other.toolResets(1, 200).polledAt(25)).obstacle()).isEmpty();
  }

  @Test
  void otherClusterStopsARunningStageUntilTheAddressIsFixed() {
    var other = kafka.mirroredTo("B").withoutOffset(0).withoutOffset(1);
    see(withWorker(kafka.polledAt(10)));

    assertThat(see(withWorker(other.polledAt(15))).lost()).containsExactly(FIRST, SECOND);
    assertThat(see(withWorker(other.polledAt(20))).lost()).containsExactly(FIRST, SECOND);
    assertThat(see(kafka.polledAt(25)).obstacle()).isEmpty();
  }

  @Test
  void otherClusterDoesNotEndTheWaitForExpiredOffsets() {
    see(withoutOffsets().polledAt(LATE));

    assertThat(see(kafka.mirroredTo("B").polledAt(LATE + 5)).lost()).hasSize(2);
  }

  enum HarmlessChange {
    MIRROR_WITH_OFFSETS(old -> old.mirroredTo("B").logEnds(0, 70).toolResets(0, 70)),
    MIRROR_WITH_AN_EMPTY_PARTITION(old -> old.mirroredTo("B").withoutOffset(1).logEnds(1, 0)),
    MIRROR_WITH_AN_ADDED_PARTITION(old -> old.mirroredTo("B").logEnds(2, 30)),
    EDITED_ADDRESS(old -> old.mirroredTo("B").at("other").withoutOffset(0).withoutOffset(1)),
    EMPTY_CLUSTER(_ -> new KafkaContent("B")),
    SNAPSHOT(old -> old.snapshot().logEnds(0, 0).workerCommits(0, 300));

    final UnaryOperator<KafkaContent> change;

    HarmlessChange(UnaryOperator<KafkaContent> change) {
      this.change = change;
    }
  }

  @ParameterizedTest
  @EnumSource
  void migrationFailoverAndRestoreStopNoStage(HarmlessChange harmless) {
    var changed = harmless.change.apply(kafka);

    assertThat(see(changed.polledAt(10)).obstacle()).isEmpty();
    assertThat(see(changed.polledAt(15)).obstacle()).isEmpty();
    restartOperator();
    assertThat(see(changed.polledAt(20)).obstacle()).isEmpty();
  }

  private void applyAgainWithSuspend() {
    window = null;
    see(kafka.polledAt(10));
  }

  @Test
  void offsetsThatVanishWithoutAHistoryAreNotRestoredButPrinted() {
    applyAgainWithSuspend();

    assertThat(see(withoutOffsets().polledAt(100)).restorable()).isEmpty();
    restartOperator();
    assertThat(see(kafka.polledAt(LATE)).obstacle().orElseThrow())
        .contains("expired or were deleted", "in-0 at 400, in-1 at 200");
    assertThat(see(kafka.toolResets(0, 0).toolResets(1, 0).polledAt(LATE + 5)).obstacle())
        .isEmpty();
  }

  @Test
  void offsetsThatWereWatchedForTheWholeRetentionHaveExpired() {
    applyAgainWithSuspend();

    assertThat(see(withoutOffsets().polledAt(LATE)).restorable()).hasSize(2);
  }

  @Test
  void formerOffsetsInTheStatusDoNotGrowWithThePartitions() throws Exception {
    IntStream.range(0, 1000).forEach(partition -> kafka.workerCommits(partition, 1_000_000));
    applyAgainWithSuspend();
    IntStream.range(0, 1000).forEach(kafka::withoutOffset);

    assertThat(see(kafka.polledAt(100)).obstacle().orElseThrow()).contains("and 968 more");
    assertThat(JSON.writeValueAsString(window.toPersistedWindow())).hasSizeLessThan(1200);
  }

  @Test
  void runningWorkersKeepTheirOwnOffsets() {
    assertThat(see(withWorker(withoutOffsets().polledAt(LATE))).obstacle()).isEmpty();
  }

  @Test
  void startNeedsACheckAfterHalfOfTheRetentionAlsoAfterARestart() {
    restartOperator();
    var history = see(StageObservations.at(10).unreachable());

    assertThat(history.mayExpireSoon(T0.plusSeconds(1799))).isFalse();
    assertThat(history.mayExpireSoon(T0.plusSeconds(1800))).isTrue();
  }
}
