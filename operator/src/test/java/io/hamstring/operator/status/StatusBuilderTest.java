package io.hamstring.operator.status;

import static org.assertj.core.api.Assertions.assertThat;

import io.hamstring.api.v1alpha1.HamstringPipelineStatus;
import io.hamstring.contract.BuildInfo;
import io.hamstring.contract.ProcessorKind;
import io.hamstring.contract.report.Diagnostics;
import io.hamstring.contract.report.ProblemCode;
import io.hamstring.operator.autoscaler.ScalingPlan;
import io.hamstring.operator.condition.PipelineConditions;
import io.hamstring.operator.condition.PipelineObservation;
import io.hamstring.operator.condition.PipelineObservation.Activity;
import io.hamstring.operator.condition.ReconcileBlocker;
import io.hamstring.operator.condition.WorkersSymptom;
import io.hamstring.operator.desired.StagePhase;
import io.hamstring.operator.resources.AppliedSpec;
import io.hamstring.operator.resources.ApplyResult;
import io.hamstring.operator.spec.Pipeline;
import io.hamstring.operator.spec.SpecResolution;
import io.hamstring.operator.spec.SpecResolver;
import io.hamstring.operator.spec.TestSpecs;
import io.hamstring.operator.status.PipelineState.ReconcileOutcome;
import io.hamstring.operator.status.PipelineState.WrittenStatus;
import io.hamstring.operator.symptom.ObservedCondition;
import io.hamstring.operator.symptom.StagePace;
import io.hamstring.operator.symptom.SymptomEvaluator;
import io.hamstring.operator.symptom.SymptomEvaluator.MonitoredStage;
import io.hamstring.operator.symptom.SymptomType;
import io.hamstring.operator.telemetry.PipelineKey;
import io.hamstring.operator.telemetry.ReportParts;
import io.hamstring.operator.telemetry.StageObservations;
import io.hamstring.operator.telemetry.StageObservations.Report;
import io.hamstring.operator.telemetry.StageWorkerStatus;
import io.hamstring.operator.telemetry.TelemetryConfig;
import io.hamstring.operator.telemetry.TelemetryStore;
import io.hamstring.operator.telemetry.TimeScale;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The status of the sample pipeline with seven stages. */
class StatusBuilderTest {

  private static final int MAX_BYTES = 8_000;
  private static final int MAX_SPEC_BYTES = 1_000;

  private final TelemetryStore telemetryStore = new TelemetryStore();
  private final Pipeline pipeline =
      SpecResolver.resolve(TestSpecs.sample("dns-pipeline")).pipeline().orElseThrow();

  private String workerWarning;
  private String release;

  private HamstringPipelineStatus status(String processorError) {
    return status(processorError, "");
  }

  /**
   * Polls all stages every ten seconds for a minute.
   *
   * @param partlyUnknown a stage with one unknown partition, or empty
   */
  private HamstringPipelineStatus status(String processorError, String partlyUnknown) {
    var thresholds =
        new TelemetryConfig(Duration.ofSeconds(5), TimeScale.REAL_TIME).thresholds(pipeline);
    var conditions = PipelineConditions.notObserved();
    var workers =
        pipeline.stages().stream()
            .map(
                stage -> new StageWorkerStatus(stage.name(), 2, 2, 0, StagePhase.RUNNING, null, ""))
            .toList();
    for (int second = 0; second <= 60; second += 10) {
      var now = StageObservations.T0.plusSeconds(second);
      var symptoms = new TreeMap<String, Map<SymptomType, ObservedCondition>>();
      for (var stage : workers) {
        var key = new PipelineKey("security", "dns").stage(stage.stage());
        var report = Report.of("dns-" + stage.stage() + "-7d4b9c6f5-abcde", 1);
        report.diagnostics(Diagnostics.NONE.withRelease(release));
        if (processorError != null) {
          report.unavailable(ProblemCode.SIDECAR_UNAVAILABLE, processorError);
        }
        if (workerWarning != null) {
          report.diagnostics(ReportParts.state(null).withWarnings(List.of(workerWarning)));
        }
        var observation =
            StageObservations.at(second)
                .partition(0, 10, processorError == null ? 10 : 26_055)
                .worker(report.report());
        if (stage.stage().equals(partlyUnknown)) {
          observation.unknown(1);
        }
        telemetryStore.record(key, thresholds.longestWindow(), observation.build());
        var ofStage =
            SymptomEvaluator.evaluate(
                new MonitoredStage(
                    "security",
                    stage.stage(),
                    "dns-" + stage.stage(),
                    null,
                    ProcessorKind.SIDECAR,
                    StagePace.UNLIMITED),
                telemetryStore.of(key).orElseThrow(),
                thresholds,
                now,
                Map.of());
        ofStage.put(SymptomType.WORKERS_NOT_READY, WorkersSymptom.of(stage, List.of(), now));
        symptoms.put(stage.stage(), ofStage);
      }
      conditions =
          conditions.afterObservation(
              new PipelineObservation(
                  1,
                  Activity.ACTIVE,
                  List.of(),
                  List.of(),
                  List.of(),
                  ReconcileBlocker.NONE,
                  workers,
                  symptoms,
                  false,
                  false,
                  List.of()),
              TimeScale.REAL_TIME,
              now);
    }
    var resource = TestSpecs.sample("dns-pipeline");
    resource.getMetadata().setGeneration(1L);
    return new StatusBuilder(telemetryStore)
        .build(
            new PipelineState(
                new ReconcileOutcome(
                    resource,
                    SpecResolution.of(pipeline, List.of()),
                    pipeline,
                    AppliedSpec.of(resource),
                    ApplyResult.SUCCESS,
                    null,
                    ReconcileBlocker.NONE,
                    SecretGracePeriod.NONE),
                workers,
                Map.of(),
                ScalingPlan.NONE,
                conditions,
                new WrittenStatus(null, Instant.EPOCH, 0),
                RecentRollouts.NONE,
                ChainHistory.NONE),
            StageObservations.T0.plusSeconds(60));
  }

  private static String condition(HamstringPipelineStatus status, String type) {
    return status.conditions.stream()
        .filter(condition -> condition.type.equals(type))
        .map(condition -> condition.status + " " + condition.message)
        .findFirst()
        .orElseThrow();
  }

  @Test
  void warningsAboutSchemasLeaveAPipelineHealthy() {
    workerWarning = "name a schema";

    var status = status(null);

    assertThat(status.stages.get(0).warnings).containsExactly("name a schema");
    assertThat(condition(status, "Healthy")).startsWith("True");
  }

  @ParameterizedTest
  @CsvSource({", 0.1.0-SNAPSHOT", "0.0.12, 0.0.12"})
  void onlyAnOwnImageWithAnOlderWorkerGetsAWarning(String reported, String named) {
    release = reported;
    pipeline.stages().get(0).template().worker().setImage("orders:1");

    var status = status(null);

    assertThat(status.stages.get(0).warnings)
        .singleElement()
        .asString()
        .contains("contains worker " + named, "hamstring-worker:" + BuildInfo.CURRENT.version());
    assertThat(status.stages.get(1).warnings).isNull();
    assertThat(condition(status, "Healthy")).startsWith("True");
  }

  @ParameterizedTest
  @CsvSource({"%s", "99.0.0", "0.0.1-", "no version", "''"})
  void otherReleasesInAnOwnImageGetNoWarning(String reported) {
    release = reported.formatted(BuildInfo.CURRENT.version());
    pipeline.stages().get(0).template().worker().setImage("orders:1");

    assertThat(status(null).stages.get(0).warnings).isNull();
  }

  @Test
  void healthyPipelineHasAShortStatusAndRemembersOnlyItsSpec() {
    var status = status(null);

    assertThat(condition(status, "Ready")).startsWith("True");
    assertThat(condition(status, "Healthy")).startsWith("True");
    assertThat(status.summary.workers).isEqualTo("14/14");
    assertThat(status.summary.problems).isEmpty();
    assertThat(status.memory).matches("\\{\"applied\":\\{[^{}]{1," + MAX_SPEC_BYTES + "}}}");
    assertThat(PersistedState.asJson(status).toString()).hasSizeLessThan(MAX_BYTES);
  }

  @Test
  void everyConditionHasTheObservedGeneration() {
    assertThat(status(null).conditions)
        .extracting(condition -> condition.observedGeneration)
        .containsOnly(1L);
  }

  @Test
  void lagIsMissingUnlessAllPartitionsAreKnown() {
    assertThat(status(null).summary.lag).isZero();

    var status = status(null, "alerter");

    assertThat(status.summary.lag).isNull();
    assertThat(status.stages)
        .allSatisfy(
            stage ->
                assertThat(stage.lag)
                    .isEqualTo(stage.name.equals("alerter") ? null : Long.valueOf(0)));
  }

  @Test
  void sickPipelineNamesItsStagesAndStaysShort() {
    var status = status("the sidecar on port 8090 returned status 500: boom");

    assertThat(condition(status, "Ready"))
        .startsWith("False stage ")
        .contains("returned status 500: boom", "fix the sidecar");
    assertThat(status.summary.problems)
        .contains("alerter: ProcessorUnavailable, InputWithoutOutput");
    for (var stage : status.stages) {
      assertThat(stage.problems)
          .filteredOn(problem -> problem.type.equals("ProcessorUnavailable"))
          .singleElement()
          .satisfies(
              problem ->
                  assertThat(problem.message.substring(problem.remedyIndex))
                      .startsWith("fix the sidecar"));
      assertThat(stage.problems)
          .hasSize(2)
          .allSatisfy(
              problem ->
                  assertThat(problem.message)
                      .startsWith("stage " + stage.name)
                      .hasSizeLessThan(400));
      // The limits below are for the rest of the status.
      stage.problems = null;
    }
    assertThat(PersistedState.asJson(status).toString())
        .hasSizeLessThan(MAX_BYTES + MAX_SPEC_BYTES + 4_750);
    assertThat(status.memory.replaceFirst(",\"applied\":.*", "")).hasSizeLessThan(2_500);
  }
}
