package io.hamstring.cli.watch;

import static org.assertj.core.api.Assertions.assertThat;

import io.hamstring.cli.watch.PipelineProgressSnapshot.End;
import io.hamstring.contract.StageType;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Test;

class CatchUpDetectorTest {

  private static final TopicPartition IN = new TopicPartition("in", 0);
  private static final TopicPartition MID = new TopicPartition("mid", 0);

  private final CatchUpDetector detector =
      new CatchUpDetector(
          List.of(
              TestStage.of("first", StageType.CUSTOM, null, "in", "mid"),
              TestStage.of("second", StageType.CUSTOM, null, "mid", "out")),
          List.of("in"));

  @Test
  void waitsUntilTheLastStageHasTheRecords() {
    assertThat(update(10, 0, 0, 0)).isFalse();
    assertThat(update(10, 10, 10, 0)).isFalse();
    assertThat(update(10, 10, 10, 9)).isFalse();
    assertThat(update(10, 10, 10, 10)).isTrue();
  }

  @Test
  void endsAlthoughOthersKeepWriting() {
    assertThat(update(10, 0, 0, 0)).isFalse();
    assertThat(update(20, 12, 12, 3)).isFalse();
    assertThat(update(30, 25, 25, 11)).isFalse();
    assertThat(update(40, 35, 35, 30)).isTrue();
  }

  private boolean update(long inEnd, long first, long midEnd, long second) {
    return detector.update(
        new PipelineProgressSnapshot(
            Map.of(IN, new End(inEnd, inEnd), MID, new End(midEnd, midEnd)),
            Map.of("first", Map.of(IN, first), "second", Map.of(MID, second))));
  }
}
