package io.hamstring.recovery.loop;

import static org.assertj.core.api.Assertions.assertThat;

import io.hamstring.contract.report.ProblemCode;
import io.hamstring.contract.report.StateReport.Warning;
import io.hamstring.stage.InputRecord;
import io.hamstring.stage.Partition;
import io.hamstring.stage.RecordOutput;
import io.hamstring.stage.StateStore;
import io.hamstring.stage.StatefulStageProcessor;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** How a worker's clock and memory decide when expired entries are removed. */
class StateExpiryInWorkerTest extends StateScenario {

  private static final Duration TIME_TO_LIVE = Duration.ofMinutes(5);
  private static final long MINUTE = 60_000;

  /** Its stores have 100,000 bytes, for about 700 entries. */
  private static final long SMALL_HEAP = 400_000;

  private static final String PADDING = " ".repeat(103);

  /** Counts the text before {@code @}, which is followed by the timestamp. */
  private static void count(InputRecord record, StateStore store, RecordOutput output) {
    var key = record.text().split("@", 2)[0];
    var known = store.getText(key);
    var count = String.valueOf(known == null ? 1 : Long.parseLong(known.strip()) + 1);
    store.putText(key, count + PADDING, TIME_TO_LIVE);
    output.sendText(Scenario.OUT, null, count);
  }

  private static List<String> oneKeyPerMinute(int from, int to) {
    return IntStream.range(from, to).mapToObj(minute -> minute + "@" + minute * MINUTE).toList();
  }

  private static List<String> keysAtOnce(int count) {
    return IntStream.range(0, count).mapToObj(key -> key + "@0").toList();
  }

  @BeforeEach
  void startWorker() {
    start(StatefulStageProcessor.of(StateExpiryInWorkerTest::count));
  }

  @Test
  void backlogThatIsTwelveHoursOutOfOrderFindsAllEntriesAfterARestart() {
    processIn(0, oneKeyPerMinute(0, 720));
    restart();

    assertThat(processIn(0, oneKeyPerMinute(0, 720))).containsOnly("2");
    assertThat(report().warnings()).isEmpty();
  }

  @Test
  void recordThatComesAfterTheRemovalIsReported() {
    processIn(0, oneKeyPerMinute(0, 200));
    scenario.runFor(TIME_TO_LIVE);
    processIn(0, oneKeyPerMinute(200, 330));
    assertThat(report().entries()).isEqualTo(130);
    restart();

    assertThat(processIn(0, oneKeyPerMinute(0, 3))).containsOnly("1");
    assertThat(report().lateEvents()).isEqualTo(3);
    assertThat(report().warnings())
        .singleElement()
        .satisfies(warning -> assertThat(warning.kind()).isEqualTo(Warning.Kind.RECORDS_TOO_LATE))
        .satisfies(warning -> assertThat(warning.detail()).contains("3 records", "in-0"));
  }

  @Test
  void lateRecordDoesNotShortenALifeAfterARestart() {
    process("a@" + 100 * MINUTE);
    restart();

    assertThat(process("a@0", "a@" + 101 * MINUTE)).containsExactly("2", "3");
  }

  @Test
  void expiredEntriesNeverFillTheStore() {
    restartWithHeap(SMALL_HEAP);

    assertThat(processIn(0, oneKeyPerMinute(0, 3_000))).hasSize(3_000);
    assertThat(report().bytes()).isBetween(report().limit() / 2, report().limit());
  }

  @Test
  void idlePartitionGivesItsExpiredEntriesUpForAnother() {
    addSecondPartition();
    restartWithHeap(SMALL_HEAP);
    processIn(0, oneKeyPerMinute(0, 600));
    long before = scenario.kafka.now();

    assertThat(processIn(1, keysAtOnce(500))).hasSize(500);
    assertThat(Duration.ofNanos(scenario.kafka.now() - before)).isLessThan(TIME_TO_LIVE);
    restart();
    assertThat(processIn(0, oneKeyPerMinute(599, 600))).containsExactly("2");
    assertThat(processIn(1, keysAtOnce(500))).containsOnly("2");
  }

  /** Two stores that have each filled the memory of a worker, and mostly have expired. */
  private void fillTwoStoresAndShareOneWorker() {
    addSecondPartition();
    for (var store : List.of(0, 1)) {
      processIn(store, oneKeyPerMinute(100, 600));
      processIn(
          store, IntStream.range(0, 150).mapToObj(key -> "n" + key + "@" + 600 * MINUTE).toList());
    }
    stop();
    restartWithHeap(SMALL_HEAP);
  }

  @Test
  void restoreDropsExpiredEntriesThatDoNotFit() {
    fillTwoStoresAndShareOneWorker();
    for (var store : List.of(0, 1)) {
      scenario.write(store, "599@" + 599 * MINUTE);
    }
    scenario.runFor(Duration.ofSeconds(20));

    assertThat(scenario.outputs().stream().skip(1_300)).containsExactly("2", "2");
    assertThat(report().bytes()).isLessThanOrEqualTo(report().limit());
    restartWithHeap(10 * SMALL_HEAP);
    assertThat(processIn(0, oneKeyPerMinute(599, 600))).containsExactly("3");
    assertThat(processIn(1, oneKeyPerMinute(599, 600))).containsExactly("3");
    assertThat(report().entries()).isLessThan(750);
  }

  @Test
  void recordThatMissesAnEntryThatARestoreHasDroppedIsReported() {
    processIn(0, oneKeyPerMinute(0, 1_200));
    restartWithHeap(SMALL_HEAP);

    assertThat(processIn(0, List.of("0@0", "1000@" + 1_000 * MINUTE))).containsExactly("1", "2");
    assertThat(report().lateEvents()).isOne();
  }

  @Test
  void changelogMatchesItsOffsetAfterEachPartOfTheTombstones() {
    processIn(0, oneKeyPerMinute(0, 700).stream().map("x".repeat(1_500)::concat).toList());
    var changelog = new Partition(CHANGELOG, 0);
    int before = scenario.kafka.changelog(changelog).size();

    restartWithHeap(4_400_000);
    scenario.runUntil(() -> scenario.kafka.changelog(changelog).size() > before);
    assertThat(scenario.kafka.changelog(changelog)).hasSizeLessThan(before + 200);

    restartWithHeap(40_000_000);

    assertThat(process("x".repeat(1_500) + "699@" + 699 * MINUTE)).containsExactly("2");
    assertThat(report().entries()).isBetween(500L, 699L);
  }

  @Test
  void fewLargeExpiredEntriesMakeRoomForAnotherPartition() {
    addSecondPartition();
    restartWithHeap(SMALL_HEAP);
    var padding = "x".repeat(3_000);
    processIn(0, oneKeyPerMinute(0, 30).stream().map(padding::concat).toList());

    assertThat(processIn(1, keysAtOnce(300))).hasSize(300);
  }

  @Test
  void fullStoreContinuesWhenItsEntriesHaveExpired() {
    restartWithHeap(SMALL_HEAP);
    processIn(0, keysAtOnce(700));
    scenario.write(0, ("x".repeat(3_000) + "@" + 10 * MINUTE));
    awaitWait(0, ProblemCode.STATE_MEMORY);

    assertThat(processIn(0, Collections.nCopies(2, "y@" + 10 * MINUTE)))
        .containsExactly("1", "1", "2");
  }
}
