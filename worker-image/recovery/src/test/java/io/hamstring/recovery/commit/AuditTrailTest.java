package io.hamstring.recovery.commit;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.hamstring.contract.records.AuditRecord;
import io.hamstring.contract.records.TimerId;
import io.hamstring.contract.records.TimerOutputId;
import io.hamstring.contract.settings.WorkerSettings.Audit;
import io.hamstring.stage.OutputRecord;
import io.hamstring.stage.Partition;
import io.hamstring.stage.RecordOutcome;
import io.hamstring.stage.internal.PendingTimer;
import io.hamstring.stage.internal.TimerRecord;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;

class AuditTrailTest {

  /** Audit records contain the constants of the stage API. Readers use those of the contract. */
  @Test
  void theContractHasEveryOutcome() {
    assertThat(names(RecordOutcome.values())).isEqualTo(names(AuditRecord.Outcome.values()));
  }

  @Test
  void theOutputOfATimerIsNotAttributedToTheRecordThatSetIt() {
    byte[] key = {'k'};
    var timer = new TimerRecord(new Partition("in", 2), "", new PendingTimer(key, "t", 100, 7));
    var output = new OutputRecord("out", key, key, List.of(), timer, 1);

    var audited = new AuditTrail("stage", new Audit(true, null)).withAuditHeaders(output);

    assertThat(TimerOutputId.parse(new String(audited.headers().getFirst().value(), UTF_8)))
        .hasValue(new TimerOutputId("in", 2, TimerId.of(key, "t", 100), 7, 1));
  }

  private static List<String> names(Enum<?>[] constants) {
    return Arrays.stream(constants).map(Enum::name).toList();
  }
}
