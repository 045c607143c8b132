package io.hamstring.e2e.cluster;

import static io.hamstring.e2e.cluster.Waits.throughout;
import static io.hamstring.e2e.cluster.Waits.within;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.parallel.ExecutionMode.CONCURRENT;

import io.hamstring.e2e.drill.CountingStage;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ResourceLock;

/** Situations in which a remedy of the operator could do harm. */
@Tag("nightly")
@Tag("remedies")
@Execution(CONCURRENT)
class RemediesTest {

  @RegisterExtension static final TestCluster CLUSTER = new TestCluster();

  private static final String HAS_RETURNED = "has rolled back to the last proven version";

  private static Manifest manifest(String name) {
    return Manifest.withLogin(name, 4).withDeadLetters().withStage("replicas: 1");
  }

  private static void setSecret(String name, String value) {
    CLUSTER
        .kubernetes()
        .apply(
            "{apiVersion: v1, kind: Secret, metadata: {name: %s}, stringData: {value: '%s'}}"
                .formatted(name, value));
  }

  private static List<String> activePods(TestPipeline pipeline) {
    return Stream.ofNullable(pipeline.stage().roles)
        .flatMap(List::stream)
        .filter(worker -> "active".equals(worker.role))
        .map(worker -> worker.pod)
        .toList();
  }

  @Test
  @ResourceLock("first core")
  void theStandbyStaysActiveWhileTheOtherWorkerEndsAtEachStart() {
    var kubernetes = CLUSTER.kubernetes();
    var pipeline = CLUSTER.start(manifest("crash-loop").withStage("standby: 1"));
    within(60, () -> assertThat(activePods(pipeline)).hasSize(1));
    var crashing = activePods(pipeline).get(0);
    int began = pipeline.traffic().mark();

    throughout(130, () -> kubernetes.pod(crashing).killIfRunning());

    assertThat(activePods(pipeline))
        .isEqualTo(pipeline.podNames().stream().filter(pod -> !pod.equals(crashing)).toList());
    pipeline.traffic().assertUndisturbed(began, 45);
  }

  /**
   * With the wrong value, the sidecar rejects each record, also in a new pod of the old version.
   */
  @Test
  @ResourceLock("second core")
  void anOverwrittenSecretPutsTheProvenVersionOnTrialToo() {
    setSecret("rejected", "no-record");
    var variable = "{name: REJECTED, valueFrom: {secretKeyRef: {name: rejected, key: value}}}";
    var pipeline =
        CLUSTER.start(
            manifest("secret")
                .rejecting("$(REJECTED)")
                .withStage("processor: {container: {env: [" + variable + "]}}"));
    var old = pipeline.podNames().get(0);
    var replicaSet = old.substring(0, old.lastIndexOf('-') + 1);

    setSecret("rejected", ".");
    pipeline.awaitFailedRollout();
    TrialsTest.assertKeepsWorking(pipeline);

    CLUSTER.kubernetes().kubectl("delete pod " + old + " --now");
    pipeline.awaitMessage("Stalled", "the values of its Secrets have changed", 60);
    within(
        120,
        () ->
            assertThat(pipeline.pods())
                .filteredOn(pod -> pod.name().startsWith(replicaSet))
                .anyMatch(
                    pod ->
                        pod.log("worker", false)
                            .contains(
                                "releasing its partitions to the previous version's workers and retrying the trial in")));

    setSecret("rejected", "no-record");
    pipeline.traffic().assertCatchesUp();
  }

  /** The new version stores a format that the old one cannot read, and then fails. */
  @Test
  @ResourceLock("first core")
  void theOldVersionGivesUpNoRecordOnTheStateOfAFailedOne() {
    var old = manifest("state").withClass(CountingStage.class).withStage("config: {layout: old}");
    var pipeline = CLUSTER.start(old);

    pipeline.apply(old.withStage("config: {layout: new}"));
    pipeline.awaitFailedRollout();
    pipeline.awaitReason("StateDegraded", "UnprovenState", 90);

    pipeline.apply(old);
    pipeline.awaitSettled(90);
    assertThat(pipeline.traffic().counts().dead()).isZero();
    pipeline.awaitReason("StateDegraded", "UnprovenState", 60);
    // The old worker has to meet a record in each partition that it gets back.
    pipeline.traffic().awaitSent(150, 60);

    pipeline.edit("replays: [{stage: work, id: empty, action: discardState}]");
    pipeline.traffic().assertCatchesUp();
  }

  /**
   * The new version fails at one record after a quiet rollout, and the old one lacks its Secret.
   */
  @Test
  @ResourceLock("second core")
  void theFailingWorkerRunsUntilTheProvenVersionIsReady() {
    // The operator may not read this Secret.
    setSecret("mounted", "any");
    var mount =
        """
        template: {volumes: [{name: mounted, secret: {secretName: mounted}}],
          volumeMounts: [{name: mounted, mountPath: /mounted}]}
        """;
    var pipeline = CLUSTER.start(manifest("return").withStage(mount));
    int sent = pauseWithKnownFailureRate(pipeline);
    pipeline.rollOut(manifest("return").rejecting("\"r" + (sent + 10) + "\\."));
    var failing = pipeline.podNames();

    CLUSTER.kubernetes().kubectl("delete secret mounted");
    pipeline.traffic().resume();

    pipeline.awaitMessage("Stalled", "is not ready yet (", 90);
    pipeline
        .traffic()
        .await(
            150,
            counts -> {
              int later = counts.sent() - sent;
              assertThat(later).isGreaterThanOrEqualTo(450);
              assertThat(counts.waiting())
                  .as("one partition of four")
                  .isLessThanOrEqualTo(later / 3);
            });
    pipeline.assertStillRuns(failing);

    setSecret("mounted", "any");
    pipeline.traffic().assertCatchesUp();
    pipeline.awaitMessage("Stalled", HAS_RETURNED, 30);
  }

  /** The new version commits a few records, and then fails in all partitions. */
  @Test
  void theProvenVersionReturnsUnderAQuotaThatIsBelowTheReplicas() {
    var quota = PodQuota.create(CLUSTER.kubernetes(), "tight");
    var pipeline = CLUSTER.start(manifest("tight").withStage(quota.stageField()));
    int sent = pauseWithKnownFailureRate(pipeline);
    var ids = IntStream.range(sent + 10, sent + 30).mapToObj(Integer::toString);
    var failing = pipeline.first().rejecting(ids.collect(Collectors.joining("|", "\"r(", ")\\.")));
    pipeline.rollOut(failing);
    within(60, () -> assertThat(pipeline.allPods()).hasSize(1));
    quota.limitToOnePod();

    pipeline.apply(failing.withStage("replicas: 3"));
    pipeline.traffic().resume();

    pipeline.awaitMessage("Stalled", "exceeded quota", 90);
    // Two minutes without a commit, and then the ReplicaSet's next attempt to create a pod.
    pipeline.awaitMessage("Stalled", HAS_RETURNED, 360);
    pipeline.traffic().assertCatchesUp();
  }

  /** Returns the number of records so far. */
  private static int pauseWithKnownFailureRate(TestPipeline pipeline) {
    within(60, () -> pipeline.assertRemembersFailureRate(0));
    pipeline.traffic().drain();
    return pipeline.traffic().sent();
  }
}
