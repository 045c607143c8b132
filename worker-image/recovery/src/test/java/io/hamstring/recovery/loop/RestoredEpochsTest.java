package io.hamstring.recovery.loop;

import static org.assertj.core.api.Assertions.assertThat;

import io.hamstring.contract.report.WorkerReport.RecoveryReport;
import java.time.Duration;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A restore lowers the leader epoch, so its responses resemble those of a stale leader. */
class RestoredEpochsTest extends StateScenario {

  RestoredEpochsTest() {
    start(0);
    process("old", "old");
    scenario.kafka.electLeader(FIRST);
    process("old", "old");
  }

  @ParameterizedTest(name = "suspended: {0}, other brokers respond: {1}")
  @CsvSource({"false, true", "true, true", "false, false", "true, false"})
  void restoreIsDetectedAlthoughTheLogGrowsAgain(boolean isSuspended, boolean othersRespond) {
    scenario.kafka.staleLeaders.otherBrokersRespond = othersRespond;
    if (isSuspended) {
      stop();
      restart();
    }
    scenario.kafka.restore(FIRST, 2);
    scenario.runFor(Duration.ofSeconds(3));

    scenario.write(0, "new", "new", "new");
    scenario.runFor(Duration.ofSeconds(3));
    scenario.kafka.staleLeaders.otherBrokersRespond = true;
    scenario.runUntilNoLag();

    assertThat(scenario.outputs())
        .containsExactly("old=1", "old=2", "old=3", "old=4", "new=1", "new=2", "new=3");
    assertThat(worker.endedRecoveries)
        .extracting(RecoveryReport::detail)
        .singleElement()
        .asString()
        .contains("at offset 2 instead of 4");
  }
}
