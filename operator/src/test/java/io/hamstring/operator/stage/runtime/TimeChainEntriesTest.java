package io.hamstring.operator.stage.runtime;

import static io.hamstring.operator.spec.ChainSpecs.KEYED;
import static io.hamstring.operator.spec.ChainSpecs.KEYED_TOPIC;
import static io.hamstring.operator.spec.ChainSpecs.READER;
import static io.hamstring.operator.spec.ChainSpecs.SORTED;
import static io.hamstring.operator.spec.ChainSpecs.SORTED_TOPIC;
import static io.hamstring.operator.spec.ChainSpecs.custom;
import static io.hamstring.operator.spec.ChainSpecs.pipeline;
import static io.hamstring.operator.spec.ChainSpecs.sort;
import static io.hamstring.operator.spec.ChainSpecs.with;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.withinPercentage;

import io.hamstring.contract.settings.TimeChain;
import io.hamstring.contract.settings.TimeChain.Upstream;
import io.hamstring.operator.spec.ChainSpecs;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** {@code StepSimulationTest} covers the entries during a drain. */
class TimeChainEntriesTest {

  /** Half of a quarter of the heap of a default pod. */
  private static final long DEFAULT_ALLOWANCE = (long) (0.66 * (384 << 20) / 8);

  private static Map<String, TimeChain> entries(String... stages) {
    return new TimeChainEntries(pipeline(stages).stages(), _ -> TimeChain.NONE, Drain.NONE)
        .byStage();
  }

  @Test
  void eachStageOfAChainFollowsTheOneBeforeIt() {
    var entries = entries(KEYED, SORTED, READER);
    var group = ChainSpecs.stageOf(pipeline(KEYED), "keyed").group();

    assertThat(entries.get("keyed").sources()).containsExactly("orders", "payments");
    assertThat(entries.get("keyed").timedOutputs()).containsExactly(KEYED_TOPIC);
    assertThat(entries.get("keyed").allowance()).isEqualTo(DEFAULT_ALLOWANCE);
    assertThat(entries.get("sorted").upstream())
        .containsExactly(
            new Upstream("keyed", group, List.of("orders", "payments"), KEYED_TOPIC, false));
    assertThat(entries.get("sorted").timedOutputs()).containsExactly(SORTED_TOPIC);
    assertThat(entries.get("sorted").allowance()).isZero();
    assertThat(entries.get("reader").inputs()).containsExactly(SORTED_TOPIC);
    assertThat(entries.get("reader").upstream()).singleElement().matches(Upstream::isSort);
    assertThat(entries.get("reader").timedOutputs()).isEmpty();
    assertThat(entries.get("reader").allowance()).isZero();
  }

  @Test
  void stagesAndTopicsBesideTheChainTakeNoPart() {
    var entries =
        entries(
            KEYED,
            SORTED,
            READER,
            custom("beside", "inputs: {stages: [keyed]}"),
            custom("behind", "inputs: {stages: [reader]}"),
            custom("mixed", "inputs: {stages: [sorted], topics: [other]}"));

    assertThat(entries).containsOnlyKeys("keyed", "sorted", "reader");
    assertThat(entries.get("keyed").timedOutputs()).containsExactly(KEYED_TOPIC);
    assertThat(entries(KEYED, custom("beside", "inputs: {stages: [keyed]}"))).isEmpty();
  }

  @Test
  void aSortCanReadASourceDirectly() {
    var entry = entries(sort("sorted", "inputs: {topics: [orders]}"), READER).get("sorted");

    assertThat(entry.sources()).containsExactly("orders");
    assertThat(entry.upstream()).isEmpty();
  }

  @Test
  void theUpstreamStagesShareTheMemoryOfTheSmallestSort() {
    var entries =
        entries(
            custom("parse", "inputs: {topics: [raw]}, outputs: {topics: [orders]}"),
            KEYED,
            with(SORTED, "stateMemoryPercent: 50, template: {resources: {limits: {memory: 3Gi}}}"),
            sort("small", "inputs: {topics: [orders]}"));

    assertThat(entries.get("parse").allowance()).isEqualTo(DEFAULT_ALLOWANCE);
    assertThat(entries.get("keyed").allowance())
        .isCloseTo(8 * DEFAULT_ALLOWANCE, withinPercentage(0.01));
    assertThat(entries.get("keyed").sources()).containsExactly("payments");
  }

  @Test
  void aSuspendedStageStaysInItsChain() {
    assertThat(entries(with(KEYED, "suspend: true"), with(SORTED, "suspend: true"), READER))
        .isEqualTo(entries(KEYED, SORTED, READER));
  }
}
