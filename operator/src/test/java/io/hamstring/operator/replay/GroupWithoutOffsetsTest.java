package io.hamstring.operator.replay;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A partition without an offset counts from where its worker would start. */
class GroupWithoutOffsetsTest extends ReplayScenario {

  private static final String AT_90 = "id: r, action: fromTime, time: '1970-01-01T00:01:30Z'";

  GroupWithoutOffsetsTest() {
    group.offsets.clear();
  }

  @Test
  void timePassesNoUnreadRecord() {
    run(AT_90);

    assertThat(group.offsets.values()).extracting(StageGroup.Offset::offset).containsOnly(10L);
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void dryRunAndStatusSayWhereTheStageReallyBegins(boolean isDryRun) {
    run(AT_90 + ", dryRun: " + isDryRun);

    assertThat(last().phase()).isEqualTo(isDryRun ? Replay.Phase.DRY_RUN : Replay.Phase.COMPLETED);
    assertThat(status.replays.get(0).records).isEqualTo(180);
    assertThat(last().message())
        .contains(
            "up to 180 records",
            "begins at offset 10 of in-0, offset 10 of in-1",
            "--reset-offsets");
  }

  @Test
  void partitionWithAnOffsetCountsOnlyItsRepeatedRecords() {
    group.offsets.put(FIRST, new StageGroup.Offset(95, METADATA));

    run(AT_90);

    assertThat(last().message())
        .contains("up to 95 records", "begins at offset 10 of in-1")
        .doesNotContain("in-0");
  }

  @Test
  void operatorThatRepeatsTheCommitStillSaysWhereTheStageBegins() {
    request(AT_90);
    step();
    step();
    assertThat(last().phase()).isEqualTo(Replay.Phase.COMMITTING);
    var stored = ReplayStatuses.in(status);
    advance();
    assertThat(group.commits).isOne();

    replays = new PipelineReplays(stored);
    run(AT_90);

    assertThat(last().message()).contains("up to 180 records", "begins at offset 10 of in-0");
  }

  @Test
  void dryRunCountsTheUnreadRecordsThatOffsetsWouldPass() {
    run(
        "id: r, action: fromOffsets, dryRun: true, offsets: [{topic: in, partition: 0, offset: 90}]");

    assertThat(last().message()).contains("never process up to 80 others");
  }

  @Test
  void stageThatWouldStartAtTheEndGoesBack() {
    spec = SPEC.replace("kafka: {", "kafka: {autoOffsetReset: latest, ");

    run(AT_90);

    assertThat(last().records()).isEqualTo(20);
    assertThat(group.offsets.values()).extracting(StageGroup.Offset::offset).containsOnly(90L);
  }

  @Test
  void addedPartitionIsReadFromItsBeginning() {
    spec = SPEC.replace("kafka: {", "kafka: {autoOffsetReset: latest, ");
    group.offsets.put(FIRST, new StageGroup.Offset(100, "of=1"));

    run(AT_90);

    assertThat(group.offsets.get(SECOND).offset()).isEqualTo(10);
  }

  @Test
  void timeGivesAStartToAStageThatHasNone() {
    spec = SPEC.replace("kafka: {", "kafka: {autoOffsetReset: none, ");

    run(AT_90 + ", dryRun: true");
    assertThat(last().message()).contains("never process up to 160 others");
    run(AT_90);

    assertThat(group.offsets.values()).extracting(StageGroup.Offset::offset).containsOnly(90L);
  }
}
