package io.hamstring.cli.watch;

import static io.hamstring.cli.watch.CompletionDetector.State.COMPLETED;
import static io.hamstring.cli.watch.CompletionDetector.State.STALLED;
import static io.hamstring.cli.watch.CompletionDetector.State.WORKING;
import static org.assertj.core.api.Assertions.assertThat;

import io.hamstring.cli.watch.PipelineProgressSnapshot.End;
import io.hamstring.contract.StageType;
import io.hamstring.contract.settings.WorkerSettings.Stage;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Test;

/** Stage "one" reads "in" and writes "mid"; stage "two" reads "mid". */
class CompletionDetectorTest {

  private static final Instant START = Instant.parse("2026-03-01T12:00:00Z");
  private static final List<Stage> STAGES =
      List.of(
          TestStage.of("one", StageType.CUSTOM, null, "in", "mid"),
          TestStage.of("two", StageType.CUSTOM, null, "mid"));

  private final CompletionDetector completionDetector =
      new CompletionDetector(STAGES, Duration.ofMinutes(3));
  private int seconds;

  @Test
  void completeAfterTwoEqualSnapshotsWithoutLag() {
    assertThat(next(snapshot(10, 10, 12, 12, 12))).isEqualTo(WORKING);
    assertThat(next(snapshot(10, 10, 12, 12, 12))).isEqualTo(COMPLETED);
  }

  @Test
  void oneSnapshotWithoutLagIsNotEnough() {
    next(snapshot(10, 10, 0, 0, 0));

    assertThat(next(snapshot(10, 10, 12, 12, 0))).isEqualTo(WORKING);
    assertThat(next(snapshot(10, 10, 12, 12, 12))).isEqualTo(WORKING);
    assertThat(next(snapshot(10, 10, 12, 12, 12))).isEqualTo(COMPLETED);
  }

  @Test
  void openTransactionIsRemainingWork() {
    next(snapshot(10, 10, 14, 12, 12));

    assertThat(next(snapshot(10, 10, 14, 12, 12))).isEqualTo(WORKING);
    assertThat(completionDetector.describeRemainingWork())
        .isEqualTo("an open transaction on mid-0");
  }

  @Test
  void notCompleteUntilAllInputIsWritten() {
    next(snapshot(10, 10, 12, 12, 12));

    assertThat(completionDetector.update(snapshot(10, 10, 12, 12, 12), false, now()))
        .isEqualTo(WORKING);
  }

  @Test
  void notCompleteWithoutTheInputTopic() {
    var empty = new PipelineProgressSnapshot(Map.of(), Map.of());
    next(empty);

    assertThat(next(empty)).isEqualTo(WORKING);
  }

  @Test
  void stalledStageIsReportedWithItsLag() {
    next(snapshot(10, 10, 12, 12, 5));
    next(snapshot(10, 10, 12, 12, 6));
    seconds += 178;
    assertThat(next(snapshot(10, 10, 12, 12, 6))).isEqualTo(WORKING);

    assertThat(next(snapshot(10, 10, 12, 12, 6))).isEqualTo(STALLED);
    assertThat(completionDetector.describeRemainingWork()).isEqualTo("stage two has a lag of 6");
  }

  private CompletionDetector.State next(PipelineProgressSnapshot snapshot) {
    return completionDetector.update(snapshot, true, now());
  }

  private Instant now() {
    return START.plusSeconds(seconds++);
  }

  private static PipelineProgressSnapshot snapshot(
      long in, long byOne, long logEnd, long stable, long byTwo) {
    var input = new TopicPartition("in", 0);
    var between = new TopicPartition("mid", 0);
    return new PipelineProgressSnapshot(
        Map.of(input, new End(in, in), between, new End(logEnd, stable)),
        Map.of("one", Map.of(input, byOne), "two", Map.of(between, byTwo)));
  }
}
