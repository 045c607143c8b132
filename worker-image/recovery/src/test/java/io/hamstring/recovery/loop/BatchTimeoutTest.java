package io.hamstring.recovery.loop;

import static org.assertj.core.api.Assertions.assertThat;

import io.hamstring.contract.settings.BatchSettings;
import io.hamstring.contract.settings.BatchSettings.BatchLimits;
import io.hamstring.contract.settings.BatchSettings.GroupCommit;
import java.time.Duration;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class BatchTimeoutTest {

  static Stream<BatchSettings> levels() {
    var limits = new BatchLimits(null, Duration.ofSeconds(10));
    return Stream.of(
        new BatchSettings(limits, Map.of(), Map.of(), GroupCommit.DEFAULT),
        new BatchSettings(BatchLimits.NONE, Map.of("stage", limits), Map.of(), GroupCommit.DEFAULT),
        new BatchSettings(
            BatchLimits.NONE, Map.of(), Map.of(Scenario.IN, limits), GroupCommit.DEFAULT));
  }

  @ParameterizedTest
  @MethodSource("levels")
  void anIncompleteBatchWaitsAlthoughGroupCommitIsOn(BatchSettings settings) {
    var processor = CopyProcessor.everything();
    var scenario = Scenario.of(processor, "a");
    scenario.batch = settings;
    scenario.start("pod");
    scenario.runFor(Duration.ofSeconds(8));

    scenario.write(0, "b", "c");
    scenario.runFor(Duration.ofSeconds(5));

    assertThat(processor.batchSizes).containsExactly(3);
  }
}
