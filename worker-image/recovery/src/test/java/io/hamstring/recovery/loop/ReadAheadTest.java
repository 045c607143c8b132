package io.hamstring.recovery.loop;

import static org.assertj.core.api.Assertions.assertThat;

import io.hamstring.recovery.client.MemoryBudget;
import io.hamstring.recovery.client.PollResult;
import io.hamstring.recovery.partition.TestPartitions;
import io.hamstring.recovery.simulation.SimulatedRecord;
import io.hamstring.stage.InputRecord;
import io.hamstring.stage.Partition;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ReadAheadTest {

  private static final Partition INPUT = new Partition("in", 0);

  /** It takes 170 bytes in a queue. */
  private static final InputRecord RECORD = new SimulatedRecord(INPUT, 0, new byte[0]);

  @ParameterizedTest(name = "{0}")
  @CsvSource({
    "a short queue is filled at once, 1000, 1024, false, 0",
    "enough records, 3000, 1024, false, 10",
    "plenty of records, 3100, 1024, false, 100",
    "two polls share the time of their response, 13000, 512, false, 50",
    "small records need many polls for a response, 13000, 50, false, 10",
    "a compressed response waits no longer, 13000, 4096, false, 100",
    "a paused partition delays no other, 13000, 1024, true, 10"
  })
  void aLongQueueIsPolledLessOften(
      String situation, int queued, int polledKib, boolean isPaused, long millis) {
    assertThat(pollInterval(10, queued, polledKib, isPaused)).as(situation).hasMillis(millis);
  }

  @ParameterizedTest(name = "{0}")
  @CsvSource({
    "less than one batch, 6000, 3100, 10",
    "two batches, 1500, 3100, 10",
    "four batches, 1500, 6000, 100",
    "two mebibytes, 6000, 13000, 100"
  })
  void largeBatchesAreFilledBeforePollingSlowsDown(
      String situation, int batchSize, int queued, long millis) {
    assertThat(pollInterval(batchSize, queued, 1024, false)).as(situation).hasMillis(millis);
  }

  private static Duration pollInterval(int batchSize, int queued, int polledKib, boolean isPaused) {
    var partitions = TestPartitions.create(batchSize, false);
    partitions.add(Set.of(INPUT), Instant.EPOCH);
    var partition = partitions.all().iterator().next();
    TestPartitions.run(partition, 0);
    TestPartitions.fetch(partition, Collections.nCopies(queued, RECORD), 1);
    partition.input.setPaused(isPaused);
    var readAhead = new ReadAhead(partitions, new MemoryBudget(256 << 20));

    readAhead.polled(new PollResult(Map.of(INPUT, recordsOf(polledKib)), Map.of(), Map.of()));

    return Duration.ofNanos(readAhead.pollIntervalNanos());
  }

  private static List<InputRecord> recordsOf(int kibibytes) {
    return Collections.nCopies((kibibytes << 10) / RECORD.size() + 1, RECORD);
  }
}
