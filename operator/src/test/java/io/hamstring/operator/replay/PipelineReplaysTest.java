package io.hamstring.operator.replay;

import static io.hamstring.contract.report.WorkerProblem.Kind.DEAD_LETTERS_WITHOUT_BODY;
import static org.assertj.core.api.Assertions.assertThat;

import io.hamstring.contract.report.WorkerProblem;
import io.hamstring.contract.report.WorkerProblem.DeadLetter;
import io.hamstring.contract.report.WorkerReport.WaitReason;
import io.hamstring.operator.spec.TestSpecs;
import io.hamstring.operator.telemetry.StageObservations;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.assertj.core.groups.Tuple;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the steps of a request. */
class PipelineReplaysTest extends ReplayScenario {

  @Test
  void dryRunShowsTheRecordsAndChangesNothing() {
    run("id: r, action: fromBeginning, dryRun: true");

    assertThat(last().phase()).isEqualTo(Replay.Phase.DRY_RUN);
    assertThat(last().message()).isEqualTo("would process up to 50 records again");
    assertThat(wasStopped).isFalse();
    assertThat(group.commits).isZero();

    run("id: r, action: fromBeginning");

    assertThat(last().phase()).isEqualTo(Replay.Phase.COMPLETED);
    assertThat(offsetWithoutHistory(FIRST))
        .isEqualTo(
            new StageGroup.Offset(
                10, "topic=id decision=discard:10 request-rewind=1767225600000:10 request=r"));
    assertThat(status.replays.get(0).partitions)
        .extracting(one -> one.formerOffset)
        .containsExactly(50L, 20L);
    assertThat(isStopped()).isFalse();
  }

  @Test
  void timeMovesNoOffsetForward() {
    run("id: r, action: fromTime, time: '1970-01-01T00:00:30Z'");

    assertThat(group.offsets.get(FIRST).offset()).isEqualTo(30);
    assertThat(offsetWithoutHistory(SECOND))
        .isEqualTo(new StageGroup.Offset(20, "topic=id request=r"));
  }

  /** The operator dies after a step, before its result is stored. */
  @ParameterizedTest
  @ValueSource(ints = {0, 1, 2, 3})
  void requestRunsOnceWhereverTheOperatorDies(int steps) {
    request("id: r, action: fromBeginning");
    IntStream.range(0, steps).forEach(step -> step());
    advance();

    replays = new PipelineReplays(ReplayStatuses.in(status));
    run("id: r, action: fromBeginning");

    assertThat(group.commits).isEqualTo(1);
    assertThat(last().phase()).isEqualTo(Replay.Phase.COMPLETED);
    assertThat(last().moves()).extracting(Replay.Move::from).containsExactly(50L, 20L);
  }

  @Test
  void nothingHappensWhileTheStatusIsNotStored() {
    request("id: r, action: fromBeginning");

    IntStream.range(0, 5).forEach(step -> advance());

    assertThat(isStopped()).isFalse();
    assertThat(group.commits).isZero();
  }

  @Test
  void neitherALostStatusNorAnEarlierIdRepeatsARequest() {
    run("id: first, action: fromBeginning");
    run("id: second, action: fromBeginning");
    run("id: first, action: fromBeginning");
    replays = new PipelineReplays(List.of());
    wasStopped = false;

    run("id: second, action: fromBeginning");

    assertThat(group.commits).isEqualTo(2);
    assertThat(wasStopped).isFalse();
    assertThat(last().message()).contains("has run before");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          fromOffsets | 0 | 5   | in-0 contains offsets 10 to 100, but not 5
          fromOffsets | 0 | 101 | but not 101
          fromOffsets | 2 | 50  | topic in has no partition 2
          skip        | 0 | 60  | no record at offset 60 blocks in-0, where the stage is at offset 50
          skip        | 0 | 49  | no record at offset 49
          """)
  void requestThatCannotRunStopsNoWorker(
      String action, int partition, long offset, String message) {
    run(
        "id: r, action: %s, offsets: [{topic: in, partition: %d, offset: %d}]"
            .formatted(action, partition, offset));

    assertThat(last().phase()).isEqualTo(Replay.Phase.FAILED);
    assertThat(last().message()).contains(message, "new id");
    assertThat(wasStopped).isFalse();
  }

  @Test
  void skipPassesTheBlockingRecordBehindAMarkerAndKeepsTheState() {
    group.logs.put("in", new StageGroup.Log("id", 0, 100));
    group.offsets.put(FIRST, new StageGroup.Offset(4, "topic=id crashes=3 state=1:4:ab"));
    reports =
        List.of(StageObservations.Report.of("w", 1).waiting(0, WaitReason.POISON_RECORD).report());

    run("id: r, action: skip, offsets: [{topic: in, partition: 0, offset: 5}]");

    assertThat(offsetWithoutHistory(FIRST))
        .isEqualTo(new StageGroup.Offset(6, "topic=id from=6 state=1:6:ab request=r"));
  }

  @Test
  void outageOfKafkaIsWaitedOutAndAWithdrawnRequestStartsTheStageAgain() {
    request("id: r, action: fromBeginning");
    step();
    group.failure = ReplayException.temporary("Kafka did not answer");
    run("id: r, action: fromBeginning");
    assertThat(last().message()).contains("Kafka did not answer", "will retry");
    assertThat(isStopped()).isTrue();

    run(null);

    assertThat(isStopped()).isFalse();
    assertThat(last().message()).contains("withdrawn");
    assertThat(group.commits).isZero();
  }

  @Test
  void podThatNeverEndsIsFenced() {
    hasStuckPod = true;
    run("id: r, action: fromBeginning");
    assertThat(last().phase()).isEqualTo(Replay.Phase.STOPPING);

    now = now.plusSeconds(90);
    run("id: r, action: fromBeginning");

    assertThat(last().phase()).isEqualTo(Replay.Phase.COMPLETED);
  }

  @Test
  void deadLettersAreProcessedUpToAFixedEndWhereTheNextRequestBegins() {
    run("id: r, action: deadLetters");
    assertThat(last().phase()).isEqualTo(Replay.Phase.RUNNING);
    group.logs.put("dead", new StageGroup.Log("dead-id", 0, 11));
    assertThat(deadLetterEnds()).contains("8,8");
    assertThat(offsetWithoutHistory(FIRST))
        .isEqualTo(new StageGroup.Offset(50, METADATA + " request=r"));

    var skipped = List.of(new DeadLetter("dead", 1, 3), new DeadLetter("not-requested", 0, 1));
    var problem = new WorkerProblem(DEAD_LETTERS_WITHOUT_BODY, null, "dead-0@7", now, skipped);
    reports = List.of(reportAtEnd(0).with(true, List.of(problem)), reportAtEnd(1));
    run("id: r, action: deadLetters");
    assertThat(last().phase()).isEqualTo(Replay.Phase.COMPLETED);
    assertThat(last().withoutBody()).containsExactly("dead-1@3");
    assertThat(deadLetterEnds()).isEmpty();

    group.offsets.keySet().removeIf(partition -> partition.topic().equals("dead"));
    run("id: next, action: deadLetters, dryRun: true");

    assertThat(last().moves())
        .extracting(Replay.Move::from, Replay.Move::to)
        .containsOnly(Tuple.tuple(8L, 11L));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "fromBeginning",
        "fromTime, time: '1970-01-01T00:00:30Z'",
        "fromOffsets, offsets: [{topic: in, partition: 0, offset: 30}]",
        "deadLetters"
      })
  void requestWaitsForTheEndOfARolloutButItsDryRunDoesNot(String action) {
    unfinishedRollout = Optional.of("the rollout has failed");
    run("id: r, dryRun: true, action: " + action);
    assertThat(last().phase()).isEqualTo(Replay.Phase.DRY_RUN);

    run("id: r, action: " + action);
    assertThat(last().phase()).isEqualTo(Replay.Phase.PENDING);
    assertThat(last().message()).contains("the rollout has failed");
    assertThat(wasStopped).isFalse();

    unfinishedRollout = Optional.empty();
    run("id: r, action: " + action);
    assertThat(group.commits).isOne();
  }

  @Test
  void foreignMemberIsFoundBeforeAWorkerStops() {
    group.hasForeignMember = true;

    run("id: r, action: fromBeginning");

    assertThat(last().phase()).isEqualTo(Replay.Phase.FAILED);
    assertThat(wasStopped).isFalse();
  }

  @Test
  void requestThatIsChangedWhileTheWorkersStopDoesNothing() {
    request("id: r, action: fromTime, time: '1970-01-01T00:00:30Z'");
    step();

    run("id: r, action: fromTime, time: '1970-01-01T00:00:10Z'");

    assertThat(last().message()).contains("changed");
    assertThat(group.commits).isZero();
  }

  @Test
  void requestRunsWithACrdThatDropsItsFingerprint() {
    request("id: r, action: fromBeginning");

    for (int i = 0; i < 3; i++) {
      step();
      status.replays.forEach(one -> one.fingerprint = null);
      replays.onStored(ReplayStatuses.in(status));
    }

    assertThat(last().phase()).isEqualTo(Replay.Phase.COMPLETED);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          type: logserver                           | true  | false | again
          type: custom, processor: {className: a.B} | true  | false | again
          type: custom, processor: {className: a.B} | true  | true  | again; the state of 1 partition is cleared
          type: custom, processor: {className: a.B} | false | false | again; if the stage is stateful, the state of 1 partition is cleared
          type: alerter                             | false | false | again; the state of 1 partition is cleared, and filled from earlier records
          """)
  void dryRunSaysWhatHappensToTheState(String type, boolean runs, boolean hasState, String end) {
    spec = SPEC.replace("type: logserver", type);
    var report = StageObservations.Report.of("w", 1);
    reports = runs ? List.of((hasState ? report.state(null, null) : report).report()) : List.of();

    run("id: r, action: fromTime, time: '1970-01-01T00:00:30Z', dryRun: true");

    assertThat(last().message()).isEqualTo("would process up to 20 records " + end);
    assertThat(ReplayStatuses.of(List.of(last())).getFirst().losesState)
        .isEqualTo(end.endsWith("is cleared"));
  }

  @Test
  void stageWithStateRefusesItsDeadLetters() {
    reports = List.of(StageObservations.Report.of("w", 1).state(null, null).report());

    run("id: r, action: deadLetters");

    assertThat(last().message())
        .contains("the stage is stateful", "a rewind would clear")
        .endsWith("dead-letters.md#republish-dead-letters-for-a-stateful-stage");
    assertThat(wasStopped).isFalse();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          {stage: b, id: r, action: fromBeginning}                | [0].stage: there is no stage 'b'
          {stage: a, id: r, action: fromTime}                     | [0].time: is missing
          {stage: a, id: r, action: fromTime, time: 2026-03-01}   | is not a timestamp with a time zone
          {stage: a, id: r, action: fromBeginning, time: now}     | [0].time: does not apply
          {stage: a, id: r, action: skip}                         | [0].offsets: is missing
          {stage: a, id: r, action: skip, offsets: [{topic: out, partition: 0, offset: 0}]} | does not read out; use in
          {stage: a, id: r, action: deadLetters}, {stage: a, id: s, action: deadLetters}    | [1].stage: 'a' has another request
          """)
  void invalidRequestIsAProblemOfTheSpec(String requests, String problem) {
    assertThat(TestSpecs.resolve(SPEC.formatted(requests)).message())
        .contains("spec.replays", problem);
  }
}
