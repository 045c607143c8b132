package io.hamstring.recovery.loop;

import static org.assertj.core.api.Assertions.assertThat;

import io.hamstring.contract.report.ProblemCode;
import io.hamstring.contract.report.StateUsage;
import io.hamstring.contract.settings.StateMemory;
import io.hamstring.recovery.client.MemoryBudget;
import io.hamstring.stage.InputRecord;
import io.hamstring.stage.RecordOutput;
import io.hamstring.stage.StageTestDriver;
import io.hamstring.stage.StateSnapshot;
import io.hamstring.stage.StateStore;
import io.hamstring.stage.StatefulStageProcessor;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The usage that a worker with 100,000 bytes of state memory reports. An entry takes 1%. */
class StateUsageTest extends StateScenario {

  private static final int ENTRY_BYTES = 1_000;
  private static final long HOUR = 3_600_000;

  /** Records have the form {@code +key@timestamp} to store a key, or {@code -key@timestamp}. */
  private static void apply(InputRecord record, StateStore store, RecordOutput output) {
    var value = record.text().startsWith("+") ? new byte[867] : null;
    store.put(record.text().substring(1, 4), value, Duration.ofMillis(HOUR));
  }

  private static List<String> records(char action, int from, int to, long timestamp) {
    return IntStream.range(from, to)
        .mapToObj(key -> "%s%03d@%d".formatted(action, key, timestamp))
        .toList();
  }

  @BeforeEach
  void startWorker() {
    start(StatefulStageProcessor.of(StateUsageTest::apply));
    addSecondPartition();
    restartWithHeap(400 * ENTRY_BYTES);
  }

  private StateUsage usage() {
    report();
    return worker.processingLoop.report().extensions().stateUsage();
  }

  private StateUsage after(int partition, List<String> records) {
    processIn(partition, records);
    return usage();
  }

  @Test
  void warnsAtEightyPercentAndClearsBelowSeventyFive() {
    assertThat(after(0, records('+', 0, 79, 0)).nearlyFull()).isFalse();
    assertThat(after(1, records('+', 0, 1, 0)).nearlyFull()).isTrue();
    assertThat(after(0, records('-', 0, 5, 0)).nearlyFull()).isTrue();
    assertThat(after(0, records('-', 5, 6, 0)).nearlyFull()).isFalse();
    assertThat(after(0, records('+', 0, 5, 0)).nearlyFull()).isFalse();
    assertThat(usage().stores())
        .map(store -> store.unexpiredBytes() / ENTRY_BYTES)
        .containsExactly(78L, 1L);
  }

  @Test
  void expiredEntriesAreExcludedBeforeAndAfterARestore() {
    after(0, records('+', 0, 60, 0));
    after(0, records('+', 60, 70, 1));
    var usage = after(0, records('+', 70, 90, HOUR));

    assertThat(report().bytes() / ENTRY_BYTES).isGreaterThan(StateUsage.WARNING_PERCENT);
    assertThat(usage.unexpiredBytes() / ENTRY_BYTES).isEqualTo(30);
    assertThat(usage.nearlyFull()).isFalse();
    restart();
    scenario.runFor(Duration.ofMinutes(1));
    assertThat(usage()).isEqualTo(usage);
  }

  @Test
  void defaultPodHoldsMoreThan950000Ids() {
    var store = StateSnapshot.EMPTY.open();
    store.advanceTo(StageTestDriver.of((record, output) -> {}).record("key", "value"));
    store.put(new byte[36], new byte[4], Duration.ofDays(1));
    long share = new MemoryBudget(243L << 20).state(StateMemory.DEFAULT);

    assertThat(share / store.snapshot().totals().memory()).isGreaterThan(950_000);
    assertThat(store.bytes()).as("the unit by which stages evict").isEqualTo(178);
  }

  @Test
  void storeThatCannotBeRestoredIsNotReportedAsEmpty() {
    after(0, records('+', 0, 90, 0));
    restartWithHeap(200 * ENTRY_BYTES);
    awaitWait(0, ProblemCode.STATE_MEMORY);

    assertThat(usage().stores()).map(StateUsage.Store::partition).containsExactly(1);
    assertThat(usage().awaitedBytes()).isGreaterThan(50 * ENTRY_BYTES);
  }

  @Test
  void laterWaitHasItsOwnStartTime() {
    after(1, records('+', 0, 60, 0));
    var first = blockFirstPartition(0);
    after(1, records('-', 0, 30, 0));
    scenario.runFor(Duration.ofMinutes(2));

    assertThat(blockFirstPartition(50)).isAfter(first);
  }

  private Instant blockFirstPartition(int firstKey) {
    scenario.write(0, records('+', firstKey, firstKey + 50, 0).toArray(String[]::new));
    awaitWait(0, ProblemCode.STATE_MEMORY);
    return worker.processingLoop.report().partitions().get(0).waiting().since();
  }
}
