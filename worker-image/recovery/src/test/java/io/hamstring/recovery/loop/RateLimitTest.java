package io.hamstring.recovery.loop;

import static org.assertj.core.api.Assertions.assertThat;

import io.hamstring.contract.settings.BatchSettings;
import io.hamstring.contract.settings.BatchSettings.BatchLimits;
import io.hamstring.contract.settings.BatchSettings.GroupCommit;
import io.hamstring.contract.settings.WorkerSettings.RecordLimits;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RateLimitTest {

  private static final long MILLI = 1_000_000;

  @ParameterizedTest(name = "{0} parallel records, on the loop thread: {1}")
  @CsvSource({"0, false", "0, true", "8, false"})
  void aWorkerKeepsToItsRateAcrossPartitions(int parallelRecords, boolean isNonBlocking) {
    var processor = isNonBlocking ? CopyProcessor.onLoopThread() : CopyProcessor.everything();
    var scenario = Scenario.of(processor);
    scenario.kafka.create(Scenario.IN, 2, 1_000_000);
    scenario.writeNumbers(0, 500);
    scenario.writeNumbers(1, 500);
    scenario.recordLimits = new RecordLimits(parallelRecords, 2);
    scenario.start("pod");
    scenario.runUntil(() -> !processor.batchSizes.isEmpty());

    scenario.runFor(Duration.ofSeconds(100));

    assertThat(processor.batchSizes.stream().mapToInt(size -> size).sum()).isBetween(180, 202);
  }

  @Test
  void aLongBatchTimeoutDoesNotSlowParallelRecords() {
    var processor = CopyProcessor.everything();
    var scenario = Scenario.of(processor);
    scenario.kafka.create(Scenario.IN, 1, 1_000_000);
    scenario.writeNumbers(0, 500);
    var limits = new BatchLimits(1_000, Duration.ofSeconds(30));
    scenario.batch = new BatchSettings(limits, Map.of(), Map.of(), GroupCommit.DEFAULT);
    scenario.recordLimits = new RecordLimits(8, 5);
    var worker = scenario.start("pod");
    scenario.runUntil(() -> !processor.batchSizes.isEmpty());
    worker.client.longestPoll = Duration.ZERO;

    scenario.runFor(Duration.ofSeconds(20));

    assertThat(worker.client.longestPoll).isBetween(Duration.ofMillis(1), Duration.ofMillis(200));
  }

  @Test
  void aQuietTimeAllowsOnlyASmallBurst() {
    var limit = new RateLimit(1_000, 0);

    assertThat(limit.available(60_000 * MILLI)).isEqualTo(51);
    limit.started(51);

    assertThat(limit.nanosUntilAvailable(60_000 * MILLI)).isEqualTo(MILLI);
    assertThat(limit.available(60_010 * MILLI)).isEqualTo(10);
  }
}
