package io.hamstring.recovery.commit;

import static org.assertj.core.api.Assertions.assertThat;

import io.hamstring.contract.records.AuditRecord;
import io.hamstring.stage.RecordOutcome;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;

class AuditTrailTest {

  /** Audit records contain the constants of the stage API. Readers use those of the contract. */
  @Test
  void theContractHasEveryOutcome() {
    assertThat(names(RecordOutcome.values())).isEqualTo(names(AuditRecord.Outcome.values()));
  }

  private static List<String> names(Enum<?>[] constants) {
    return Arrays.stream(constants).map(Enum::name).toList();
  }
}
