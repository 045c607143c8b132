package io.hamstring.operator.status;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.hamstring.api.v1alpha1.HamstringPipeline;
import io.hamstring.api.v1alpha1.HamstringPipelineStatus;
import io.hamstring.operator.autoscaler.ScalingPlan;
import io.hamstring.operator.condition.ReconcileBlocker;
import io.hamstring.operator.condition.ReconcileBlocker.Kind;
import io.hamstring.operator.resources.ApplyResult;
import io.hamstring.operator.spec.SpecProblem;
import io.hamstring.operator.spec.SpecResolution;
import io.hamstring.operator.status.PipelineState.ReconcileOutcome;
import io.hamstring.operator.telemetry.TelemetryConfig;
import io.hamstring.operator.telemetry.TelemetryStore;
import io.hamstring.operator.telemetry.TimeScale;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** A restarted operator reads from Kafka before it can refuse a spec again. */
class RefusalAfterRestartTest {

  private static final Instant T0 = Instant.parse("2026-01-01T00:00:00Z");
  private static final SpecResolution NO_PROBLEMS = SpecResolution.invalid(List.of(), List.of());
  private static final ApplyResult PENDING = ApplyResult.transientFailure("no response yet");

  private final TelemetryStore telemetry = new TelemetryStore();
  private final StateEvaluator evaluator =
      new StateEvaluator(
          telemetry, new TelemetryConfig(Duration.ofSeconds(5), TimeScale.REAL_TIME));
  private final HamstringPipeline resource = new HamstringPipeline();
  private PipelineState state;

  private enum Refusal {
    SPEC_INVALID(
        SpecResolution.invalid(List.of(SpecProblem.ofPipeline("no offsets")), List.of()),
        ReconcileBlocker.NONE),
    IDENTITY_CONFLICT(NO_PROBLEMS, new ReconcileBlocker(Kind.CONFLICT, "foreign records")),
    NOT_AUTHORIZED(NO_PROBLEMS, new ReconcileBlocker(Kind.AWAITING_KAFKA, "denied", true));

    private final SpecResolution spec;
    private final ReconcileBlocker blocker;

    Refusal(SpecResolution spec, ReconcileBlocker blocker) {
      this.spec = spec;
      this.blocker = blocker;
    }
  }

  @ParameterizedTest
  @EnumSource
  void aRefusalStaysUntilTheSpecIsJudgedAgain(Refusal refusal) {
    var refused = refuseAndRestart(refusal);

    assertThat(problemsIn(undecided(60))).isEqualTo(problemsIn(refused));
    state = evaluator.afterPoll(state, List.of(), Map.of(), ScalingPlan.NONE, T0.plusSeconds(61));
    assertThat(problemsIn(undecided(62))).isEqualTo(problemsIn(refused));
    assertThat(progressOf(undecided(62))).isEqualTo(progressOf(refused));
    var accepted = reconciled(NO_PROBLEMS, ReconcileBlocker.NONE, ApplyResult.SUCCESS, 63);
    assertThat(progressOf(accepted)).isEqualTo("Settled");
  }

  @ParameterizedTest
  @EnumSource
  void anEditEndsTheRefusalAtOnce(Refusal refusal) {
    refuseAndRestart(refusal);
    resource.getMetadata().setGeneration(2L);

    assertThat(progressOf(undecided(60))).isEqualTo("RolloutInProgress");
  }

  @ParameterizedTest
  @EnumSource
  void withoutARestartARefusalEndsWithItsCause(Refusal refusal) {
    refuseAndRestart(refusal);
    reconciled(refusal.spec, refusal.blocker, ApplyResult.SUCCESS, 1);

    assertThat(progressOf(undecided(60))).isEqualTo("RolloutInProgress");
    assertThat(progressOf(undecided(62))).isEqualTo("RolloutInProgress");
  }

  @ParameterizedTest
  @EnumSource
  void aLastingFailureReplacesTheRefusal(Refusal refusal) {
    refuseAndRestart(refusal);

    assertThat(progressOf(undecided(90))).isEqualTo("ApplyFailed");
  }

  private HamstringPipelineStatus refuseAndRestart(Refusal refusal) {
    resource.setMetadata(
        new ObjectMetaBuilder()
            .withNamespace("shop")
            .withName("orders")
            .withGeneration(1L)
            .build());
    var status = reconciled(refusal.spec, refusal.blocker, ApplyResult.SUCCESS, 0);
    assertThat(problemsIn(status)).isNotEmpty();
    resource.setStatus(status);
    state = null;
    return status;
  }

  /** The check began in second 60. */
  private HamstringPipelineStatus undecided(int second) {
    return reconciled(NO_PROBLEMS, ReconcileBlocker.NONE, PENDING, second);
  }

  private HamstringPipelineStatus reconciled(
      SpecResolution spec, ReconcileBlocker blocker, ApplyResult result, int second) {
    var since = result.isSuccess() ? null : T0.plusSeconds(60);
    var outcome =
        new ReconcileOutcome(
            resource, spec, null, null, result, since, blocker, SecretGracePeriod.NONE);
    var now = T0.plusSeconds(second);
    state =
        evaluator.afterReconcile(
            state, resource, outcome, List.of(), Map.of(), ScalingPlan.NONE, now);
    return new StatusBuilder(telemetry).build(state, now);
  }

  private static String progressOf(HamstringPipelineStatus status) {
    return status.conditions.stream()
        .filter(one -> one.type.equals("Progressing"))
        .findAny()
        .orElseThrow()
        .reason;
  }

  /** The conditions that raise an alert, with the time at which they began. */
  private static List<String> problemsIn(HamstringPipelineStatus status) {
    var alerts =
        List.of(
            "SpecValid False",
            "Healthy False",
            "Stalled True",
            "IdentityConflict True",
            "NotAuthorized True");
    return status.conditions.stream()
        .filter(one -> alerts.contains(one.type + " " + one.status))
        .map(one -> String.join(" ", one.type, one.reason, one.message, one.lastTransitionTime))
        .toList();
  }
}
