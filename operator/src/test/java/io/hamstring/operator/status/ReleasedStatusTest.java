package io.hamstring.operator.status;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.hamstring.api.v1alpha1.HamstringPipeline;
import io.hamstring.operator.resources.AppliedSpec;
import io.hamstring.operator.symptom.SymptomType;
import io.hamstring.operator.telemetry.PipelineKey;
import io.hamstring.operator.telemetry.StageObservations;
import io.hamstring.operator.telemetry.TelemetryStore;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/**
 * Reads a status that the operator of commit cd58f0ac wrote. Seven records waited in a real broker,
 * and a prepared report had two lost memberships. The file must not be edited.
 */
class ReleasedStatusTest {

  private static final ObjectMapper JSON = new ObjectMapper();
  private static final PipelineKey KEY = new PipelineKey("security", "p");

  private JsonNode stored;
  private HamstringPipeline resource;

  @BeforeEach
  void read() throws IOException {
    try (var file = ReleasedStatusTest.class.getResourceAsStream("pipeline-cd58f0ac.json")) {
      stored = JSON.readTree(file);
    }
    resource = JSON.treeToValue(stored, HamstringPipeline.class);
  }

  @Test
  void noFieldIsLost() throws IOException {
    assertThat(JSON.readTree(JSON.writeValueAsString(resource.getStatus())))
        .isEqualTo(stored.get("status"));
  }

  @Test
  void conditionsAndActiveSymptomsAreRestored() {
    var restored = PersistedState.conditionsIn(resource.getStatus(), List.of("a"));

    assertThat(resource.getStatus().conditions)
        .isNotEmpty()
        .allSatisfy(
            condition -> {
              var reported = restored.conditions().get(condition.type);
              assertThat(reported.observed().status().text()).isEqualTo(condition.status);
              assertThat(reported.observed().reason()).isEqualTo(condition.reason);
              assertThat(reported.since()).isEqualTo(condition.lastTransitionTime);
            });
    var active = restored.activeSymptoms().get("a");
    assertThat(active)
        .containsOnlyKeys(SymptomType.INPUT_WITHOUT_OUTPUT, SymptomType.REPEATED_MEMBERSHIP_LOSS);
    var stopped = active.get(SymptomType.INPUT_WITHOUT_OUTPUT).observed();
    assertThat(stopped.stopsStage()).isTrue();
    assertThat(stopped.message()).contains("7 records wait");
  }

  @Test
  void historyContinuesInTheFirstPoll() {
    var telemetry = new TelemetryStore();
    var second =
        Duration.between(StageObservations.T0, Instant.parse("2026-12-25T11:58:00Z")).toSeconds();

    PersistedState.restoreWindows(resource.getStatus(), KEY, telemetry);
    telemetry.record(
        KEY.stage("a"),
        Duration.ofMinutes(10),
        StageObservations.at(second).partition(0, 0, 7).build());

    var window = telemetry.persistedWindowOf(KEY.stage("a")).orElseThrow();
    assertThat(window.noCommitSince()).isEqualTo("2026-12-25T11:57:40.534611225Z");
    assertThat(window.losses()).hasSize(2);
  }

  @Test
  void scalingDecisionIsRestored() {
    var decision = PersistedState.scalingIn(resource.getStatus(), "a").orElseThrow();

    assertThat(decision.replicas()).isEqualTo(2);
    assertThat(decision.reason().id()).isEqualTo("WorkersChanging");
    assertThat(decision.at()).isEqualTo("2026-12-25T11:57:40.097749270Z");
  }

  @Test
  void runningSpecCountsAsAppliedButALaterEditDoesNot() {
    var applied = AppliedSpec.in(resource).orElseThrow();

    resource.getMetadata().setGeneration(3L);
    resource.getSpec().suspend = true;

    assertThat(AppliedSpec.in(resource)).isEmpty();
    assertThat(applied.restoreIn(resource).orElseThrow().getSpec().toJson())
        .isEqualTo(stored.get("spec"));
  }
}
