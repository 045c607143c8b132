package io.hamstring.contract.report;

import static io.hamstring.contract.FailureKind.PROCESSOR_UNAVAILABLE;
import static io.hamstring.contract.FailureKind.TRANSPORT_LOST;
import static org.assertj.core.api.Assertions.assertThat;

import io.hamstring.contract.ProcessorKind;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

class ReportClassifierTest {

  @Test
  void phrasesAreExactlyThoseThatReleasedOperatorsRead() {
    assertThat(Stream.of(ReportPhrase.values()).map(ReportPhrase::text))
        .containsExactly(
            "onPoison.maxConsecutive",
            "the sidecar on port ",
            "set config.sidecar.",
            "the webhook at ",
            "config.webhook.",
            "follow TransactionMarkerMissing in the runbook",
            "the log ends there",
            "the log was truncated there",
            "belongs to a recreated topic",
            "the stage has no output topic",
            "ImportError(",
            "ModuleNotFoundError(",
            "is not on the class path");
    assertThat(Stream.of(SinkFailure.values()).map(failure -> failure.describe("x")))
        .containsExactly(
            "ClickHouse cannot be reached: x",
            "ClickHouse rejects the user of the sink: x",
            "A database, table or setting in ClickHouse is wrong: x",
            "ClickHouse is overloaded and rejects inserts: x");
    assertThat(Stream.of(DatabaseFailure.values()).map(failure -> failure.describe("x")))
        .containsExactly(
            "The database cannot be reached: x",
            "The database rejects the user: x",
            "The database is read-only: x",
            "The database is busy: x",
            "The database does not fit the stage: x",
            "The database is behind Kafka: x");
  }

  @ParameterizedTest
  @EnumSource(names = {"JAVA", "SQL"})
  void jdbcSinkFailureKeepsItsCauseWhenWrapped(ProcessorKind processor) {
    var detail = "orders: " + DatabaseFailure.BUSY.describe("'The database is read-only: x'");

    assertThat(new ReportClassifier(processor).databaseFailure(PROCESSOR_UNAVAILABLE, detail))
        .contains(DatabaseFailure.BUSY);
  }

  @ParameterizedTest
  @CsvSource({
    "SIDECAR, ModuleNotFoundError(rules),       true",
    "SIDECAR, set config.sidecar.state to true, true",
    "SIDECAR, CsvImportError(row 3),            false",
    "SIDECAR, ,                                 false",
    "JAVA,    the stage has no output topic,    true",
    "JAVA,    the service threw ImportError(x), false",
  })
  void onlyTheStagesOwnFaultsRequireAnEdit(
      ProcessorKind processor, String detail, boolean expected) {
    assertThat(new ReportClassifier(processor).requiresEdit(detail)).isEqualTo(expected);
  }

  @Test
  void missingMarkerIsAKafkaFailure() {
    var detail = "Kafka has lost the marker; " + ReportPhrase.MISSING_MARKER.text();

    assertThat(ReportClassifier.isMissingMarker(TRANSPORT_LOST, detail)).isTrue();
    assertThat(ReportClassifier.isMissingMarker(PROCESSOR_UNAVAILABLE, detail)).isFalse();
  }
}
