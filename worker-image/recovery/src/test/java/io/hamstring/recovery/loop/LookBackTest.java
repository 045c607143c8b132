package io.hamstring.recovery.loop;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.hamstring.contract.offsets.ReplayMetadata;
import io.hamstring.contract.report.WorkerReport.WaitReason;
import io.hamstring.contract.settings.BatchSettings;
import io.hamstring.contract.settings.BatchSettings.GroupCommit;
import io.hamstring.recovery.client.CommittedOffset;
import io.hamstring.recovery.client.Position;
import io.hamstring.stage.Batch;
import io.hamstring.stage.Result;
import io.hamstring.stage.StageProcessor;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeoutException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A stage without a store counts its records, and rebuilds the count from earlier ones. */
class LookBackTest {

  private record Counter(int lookBack) implements StageProcessor<Integer> {

    @Override
    public Integer initialState() {
      return 0;
    }

    @Override
    public Result<Integer> process(Batch batch, Integer state) throws TimeoutException {
      var result = new Result.Builder();
      var count = state;
      for (var record : batch.records()) {
        if ("reject".equals(record.text())) {
          result.reject(record, "bad record");
        } else if ("time out".equals(record.text())) {
          throw new TimeoutException();
        } else {
          count += "throw".equals(record.text()) ? Integer.parseInt("-") : 1;
          result.output(Scenario.OUT, null, count.toString().getBytes(UTF_8), record);
        }
      }
      return result.build(count);
    }
  }

  @ParameterizedTest
  @ValueSource(ints = {10, 1_200})
  void countsRecordsAndNotMarkersOrAbortedRecords(int lookBack) {
    var scenario = Scenario.of(new Counter(lookBack), "first");
    var partition = Scenario.partition(0);
    for (int i = 0; i < 3 * lookBack; i++) {
      scenario.kafka.endWrite(
          partition, scenario.kafka.beginWrite(partition, List.of("a")), i % 2 == 0);
    }

    assertThat(nextCountAfterRestart(scenario)).isEqualTo(lookBack + 1);
  }

  @Test
  void rejectedRecordDoesNotCutItOff() {
    var scenario = Scenario.of(new Counter(10), "a", "a", "a", "reject", "a");

    assertThat(nextCountAfterRestart(scenario)).isEqualTo(5);
  }

  @Test
  void offsetNamesEachRecordThatItsTransactionHasGivenUp() {
    var scenario = Scenario.of(new Counter(10), "throw", "a");
    scenario.onPoison = scenario.onPoison.rejectingDataErrors();
    scenario.batch =
        new BatchSettings(
            BatchSettings.DEFAULT_LIMITS,
            Map.of(),
            Map.of(),
            GroupCommit.DEFAULT.withInterval(GroupCommit.MAX_INTERVAL));
    scenario.kafka.create(Scenario.DEAD, 1, 100_000);
    scenario.start("pod");
    scenario.runUntilNoLag();

    scenario.write(0, "a", "throw", "a", "throw", "a");
    scenario.runUntilNoLag();

    assertThat(scenario.kafka.offset(Scenario.partition(0)).orElseThrow().metadata())
        .contains("from=6", "replay=0,0,3,5");
  }

  @Test
  void stopsAtThePoisonRecordOfAnOlderWorker() {
    var scenario = Scenario.of(new Counter(10), "a", "a", "crashed", "a");
    scenario.kafka.setOffset(Scenario.partition(0), new CommittedOffset(Position.at(4), "from=3"));

    assertThat(nextCountAfterRestart(scenario)).isEqualTo(2);
  }

  @Test
  void continuesAfterASkipOfARecordThatAlwaysTimesOut() {
    var scenario = Scenario.of(new Counter(10), "a", "time out", "a", "a");
    var partition = Scenario.partition(0);
    scenario.kafka.setOffset(partition, 4);
    var worker = scenario.start("pod");
    scenario.runFor(Duration.ofMinutes(5));
    var blocked = worker.processingLoop.report().partitions().get(0);
    assertThat(blocked.waiting().reason()).isEqualTo(WaitReason.POISON_RECORD);
    assertThat(blocked.waiting().offset()).isEqualTo(1);
    assertThat(blocked.committed()).isEqualTo(4);

    scenario.workers.clear();
    var stored = scenario.kafka.offset(partition).orElseThrow().metadata();
    scenario.kafka.setOffset(
        partition, new CommittedOffset(Position.at(4), ReplayMetadata.skipped(stored, "r", 4, 2)));
    scenario.start("pod", 2);

    assertThat(nextCount(scenario)).isEqualTo(3);
  }

  @Test
  void workerThatJoinsAgainKeepsItsState() {
    var scenario =
        Scenario.of(new Counter(10), Collections.nCopies(100, "a").toArray(String[]::new));
    var worker = scenario.start("pod");
    scenario.runUntilNoLag();
    scenario.runFor(Duration.ofSeconds(1));
    long epoch = worker.processingLoop.report().assignmentEpoch();
    worker.client.hasReleasedPartitions = true;
    scenario.runUntil(() -> worker.processingLoop.report().assignmentEpoch() > epoch);
    worker.client.hasReleasedPartitions = false;

    assertThat(nextCount(scenario)).isEqualTo(101);
  }

  private static int nextCountAfterRestart(Scenario scenario) {
    scenario.start("pod");
    scenario.runUntilNoLag();
    scenario.workers.clear();
    scenario.start("pod", 2);
    return nextCount(scenario);
  }

  private static int nextCount(Scenario scenario) {
    scenario.write(0, "a");
    scenario.runUntilNoLag();
    var outputs = scenario.outputs();
    return Integer.parseInt(outputs.get(outputs.size() - 1));
  }
}
