package io.hamstring.operator.status;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.hamstring.api.v1alpha1.HamstringPipeline;
import io.hamstring.api.v1alpha1.HamstringPipelineStatus;
import io.hamstring.api.v1alpha1.PipelineCondition;
import io.hamstring.api.v1alpha1.StageProblem;
import io.hamstring.api.v1alpha1.StageStatus;
import io.hamstring.contract.BuildInfo;
import io.hamstring.operator.autoscaler.ScalingPlan;
import io.hamstring.operator.condition.PipelineObservation.Activity;
import io.hamstring.operator.condition.ReconcileBlocker;
import io.hamstring.operator.desired.StagePhase;
import io.hamstring.operator.resources.ApplyResult;
import io.hamstring.operator.spec.Mappers;
import io.hamstring.operator.spec.SpecProblem;
import io.hamstring.operator.spec.SpecResolution;
import io.hamstring.operator.spec.SpecResolver;
import io.hamstring.operator.spec.TestSpecs;
import io.hamstring.operator.status.PipelineState.ReconcileOutcome;
import io.hamstring.operator.status.PipelineState.WrittenStatus;
import io.hamstring.operator.symptom.SymptomType;
import io.hamstring.operator.symptom.WaitingRecord;
import io.hamstring.operator.telemetry.PipelineKey;
import io.hamstring.operator.telemetry.StageWorkerStatus;
import io.hamstring.operator.telemetry.TelemetryConfig;
import io.hamstring.operator.telemetry.TelemetryStore;
import io.hamstring.operator.telemetry.TimeScale;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** In most tests, the operator started with an invalid spec, so there is no stage to observe. */
class StateEvaluatorTest {

  private static final Instant T0 = Instant.parse("2026-01-01T00:00:00Z");
  private static final PipelineKey KEY = new PipelineKey("security", "dns");

  private final TelemetryStore telemetryStore = new TelemetryStore();
  private final StateEvaluator evaluator =
      new StateEvaluator(
          telemetryStore, new TelemetryConfig(Duration.ofSeconds(5), TimeScale.REAL_TIME));
  private PipelineState state;

  private PipelineState resolved(HamstringPipeline resource, long second) {
    var outcome =
        new ReconcileOutcome(
            resource,
            SpecResolution.invalid(
                List.of(SpecProblem.at("spec.stages", "must not be empty", "name one")), List.of()),
            null,
            null,
            ApplyResult.SUCCESS,
            null,
            ReconcileBlocker.NONE,
            SecretGracePeriod.NONE);
    state =
        evaluator.afterReconcile(
            state,
            resource,
            outcome,
            List.of(),
            Map.of(),
            ScalingPlan.NONE,
            T0.plusSeconds(second));
    return state;
  }

  private static HamstringPipeline resource(long version, HamstringPipelineStatus status) {
    var resource = new HamstringPipeline();
    resource.setMetadata(
        new ObjectMetaBuilder()
            .withNamespace("security")
            .withName("dns")
            .withGeneration(1L)
            .withResourceVersion(Long.toString(version))
            .build());
    resource.setStatus(status);
    return resource;
  }

  private static HamstringPipelineStatus status(long lag) {
    var stage = new StageStatus();
    stage.name = "detector";
    stage.lag = lag;
    var status = new HamstringPipelineStatus();
    status.observedGeneration = 1L;
    status.stages = List.of(stage);
    status.memory = "{\"kept\": " + lag + "}";
    var condition = new PipelineCondition();
    condition.type = "PoisonRecords";
    condition.status = "False";
    condition.reason = "NoPoisonRecords";
    condition.message = "well";
    condition.lastTransitionTime = T0.toString();
    status.conditions = List.of(condition);
    return status;
  }

  @Test
  void outdatedResourceDoesNotReplaceTheWrittenStatus() {
    resolved(resource(5, status(1)), 0);
    var ours = status(2);
    state = state.with(new WrittenStatus(ours, T0, 8));

    assertThat(resolved(resource(5, status(1)), 1).written().status()).isSameAs(ours);
    assertThat(resolved(resource(7, status(1)), 2).written().status()).isSameAs(ours);
    var another = status(3);
    assertThat(resolved(resource(9, another), 3).written().status()).isSameAs(another);
  }

  @Test
  void storedValuesStayUntilTheFirstPoll() {
    assertThat(resolved(resource(5, status(1)), 30).written().at()).isEqualTo(T0.plusSeconds(30));
    state = null;
    assertThat(resolved(resource(5, null), 30).written().at()).isEqualTo(Instant.EPOCH);
  }

  @Test
  void restartedOperatorRemembersSinceWhenNothingIsCommitted() {
    var stored = status(41);
    stored.memory = "{\"stages\": {\"detector\": {\"noCommitSince\": \"" + T0 + "\"}}}";

    evaluator.restoreWindows(resource(5, stored));

    assertThat(telemetryStore.persistedWindowOf(KEY.stage("detector")))
        .hasValueSatisfying(window -> assertThat(window.noCommitSince()).isEqualTo(T0));
  }

  @Test
  void podsAreRememberedOnlyForTheSameResource() {
    var stored = status(41);
    stored.memory = "{\"pods\": {\"uid\": \"first\", \"stages\": {\"detector\": [\"w-1\"]}}}";
    var resource = resource(5, stored);

    resource.getMetadata().setUid("restored");
    resolved(resource, 0);
    assertThat(telemetryStore.ownPodsOf(KEY.stage("detector"))).isEmpty();

    state = null;
    resource.getMetadata().setUid("first");
    resolved(resource, 0);
    assertThat(telemetryStore.ownPodsOf(KEY.stage("detector"))).containsExactly("w-1");
  }

  @Test
  void suspensionThatIsStillBeingAppliedIsNoScalingToZero() {
    var earlier =
        SpecResolver.resolve(TestSpecs.sample("minimal-pipeline")).pipeline().orElseThrow();
    var stopped = List.of(new StageWorkerStatus("alerter", 0, 0, 0, StagePhase.RUNNING, T0, ""));

    assertThat(StateEvaluator.activity(earlier, stopped, List.of(StagePhase.SUSPENDED)))
        .isEqualTo(Activity.SUSPENDED);
    assertThat(StateEvaluator.activity(earlier, stopped, List.of(StagePhase.RUNNING)))
        .isEqualTo(Activity.SCALED_TO_ZERO);
  }

  @Test
  void conditionsStayKnownWithoutStagesToObserve() {
    var stored = status(41);

    var page = new StatusBuilder(telemetryStore).build(resolved(resource(5, stored), 60), T0);

    assertThat(page.stages).isEqualTo(stored.stages);
    assertThat(page.memory).isEqualTo(stored.memory);
    assertThat(page.conditions)
        .filteredOn(condition -> condition.type.equals("PoisonRecords"))
        .singleElement()
        .matches(condition -> condition.status.equals("Unknown"))
        .matches(condition -> condition.reason.equals("SpecInvalid"));
  }

  @Test
  void operatorVersionIsUpdatedImmediatelyEvenIfTheSpecIsInvalid() {
    var builder = new StatusBuilder(telemetryStore);
    var stored = builder.build(resolved(resource(5, status(41)), 60), T0);
    stored.operatorVersion = "0.0.1";

    var fresh = builder.build(resolved(resource(5, stored), 60), T0);

    assertThat(fresh.operatorVersion).isEqualTo(BuildInfo.CURRENT.version());
    assertThat(StatusUpdater.isDue(stored, fresh, Duration.ZERO, 1)).isTrue();
    stored.operatorVersion = fresh.operatorVersion;
    assertThat(StatusUpdater.isDue(stored, fresh, Duration.ZERO, 1)).isFalse();
  }

  @Test
  void storedProblemsStayWithoutStagesToObserve() {
    var stored = status(41);
    var blocked = stored.conditions.get(0);
    blocked.status = "True";
    blocked.reason = "PartitionBlocked";
    blocked.message = "stopped at offset 7";
    stored.stages.get(0).problems = List.of(Mappers.JSON.convertValue(blocked, StageProblem.class));
    stored.stages.get(0).problems.get(0).remedyIndex = 8;
    stored.memory =
        """
        {"symptoms": {"detector": {"POISON_RECORDS": {"since": "2026-01-01T00:00:00Z", "observed":
          {"reason": "PartitionBlocked", "records": [{"topic": "in", "partition": 0, "offset": 7}]}}}}}
        """;

    resolved(resource(5, stored), 60);
    var later = resolved(resource(5, stored), 3600);

    assertThat(later.conditions().activeIn("detector").get(SymptomType.POISON_RECORDS).records())
        .containsExactly(new WaitingRecord("in", 0, 7, 0));
    assertThat(
            later
                .conditions()
                .activeIn("detector")
                .get(SymptomType.POISON_RECORDS)
                .explanation()
                .remedyIndex())
        .isEqualTo(8);
    assertThat(new StatusBuilder(telemetryStore).build(later, T0).conditions)
        .filteredOn(condition -> condition.type.equals("PoisonRecords"))
        .extracting(condition -> condition.status + ": " + condition.message)
        .containsExactly("True: stopped at offset 7");
  }
}
