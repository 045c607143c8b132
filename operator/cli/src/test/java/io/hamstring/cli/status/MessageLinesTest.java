package io.hamstring.cli.status;

import static org.assertj.core.api.Assertions.assertThat;

import io.hamstring.operator.telemetry.Runbook;
import org.junit.jupiter.api.Test;

class MessageLinesTest {

  @Test
  void aCommandEndsItsLineAndAQuotedSemicolonBeginsNoAction() {
    var message = Runbook.pointTo("SlowBatches", "w-0 fails: SQL [a]; b; read kubectl logs w-0");

    assertThat(MessageLines.of(message))
        .containsExactly(
            "w-0 fails: SQL [a]; b",
            "-> read kubectl logs w-0",
            "(see SlowBatches in the runbook)");
  }

  @Test
  void theAdviceOfAnOlderOperatorStaysTogether() {
    assertThat(MessageLines.of("w-0 fails (a; b); repair it; its log says more"))
        .containsExactly("w-0 fails (a; b)", "-> repair it; its log says more");
  }
}
