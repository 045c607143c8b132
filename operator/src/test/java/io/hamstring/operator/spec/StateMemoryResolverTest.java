package io.hamstring.operator.spec;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.hamstring.contract.settings.StateMemory;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class StateMemoryResolverTest {

  private static SpecResolution resolve(int percent, String template) {
    return TestSpecs.resolve(
        """
        kafka: {bootstrapServers: 'kafka:9092'}
        template: %s
        stages:
          - {name: a, type: custom, processor: {className: a.B}, inputs: {topics: [in]}, stateMemoryPercent: %d}
        """
            .formatted(template, percent));
  }

  @ParameterizedTest
  @CsvSource({
    "{}, 384Mi",
    "{resources: {limits: {cpu: 1}}}, 384Mi",
    "{resources: {limits: {memory: 1G}}}, 953Mi"
  })
  void smallPodAllowsOnlyTheDefault(String template, String limit) {
    assertThat(resolve(25, template).problems()).isEmpty();
    assertThat(resolve(26, template).problems())
        .singleElement()
        .asString()
        .contains("spec.stages[0].stateMemoryPercent", limit, "at least 1Gi");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "{limits: {memory: 1Gi}}",
        "{limits: {memory: 1.5Gi}}",
        "{limits: {memory: 2e9}}",
        "{requests: {memory: 2Gi}}",
        "{}"
      })
  void largeOrUnlimitedPodAllowsHalf(String resources) {
    var stage =
        resolve(50, "{resources: " + resources + "}").pipeline().orElseThrow().stages().get(0);

    assertThat(stage.settings().stage().stateMemory().percent()).isEqualTo(50);
  }

  @Test
  void smallHeapAllowsOnlyTheDefault() {
    StateMemory.DEFAULT.requireHeap(64 << 20);

    assertThatThrownBy(() -> new StateMemory(50).requireHeap(256 << 20))
        .hasMessageContainingAll("stateMemoryPercent", "256 MiB", "1Gi");
  }
}
