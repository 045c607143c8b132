package io.hamstring.operator.replay;

import static org.assertj.core.api.Assertions.assertThat;

import io.hamstring.contract.offsets.ReplayMetadata;
import io.hamstring.operator.spec.Pipeline;
import io.hamstring.operator.spec.PipelineStage;
import io.hamstring.operator.telemetry.GroupHistory;
import io.hamstring.operator.telemetry.LastOffset;
import io.hamstring.operator.telemetry.PersistedWindow.Source;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Restores and requests for a group whose offsets have expired. */
class ExpiredOffsetsTest extends ReplayScenario {

  private static final String AT_90 = "id: r, action: fromTime, time: '1970-01-01T00:01:30Z'";

  private GroupHistory history;

  ExpiredOffsetsTest() {
    group.offsets.clear();
    group.hasMembers = false;
  }

  @Override
  public GroupHistory historyOf(Pipeline running, PipelineStage stage) {
    return history;
  }

  /** {@code metadata} is null if the operator does not know the offsets. */
  private void expire(String metadata) {
    var last = new LastOffset(50, metadata, "id", 100, now, LastOffset.Fate.EXPIRED, now);
    history =
        new GroupHistory(
            new Source("kafka", "A", ""),
            "g",
            Map.of(FIRST, last, SECOND, last),
            null,
            null,
            null,
            null);
  }

  @Test
  void restoreOverwritesNoOffset() {
    expire(METADATA);
    var ofTool = new StageGroup.Offset(70, "");
    group.offsets.put(SECOND, ofTool);

    assertThat(OffsetRestorer.restore(history, group)).containsExactly(FIRST);
    assertThat(group.offsets)
        .isEqualTo(Map.of(FIRST, new StageGroup.Offset(50, METADATA), SECOND, ofTool));
  }

  @Test
  void nothingIsRestoredInATopicThatHasChangedSinceThePoll() {
    expire(METADATA);

    group.logs.put("in", new StageGroup.Log("other-id", 0, 100));
    OffsetRestorer.restore(history, group);
    group.logs.put("in", new StageGroup.Log("id", 0, 99));
    OffsetRestorer.restore(history, group);

    assertThat(group.commits).isZero();
  }

  @Test
  void timeIsSetExactlyAndDiscardsNoState() {
    expire(null);

    run(AT_90);

    assertThat(group.offsets.values())
        .hasSize(2)
        .allSatisfy(
            set -> {
              assertThat(set.offset()).isEqualTo(90);
              assertThat(ReplayMetadata.decisionIn(set.metadata(), 90)).isEmpty();
            });
    assertThat(last().message())
        .contains("up to 20 records", "begins at offset 90 of in-0")
        .doesNotContain("skips no record");
  }

  @Test
  void requestWaitsForOffsetsThatWillBeRestored() {
    expire(METADATA);

    run(AT_90);

    assertThat(last().phase()).isEqualTo(Replay.Phase.PENDING);
    assertThat(group.offsets).isEmpty();
  }
}
