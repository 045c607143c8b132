package io.hamstring.operator.replay;

import static org.assertj.core.api.Assertions.assertThat;

import io.hamstring.operator.spec.ChainSpecs;
import org.junit.jupiter.api.Test;

/** The dry runs of stage {@code a} in different places of a sorted chain. */
class SortedChainReplayTest extends ReplayScenario {

  private static final String FIELDS =
      "inputs: {topics: [in]}, outputs: {topics: [out]}, onPoison: {deadLetterTopic: dead}";
  private static final String CUSTOM = ChainSpecs.custom("a", FIELDS);
  private static final String SORT_BEHIND = ChainSpecs.sort("sorted", "inputs: {topics: [out]}");
  private static final String LATE = "late at the sort sorted";

  private String dryRun(String action, String... stages) {
    spec = ChainSpecs.spec(stages) + "\nreplays: [%s]";
    run("id: r1, dryRun: true, action: " + action);
    assertThat(last().message()).startsWith("would ").doesNotContain(Replay.WOULD_FAIL);
    return last().message();
  }

  @Test
  void theResultsOfAnUpstreamRewindAreLate() {
    assertThat(dryRun("fromBeginning", CUSTOM, SORT_BEHIND)).contains(LATE);
  }

  @Test
  void theResultsOfUpstreamDeadLettersAreLate() {
    assertThat(dryRun("deadLetters", CUSTOM, SORT_BEHIND)).contains(LATE);
  }

  @Test
  void movingAnUpstreamStageForwardMakesNothingLate() {
    assertThat(dryRun("fromTime, time: '2030-01-01T00:00:00Z'", CUSTOM, SORT_BEHIND))
        .doesNotContain("late");
  }

  @Test
  void aRewoundSortLosesItsBufferAndGoesBackInTime() {
    assertThat(dryRun("fromBeginning", ChainSpecs.sort("a", FIELDS)))
        .contains("; the state of 2 partitions is cleared", "are lost", "must start over")
        .doesNotContain("late");
  }

  @Test
  void theReaderOfASortIsRewoundLikeAnyStage() {
    var sort = ChainSpecs.sort("sorted", "inputs: {topics: [raw]}, outputs: {topics: [in]}");

    assertThat(dryRun("fromBeginning", CUSTOM, sort)).doesNotContain("sort");
  }
}
