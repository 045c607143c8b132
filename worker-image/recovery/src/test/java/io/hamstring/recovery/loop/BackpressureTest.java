package io.hamstring.recovery.loop;

import static org.assertj.core.api.Assertions.assertThat;

import io.hamstring.recovery.client.MemoryBudget;
import io.hamstring.recovery.commit.ProcessedBatch;
import io.hamstring.recovery.simulation.SimulatedRecord;
import io.hamstring.stage.OutputRecord;
import io.hamstring.stage.ProcessorUnavailableException;
import io.hamstring.stage.RecordHeader;
import io.hamstring.stage.Result;
import io.hamstring.stage.StageProcessor;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests a worker that has more records than it can process at once. */
class BackpressureTest {

  private static final int RECORDS = 20_000;
  private static final int LARGE_FETCH_RECORDS = 5_000;

  /** With the objects that hold the records. */
  private static final long LARGEST_POLL = LARGE_FETCH_RECORDS * 200L;

  @Test
  void fetchingContinuesWhileRecordsAreProcessedAtOnce() {
    var scenario = backlog(CopyProcessor.onLoopThread());
    // One fetch can have more records than a queue holds.
    scenario.kafka.maxFetchRecords(RECORDS);
    scenario.writeNumbers(0, 3 * RECORDS);
    scenario.start("pod");
    // Records may arrive before the worker knows from which offset it has to process them.
    scenario.runUntil(() -> !scenario.outputs().isEmpty());
    long before = scenario.kafka.pauses();

    scenario.runUntilNoLag();

    assertThat(scenario.kafka.pauses()).isEqualTo(before);
  }

  @Test
  void fetchingIsPausedWhileTheQueueIsFull() {
    var scenario = backlog(CopyProcessor.everything());
    var worker = scenario.start("pod");
    worker.batchesHang = true;

    scenario.runUntil(() -> scenario.kafka.pauses() > 0);
    worker.batchesHang = false;
    scenario.runUntilNoLag();

    assertThat(scenario.outputs()).hasSize(RECORDS);
  }

  @ParameterizedTest
  @CsvSource({"1, 16000", "2, 8000", "6, 4000"})
  void fewBusyPartitionsHaveLongerQueues(int busy, int queued) {
    int fetched = 200;
    var scenario = Scenario.of(CopyProcessor.everything());
    scenario.kafka.create(Scenario.IN, 6, 1_000_000);
    scenario.kafka.maxFetchRecords(fetched);
    IntStream.range(0, busy).forEach(partition -> scenario.writeNumbers(partition, RECORDS));
    var worker = scenario.start("pod");
    worker.batchesHang = true;

    scenario.runFor(Duration.ofMinutes(1));

    assertThat(worker.processingLoop.partitions().all())
        .filteredOn(each -> each.input.isPaused())
        .hasSize(busy)
        .allSatisfy(full -> assertThat(full.load().backlog()).isBetween(queued, queued + fetched));
  }

  @Test
  void aTopicRecreatedWhileItsPartitionIsPausedIsRead() {
    var scenario = backlog(CopyProcessor.everything());
    var worker = scenario.start("pod");
    worker.batchesHang = true;
    scenario.runUntil(() -> scenario.kafka.pauses() > 0);

    scenario.kafka.recreateTopic(Scenario.IN);
    scenario.write(0, "new");
    scenario.runUntil(() -> !worker.endedRecoveries.isEmpty());
    worker.batchesHang = false;
    scenario.runUntil(() -> scenario.outputs().contains("new"));

    assertThat(scenario.outputs()).endsWith("new");
  }

  @Test
  void memoryIsLimitedWhileCommitsWait() {
    var scenario = backlog(CopyProcessor.everything());
    scenario.memoryBudget = new MemoryBudget(1 << 20);
    var worker = scenario.start("pod");
    scenario.runUntil(() -> !scenario.outputs().isEmpty());
    worker.commitsHang = true;

    scenario.runFor(Duration.ofMinutes(1));
    long used = worker.processingLoop.usedMemory();
    worker.commitsHang = false;
    scenario.runUntil(() -> scenario.kafka.lag() == 0 && worker.processingLoop.usedMemory() == 0);

    assertThat(used).isBetween(limit(scenario), limit(scenario) + LARGEST_POLL);
    assertThat(scenario.outputs()).hasSize(RECORDS);
  }

  /** Its queue is never full, so only the memory can stop the fetching. */
  @Test
  void aStageThatKeepsUpStopsAtTheLimitWhileCommitsWait() {
    var scenario = backlog(CopyProcessor.everything());
    scenario.kafka.maxFetchRecords(2);
    scenario.memoryBudget = new MemoryBudget(1 << 18);
    var worker = scenario.start("pod");
    scenario.runUntil(() -> !scenario.outputs().isEmpty());
    worker.commitsHang = true;

    scenario.runFor(Duration.ofMinutes(1));

    assertThat(worker.processingLoop.usedMemory())
        .isBetween(limit(scenario), limit(scenario) + limit(scenario) / 10);
  }

  @Test
  void oneQueueUsesOnlyAPartOfTheMemory() {
    var scenario = backlog(CopyProcessor.everything());
    scenario.kafka.maxFetchRecords(100);
    scenario.memoryBudget = new MemoryBudget(1 << 20);
    var worker = scenario.start("pod");
    worker.batchesHang = true;

    scenario.runFor(Duration.ofMinutes(1));

    assertThat(worker.processingLoop.usedMemory())
        .isBetween(limit(scenario) / 4, limit(scenario) / 2);
  }

  /** Partitions that wait for something must not keep the memory that the others need. */
  @Test
  void blockedPartitionsLeaveMemoryToTheOthers() {
    int blocked = 9;
    var scenario =
        Scenario.of(
            CopyProcessor.except(
                record -> record.partition().number() < blocked && record.offset() == 0));
    scenario.memoryBudget = new MemoryBudget(1 << 20);
    scenario.kafka.maxFetchRecords(LARGE_FETCH_RECORDS);
    scenario.kafka.create(Scenario.IN, blocked + 1, 1_000_000);
    for (int partition = 0; partition <= blocked; partition++) {
      scenario.write(partition, Collections.nCopies(3_000, "value").toArray(String[]::new));
    }
    scenario.kafka.delete(Scenario.DEAD);

    scenario.start("pod");
    scenario.runUntil(() -> scenario.outputs().size() == 3_000);
    scenario.kafka.create(Scenario.DEAD, 1, 2_000);
    scenario.runUntilNoLag();

    assertThat(scenario.outputs()).hasSize(3_000 + blocked * 2_999);
  }

  @Test
  void partitionsThatRetryLeaveMemoryToTheOthers() {
    int refused = 9;
    var scenario =
        Scenario.of(
            (StageProcessor<Void>)
                (batch, state) -> {
                  if (batch.partition().number() < refused) {
                    throw new ProcessorUnavailableException("the service refuses", null);
                  }
                  return CopyProcessor.everything().process(batch, state);
                });
    scenario.memoryBudget = new MemoryBudget(1 << 20);
    scenario.kafka.maxFetchRecords(LARGE_FETCH_RECORDS);
    scenario.kafka.create(Scenario.IN, refused + 1, 1_000_000);
    for (int partition = 0; partition <= refused; partition++) {
      scenario.write(partition, Collections.nCopies(3_000, "value").toArray(String[]::new));
    }
    scenario.start("pod");

    scenario.runUntil(() -> scenario.outputs().size() == 3_000);
  }

  @Test
  void theObjectsOfHeadersAndEmptyOutputsAreCounted() {
    var headers = Collections.nCopies(50, new RecordHeader("h", null));
    var source = new SimulatedRecord(Scenario.partition(0), 0, null);
    var tombstone = new OutputRecord(Scenario.OUT, null, null, List.of(), source, 0);
    var withHeaders = new OutputRecord(Scenario.OUT, null, null, headers, source, 0);

    assertThat(bytesOf(tombstone)).isGreaterThanOrEqualTo(100);
    assertThat(bytesOf(withHeaders)).isGreaterThan(50 * 70);
  }

  private static long bytesOf(OutputRecord output) {
    return ProcessedBatch.outputBytesOf(new Result<>(List.of(output), List.of(), List.of(), null));
  }

  private static long limit(Scenario scenario) {
    return scenario.memoryBudget.records();
  }

  private static Scenario backlog(CopyProcessor processor) {
    var values = IntStream.range(0, RECORDS).mapToObj(Integer::toString).toArray(String[]::new);
    var scenario = Scenario.of(processor, values);
    scenario.kafka.maxFetchRecords(LARGE_FETCH_RECORDS);
    return scenario;
  }
}
