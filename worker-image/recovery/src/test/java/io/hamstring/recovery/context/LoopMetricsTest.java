package io.hamstring.recovery.context;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LoopMetricsTest {

  private static final Duration SECOND = Duration.ofSeconds(1);
  private static final Duration SLOW = Duration.ofMinutes(4);

  private final LoopMetrics metrics = new LoopMetrics(Duration.ofMinutes(5));

  /** The values of System.nanoTime can be negative. */
  private long now = Long.MIN_VALUE / 2;

  @BeforeEach
  void runOneFastBatch() {
    runBatch(SECOND);
  }

  @ParameterizedTest
  @CsvSource({"PT3M, true", "PT3M, false", "PT6M, true", "PT6M, false"})
  void pauseOfTheProcessIsNoSlowBatch(Duration pause, boolean pollsBeforeTheBatchEnds) {
    now += pause.toNanos();
    if (pollsBeforeTheBatchEnds) {
      metrics.recordPoll(now);
    }
    metrics.recordBatch(pause.toNanos(), now);
    metrics.recordPoll(now);

    var latencies = metrics.latencies(now);
    assertThat(latencies.batchP99()).isEqualTo(SECOND);
    assertThat(latencies.pollIntervalMax()).isEqualTo(pause);
    assertThat(latencies.batchMax()).isEqualTo(pause);
  }

  @Test
  void slowBatchCountsWhileTheWorkerPolls() {
    runBatch(SLOW);

    assertThat(metrics.latencies(now).batchP99()).isEqualTo(SLOW);
  }

  @Test
  void slowBatchCountsAfterAPause() {
    now += Duration.ofMinutes(6).toNanos();
    metrics.recordPoll(now);
    runBatch(SLOW);

    assertThat(metrics.latencies(now).batchP99()).isEqualTo(SLOW);
  }

  private void runBatch(Duration duration) {
    for (int i = 0; i < duration.toSeconds(); i++) {
      now += SECOND.toNanos();
      metrics.recordPoll(now);
    }
    metrics.recordBatch(duration.toNanos(), now);
  }
}
