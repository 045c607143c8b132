package io.hamstring.recovery.loop;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.hamstring.stage.InputRecord;
import io.hamstring.stage.RecordOutput;
import io.hamstring.stage.StageProcessor;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests what a worker does with a send that comes after its call. */
class LateSendsTest {

  private final List<RecordOutput> kept = new ArrayList<>();
  private final Scenario scenario = Scenario.of(StageProcessor.of(this::process), "a");

  private void process(InputRecord record, RecordOutput output) {
    if (record.text().equals("uses the first output")) {
      sendLate(0);
    }
    kept.add(output);
    output.send(Scenario.OUT, null, record.value());
  }

  private void sendLate(int call) {
    kept.get(call).sendText(Scenario.OUT, null, "late");
  }

  @Test
  void itThrowsButFailsNoOtherRecord() {
    scenario.start("pod");
    scenario.runUntilNoLag();

    assertThatThrownBy(() -> sendLate(0)).hasMessageStartingWith("the stage has lost a result: ");
    scenario.write(0, "uses the first output");
    scenario.runUntilNoLag();

    assertThat(scenario.outputs()).containsExactly("a", "uses the first output");
  }

  @Test
  void aCallThatHasTimedOutLosesNothingEvenIfItReturnsNormally() {
    var worker = scenario.start("pod");
    worker.batchesHang = true;
    scenario.runUntil(() -> worker.interrupts == 1);
    worker.batchesHang = false;
    scenario.runUntilNoLag();

    assertThatCode(() -> sendLate(0)).doesNotThrowAnyException();
    assertThatThrownBy(() -> sendLate(1)).isInstanceOf(IllegalStateException.class);
    assertThat(scenario.outputs()).containsExactly("a");
  }
}
