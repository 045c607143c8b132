package io.hamstring.operator.condition;

import static io.hamstring.operator.telemetry.StageObservations.T0;
import static org.assertj.core.api.Assertions.assertThat;

import io.hamstring.operator.symptom.ConditionStatus;
import io.hamstring.operator.symptom.ObservedCondition;
import io.hamstring.operator.symptom.SymptomType;
import io.hamstring.operator.telemetry.TimeScale;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What the condition Healthy says first. */
class HealthySummaryTest {

  private static ObservedCondition healthyWith(Map<SymptomType, ObservedCondition> observed) {
    var symptoms = new EnumMap<SymptomType, ObservedCondition>(SymptomType.class);
    for (var type : SymptomType.values()) {
      symptoms.put(type, observed.getOrDefault(type, type.healthy()));
    }
    var look =
        new PipelineObservation(
            1,
            PipelineObservation.Activity.ACTIVE,
            List.of(),
            List.of(),
            List.of(),
            ReconcileBlocker.NONE,
            List.of(),
            Map.of("work", symptoms),
            false,
            false,
            List.of());
    return PipelineConditions.notObserved()
        .afterObservation(look, TimeScale.REAL_TIME, T0)
        .afterObservation(look, TimeScale.REAL_TIME, T0.plusSeconds(120))
        .conditions()
        .get("Healthy")
        .observed();
  }

  @ParameterizedTest
  @CsvSource({
    "PROCESSOR_UNAVAILABLE, BatchesPostponed, ProcessorUnavailable, InputWithoutOutput",
    "POISON_RECORDS, PartitionBlocked, PoisonRecords, InputWithoutOutput",
    "DEAD_LETTER_UNAVAILABLE, DeadLetterTopicUnavailable, DeadLetterUnavailable, InputWithoutOutput",
    "BLOCKED_BY_TRANSACTION, OffsetsNotStable, BlockedByTransaction, InputWithoutOutput",
    "POISON_RECORDS, RecordsSkipped, InputWithoutOutput, PoisonRecords"
  })
  void causeComesBeforeTheSilenceThatItExplains(
      SymptomType type, String reason, String first, String also) {
    var healthy =
        healthyWith(
            Map.of(
                SymptomType.INPUT_WITHOUT_OUTPUT,
                ObservedCondition.alert("NothingCommitted", 1, "InputWithoutOutput"),
                type,
                ObservedCondition.alert(reason, 1, type.id())));

    assertThat(healthy.reason()).isEqualTo(first);
    assertThat(healthy.message()).isEqualTo(first + ". Other problems: " + also);
  }

  @Test
  void inputThatWasNeverWrittenIsNamedAlthoughNothingIsWrong() {
    var healthy =
        healthyWith(
            Map.of(
                SymptomType.INPUT_WITHOUT_OUTPUT,
                ObservedCondition.of(ConditionStatus.FALSE, "InputNeverWritten", "topic lgos")));

    assertThat(healthy.status()).isEqualTo(ConditionStatus.TRUE);
    assertThat(healthy.message()).isEqualTo("no problem is known; topic lgos");
  }
}
