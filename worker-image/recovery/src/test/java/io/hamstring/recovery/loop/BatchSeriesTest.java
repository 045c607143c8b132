package io.hamstring.recovery.loop;

import static org.assertj.core.api.Assertions.assertThat;

import io.hamstring.contract.FailureKind;
import io.hamstring.contract.settings.WorkerSettings.OffsetReset;
import io.hamstring.recovery.client.KafkaCallException;
import io.hamstring.recovery.simulation.RebalanceProtocol;
import io.hamstring.stage.Result;
import io.hamstring.stage.StageProcessor;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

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

  /** Reprocessing the quick records in front of a slow call would repeat that call too. */
  @ParameterizedTest(name = "outputs of {0} bytes")
  @ValueSource(ints = {10, 1_000})
  void aRebalanceRepeatsNoOccasionalSlowCall(int outputBytes) {
    var slowCalls = new ArrayList<Long>();
    StageProcessor<Void> stage =
        (batch, state) -> {
          var result = new Result.Builder();
          for (var record : batch.records()) {
            if (record.offset() % 500 == 499) {
              slowCalls.add(record.offset());
              scenario.kafka.advanceTime(Duration.ofMillis(10));
            }
            result.output(Scenario.OUT, null, new byte[outputBytes], record);
          }
          return result.build();
        };
    scenario = new Scenario(RebalanceProtocol.COOPERATIVE, stage, OffsetReset.EARLIEST);
    scenario.kafka.create(Scenario.IN, 1, 1_000_000);
    scenario.kafka.maxFetchRecords(RECORDS);
    scenario.writeNumbers(0, 499);
    var owner = scenario.start("first");
    scenario.runUntilNoLag();

    owner.commitsHang = true;
    owner.batchesHang = true;
    scenario.writeNumbers(0, 1_001);
    scenario.runFor(Duration.ofSeconds(1));
    owner.batchesHang = false;
    scenario.runUntil(() -> slowCalls.size() == 3);
    scenario.kafka.beforeNextCommit(
        () -> {
          throw new KafkaCallException(FailureKind.COMMIT_REFUSED, "outdated generation", null);
        });
    owner.commitsHang = false;
    scenario.runUntil(() -> owner.processingLoop.recoveryState().ongoing().isPresent());
    scenario.start("second");
    scenario.runUntilNoLag();
    scenario.runFor(Duration.ofSeconds(1));

    assertThat(Scenario.causes(owner)).containsExactly(FailureKind.COMMIT_REFUSED);
    assertThat(slowCalls).containsExactly(499L, 999L, 1_499L);
    assertThat(scenario.kafka.outputs(Scenario.OUT))
        .extracting(output -> output.source().offset())
        .isEqualTo(LongStream.range(0, 1_500).boxed().toList());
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
