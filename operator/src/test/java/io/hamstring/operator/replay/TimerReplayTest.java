package io.hamstring.operator.replay;

import static org.assertj.core.api.Assertions.assertThat;

import io.hamstring.contract.offsets.ReplayMetadata;
import io.hamstring.contract.records.StateDecision;
import io.hamstring.contract.report.BlockedTimer;
import io.hamstring.contract.report.ProblemCode;
import io.hamstring.contract.report.ReportExtensions;
import io.hamstring.contract.report.TimeReport;
import io.hamstring.contract.report.TimeReport.PartitionTime;
import io.hamstring.contract.report.WorkerReport.PartitionWait;
import io.hamstring.operator.spec.ChainSpecs;
import io.hamstring.operator.spec.TestSpecs;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** The requests of a stage with timers. */
class TimerReplayTest extends ReplayScenario {

  private static final BlockedTimer TIMER = BlockedTimer.of(new byte[] {'k'}, "unpaid", 5);
  private static final String SKIP =
      "action: skipTimer, timers: [{topic: in, partition: 0, id: " + TIMER.id() + "}]";
  private static final String AT_OFFSET = ", offsets: [{topic: in, partition: 0, offset: 50}]";

  TimerReplayTest() {
    spec =
        ChainSpecs.spec(
                ChainSpecs.sort("sorted", "inputs: {topics: [raw]}, outputs: {topics: [in]}"),
                ChainSpecs.custom("a", "inputs: {topics: [in]}, outputs: {topics: [out]}"))
            + "\nreplays: [%s]";
  }

  private void block(ProblemCode cause) {
    var timers = new TimeReport.Timers(3, 1, 0, cause == ProblemCode.TIMER_FAILED ? TIMER : null);
    var time = new PartitionTime("in", 0, now, now, null, true, null, 0, timers);
    reports =
        List.of(
            reportOf(FIRST, 50, PartitionWait.of(cause, 50, "", now))
                .with(
                    ReportExtensions.NONE.withTime(new TimeReport(List.of(time), null, null, 0))));
  }

  private void assertTimerIsSkipped() {
    assertThat(last().phase()).isEqualTo(Replay.Phase.COMPLETED);
    assertThat(offsetWithoutHistory(FIRST))
        .isEqualTo(
            new StageGroup.Offset(50, ReplayMetadata.timerSkipped(METADATA, "r", TIMER.id())));
    assertThat(offsetWithoutHistory(SECOND))
        .isEqualTo(new StageGroup.Offset(20, "topic=id request=r"));
  }

  @Test
  void aSkipNamesTheTimerAndKeepsTheOffsetAlsoDuringAFailedRollout() {
    unfinishedRollout = Optional.of("the rollout has failed");
    block(ProblemCode.TIMER_FAILED);
    run("id: r, dryRun: true, " + SKIP);
    assertThat(last().message()).isEqualTo("would skip 1 timer: " + TIMER.describe());
    assertThat(wasStopped).isFalse();

    run("id: r, " + SKIP);

    assertTimerIsSkipped();
  }

  @Test
  void aRestartedOperatorCommitsTheStoredSkipWithoutItsRequest() {
    block(ProblemCode.TIMER_FAILED);
    request("id: r, " + SKIP);
    step();
    step();
    assertThat(last().phase()).isEqualTo(Replay.Phase.COMMITTING);

    replays = new PipelineReplays(ReplayStatuses.in(status));
    run(null);

    assertTimerIsSkipped();
  }

  @Test
  void aSkipWaitsForAReportAndFailsIfAnotherTimerBlocks() {
    var request = "id: r, " + SKIP.replace("id: 5-", "id: 6-");
    run(request);
    assertThat(last().phase()).isEqualTo(Replay.Phase.PENDING);

    block(ProblemCode.TIMER_FAILED);
    run(request);

    assertThat(last().phase()).isEqualTo(Replay.Phase.FAILED);
    assertThat(last().message()).contains("no timer with the ID 6-");
    assertThat(wasStopped).isFalse();
  }

  @Test
  void anIdCannotBeReusedForAnotherTimer() {
    block(ProblemCode.TIMER_FAILED);
    run("id: r, " + SKIP);

    run("id: r, " + SKIP.replace("id: 5-", "id: 6-"));

    assertThat(last().isIdReused()).isTrue();
  }

  @ParameterizedTest
  @EnumSource(names = {"TIMER_FAILED", "TIMERS_UNSUPPORTED"})
  void theRecordBehindABlockingTimerCannotBeSkipped(ProblemCode cause) {
    block(cause);

    run("id: r, action: skip" + AT_OFFSET);

    assertThat(last().message()).contains("in-0 is blocked by a timer");
    assertThat(group.offsets.get(FIRST).offset()).isEqualTo(50);
  }

  @Test
  void theCommittedOffsetRetriesTheTimerAndKeepsTheState() {
    block(ProblemCode.TIMER_FAILED);

    run("id: r, action: fromOffsets" + AT_OFFSET);

    assertThat(offsetWithoutHistory(FIRST))
        .isEqualTo(new StageGroup.Offset(50, METADATA + " request=r"));
  }

  @Test
  void aRewindSaysThatItClearsTheTimers() {
    block(ProblemCode.TIMER_FAILED);

    run("id: r, dryRun: true, action: fromBeginning");

    assertThat(last().message())
        .contains("; the state of 2 partitions is cleared, including the pending timers");
    assertThat(last().losesState()).contains(true);
  }

  @Test
  void inputThatWentBackInTimeCanOnlyStartOver() {
    group.offsets.put(FIRST, new StageGroup.Offset(50, METADATA + " time=9"));
    block(ProblemCode.TIME_WENT_BACK);
    run("id: keep, action: keepState");
    assertThat(last().phase()).isEqualTo(Replay.Phase.FAILED);

    run("id: r, action: discardState");

    var stored = group.offsets.get(FIRST);
    assertThat(stored.offset()).isEqualTo(50);
    assertThat(stored.metadata()).doesNotContain("state=", "time=");
    assertThat(ReplayMetadata.decisionIn(stored.metadata(), 50)).contains(StateDecision.DISCARD);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          action: skipTimer | timers: is missing
          action: fromBeginning, timers: [{topic: in, partition: 0, id: a}] | timers: does not apply
          action: skipTimer, timers: [{topic: raw, partition: 0, id: a}] | does not read raw
          action: skipTimer, timers: [{topic: in, partition: 0, id: a}, {topic: in, partition: 0, id: b}] | more than once
          """)
  void aMistakeIsReported(String fields, String problem) {
    assertThat(TestSpecs.resolve(spec.formatted("{stage: a, id: r, " + fields + "}")).problems())
        .singleElement()
        .asString()
        .contains(problem);
  }
}
