package io.hamstring.operator.status;

import static org.assertj.core.api.Assertions.assertThat;

import io.hamstring.api.v1alpha1.HamstringPipelineStatus;
import io.hamstring.api.v1alpha1.PipelineCondition;
import io.hamstring.operator.condition.ReportedCondition;
import io.hamstring.operator.symptom.ConditionStatus;
import io.hamstring.operator.symptom.ObservedCondition;
import io.hamstring.operator.symptom.SymptomType;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class PersistedStateTest {

  private static final String DOCUMENT =
      """
      {"symptoms": {"detector": {"PARTITION_STALLED": {
        "observed": {"reason": "PartitionNotProcessed"}, "since": "2026-01-01T00:00:00Z"}}}}
      """;

  private static HamstringPipelineStatus status(String memory, String message) {
    var condition = new PipelineCondition();
    condition.type = "PartitionStalled";
    condition.status = "True";
    condition.reason = "PartitionNotProcessed";
    condition.message = message;
    condition.lastTransitionTime = "2026-01-01T00:00:00Z";
    var status = new HamstringPipelineStatus();
    status.conditions = List.of(condition);
    status.memory = memory;
    return status;
  }

  private static Map<SymptomType, ReportedCondition> restored(HamstringPipelineStatus status) {
    return PersistedState.conditionsIn(status, List.of("detector"))
        .activeSymptoms()
        .getOrDefault("detector", Map.of());
  }

  @Test
  void activeSymptomTakesItsMessageFromTheCondition() {
    var restored =
        restored(status(DOCUMENT, "stage detector: in-0 stands still; and 2 other stages"));

    assertThat(restored).containsOnlyKeys(SymptomType.PARTITION_STALLED);
    var reported = restored.get(SymptomType.PARTITION_STALLED).observed();
    assertThat(reported.status()).isEqualTo(ConditionStatus.TRUE);
    assertThat(reported.message()).isEqualTo("stage detector: in-0 stands still");
    assertThat(reported.isOutdatedBy(ObservedCondition.alert(reported.reason(), 1, "in-1")))
        .as("the first poll refreshes the message")
        .isTrue();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        "null",
        "[]",
        "{}",
        "{\"symptoms\": 1}",
        "no JSON",
        "{\"stages\": {}}",
        "{\"symptoms\": {\"detector\": null}}",
        "{\"symptoms\": {\"detector\": {\"PARTITION_STALLED\": {}}}}",
        "{\"scaling\": {\"detector\": {\"replicas\": 3}}}"
      })
  void unreadableStateIsIgnored(String text) {
    var status = status(text, "");

    assertThat(restored(status)).isEmpty();
    assertThat(PersistedState.scalingIn(status, "detector")).isEmpty();
  }
}
