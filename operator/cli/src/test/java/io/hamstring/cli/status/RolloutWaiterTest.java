package io.hamstring.cli.status;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import io.hamstring.api.v1alpha1.HamstringPipeline;
import io.hamstring.api.v1alpha1.PipelineCondition;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.time.Duration;
import java.util.List;
import java.util.function.LongFunction;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The statuses contain only fields that 0.4.0 writes. Each wait times out after 60 seconds. */
class RolloutWaiterTest {

  private static final KubernetesSerialization YAML = new KubernetesSerialization();

  private final ByteArrayOutputStream printed = new ByteArrayOutputStream();
  private final HamstringPipeline proven = pipeline("Proven", "Settled", "True", "False");
  private final HamstringPipeline untested = pipeline("OnTrial", "Settled", "True", "False");
  private final HamstringPipeline failed = pipeline("Failed", "RolloutFailed", "True", "True");
  private Duration elapsed = Duration.ZERO;
  private boolean allowsUntested;

  @ParameterizedTest
  @CsvSource(
      textBlock =
          """
      Proven,     Settled,           True,  False, Proven,     0, 5
      Proven,     Draining,          True,  False, Proven,     0, 5
      Proven,     Settled,           False, False, NotReady,   5, 60
      Proven,     RolloutInProgress, True,  False, RollingOut, 5, 60
      OnTrial,    RolloutInProgress, True,  False, RollingOut, 5, 60
      First,      RolloutInProgress, False, False, RollingOut, 5, 60
      Queued,     RolloutInProgress, True,  False, Queued,     5, 60
      OnTrial,    Settled,           True,  False, Untested,   3, 60
      Failed,     Settled,           True,  False, Failed,     4, 5
      OnTrial,    RolloutFailed,     True,  True,  Failed,     4, 5
      RolledBack, RolloutFailed,     True,  True,  RolledBack, 4, 5
      Proven,     SpecInvalid,       False, True,  Blocked,    4, 5
      Proven,     ApplyFailed,       True,  True,  Blocked,    4, 5
      Proven,     SpecInvalid,       False, False, Blocked,    5, 60
      Proven,     Paused,            True,  False, Paused,     5, 5
      null,       Settled,           True,  False, Unknown,    1, 5
      """)
  void reportsEachState(
      String version,
      String progress,
      String ready,
      String stalled,
      String state,
      int code,
      int seconds)
      throws Exception {
    var pipeline = pipeline(version, progress, ready, stalled);

    assertExit(code, seconds, second -> List.of(pipeline));
    assertThat(printed.toString(UTF_8)).startsWith("shop/pay: " + state + ": ");

    allowsUntested = true;
    boolean isUntested = state.equals("Untested");
    assertExit(isUntested ? 0 : code, isUntested ? 5 : seconds, second -> List.of(pipeline));
  }

  @Test
  void untestedPipelineIsAllowedOnlyIfItIsObservedAndReady() throws Exception {
    allowsUntested = true;
    assertExit(5, 60, second -> List.of(pipeline("OnTrial", "Settled", "False", "False")));

    untested.getMetadata().setGeneration(3L);
    assertExit(5, 60, second -> List.of(untested));
  }

  @Test
  void allowedStagesAreNamedAsTheyAreWhenTheOtherPipelinesFinish() throws Exception {
    allowsUntested = true;
    var rollingOut = pipeline("OnTrial", "RolloutInProgress", "True", "False");
    var later = pipeline("Proven", "Settled", "True", "False");
    later.getStatus().stages.get(1).name = "b";
    later.getStatus().stages.get(1).versionState = "OnTrial";
    for (var other : List.of(untested, later)) {
      other.getMetadata().setNamespace("other");
      other.getMetadata().setUid("other");
    }

    assertExit(
        0, 20, second -> second < 20 ? List.of(untested, rollingOut) : List.of(later, proven));
    assertThat(printed.toString(UTF_8)).contains("other/pay: Untested: unproven stages: b;");

    assertExit(4, 5, second -> List.of(untested, failed));
  }

  @Test
  void ignoresTheOutcomeOfAnEarlierGeneration() throws Exception {
    failed.getMetadata().setGeneration(3L);
    assertExit(0, 20, second -> List.of(second < 20 ? failed : proven));

    proven.getMetadata().setGeneration(3L);
    assertExit(5, 60, second -> List.of(proven));

    proven.setStatus(null);
    assertExit(5, 60, second -> List.of(proven));
  }

  @Test
  void givesTheOperatorTimeToReactToAnAnnotation() throws Exception {
    assertExit(3, 60, second -> List.of(second < 3 ? proven : untested));
    assertExit(0, 5, second -> List.of(second < 3 ? failed : proven));
  }

  @Test
  void doesNotWaitForTheTrialOfASuspendedStage() throws Exception {
    for (var spec : List.of("{suspend: true}", "{stages: [{name: a, suspend: true}]}")) {
      untested.setSpec(YAML.unmarshal("spec: " + spec, HamstringPipeline.class).getSpec());
      assertExit(3, 5, second -> List.of(untested));
    }
  }

  @Test
  void severalPipelinesEndWithTheFirstFailureOrTheWorstOutcome() throws Exception {
    untested.getMetadata().setNamespace("other");
    untested.getMetadata().setUid("other");

    assertExit(3, 60, second -> List.of(untested, proven));
    assertExit(4, 9, second -> List.of(untested, second < 9 ? proven : failed));
    assertExit(0, 9, second -> second < 9 ? List.of(untested, proven) : List.of(proven));
  }

  @Test
  void aRecreatedPipelineCountsAsDeleted() {
    proven.getMetadata().setUid("other");

    assertThatThrownBy(() -> await(second -> List.of(second < 9 ? untested : proven)))
        .hasMessageContaining("no pipeline is left");
    assertThat(printed.toString(UTF_8)).contains("shop/pay: Deleted");
  }

  @Test
  void retriesAnUnavailableApiServerUntilTheTimeout() throws Exception {
    assertExit(4, 30, second -> duringOutage(second, 30));
    assertThatThrownBy(() -> await(second -> duringOutage(second, 90))).hasMessage("unavailable");
  }

  @Test
  void printsRejectedRecordsAtTheEndAndKeepsTheExitCode() throws Exception {
    var rejected = new PipelineCondition();
    rejected.type = "RecordsRejected";
    rejected.status = "True";
    rejected.message = "stage a dropped 100 % of its records";
    proven.getStatus().conditions.add(rejected);

    assertExit(0, 5, second -> List.of(proven));

    assertThat(printed.toString(UTF_8).lines())
        .containsExactly(
            "shop/pay: Proven: the rollout is complete",
            "shop/pay: RecordsRejected: stage a dropped 100 % of its records");
  }

  @Test
  void printsALineWhenATrialStartsOrEndsDuringARollout() throws Exception {
    var onTrial = pipeline("OnTrial", "RolloutInProgress", "True", "False");
    onTrial.getStatus().conditions.get(0).message = "canary trial running";
    var replacing = pipeline("Proven", "RolloutInProgress", "True", "False");
    replacing.getStatus().conditions.get(0).message = "1 outdated";

    assertExit(0, 30, second -> List.of(second < 10 ? onTrial : second < 30 ? replacing : proven));

    assertThat(printed.toString(UTF_8).lines())
        .containsExactly(
            "shop/pay: RollingOut: canary trial running",
            "shop/pay: RollingOut: 1 outdated",
            "shop/pay: Proven: the rollout is complete");
  }

  private List<HamstringPipeline> duringOutage(long second, int end) {
    if (second > 0 && second < end) {
      throw new KubernetesClientException("unavailable", 503, null);
    }
    return List.of(second == 0 ? proven : failed);
  }

  private void assertExit(int code, int seconds, LongFunction<List<HamstringPipeline>> atSecond)
      throws Exception {
    assertThat(await(atSecond)).isEqualTo(code);
    assertThat(elapsed).hasSeconds(seconds);
  }

  private int await(LongFunction<List<HamstringPipeline>> atSecond) throws Exception {
    elapsed = Duration.ZERO;
    return new RolloutWaiter(
            new PrintStream(printed, true, UTF_8),
            () -> atSecond.apply(elapsed.toSeconds()),
            duration -> elapsed = elapsed.plus(duration),
            allowsUntested)
        .await(atSecond.apply(0), Duration.ofSeconds(60))
        .exitCode();
  }

  private static HamstringPipeline pipeline(
      String version, String progress, String ready, String stalled) {
    return YAML.unmarshal(
        """
        metadata: {name: pay, namespace: shop, uid: one, generation: 2}
        spec: {stages: [{name: a}]}
        status:
          observedGeneration: 2
          stages: [{name: a, versionState: %s}, {name: removed}]
          conditions:
            - {type: Progressing, reason: %s}
            - {type: Ready, status: "%s"}
            - {type: Stalled, status: "%s"}
        """
            .formatted(version, progress, ready, stalled),
        HamstringPipeline.class);
  }
}
