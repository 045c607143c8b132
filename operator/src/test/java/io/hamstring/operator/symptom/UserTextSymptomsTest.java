package io.hamstring.operator.symptom;

import static org.assertj.core.api.Assertions.assertThat;

import io.hamstring.contract.FailureKind;
import io.hamstring.contract.ProcessorKind;
import io.hamstring.operator.telemetry.StageObservations;
import io.hamstring.operator.telemetry.StageObservations.Report;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A user's error message selects no condition or remedy, even if it resembles one of ours. */
class UserTextSymptomsTest {

  @ParameterizedTest
  @CsvSource({
    "JAVA,    ClickHouse cannot be reached",
    "JAVA,    ClickHouse cannot be reached: timeout",
    "JAVA,    The database is busy right now",
    "JAVA,    the sidecar on port 15001 is down",
    "JAVA,    the webhook at example.org is down",
    "JAVA,    follow TransactionMarkerMissing in the runbook",
    "SIDECAR, a service is unavailable: ClickHouse cannot be reached: timeout",
    "SIDECAR, a service is unavailable: The database is behind Kafka: 3 rows",
    "SQL,     ClickHouse cannot be reached: timeout",
  })
  void isReportedLikeAnyOtherError(ProcessorKind processor, String error) {
    var stage = failingWith(processor, error);
    var control = failingWith(processor, "<error>");

    assertThat(stage.verdict(SymptomType.PROCESSOR_UNAVAILABLE).reason())
        .isEqualTo("BatchesPostponed");
    control
        .verdicts(60)
        .forEach(
            (type, expected) -> {
              assertThat(stage.verdict(type).reason()).isEqualTo(expected.reason());
              assertThat(stage.verdict(type).message())
                  .isEqualTo(expected.message().replace("<error>", error));
            });
  }

  private static ObservedStage failingWith(ProcessorKind processor, String error) {
    var stage = ObservedStage.of(processor);
    var report = Report.of("w-0", 1).recovering(FailureKind.PROCESSOR_UNAVAILABLE, 0, error);
    for (int at = 0; at <= 60; at += 10) {
      stage.see(at, StageObservations.at(at).partition(0, 5, 10).worker(report.report()));
    }
    return stage;
  }
}
