package io.hamstring.e2e.cluster;

import static io.hamstring.e2e.cluster.Waits.throughout;
import static io.hamstring.e2e.cluster.Waits.within;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.parallel.ExecutionMode.CONCURRENT;

import io.hamstring.e2e.drill.RecordCounts;
import io.hamstring.e2e.drill.SequenceStage;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.parallel.Execution;

/**
 * Two chains with state sleep and wake, and stay ready and healthy. A round takes six minutes, and
 * {@code -Dhamstring.sleep.rounds} asks for more than five.
 */
@Tag("nightly")
@Tag("sleep")
@Execution(CONCURRENT)
class SleepTest {

  @RegisterExtension static final TestCluster CLUSTER = new TestCluster();

  private static final int ROUNDS = Integer.getInteger("hamstring.sleep.rounds", 5);
  private static final Meeting CRASH = new Meeting(() -> CLUSTER.operator().killAndAwaitReturn());

  @AutoClose private final Meeting.Member crash = CRASH.join();

  private TestPipeline chain;
  private String readySince;
  private String healthySince;

  /** The role is that of the second stage, as {@link SequenceStage} describes it. */
  private static Manifest manifest(String name, String role) {
    var shared =
        "type: custom, processor: {className: %s}, autoscaling: {minReplicas: 0, maxReplicas: 1}, template: {%s}"
            .formatted(SequenceStage.class.getName(), Manifest.STAGE_JARS);
    return Manifest.of(name, 4)
        .with(
            """
            kafka: {topics: {prefix: %1$s-}},
            stages: [
              {name: first, inputs: {topics: [%1$s-in]}, config: {role: first}, %3$s},
              {name: second, inputs: {stages: [first]}, outputs: {topics: [%1$s-out]}, config: {role: %2$s},
                onPoison: {deadLetterTopic: %1$s-dead}, %3$s}]
            """
                .formatted(name, role, shared));
  }

  @Test
  void aChainWakesForEachBurstAndSleepsThroughARestartOfTheOperator() {
    start("sleep-a");
    sleepAndWake();

    fallAsleep();
    var generations = generations();
    crash.attend();
    // Longer than the minute after which an unknown lag wakes a stage.
    throughout(75, () -> assertThat(generations()).isEqualTo(generations));
    sendBurst("after the restart");
    assertStayedWell();

    for (int round = 3; round <= ROUNDS; round++) {
      sleepAndWake();
    }
  }

  @Test
  void aBadEditSleepsOnTrialUntilRecordsBringTheProvenVersionBack() {
    start("sleep-b");
    sleepAndWake();
    fallAsleep();
    crash.attend();
    sendBurst("after the restart");
    assertStayedWell();

    fallAsleep();
    chain.apply(manifest("sleep-b", "broken"));
    chain.awaitSettled(180);
    assertThat(chain.stages()).extracting(stage -> stage.readyReplicas).containsExactly(1, 1);
    readySince = awaitTrue("Ready", 10);

    fallAsleep();
    assertVersions("Proven", "OnTrial");
    sendBurst("with a rollback");
    within(30, () -> assertVersions("Proven", "RolledBack"));
    chain.apply(chain.first());
    chain.awaitSettled(120);
    awaitHealth(240);

    for (int round = 5; round <= ROUNDS; round++) {
      sleepAndWake();
    }
  }

  private void start(String name) {
    chain = CLUSTER.start(manifest(name, "second"));
    sendBurst("awake");
    awaitHealth(60);
  }

  private void sleepAndWake() {
    fallAsleep();
    sendBurst("woken");
    assertStayedWell();
  }

  private void fallAsleep() {
    within(
        420,
        () -> {
          assertThat(chain.stages())
              .allMatch(stage -> stage.scaling != null && "Sleeping".equals(stage.scaling.reason));
          assertThat(chain.allPods()).isEmpty();
        });
    assertStayedWell();
  }

  /** Sends records until the first ones have passed, and prints their longest wait. */
  private void sendBurst(String occasion) {
    var traffic = chain.traffic();
    int began = traffic.mark();
    traffic.resume();
    traffic.awaitResultsOfNext(20, 240);
    traffic.drain();
    RecordChecks.assertOneOutputEach(traffic.counts());
    var slowest = traffic.since(began).stream().mapToInt(RecordCounts::slowestMillis).max();
    TestCluster.report(
        chain.name(), occasion + ": " + slowest.orElseThrow() + " ms from a record to its result");
  }

  private void awaitHealth(int seconds) {
    chain.awaitReason("Healthy", "NoSymptoms", seconds);
    healthySince = awaitTrue("Healthy", 10);
    readySince = awaitTrue("Ready", 10);
  }

  private String awaitTrue(String type, int seconds) {
    within(seconds, () -> assertThat(chain.condition(type).status).as(type).isEqualTo("True"));
    return chain.condition(type).lastTransitionTime;
  }

  /** Each alert makes Healthy false, so its last transition shows even a short one. */
  private void assertStayedWell() {
    assertTrueSince("Ready", readySince);
    assertTrueSince("Healthy", healthySince);
  }

  private void assertTrueSince(String type, String time) {
    var condition = chain.condition(type);
    assertThat(List.of(condition.status, condition.lastTransitionTime))
        .as("%s: %s", type, condition.message)
        .containsExactly("True", time);
  }

  private void assertVersions(String... states) {
    assertThat(chain.stages()).extracting(stage -> stage.versionState).containsExactly(states);
  }

  private List<Long> generations() {
    return Stream.of("first", "second")
        .map(stage -> chain.deployment(stage).getMetadata().getGeneration())
        .toList();
  }
}
