package io.hamstring.operator.continuity;

import static org.assertj.core.api.Assertions.assertThat;

import io.hamstring.contract.settings.WorkerSettings.NewGroupCheck;
import io.hamstring.operator.spec.PipelineAnnotations;
import io.hamstring.operator.spec.PipelineStage;
import io.hamstring.operator.telemetry.KnownStageState;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

class SqlGroupChecksTest extends EditScenario {

  private static String sql(String name) {
    return ("{name: %s, group: %<s, type: sql, inputs: {topics: [in]}, config: {url:"
            + " 'jdbc:postgresql://db/shop', statement: 'CALL book(:value)'}}")
        .formatted(name);
  }

  private PipelineStage firstOf(String spec) {
    var annotations = PipelineAnnotations.of(Map.of(PipelineAnnotations.NEW_GROUP, annotation));
    return new SqlGroupChecks(running, annotations)
        .addTo(pipeline("orders", spec))
        .stages()
        .getFirst();
  }

  private NewGroupCheck checkOf(String spec) {
    return firstOf(spec).settings().stage().newGroupCheck();
  }

  @Test
  void newGroupIsCheckedUntilItIsConfirmedAndOtherStagesDoNotChangeThat() {
    var two = spec(sql("a"), sql("b"));
    assertThat(checkOf(two)).isEqualTo(new NewGroupCheck(List.of("b")));

    running =
        List.of(new RunningStage(firstOf(two), new KnownStageState(true, Set.of(), false), 1));
    assertThat(checkOf(spec(sql("a"), sql("c")))).isEqualTo(new NewGroupCheck(List.of("b")));

    annotation = "a";
    assertThat(checkOf(two)).isNull();
  }

  @Test
  void stageThatRunsWithoutTheCheckKeepsItsSettings() {
    run(spec(sql("a")));
    assertThat(checkOf(spec(sql("a")))).isNull();
  }
}
