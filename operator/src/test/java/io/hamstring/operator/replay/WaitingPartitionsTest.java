package io.hamstring.operator.replay;

import static org.assertj.core.api.Assertions.assertThat;

import io.hamstring.contract.offsets.ReplayMetadata;
import io.hamstring.contract.records.StateDecision;
import io.hamstring.contract.report.ProblemCode;
import io.hamstring.contract.report.WorkerReport.PartitionWait;
import io.hamstring.contract.report.WorkerReport.WaitReason;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the requests that let a waiting partition continue, all during a failed rollout. */
class WaitingPartitionsTest extends ReplayScenario {

  private static final String RETRY =
      "id: r, action: fromOffsets, offsets: [{topic: in, partition: 0, offset: 51}]";

  WaitingPartitionsTest() {
    unfinishedRollout = Optional.of("the rollout has failed");
  }

  @ParameterizedTest
  @CsvSource({"keepState, KEEP", "discardState, DISCARD"})
  void decisionReachesOnlyThePartitionThatWaitsForIt(String action, StateDecision decision) {
    var wait = PartitionWait.of(ProblemCode.STATE_MISMATCH, 50, "", now);
    reports = List.of(reportOf(FIRST, 50, wait), reportOf(SECOND, 20, null));
    run("id: r, dryRun: true, action: " + action);
    assertThat(last().message()).contains("would", "1 partition", "state");

    run("id: r, action: " + action);

    assertThat(last().phase()).isEqualTo(Replay.Phase.COMPLETED);
    var decided = group.offsets.get(FIRST);
    assertThat(decided.offset()).isEqualTo(50);
    assertThat(decided.metadata()).startsWith(METADATA);
    assertThat(ReplayMetadata.decisionIn(decided.metadata(), 50)).contains(decision);
    assertThat(offsetWithoutHistory(SECOND))
        .isEqualTo(new StageGroup.Offset(20, "topic=id request=r"));
  }

  @ParameterizedTest
  @CsvSource({
    "keepState, topic=id state=1:50:ab decision=keep:50 request=r",
    "discardState, topic=id decision=discard:50 request=r"
  })
  void decisionEndsTheWaitBehindUnprovenState(String action, String metadata) {
    group.offsets.put(
        FIRST, new StageGroup.Offset(50, "topic=id request-unproven=v2:v1 state=1:50:ab"));
    reports =
        List.of(reportOf(FIRST, 50, PartitionWait.of(ProblemCode.UNPROVEN_STATE, 51, "", now)));

    run("id: r, action: " + action);

    assertThat(offsetWithoutHistory(FIRST)).isEqualTo(new StageGroup.Offset(50, metadata));
  }

  @Test
  void addedPartitionsAreAcceptedOnlyByKeepingTheState() {
    var wait = PartitionWait.of(ProblemCode.STATE_MISMATCH, 50, "", now);
    reports = List.of(reportOf(FIRST, 50, wait.withCode(ProblemCode.PARTITIONS_ADDED)));

    run("id: discard, action: discardState");
    assertThat(last().phase()).isEqualTo(Replay.Phase.FAILED);
    assertThat(last().message()).contains("only be accepted with keepState");

    run("id: keep, action: keepState");
    assertThat(ReplayMetadata.decisionIn(group.offsets.get(FIRST).metadata(), 50))
        .contains(StateDecision.KEEP);
  }

  @Test
  void replayFromTheBeginningDiscardsStateThatHasNoOffset() {
    unfinishedRollout = Optional.empty();
    group.offsets.put(FIRST, new StageGroup.Offset(0, "topic=id state=none"));

    run("id: r, action: fromBeginning");

    assertThat(offsetWithoutHistory(FIRST))
        .isEqualTo(new StageGroup.Offset(0, "topic=id decision=discard:0 request=r"));
  }

  @Test
  void replayFromTheBeginningDiscardsStateThatWaitsAtTheStartOfATrimmedLog() {
    unfinishedRollout = Optional.empty();
    group.offsets.put(FIRST, new StageGroup.Offset(10, "topic=id state=none"));

    run("id: r, action: fromBeginning");

    assertThat(offsetWithoutHistory(FIRST))
        .isEqualTo(new StageGroup.Offset(10, "topic=id decision=discard:10 request=r"));
  }

  @Test
  void decisionWaitsForAReportAndFailsIfNobodyNeedsIt() {
    run("id: r, action: discardState");
    assertThat(last().phase()).isEqualTo(Replay.Phase.PENDING);

    blockAt(50);
    run("id: r, action: discardState");

    assertThat(last().phase()).isEqualTo(Replay.Phase.FAILED);
    assertThat(last().message()).contains("no partition is waiting for a decision");
    assertThat(wasStopped).isFalse();
  }

  /** A marker lies between the committed offset and the record. */
  @Test
  void offsetOfTheBlockingRecordResetsItsAttemptsAndKeepsTheState() {
    var metadata = "topic=id crashes=3 failed=3 attempting=1 record=51 state=1:50:ab";
    group.offsets.put(FIRST, new StageGroup.Offset(50, metadata));
    blockAt(51);

    run(RETRY);

    assertThat(offsetWithoutHistory(FIRST))
        .isEqualTo(
            new StageGroup.Offset(50, "topic=id crashes=3 record=51 state=1:50:ab request=r"));
    assertThat(last().message()).contains("try the next record of 1 partition");
  }

  @Test
  void recordThatSucceedsWhileTheWorkersStopIsNotRepeated() {
    blockAt(51);
    request(RETRY);
    step();
    group.offsets.put(FIRST, new StageGroup.Offset(60, "state=1:60:cd"));

    run(RETRY);

    assertThat(offsetWithoutHistory(FIRST))
        .isEqualTo(new StageGroup.Offset(60, "state=1:60:cd request=r"));
  }

  @Test
  void waitForTheStateAtAnEarlierOffsetDoesNotTurnARewindIntoARetry() {
    unfinishedRollout = Optional.empty();
    reports =
        List.of(reportOf(FIRST, 50, PartitionWait.of(ProblemCode.STATE_RESTORE, 30, "", now)));

    run(RETRY.replace("51", "30"));

    assertThat(group.offsets.get(FIRST).offset()).isEqualTo(30);
  }

  @Test
  void skipDoesNotWait() {
    blockAt(51);

    run("id: r, action: skip, offsets: [{topic: in, partition: 0, offset: 51}]");

    assertThat(group.offsets.get(FIRST).offset()).isEqualTo(52);
  }

  private void blockAt(long offset) {
    var wait = new PartitionWait(WaitReason.POISON_RECORD, offset, "crashed", now);
    reports = List.of(reportOf(FIRST, 50, wait));
  }
}
