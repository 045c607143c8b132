package io.hamstring.operator.status;

import static org.assertj.core.api.Assertions.assertThat;

import io.hamstring.api.v1alpha1.HamstringPipelineStatus;
import io.hamstring.api.v1alpha1.StageStatus;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class StatusUpdaterTest {

  private static HamstringPipelineStatus status(long lag, int readyReplicas) {
    var stage = new StageStatus();
    stage.name = "detector";
    stage.lag = lag;
    stage.readyReplicas = readyReplicas;
    var status = new HamstringPipelineStatus();
    status.stages = List.of(stage);
    return status;
  }

  private static boolean isDue(
      HamstringPipelineStatus stored, HamstringPipelineStatus fresh, long seconds, int pipelines) {
    return StatusUpdater.isDue(stored, fresh, Duration.ofSeconds(seconds), pipelines);
  }

  /** The operator polls every five seconds, so values are at most 30 or 60 seconds old. */
  @ParameterizedTest
  @CsvSource({"1, 25", "500, 25", "800, 40", "1000, 50", "5000, 55"})
  void valuesAreWrittenLessOftenWithMorePipelines(int pipelines, long seconds) {
    assertThat(isDue(status(1, 2), status(2, 2), seconds - 1, pipelines)).isFalse();
    assertThat(isDue(status(1, 2), status(2, 2), seconds, pipelines)).isTrue();
  }

  @Test
  void numberOfWorkersIsWrittenAtOnceAndNothingWithoutAChange() {
    assertThat(isDue(status(1, 2), status(1, 1), 0, 1)).isTrue();
    assertThat(isDue(status(1, 2), status(1, 2), 3600, 1)).isFalse();
  }
}
