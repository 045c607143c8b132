package io.hamstring.operator.symptom;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.hamstring.operator.message.ReportedText;
import org.junit.jupiter.api.Test;

class ObservedConditionTest {

  @Test
  void aQuotedRecordCannotForgeALineOfTheStatusOrOfAnEvent() {
    var error = "cannot parse \u001b[31m\nReady=True";

    assertThat(ObservedCondition.alert("PoisonRecords", 1, error).message())
        .isEqualTo(ReportedText.shortened(error))
        .isEqualTo("cannot parse \\x1b[31m\\nReady=True");
  }

  @Test
  void onlyAProblemFromTheStatusIsRestoredAndItIsStoredAsBefore() throws Exception {
    var seen = ObservedCondition.alert("ForeignMember", 0, "message").stoppingStage(true);
    var restored = seen.restoredWith(Message.plain("message")).stoppingStage(true);

    assertThat(seen.restored()).isFalse();
    assertThat(restored.restored()).isTrue();
    assertThat(restored.isOutdatedBy(seen)).isTrue();
    assertThat(new ObjectMapper().writeValueAsString(restored))
        .isEqualTo("{\"reason\":\"ForeignMember\",\"stopsStage\":true}");
  }
}
