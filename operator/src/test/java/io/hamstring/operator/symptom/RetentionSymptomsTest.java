package io.hamstring.operator.symptom;

import static io.hamstring.operator.symptom.SymptomType.DATA_LOSS;
import static io.hamstring.operator.symptom.SymptomType.RETENTION_RISK;
import static io.hamstring.operator.telemetry.StageObservations.T0;
import static org.assertj.core.api.Assertions.assertThat;

import io.hamstring.contract.report.OffsetJump;
import io.hamstring.contract.report.ProblemCode;
import io.hamstring.operator.telemetry.Partition;
import io.hamstring.operator.telemetry.ReportParts;
import io.hamstring.operator.telemetry.StageObservations;
import io.hamstring.operator.telemetry.StageObservations.Report;
import io.hamstring.operator.telemetry.StageRetention;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Offsets and records that Kafka deletes after an hour. */
class RetentionSymptomsTest {

  private static final Duration HOUR = Duration.ofHours(1);

  private final ObservedStage stage = new ObservedStage();
  private String offsetsId = "group";
  private Set<String> inputsFromStages = Set.of();
  private long firstYoungOffset;
  private long logStart;
  private long logEnd = 100;

  private void see(long second, long committed, Report... workers) {
    var look =
        StageObservations.at(second)
            .partition(0, committed, logStart, logEnd)
            .retention(
                new StageRetention(
                    offsetsId,
                    HOUR,
                    Map.of("in", HOUR),
                    Map.of("out", HOUR),
                    Map.of(new Partition("in", 0), firstYoungOffset),
                    inputsFromStages));
    Stream.of(workers).forEach(worker -> look.worker(worker.report()));
    stage.see(second, look);
  }

  private static Report jumped(OffsetJump.Kind kind, long to, long second) {
    return Report.of("w-0", 1)
        .diagnostics(
            ReportParts.jumps(
                List.of(new OffsetJump(kind, "in", 0, -1, to, T0.plusSeconds(second)))));
  }

  @Test
  void unusedOffsetsAreReportedAtHalfOfTheirTimeAcrossOperatorRestarts() {
    see(0, 100);
    stage.restartOperator();
    see(1799, 100);
    assertThat(stage.verdictWithoutWorkers(RETENTION_RISK)).isEqualTo(RETENTION_RISK.healthy());

    see(1800, 100);
    assertThat(stage.verdictWithoutWorkers(RETENTION_RISK).message())
        .contains("no workers since 2026-01-01T00:00:00Z", "offsets after 1h.");

    see(1900, 100, Report.of("w-0", 1));
    see(2000, 100);
    assertThat(stage.verdictWithoutWorkers(RETENTION_RISK)).isEqualTo(RETENTION_RISK.healthy());
  }

  @Test
  void stageThatNeverRanHasNothingToLose() {
    see(0, -1);
    see(9000, -1);

    assertThat(stage.verdictWithoutWorkers(RETENTION_RISK)).isEqualTo(RETENTION_RISK.healthy());
    assertThat(stage.verdictWithoutWorkers(DATA_LOSS)).isEqualTo(DATA_LOSS.healthy());
  }

  @Test
  void missingOffsetsStayReportedUntilTheyAreSet() {
    see(0, 100);
    for (int second = 4000; second < 4030; second += 10) {
      see(second, -1);
      assertThat(stage.verdictWithoutWorkers(DATA_LOSS).message())
          .contains("offsets of in-0 expired or were deleted");
      stage.restartOperator();
    }

    see(5000, 100);
    assertThat(stage.verdictWithoutWorkers(DATA_LOSS)).isEqualTo(DATA_LOSS.healthy());
  }

  @Test
  void otherGroupOrNewTopicHasLostNoOffsets() {
    see(0, 100);
    offsetsId = "other";
    see(5, -1);
    assertThat(stage.verdictWithoutWorkers(DATA_LOSS)).isEqualTo(DATA_LOSS.healthy());

    see(10, 100);
    logEnd = 3;
    see(15, -1);
    assertThat(stage.verdictWithoutWorkers(DATA_LOSS)).isEqualTo(DATA_LOSS.healthy());
  }

  @Test
  void offsetsThatVanishBetweenTwoPollsAreReported() {
    see(0, 100, jumped(OffsetJump.Kind.NO_COMMITTED_OFFSET, 0, 0));
    assertThat(stage.verdict(DATA_LOSS)).isEqualTo(DATA_LOSS.healthy());

    see(500, 100, jumped(OffsetJump.Kind.NO_COMMITTED_OFFSET, 0, 498));
    assertThat(stage.verdict(DATA_LOSS).message())
        .contains("in-0 at offset 0, so records may be repeated");
  }

  @Test
  void offsetThatTheWorkerRememberedIsReported() {
    see(0, 100, jumped(OffsetJump.Kind.OFFSET_VANISHED, 100, 0));

    assertThat(stage.verdict(DATA_LOSS).message()).contains("offset 100, which it remembered");
  }

  @Test
  void gapBeforeTheFirstCommitCountsOnlyBetweenStages() {
    see(0, 100, jumped(OffsetJump.Kind.DELETED_BEFORE_FIRST_READ, 7, 0));
    assertThat(stage.verdict(DATA_LOSS)).isEqualTo(DATA_LOSS.healthy());

    inputsFromStages = Set.of("in");
    see(5, 100, jumped(OffsetJump.Kind.DELETED_BEFORE_FIRST_READ, 7, 0));
    assertThat(stage.verdict(DATA_LOSS).message())
        .contains("up to 7 records were deleted from in-0");
  }

  @Test
  void stoppedStageIsWarnedOfOldRecordsAndThenOfTheirLoss() {
    firstYoungOffset = 20;
    see(0, 20);
    assertThat(stage.verdictWithoutWorkers(RETENTION_RISK)).isEqualTo(RETENTION_RISK.healthy());

    firstYoungOffset = 21;
    see(5, 20);
    assertThat(stage.verdictWithoutWorkers(RETENTION_RISK).reason()).isEqualTo("InputExpiresSoon");

    logStart = 60;
    see(10, 20);
    assertThat(stage.verdictWithoutWorkers(DATA_LOSS).message())
        .contains("up to 40 records were deleted from in-0");
  }

  @ParameterizedTest
  @CsvSource({"47, NoRetentionRisk", "49, InputExpiresSoon"})
  void ageOfWaitingRecordsIsComparedWithTheInput(long minutes, String reason) {
    see(60 * minutes, 5, Report.of("w-0", 1).blocked(0, ProblemCode.STAGE_FAULT, ""));

    assertThat(stage.verdict(RETENTION_RISK).reason()).isEqualTo(reason);
  }

  @ParameterizedTest
  @CsvSource({"47, NoRetentionRisk", "49, OutputExpiresSoon"})
  void ageOfProcessedRecordsIsComparedWithTheOutput(long minutes, String reason) {
    see(
        0,
        100,
        Report.of("w-0", 1).diagnostics(ReportParts.recordAge(Duration.ofMinutes(minutes))));

    assertThat(stage.verdict(RETENTION_RISK).reason()).isEqualTo(reason);
  }
}
