package io.hamstring.operator.stage.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import io.hamstring.contract.report.FailedRecord;
import io.hamstring.contract.report.ReportExtensions;
import io.hamstring.operator.spec.Mappers;
import io.hamstring.operator.telemetry.ChainReports;
import io.hamstring.operator.telemetry.ContainerEnd;
import io.hamstring.operator.telemetry.LiveStage;
import io.hamstring.operator.telemetry.ObservationWindow;
import io.hamstring.operator.telemetry.PersistedWindow;
import io.hamstring.operator.telemetry.StageObservation;
import io.hamstring.operator.telemetry.StageObservations;
import io.hamstring.operator.telemetry.StageObservations.Report;
import io.hamstring.operator.telemetry.WorkerObservation;
import java.io.IOException;
import java.time.Duration;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LiveStageReaderTest {

  private static final Duration SPAN = Duration.ofMinutes(10);

  @Test
  void canaryDoesNotContributeToItsOwnBaseline() {
    var window =
        ObservationWindow.startingWith(SPAN, PersistedWindow.EMPTY, poll(0)).plus(SPAN, poll(5));

    assertThat(LiveStageReader.kafka(window)).isEqualTo(new LiveStage.Kafka(true, 5000, 5));
    assertThat(window.counters().poisonRecords()).as("alerts count both").isEqualTo(55);
  }

  @ParameterizedTest
  @CsvSource({"0,", "1, in-0"})
  void lagOfAPacedPartitionHaltsNoRollout(int paced, String withLag) {
    var report = ChainReports.paced(Report.of("new", 1).owning(0).idle(), paced);
    var seen = StageObservations.at(0).partition(0, 5, 9).worker(report).build();

    var poll = LiveStageReader.poll(seen, "new", SPAN, StageObservations.T0).orElseThrow();

    assertThat(poll.partitionWithLag().orElse(null)).isEqualTo(withLag);
  }

  @Test
  void failedRecordComesFromTheExtensionsOfAFreshReport() throws IOException {
    var failed = new FailedRecord("in-0", 5);
    var json = Mappers.acrossReleases().build();
    var sent = json.writeValueAsString(ReportExtensions.NONE.withFailedRecord(failed));
    var now = StageObservations.T0;
    var worker =
        new WorkerObservation(
            "new",
            "Running",
            false,
            0,
            0,
            Report.of("new", 1)
                .onTrial()
                .report()
                .with(json.readValue(sent, ReportExtensions.class)),
            now,
            null,
            false,
            ContainerEnd.NONE,
            OptionalLong.empty());
    var seen = StageObservations.at(0).worker(worker).build();

    assertThat(
            LiveStageReader.poll(seen, "new", SPAN, now)
                .orElseThrow()
                .report()
                .map(report -> report.extensions().failedRecord()))
        .hasValue(failed);
    assertThat(
            LiveStageReader.poll(seen, "new", SPAN, now.plusSeconds(601))
                .orElseThrow()
                .report()
                .map(report -> report.extensions().failedRecord()))
        .isEmpty();
  }

  @ParameterizedTest
  @CsvSource({", true", "the request timed out, false"})
  void recentReportCountsAsAnAnswerOnlyIfTheLastRequestSucceeded(String error, boolean expected) {
    var now = StageObservations.at(0).build().at();
    var report = Report.of("new", 1).onTrial().report();
    var worker =
        new WorkerObservation(
            "new",
            "Running",
            false,
            0,
            0,
            report,
            now,
            error,
            false,
            ContainerEnd.NONE,
            OptionalLong.empty());
    var seen = StageObservations.at(0).worker(worker).build();

    var poll = LiveStageReader.poll(seen, "new", SPAN, now).orElseThrow();

    assertThat(poll.report()).hasValue(report);
    assertThat(poll.hasAnswered()).isEqualTo(expected);
  }

  private static StageObservation poll(long second) {
    var proven = Report.of("old", 1).recordsIn(1000 * second).deadLettered(second);
    var canary = Report.of("new", 1).recordsIn(20 * second).deadLettered(10 * second).onTrial();
    return StageObservations.at(second).worker(proven.report()).worker(canary.report()).build();
  }
}
