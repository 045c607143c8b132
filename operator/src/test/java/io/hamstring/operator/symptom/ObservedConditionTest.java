package io.hamstring.operator.symptom;

import static org.assertj.core.api.Assertions.assertThat;

import io.hamstring.operator.telemetry.ReportedText;
import org.junit.jupiter.api.Test;

class ObservedConditionTest {

  @Test
  void aQuotedRecordCannotForgeALineOfTheStatusOrOfAnEvent() {
    var error = "cannot parse \u001b[31m\nReady=True";

    assertThat(ObservedCondition.alert("PoisonRecords", 1, error).message())
        .isEqualTo(ReportedText.shortened(error))
        .isEqualTo("cannot parse \\x1b[31m\\nReady=True");
  }
}
