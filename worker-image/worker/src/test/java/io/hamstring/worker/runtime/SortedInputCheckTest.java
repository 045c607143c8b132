package io.hamstring.worker.runtime;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.hamstring.contract.report.ProblemCode;
import io.hamstring.contract.settings.TimeChain;
import io.hamstring.stage.InputRecord;
import io.hamstring.stage.RecordOutput;
import io.hamstring.stage.StateStore;
import io.hamstring.stage.StatefulRecordProcessor;
import io.hamstring.stage.StatefulStageProcessor;
import io.hamstring.stage.Timer;
import io.hamstring.stage.TimerProcessor;
import io.hamstring.stage.Timers;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class SortedInputCheckTest {

  private Optional<TimeChain> chain = Optional.empty();
  private final SortedInputCheck check = new SortedInputCheck(List.of("orders"), () -> chain);

  private static final class WithTimers implements TimerProcessor {

    @Override
    public void process(InputRecord record, StateStore store, Timers timers, RecordOutput output) {}

    @Override
    public void onTimer(Timer timer, StateStore store, Timers timers, RecordOutput output) {}
  }

  @Test
  void aStageWithTimersStartsOnlyOnceItsInputIsSorted() {
    var stage = StatefulStageProcessor.of(new WithTimers());
    assertThatThrownBy(() -> check.require(stage))
        .hasMessageContainingAll("type: repartition, inputs: {topics: [orders]}", "type: sort")
        .satisfies(
            thrown ->
                assertThat(ProblemCode.attachedTo(thrown)).hasValue(ProblemCode.UNSORTED_INPUT));

    chain = TimeChain.parse("upstream by-key Zw== source orders");
    assertThatThrownBy(() -> check.require(stage)).hasMessageContaining("no sort stage");

    chain = TimeChain.parse("upstream sorted Zw== source orders sort");
    assertThatCode(() -> check.require(stage)).doesNotThrowAnyException();
  }

  @Test
  void aStageWithoutTimersRequiresNoChain() {
    StatefulRecordProcessor stateful = (_, _, _) -> {};

    assertThatCode(() -> check.require(StatefulStageProcessor.of(stateful)))
        .doesNotThrowAnyException();
  }
}
