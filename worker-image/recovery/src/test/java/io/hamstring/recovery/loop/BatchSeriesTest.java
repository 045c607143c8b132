package io.hamstring.recovery.loop;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.hamstring.recovery.partition.CallOutcome;
import io.hamstring.recovery.partition.JoinedResult;
import io.hamstring.recovery.partition.TestPartitions;
import io.hamstring.stage.Result;
import io.hamstring.stage.StageProcessor;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests how much a processing thread does in one turn. */
class BatchSeriesTest {

  private static final int RECORDS = 3_000;

  private Scenario scenario;

  @Test
  void fastBatchesShareATurnAndKeepTheirSize() {
    var processor = CopyProcessor.everything();
    backlog(processor);
    var worker = scenario.start("pod");

    scenario.runUntilNoLag();

    assertThat(worker.turns).isLessThan(10);
    assertThat(processor.batchSizes).allMatch(size -> size <= 10);
    assertThat(scenario.outputs())
        .isEqualTo(IntStream.range(0, RECORDS).mapToObj(String::valueOf).toList());
  }

  @Test
  void aFailingBatchRepeatsNoEarlierOne() {
    var offsets = new ArrayList<Long>();
    backlog(
        CopyProcessor.except(record -> offsets.add(record.offset()) && record.offset() == 1_000));
    scenario.start("pod");

    scenario.runUntilNoLag();

    assertThat(offsets).filteredOn(offset -> offset < 990).hasSize(990);
    assertThat(scenario.texts(Scenario.DEAD)).containsExactly("1000");
    assertThat(scenario.outputs()).hasSize(RECORDS - 1);
  }

  @Test
  void quickBatchesAreReadAgainAfterAnAbort() {
    backlog(CopyProcessor.everything());
    scenario.kafka.rejectOutputs(
        output -> output.topic().equals(Scenario.OUT) && output.source().offset() == 300);
    scenario.start("pod");

    scenario.runUntilNoLag();

    assertThat(scenario.texts(Scenario.DEAD)).containsExactly("300");
    assertThat(scenario.outputs())
        .isEqualTo(
            IntStream.range(0, RECORDS).filter(n -> n != 300).mapToObj(String::valueOf).toList());
  }

  /** A pause of the JVM can make any batch slow. */
  @ParameterizedTest
  @CsvSource({"30, true", "10, false"})
  void aSeriesStaysQuickIfASlowBatchEndsItsCall(int earlierRecords, boolean isQuick) {
    var settings = TestPartitions.create(10, false).settings;
    var caller = new StageCaller(null, null, null, settings, false, null, () -> false);
    var result = new Result.Builder().build();
    var earlier = new JoinedResult(earlierRecords).add(result);
    var slow = new StageCaller.Attempt(10, result, null, 0, 0);

    var outcome =
        caller.outcome(earlier, earlierRecords, slow, true, Duration.ofMillis(6).toNanos());

    assertThat(outcome.parts())
        .extracting(CallOutcome.Part::records, CallOutcome.Part::isQuick)
        .containsExactly(tuple(earlierRecords, isQuick), tuple(10, false));
  }

  @Test
  void aStageThatBecomesSlowEndsItsTurnAfterOneBatch() {
    var turns = slowFrom(100, Duration.ofMillis(1));

    assertThat(turns.subList(120, 200).stream().distinct()).hasSizeGreaterThanOrEqualTo(8);
  }

  @Test
  void quickBatchesShareATurnOfTwentyMilliseconds() {
    var turns = slowFrom(0, Duration.ofNanos(400_000));

    assertThat(turns.stream().mapToInt(turn -> Collections.frequency(turns, turn)).max())
        .hasValue(50);
  }

  /** A single batch would not count as quick, and stay in memory until its commit. */
  @ParameterizedTest
  @CsvSource({"1, 520", "60, 20"})
  void aTurnEndsAfterAQuarterOfAMebibyteOfOutputAndTwoBatches(int outputs, int recordsPerTurn) {
    var turns = new ArrayList<Integer>();
    var value = new byte[512];
    StageProcessor<Void> enlarging =
        (batch, state) -> {
          var result = new Result.Builder();
          for (var record : batch.records()) {
            turns.add(scenario.workers.get(0).turns);
            for (int output = 0; output < outputs; output++) {
              result.output(Scenario.OUT, null, value, record);
            }
          }
          return result.build();
        };
    backlog(enlarging);
    scenario.start("pod");

    scenario.runUntilNoLag();

    assertThat(turns.stream().mapToInt(turn -> Collections.frequency(turns, turn)).max())
        .hasValue(recordsPerTurn);
    assertThat(scenario.outputs()).hasSize(RECORDS * outputs);
  }

  @Test
  void slowSingleRecordsFreeTheThreadAfterEachOne() {
    var turns = slowFrom(100, Duration.ofMillis(200));

    assertThat(turns.subList(120, 200)).doesNotHaveDuplicates();
  }

  /** The turn in which each of the first 200 records was processed. */
  private List<Integer> slowFrom(long offset, Duration perRecord) {
    var turns = new ArrayList<Integer>();
    backlog(
        StageProcessor.of(
            (record, output) -> {
              turns.add(scenario.workers.get(0).turns);
              if (record.offset() >= offset) {
                scenario.kafka.advanceTime(perRecord);
                scenario.workers.get(0).runLoopOnce();
              }
            }));
    scenario.start("pod");
    scenario.runUntil(() -> turns.size() >= 200);
    return turns;
  }

  private void backlog(StageProcessor<?> processor) {
    scenario = Scenario.of(processor, "0");
    scenario.kafka.maxFetchRecords(RECORDS);
    scenario.write(0, IntStream.range(1, RECORDS).mapToObj(String::valueOf).toArray(String[]::new));
  }
}
