package io.hamstring.operator.controller;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.client.utils.Serialization;
import io.hamstring.operator.condition.PipelineConditions;
import io.hamstring.operator.condition.PipelineObservation;
import io.hamstring.operator.condition.PipelineObservation.Activity;
import io.hamstring.operator.condition.ReconcileBlocker;
import io.hamstring.operator.desired.StagePhase;
import io.hamstring.operator.symptom.ObservedCondition;
import io.hamstring.operator.symptom.SymptomType;
import io.hamstring.operator.telemetry.StageWorkerStatus;
import io.hamstring.operator.telemetry.TimeScale;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import javax.script.ScriptEngine;
import javax.script.ScriptEngineManager;
import org.junit.jupiter.api.Test;

/** Runs the health check for Argo CD in {@code samples/argocd-health.yaml} on real statuses. */
class ArgoHealthCheckTest {

  private static final Path SAMPLE =
      Path.of(System.getProperty("basedir", ".")).resolve("../samples/argocd-health.yaml");
  private static final Instant T0 = Instant.parse("2026-01-01T00:00:00Z");

  private final ScriptEngine lua = new ScriptEngineManager().getEngineByName("luaj");
  private PipelineConditions conditions = PipelineConditions.notObserved();
  private long second;
  private boolean isWaitingForSecrets;

  /** Observes the pipeline for a minute, so that each symptom is reported. */
  private void see(
      Activity activity, List<String> problems, StageWorkerStatus workers, SymptomType symptom) {
    var symptoms = new EnumMap<SymptomType, ObservedCondition>(SymptomType.class);
    for (var type : SymptomType.values()) {
      symptoms.put(
          type,
          type == symptom
              ? ObservedCondition.alert("Reason", 1, "stage a has a problem")
                  .stoppingStage(type != SymptomType.POISON_RECORDS)
              : type.healthy());
    }
    for (int i = 0; i < 2; i++) {
      second += 60;
      conditions =
          conditions.afterObservation(
              new PipelineObservation(
                  1,
                  activity,
                  problems,
                  List.of(),
                  List.of(),
                  ReconcileBlocker.NONE,
                  List.of(workers),
                  new TreeMap<>(activity == Activity.SUSPENDED ? Map.of() : Map.of("a", symptoms)),
                  false,
                  isWaitingForSecrets,
                  List.of()),
              TimeScale.REAL_TIME,
              T0.plusSeconds(second));
    }
  }

  private static StageWorkerStatus workers(int ready) {
    return new StageWorkerStatus(
        "a", 2, ready, 0, ready == 2 ? StagePhase.RUNNING : StagePhase.ROLLING_OUT, null, "");
  }

  private String health(long generation) throws Exception {
    var check =
        Serialization.unmarshal(Files.readString(SAMPLE), ConfigMap.class)
            .getData()
            .get("resource.customizations.health.hamstring.io_HamstringPipeline");
    var list = new StringBuilder();
    conditions
        .conditions()
        .forEach(
            (type, reported) ->
                list.append(
                    "{type = '%s', status = '%s', reason = '%s', message = '%s'},"
                        .formatted(
                            type,
                            reported.observed().status().text(),
                            reported.observed().reason(),
                            reported.observed().message())));
    return (String)
        lua.eval(
            """
            local obj = {metadata = {generation = %d}, status = {observedGeneration = 1, conditions = {%s}}}
            local function check()
            %s
            end
            local health = check()
            return health.status .. (health.message == "" and " without a message" or "")
            """
                .formatted(generation, list, check));
  }

  @Test
  void everyStateHasItsHealth() throws Exception {

    assertThat(health(1)).as("no status yet").isEqualTo("Progressing");

    see(Activity.ACTIVE, List.of(), workers(0), null);
    assertThat(health(1)).as("the workers start").isEqualTo("Progressing");

    see(Activity.ACTIVE, List.of(), workers(2), null);
    assertThat(health(1)).isEqualTo("Healthy");
    assertThat(health(2)).as("a new version was not applied yet").isEqualTo("Progressing");

    see(Activity.ACTIVE, List.of(), workers(2), SymptomType.POISON_RECORDS);
    assertThat(health(1)).as("a dead-lettered record").isEqualTo("Healthy");

    see(Activity.ACTIVE, List.of(), workers(2), SymptomType.PROCESSOR_UNAVAILABLE);
    assertThat(health(1)).as("nothing is processed").isEqualTo("Degraded");

    see(Activity.ACTIVE, List.of("spec.stages: must not be empty"), workers(2), null);
    assertThat(health(1)).as("the spec is invalid").isEqualTo("Degraded");

    see(Activity.SUSPENDED, List.of(), workers(2), null);
    assertThat(health(1)).as("a suspension must not block a sync").isEqualTo("Healthy");
  }

  @Test
  void aRollbackAfterACompletedRolloutIsDegraded() throws Exception {
    see(Activity.ACTIVE, List.of(), workers(2), null);
    see(Activity.ACTIVE, List.of(), workers(2).withRolloutFailed("rolled back"), null);

    assertThat(conditions.conditions().get("Ready").observed().status().text()).isEqualTo("True");
    assertThat(health(1)).isEqualTo("Degraded");
  }

  @Test
  void aMissingSecretIsProgressingDuringItsGracePeriod() throws Exception {
    isWaitingForSecrets = true;
    see(Activity.ACTIVE, List.of("a Secret does not exist"), workers(0), null);

    assertThat(health(1)).isEqualTo("Progressing");
  }
}
