package io.hamstring.recovery.loop;

import static org.assertj.core.api.Assertions.assertThat;

import io.hamstring.contract.settings.BatchSettings;
import io.hamstring.contract.settings.BatchSettings.BatchLimits;
import io.hamstring.contract.settings.BatchSettings.GroupCommit;
import io.hamstring.contract.settings.WorkerSettings.OnPoison;
import io.hamstring.recovery.partition.PartitionSettings;
import io.hamstring.recovery.simulation.SimulatedRecord;
import io.hamstring.stage.Batch;
import io.hamstring.stage.ProcessorUnavailableException;
import io.hamstring.stage.Result;
import io.hamstring.stage.StageProcessor;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the batches of a stage with a {@link StageProcessor#targetBatchTime}. */
class BatchGrowthTest {

  private static final int RECORDS = 6_000;

  private final List<Batch> batches = new ArrayList<>();
  private final Scenario scenario = Scenario.of(new GrowingCopy());
  private Behaviour behaviour = batch -> {};
  private int outputBytes;
  private boolean isNonBlocking;

  private interface Behaviour {
    void before(Batch batch) throws Exception;
  }

  BatchGrowthTest() {
    scenario.batch = BatchSettings.defaults();
    scenario.kafka.create(Scenario.IN, 2, 1_000_000);
    scenario.kafka.maxFetchRecords(RECORDS);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void quickBatchesGrowUnderABacklog(boolean runsOnLoopThread) {
    isNonBlocking = runsOnLoopThread;

    run();

    assertThat(sizes(0)).anyMatch(size -> size > 1_000).hasSizeLessThan(25);
    assertThat(scenario.outputs()).isEqualTo(numbers());
  }

  @Test
  void aSizeForThePipelineIsALimit() {
    scenario.batch = new BatchSettings(size(60), Map.of(), Map.of(), GroupCommit.DEFAULT);

    run();

    assertThat(Collections.max(sizes(0))).isEqualTo(60);
  }

  @Test
  void aSizeForTheStageIsALimitEvenIfItEqualsTheDefault() {
    scenario.batch =
        new BatchSettings(
            BatchLimits.NONE, Map.of("stage", size(50)), Map.of(), GroupCommit.DEFAULT);

    run();

    assertThat(Collections.max(sizes(0))).isEqualTo(50);
  }

  @Test
  void aSlowPartitionKeepsSmallBatchesBesideAQuickOne() {
    behaviour = batch -> takes(batch, batch.partition().number() == 1 ? 2_000 : 0);
    scenario.writeNumbers(1, 1_000);

    run();

    assertThat(sizes(0)).anyMatch(size -> size > 1_000);
    assertThat(Collections.max(sizes(1))).isEqualTo(50);
  }

  @Test
  void batchesShrinkToTheTargetTimeWhenTheStageBecomesSlower() {
    behaviour = batch -> takes(batch, batch.records().get(0).offset() < 1_000 ? 0 : 500);

    run();

    assertThat(batches)
        .filteredOn(batch -> batch.records().get(0).offset() >= 1_000)
        .extracting(Batch::size)
        .filteredOn(size -> size > 100)
        .hasSize(1);
  }

  @Test
  void largeOutputsKeepBatchesSmall() {
    outputBytes = 1_900;

    run();

    assertThat(Collections.max(sizes(0))).isBetween(100, (1 << 20) / outputBytes);
  }

  @Test
  void onlyAGrownBatchEndsAtTheLimitForItsInput() {
    var record = new SimulatedRecord(Scenario.partition(0), 0, null);
    var records = Collections.nCopies(100, record);
    var settings =
        new PartitionSettings(
            "g",
            50,
            Duration.ZERO,
            Duration.ofMillis(50),
            true,
            false,
            true,
            false,
            false,
            false,
            false,
            1,
            OnPoison.DEFAULT,
            Optional::empty);
    var caller = new StageCaller(null, null, null, settings, false, null, null, () -> false);

    assertThat(caller.batchSize(records, 0, Long.MAX_VALUE)).isEqualTo(100);
    assertThat(caller.batchSize(records, 0, 70L * record.size())).isEqualTo(70);
    assertThat(caller.batchSize(records, 0, record.size())).isEqualTo(50);
  }

  @Test
  void aStageThatRefusesLargeBatchesSeldomGetsOneAndLosesNothing() {
    behaviour =
        batch -> {
          if (batch.size() > 300) {
            throw new ProcessorUnavailableException("too large", null);
          }
        };

    run();

    assertThat(sizes(0)).filteredOn(size -> size > 300).hasSize(1);
    assertThat(sizes(0)).filteredOn(size -> size > 150).hasSizeGreaterThan(15);
    assertThat(scenario.outputs()).isEqualTo(numbers());
  }

  @Test
  void aBadRecordIsSearchedFromTheDefaultSizeAndBatchesGrowAgain() {
    behaviour =
        batch -> {
          if (contains(batch, 1_000)) {
            throw new IllegalArgumentException("bad");
          }
        };

    run();

    assertThat(batches).filteredOn(batch -> contains(batch, 1_000) && batch.size() > 50).hasSize(1);
    assertThat(sizes(0)).anyMatch(size -> size > 1_000);
    assertThat(scenario.texts(Scenario.DEAD)).containsExactly("1000");
    assertThat(scenario.outputs()).hasSize(RECORDS - 1).doesNotHaveDuplicates();
  }

  private void run() {
    scenario.writeNumbers(0, RECORDS);
    scenario.start("pod");
    scenario.runUntilNoLag();
  }

  private void takes(Batch batch, long microsPerRecord) {
    scenario.kafka.advanceTime(Duration.ofNanos(1_000 * microsPerRecord * batch.size()));
  }

  private List<Integer> sizes(int partition) {
    return batches.stream()
        .filter(batch -> batch.partition().number() == partition)
        .map(Batch::size)
        .toList();
  }

  private static boolean contains(Batch batch, long offset) {
    return batch.records().stream().anyMatch(record -> record.offset() == offset);
  }

  private static BatchLimits size(int records) {
    return new BatchLimits(records, null);
  }

  private static List<String> numbers() {
    return IntStream.range(0, RECORDS).mapToObj(String::valueOf).toList();
  }

  private final class GrowingCopy implements StageProcessor<Void> {

    @Override
    public boolean isNonBlocking() {
      return isNonBlocking;
    }

    @Override
    public Optional<Duration> targetBatchTime() {
      return Optional.of(Duration.ofMillis(50));
    }

    @Override
    public Result<Void> process(Batch batch, Void state) throws Exception {
      batches.add(batch);
      behaviour.before(batch);
      var result = new Result.Builder();
      for (var record : batch.records()) {
        var value = outputBytes == 0 ? record.value() : new byte[outputBytes];
        result.output(Scenario.OUT, null, value, record);
      }
      return result.build();
    }
  }
}
