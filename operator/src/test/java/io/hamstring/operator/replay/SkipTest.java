package io.hamstring.operator.replay;

import static org.assertj.core.api.Assertions.assertThat;

import io.hamstring.contract.report.ProblemCode;
import io.hamstring.contract.report.WorkerReport.PartitionWait;
import io.hamstring.operator.telemetry.Partition;
import io.hamstring.operator.telemetry.StageObservations.Report;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests skips of something other than a single input record. */
class SkipTest extends ReplayScenario {

  @Test
  void oneSkipPassesAWholeUnreadableBatchAndKeepsTheState() {
    group.logs.put("in", new StageGroup.Log("id", 0, 100));
    group.offsets.put(FIRST, new StageGroup.Offset(4, "topic=id state=1:4:ab"));
    var wait = PartitionWait.of(ProblemCode.CORRUPT_BATCH, 5, "corrupt", now).upTo(25);
    reports = List.of(Report.of("w", 1).blocked(0, wait).report());
    var request = "id: r, action: skip, offsets: [{topic: in, partition: 0, offset: 5}]";

    run(request + ", dryRun: true");
    assertThat(last().message()).isEqualTo("would skip 20 records");
    request(request);
    step();
    reports = List.of();
    run(request);

    assertThat(last().records()).isEqualTo(20);
    assertThat(offsetWithoutHistory(FIRST))
        .isEqualTo(new StageGroup.Offset(25, "topic=id from=25 state=1:25:ab request=r"));
  }

  @ParameterizedTest
  @CsvSource({"2, 3", "4, 5"})
  void aSkipDuringALookBackShortensItAndKeepsTheOffset(long blocking, long lookBackFrom) {
    group.logs.put("in", new StageGroup.Log("id", 0, 100));
    group.offsets.put(FIRST, new StageGroup.Offset(5, "topic=id state=1:5:ab"));
    var wait = PartitionWait.of(ProblemCode.UNDECIDED, blocking, "timeout", now);
    reports = List.of(Report.of("w", 1).blocked(0, wait).report());
    var request =
        "id: r, action: skip, offsets: [{topic: in, partition: 0, offset: %d}]".formatted(blocking);

    request(request);
    step();
    reports = List.of();
    run(request);

    assertThat(last().records()).isEqualTo(1);
    assertThat(offsetWithoutHistory(FIRST))
        .isEqualTo(
            new StageGroup.Offset(
                5, "topic=id from=%d state=1:5:ab request=r".formatted(lookBackFrom)));
  }

  @Test
  void aSkipDuringALookBackPassesABatchThatEndsAfterTheOffset() {
    group.logs.put("in", new StageGroup.Log("id", 0, 100));
    group.offsets.put(FIRST, new StageGroup.Offset(5, "topic=id"));
    var wait = PartitionWait.of(ProblemCode.OVERSIZED_BATCH, 2, "too large", now).upTo(9);
    reports = List.of(Report.of("w", 1).blocked(0, wait).report());
    var request = "id: r, action: skip, offsets: [{topic: in, partition: 0, offset: 2}]";

    request(request);
    step();
    reports = List.of();
    run(request);

    assertThat(offsetWithoutHistory(FIRST))
        .as(last().message())
        .isEqualTo(new StageGroup.Offset(9, "topic=id from=9 request=r"));
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aRetryDuringALookBackIsNoRewind(boolean isRollingOut) {
    group.logs.put("in", new StageGroup.Log("id", 0, 100));
    group.offsets.put(FIRST, new StageGroup.Offset(5, "topic=id state=1:5:ab"));
    var wait = PartitionWait.of(ProblemCode.UNDECIDED, 2, "timeout", now);
    reports = List.of(Report.of("w", 1).blocked(0, wait).report());
    unfinishedRollout = Optional.of("a worker is not ready").filter(reason -> isRollingOut);
    var request = "id: r, action: fromOffsets, offsets: [{topic: in, partition: 0, offset: 2}]";

    request(request);
    step();
    reports = List.of();
    run(request);

    assertThat(offsetWithoutHistory(FIRST))
        .isEqualTo(new StageGroup.Offset(5, "topic=id state=1:5:ab request=r"));
  }

  @Test
  void aRecordThatSucceedsWhileTheWorkersStopIsNotSkipped() {
    group.logs.put("in", new StageGroup.Log("id", 0, 100));
    group.offsets.put(FIRST, new StageGroup.Offset(5, "topic=id"));
    reports = List.of(Report.of("w", 1).blocked(0, ProblemCode.UNDECIDED, "timeout").report());
    var request = "id: r, action: skip, offsets: [{topic: in, partition: 0, offset: 5}]";

    request(request);
    step();
    group.offsets.put(FIRST, new StageGroup.Offset(9, "topic=id"));
    run(request);

    assertThat(last().message()).contains("no record at offset 5 blocks in-0");
    assertThat(group.offsets.get(FIRST)).isEqualTo(new StageGroup.Offset(9, "topic=id"));
  }

  @Test
  void aBlockingDeadLetterIsSkippedAndTheNextReplayContinuesAfterIt() {
    var deadLetters = new Partition("dead", 0);
    run("id: replay, action: deadLetters");
    group.offsets.put(deadLetters, new StageGroup.Offset(3, "request=replay"));

    run("id: skip, action: skip, offsets: [{topic: dead, partition: 0, offset: 3}]");

    assertThat(last().phase()).isEqualTo(Replay.Phase.COMPLETED);
    assertThat(group.offsets.get(FIRST).offset()).isEqualTo(50);
    run("id: rest, action: deadLetters, dryRun: true");
    assertThat(last().moves()).contains(new Replay.Move(deadLetters, "dead-id", 4, 8));
  }
}
