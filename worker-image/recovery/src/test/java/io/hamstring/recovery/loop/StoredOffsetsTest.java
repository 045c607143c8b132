package io.hamstring.recovery.loop;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.hamstring.contract.report.DeliveryReport;
import io.hamstring.contract.report.WorkerProblem;
import io.hamstring.contract.settings.WorkerSettings.RecordLimits;
import io.hamstring.stage.Batch;
import io.hamstring.stage.InputPosition;
import io.hamstring.stage.OffsetStoringProcessor;
import io.hamstring.stage.Partition;
import io.hamstring.stage.RecordOutcome;
import io.hamstring.stage.Result;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests what a stage learns that stores its offsets in another system. */
class StoredOffsetsTest {

  private static final Partition FIRST = new Partition(Scenario.IN, 0);

  private final List<Batch> batches = new ArrayList<>();
  private final List<InputPosition> checked = new ArrayList<>();
  private final Scenario scenario = Scenario.of(new Sink(), "a", "b", "filtered", "filtered");
  private final List<Long> logEnds = new ArrayList<>();
  private String lost;
  private String ahead;
  private long storedOffset;

  @Test
  void theNextOwnerLearnsWhereTheDeliveriesEnd() {
    var first = scenario.start("pod");
    scenario.runUntilNoLag();
    scenario.write(0, "filtered");
    scenario.runUntilNoLag();

    scenario.killAndRestart(first).isOnTrial = true;
    scenario.write(0, "c");
    scenario.runUntilNoLag();

    assertThat(batches.get(0).mayReject()).isTrue();
    assertThat(batches.get(batches.size() - 1))
        .extracting(
            batch -> batch.position().committedOffset(),
            batch -> batch.position().deliveredOffset(),
            batch -> batch.position().firstOffset(),
            Batch::mayReject)
        .containsExactly(5L, 2L, 0L, false);
  }

  @Test
  void theFirstOffsetIsNotKnownIfTheStageLeavesOutItsFirstRecords() {
    var begunBefore = Scenario.of(new Sink(), "filtered");
    begunBefore.start("pod");
    begunBefore.runUntilNoLag();
    for (var value : List.of("a", "b")) {
      begunBefore.write(0, value);
      begunBefore.runUntilNoLag();
    }

    assertThat(batches.get(batches.size() - 1).position())
        .extracting(InputPosition::deliveredOffset, InputPosition::firstOffset)
        .containsExactly(2L, -1L);
  }

  @Test
  void lostDeliveriesAreReportedWithoutTraffic() {
    var worker = scenario.start("pod");
    scenario.runUntilNoLag();

    lost = "the database is behind";
    scenario.runFor(Duration.ofSeconds(15));
    var during = worker.processingLoop.report().diagnostics();
    lost = null;
    scenario.runFor(Duration.ofSeconds(15));

    assertThat(checked).last().extracting(InputPosition::deliveredOffset).isEqualTo(2L);
    assertThat(during.problem(WorkerProblem.Kind.DELIVERIES_LOST))
        .map(WorkerProblem::detail)
        .contains("the database is behind");
    assertThat(during.deliveries().partitions())
        .contains(new DeliveryReport.Checked(Scenario.IN, 0, true, null));
    assertThat(worker.processingLoop.report().diagnostics().problems()).isEmpty();
  }

  @ParameterizedTest(name = "the worker outlives it: {0}")
  @ValueSource(booleans = {true, false})
  void theStageSeesTheEndOfATruncatedLogBeforeTheNextRegularCheck(boolean isOutlived) {
    var worker = scenario.start("pod");
    scenario.runUntilNoLag();
    logEnds.clear();

    scenario.kafka.truncate(FIRST, 1);
    ahead = "the database is ahead";
    var owner = isOutlived ? worker : scenario.killAndRestart(worker);
    scenario.runFor(Duration.ofSeconds(3));
    var during = owner.processingLoop.report().diagnostics();
    ahead = null;
    scenario.runFor(Duration.ofSeconds(15));

    assertThat(logEnds).containsOnly(1L);
    assertThat(during.problem(WorkerProblem.Kind.DATABASE_AHEAD))
        .map(WorkerProblem::detail)
        .contains("the database is ahead");
    assertThat(owner.processingLoop.report().diagnostics().problems()).isEmpty();
  }

  /** A sink would take the dead letter of a new record for committed, and forget its rejection. */
  @ParameterizedTest(name = "the worker outlives it: {0}")
  @ValueSource(booleans = {true, false})
  void newRecordsOfATruncatedLogComeWithItsOffsets(boolean isOutlived) {
    var worker = scenario.start("pod");
    scenario.runUntilNoLag();
    batches.clear();

    scenario.kafka.electUncleanLeader(FIRST, 1);
    scenario.write(0, "new");
    if (!isOutlived) {
      scenario.killAndRestart(worker);
    }
    scenario.runFor(Duration.ofSeconds(3));

    assertThat(batches)
        .singleElement()
        .extracting(
            batch -> batch.records().get(0).offset(),
            batch -> batch.position().committedOffset(),
            batch -> batch.position().deliveredOffset())
        .containsExactly(1L, 1L, 1L);
  }

  @Test
  void recordsThatWereReadBeforeATruncationAreCommittedBeforeTheNewOnes() {
    var worker = scenario.start("pod");
    scenario.runUntilNoLag();
    worker.commitsHang = true;
    scenario.write(0, "old");
    scenario.runFor(Duration.ofSeconds(1));
    batches.clear();

    scenario.kafka.electUncleanLeader(FIRST, 1);
    scenario.write(0, "new");
    scenario.runFor(Duration.ofSeconds(1));
    worker.commitsHang = false;
    scenario.runFor(Duration.ofSeconds(3));

    assertThat(batches)
        .singleElement()
        .extracting(Batch::position)
        .extracting(InputPosition::committedOffset, InputPosition::deliveredOffset)
        .containsExactly(1L, 1L);
    assertThat(scenario.kafka.committed(FIRST)).isEqualTo(2);
  }

  @Test
  void recordsOfARecreatedTopicNeverComeWithTheOldId() {
    var worker = scenario.start("pod");
    scenario.runUntilNoLag();
    var oldId = batches.get(0).topicId();
    batches.clear();

    scenario.kafka.recreateTopic(Scenario.IN);
    scenario.writeNumbers(0, 10);
    worker.client.hasNewMetadata = true;
    scenario.runUntilNoLag();

    assertThat(batches).extracting(Batch::topicId).isNotEmpty().doesNotContain(oldId);
  }

  @Test
  void repeatedRequestForTheLogEndBypassesAStaleLeader() {
    scenario.start("pod");
    scenario.kafka.staleLeaders.isolateInputLeader(FIRST);
    scenario.write(0, "new");
    scenario.runUntilNoLag();
    storedOffset = scenario.kafka.committed(FIRST);
    logEnds.clear();

    scenario.runFor(Duration.ofSeconds(25));

    assertThat(logEnds).containsOnly(storedOffset);
  }

  @Test
  void unverifiedLogEndBlocksThePartitionAndOutlastsNewRecords() {
    var worker = scenario.start("pod");
    scenario.runUntilNoLag();
    long end = scenario.kafka.committed(FIRST);
    storedOffset = end + 2;
    scenario.kafka.staleLeaders.otherBrokersRespond = false;
    logEnds.clear();
    scenario.runFor(Duration.ofSeconds(15));

    scenario.write(0, "new", "new", "new");
    scenario.runFor(Duration.ofSeconds(15));
    assertThat(logEnds).isEmpty();
    assertThat(scenario.kafka.committed(FIRST)).isEqualTo(end);
    assertThat(worker.processingLoop.report().partitions().get(0).waiting().detail())
        .contains("other brokers");

    scenario.kafka.staleLeaders.otherBrokersRespond = true;
    scenario.runUntilNoLag();
    assertThat(logEnds).containsOnly(end);
  }

  @Test
  void parallelRecordsAreRefused() {
    scenario.recordLimits = new RecordLimits(8, 0);

    assertThatIllegalArgumentException()
        .isThrownBy(() -> scenario.start("pod"))
        .withMessageStartingWith("parallelRecords:");
  }

  private final class Sink implements OffsetStoringProcessor {

    @Override
    public Result<Void> process(Batch batch, Void state) {
      batches.add(batch);
      var result = new Result.Builder();
      for (var record : batch.records()) {
        var outcome =
            record.text().equals("filtered") ? RecordOutcome.FILTERED : RecordOutcome.DELIVERED;
        result.withoutOutput(record, outcome, "sink");
      }
      return result.build();
    }

    @Override
    public Optional<String> findLostDeliveries(List<InputPosition> positions) {
      checked.addAll(positions);
      return Optional.ofNullable(lost);
    }

    @Override
    public Optional<String> findTruncatedLogs(
        List<InputPosition> positions, Supplier<Map<Partition, Long>> highWatermarks) {
      Optional.ofNullable(highWatermarks.get().get(FIRST))
          .map(end -> end < storedOffset ? highWatermarks.get().get(FIRST) : end)
          .ifPresent(logEnds::add);
      return Optional.ofNullable(ahead);
    }
  }
}
