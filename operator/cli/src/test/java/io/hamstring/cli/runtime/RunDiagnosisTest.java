package io.hamstring.cli.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RunDiagnosisTest {

  @ParameterizedTest
  @CsvSource({
    "StageCannotRun, 0, true",
    "NoRecordSucceeds, 130, false",
    "RecordsSkipped, 130, false",
    "PartitionBlocked, 60, false",
    "PartitionBlocked, 90, true",
    "WorkersNotAuthorized, 90, true",
    "DatabaseMisconfigured, 60, false",
    "DatabaseMisconfigured, 90, true",
    "DatabaseUnreachable, 200, false",
    "ChangelogNotCompacted, 200, false",
    "WorkersReady, 200, false"
  })
  void aRunOutlastsAnOutageButEndsOnAMissingClass(String reason, int idleSeconds, boolean ends) {
    assertThat(RunDiagnosis.staysBlocked(reason, Duration.ofSeconds(idleSeconds))).isEqualTo(ends);
  }
}
