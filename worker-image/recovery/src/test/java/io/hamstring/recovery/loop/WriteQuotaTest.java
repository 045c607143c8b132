package io.hamstring.recovery.loop;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.Collections;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class WriteQuotaTest {

  @ParameterizedTest
  @CsvSource({"200000, 1000", "20000, 1000", "20000, 50000"})
  void mostOfTheQuotaBecomesCommittedOutput(int quota, int recordSize) {
    var scenario = Scenario.of(CopyProcessor.onLoopThread(), new String[0]);
    int records = 150 * quota / recordSize;
    scenario.kafka.write(
        Scenario.partition(0), Collections.nCopies(records, "x".repeat(recordSize)));
    scenario.kafka.create(Scenario.OUT, 1, recordSize);
    scenario.kafka.maxFetchRecords(2_000);
    scenario.kafka.writeQuota(quota);
    scenario.kafka.whileWaiting(scenario.start("pod")::step);

    scenario.runFor(Duration.ofSeconds(150));

    assertThat(scenario.kafka.outputs(Scenario.OUT).size())
        .isGreaterThanOrEqualTo(records * 8 / 10);
  }

  @ParameterizedTest
  @CsvSource({"4, 0", "10, 0", "4, 100000000"})
  void slowCommitsAloneDoNotShrinkTransactions(int seconds, int quota) {
    var scenario = Scenario.of(CopyProcessor.onLoopThread(), new String[0]);
    scenario.kafka.write(Scenario.partition(0), Collections.nCopies(10_000, "x".repeat(1_000)));
    scenario.kafka.maxFetchRecords(20_000);
    scenario.kafka.commitLatency(Duration.ofSeconds(seconds));
    scenario.kafka.writeQuota(quota);
    scenario.start("pod");

    scenario.runFor(Duration.ofSeconds(25L * seconds));

    assertThat(scenario.kafka.lag()).isZero();
  }
}
