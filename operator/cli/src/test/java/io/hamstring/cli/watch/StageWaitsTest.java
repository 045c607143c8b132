package io.hamstring.cli.watch;

import static org.assertj.core.api.Assertions.assertThat;

import io.hamstring.cli.watch.PipelineProgressSnapshot.End;
import io.hamstring.contract.StageType;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Test;

class StageWaitsTest {

  private static final TopicPartition ONE = new TopicPartition("in", 0);
  private static final TopicPartition OTHER = new TopicPartition("in", 1);

  private final StageWaits waits =
      new StageWaits(List.of(TestStage.of("stage", StageType.CUSTOM, null, "in")));

  @Test
  void waitLastsFromTheFirstRecordUntilACommit() {
    update(0, Map.of(ONE, 5L), Map.of(ONE, 5L));
    update(10, Map.of(ONE, 7L), Map.of(ONE, 5L));
    update(13, Map.of(ONE, 9L), Map.of(ONE, 5L));
    update(14, Map.of(ONE, 9L), Map.of(ONE, 9L));
    update(20, Map.of(ONE, 9L), Map.of(ONE, 9L));

    assertThat(waits.takeLongest()).containsEntry("stage", Duration.ofSeconds(4));
  }

  @Test
  void commitOfSomeRecordsStartsANewWait() {
    update(0, Map.of(ONE, 5L), Map.of());
    update(2, Map.of(ONE, 9L), Map.of(ONE, 3L));
    update(5, Map.of(ONE, 9L), Map.of(ONE, 9L));

    assertThat(waits.takeLongest()).containsEntry("stage", Duration.ofSeconds(3));
  }

  @Test
  void longestWaitOfAllPartitionsIsReported() {
    update(0, Map.of(ONE, 5L, OTHER, 5L), Map.of());
    update(6, Map.of(ONE, 5L, OTHER, 5L), Map.of(ONE, 5L));
    update(8, Map.of(ONE, 5L, OTHER, 5L), Map.of(ONE, 5L));

    assertThat(waits.takeLongest()).containsEntry("stage", Duration.ofSeconds(8));
  }

  @Test
  void continuingWaitIsReportedAgain() {
    update(0, Map.of(ONE, 5L), Map.of());
    update(3, Map.of(ONE, 5L), Map.of());
    waits.takeLongest();

    assertThat(waits.takeLongest()).containsEntry("stage", Duration.ZERO);
    update(4, Map.of(ONE, 5L), Map.of());
    assertThat(waits.takeLongest()).containsEntry("stage", Duration.ofSeconds(4));
  }

  private void update(
      int second, Map<TopicPartition, Long> ends, Map<TopicPartition, Long> offsets) {
    var both = new HashMap<TopicPartition, End>();
    ends.forEach((partition, end) -> both.put(partition, new End(end, end)));
    waits.update(
        new PipelineProgressSnapshot(both, Map.of("stage", offsets)), Duration.ofSeconds(second));
  }
}
