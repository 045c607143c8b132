package io.hamstring.cli.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RunDiagnosisTest {

  @ParameterizedTest
  @CsvSource({
    "ProcessorUnavailable, StageCannotRun, 0, true",
    "ProcessorUnavailable, NoRecordSucceeds, 130, false",
    "PoisonRecords, RecordsSkipped, 130, false",
    "PoisonRecords, PartitionBlocked, 60, false",
    "PoisonRecords, PartitionBlocked, 90, true",
    "NotAuthorized, any, 90, true"
  })
  void aRunOutlastsAnOutageButEndsOnAMissingClass(
      String type, String reason, int idleSeconds, boolean ends) {
    assertThat(RunDiagnosis.staysBlocked(type, reason, Duration.ofSeconds(idleSeconds)))
        .isEqualTo(ends);
  }
}
