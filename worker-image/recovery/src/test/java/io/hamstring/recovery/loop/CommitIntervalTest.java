package io.hamstring.recovery.loop;

import static org.assertj.core.api.Assertions.assertThat;

import io.hamstring.contract.settings.BatchSettings;
import io.hamstring.contract.settings.BatchSettings.GroupCommit;
import java.time.Duration;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** How often a worker commits under steady traffic. */
class CommitIntervalTest {

  @ParameterizedTest
  @ValueSource(ints = {100, 500})
  void steadyTrafficHasAtMostOneTransactionInEachInterval(int millis) {
    var scenario = Scenario.of(CopyProcessor.everything(), "first");
    scenario.batch =
        BatchSettings.defaults().with(GroupCommit.DEFAULT.withInterval(Duration.ofMillis(millis)));
    var worker = scenario.start("pod");
    scenario.runUntilNoLag();
    scenario.runFor(Duration.ofSeconds(2));
    long before = worker.processingLoop.report().counters().commits();
    long start = scenario.kafka.now();

    for (int i = 0; i < 1_000; i++) {
      scenario.write(0, "record");
      scenario.runFor(Duration.ofMillis(10));
    }
    scenario.runUntilNoLag();
    long intervals = (scenario.kafka.now() - start) / Duration.ofMillis(millis).toNanos();
    scenario.runFor(Duration.ofSeconds(2));

    assertThat(scenario.outputs()).hasSize(1_001);
    assertThat(worker.processingLoop.report().counters().commits() - before)
        .isBetween(intervals / 3, intervals + 2);
  }
}
