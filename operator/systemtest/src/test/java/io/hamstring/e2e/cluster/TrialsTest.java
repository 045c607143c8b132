package io.hamstring.e2e.cluster;

import static io.hamstring.e2e.cluster.Waits.throughout;
import static io.hamstring.e2e.cluster.Waits.within;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.parallel.ExecutionMode.CONCURRENT;

import io.fabric8.kubernetes.api.model.Event;
import io.hamstring.e2e.drill.FaultyStage;
import io.hamstring.e2e.drill.RecordCounts;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ResourceLock;

/** A version that rejects each record meets something else, and no record is given up. */
@Tag("nightly")
@Tag("trials")
@Execution(CONCURRENT)
class TrialsTest {

  @RegisterExtension static final TestCluster CLUSTER = new TestCluster();

  /** It includes the time in which the operator notices a failure and the proven version starts. */
  private static final int LONGEST_WAIT = 90;

  @BeforeAll
  static void installCommand() {
    ManualCommand.installPackage(CLUSTER);
  }

  private static void assertRollout(TestPipeline pipeline, String column, int exitCode)
      throws IOException {
    var command = "hamstring status %s --wait --timeout 10s".formatted(pipeline.name());
    ManualCommand.start(CLUSTER, command).awaitExit(exitCode);
    assertThat(pipeline.kubectl("get")).contains("ROLLOUT").containsPattern(" (" + column + ")$");
  }

  private static Manifest manifest(String name, String fields) {
    return Manifest.withLogin(name, 6).withDeadLetters().withStage(fields);
  }

  /** New records have a result soon, and so have all earlier ones. */
  static void assertKeepsWorking(TestPipeline pipeline) {
    pipeline.traffic().awaitResultsOfNext(20, LONGEST_WAIT);
    pipeline.traffic().assertUndisturbed(0, LONGEST_WAIT);
  }

  /** A new worker does not get that one of six partitions by itself. */
  @Test
  @ResourceLock("first turn")
  void aVersionFailsAlthoughAllRecordsAreInOnePartition() {
    var pipeline = CLUSTER.create(manifest("skewed", "replicas: 3"));
    pipeline.traffic().skew();
    pipeline.traffic().start();

    pipeline.apply(pipeline.first().broken());
    pipeline.awaitFailedRollout();
    assertKeepsWorking(pipeline);

    pipeline.apply(pipeline.first().withStage("batch: {size: 40}"));
    pipeline.awaitSettled(300);
    assertKeepsWorking(pipeline);
    assertThat(pipeline.condition("Healthy").reason).isNotEqualTo("RepeatedMembershipLoss");
  }

  /** The offsets change only every 25 seconds, and the canary is assigned no partition. */
  @Test
  @ResourceLock("first turn")
  void aSlowStageWithABacklogKeepsItsWorkerWhenAVersionHangs() {
    var pipeline =
        CLUSTER.start(
            Manifest.of("slow", 1)
                .withClass(FaultyStage.class)
                .withStage(
                    "replicas: 1, batch: {size: 1}, config: {slow: '.', slowMillis: 25000}"));
    pipeline.traffic().awaitSent(50, 60);
    pipeline.traffic().pause();
    var old = pipeline.podNames();

    pipeline.apply(pipeline.first().withStage("config: {slowMillis: 3600000}"));

    pipeline.awaitFailedRollout();
    pipeline.assertStillRuns(old);
    assertThat(pipeline.condition("Stalled").message).contains("the old workers continue");
  }

  @Test
  @ResourceLock("third turn")
  void aVersionThatRejectsTheRecordWhichAServiceAlwaysFailsPassesItsTrial() {
    var record = "'\"r20\\.'";
    var pipeline =
        CLUSTER.create(
            Manifest.of("service", 1)
                .withClass(FaultyStage.class)
                .withDeadLetters()
                .withStage("replicas: 1, onPoison: {outageTolerance: 5s}")
                .withStage("config: {failing: %s}".formatted(record)));
    pipeline.traffic().start();
    pipeline.awaitMessage("PoisonRecords", "the record may be valid", 180);

    pipeline.apply(pipeline.first().withStage("config: {rejected: %s}".formatted(record)));

    pipeline.traffic().awaitResultsOfNext(20, 240);
    within(120, () -> assertThat(pipeline.stage().versionState).isEqualTo("Proven"));
    assertThat(pipeline.traffic().counts())
        .returns(1, RecordCounts::dead)
        .returns(0, RecordCounts::repeated);
  }

  /** The pause is longer than a failed worker waits before its next attempt. */
  @Test
  @ResourceLock("second turn")
  void aFailureOutlastsAPauseOfTheTrafficAndTheSecondOneIsFinal() {
    var pipeline = CLUSTER.start(manifest("pause", "replicas: 1"));
    var old = pipeline.podNames();
    pipeline.apply(pipeline.first().broken());
    pipeline.awaitFailedRollout();

    pipeline.traffic().pause();
    throughout(
        90,
        () -> {
          pipeline.assertStillRuns(old);
          pipeline.assertReason("Stalled", "RolloutFailed");
        });

    pipeline.traffic().resume();
    assertKeepsWorking(pipeline);

    pipeline.awaitMessage("Stalled", "failed twice on valid records", 180);
    within(60, () -> assertThat(pipeline.podNames()).isEqualTo(old));
    assertKeepsWorking(pipeline);
  }

  @Test
  @ResourceLock("third turn")
  void theProvenVersionReturnsIfTheFirstRecordsComeAfterTheRollout() throws IOException {
    var pipeline = CLUSTER.start(manifest("late", "replicas: 1"));
    assertRollout(pipeline, "Proven", 0);
    pipeline.traffic().drain();
    pipeline.apply(pipeline.first().broken());
    pipeline.awaitSettled(180);
    assertRollout(pipeline, "Untested", 3);
    assertThat(pipeline.events("VersionProven")).hasSize(1);
    assertThat(pipeline.events("RolloutInProgress")).isNotEmpty();
    for (var reason : List.of("WorkersNotReady", "RolloutInProgress")) {
      assertThat(pipeline.events(reason)).extracting(Event::getType).doesNotContain("Warning");
    }

    pipeline.traffic().resume();

    pipeline.awaitFailedRollout();
    pipeline.awaitMessage("Stalled", "has rolled back to the last proven version", 30);
    assertRollout(pipeline, "RolledBack|Failed", 4);
    assertKeepsWorking(pipeline);
  }

  @Test
  @ResourceLock("second turn")
  void aRewindInTheSameEditWaitsAlsoAfterASuspension() {
    var pipeline = CLUSTER.start(manifest("with-replay", "replicas: 1"));
    var old = pipeline.podNames();

    pipeline.apply(
        pipeline
            .first()
            .broken()
            .with("replays: [{stage: work, id: again, action: fromBeginning}]"));
    pipeline.awaitFailedRollout();
    pipeline.assertStillRuns(old);
    assertKeepsWorking(pipeline);

    pipeline.edit("suspend: true");
    within(60, () -> assertThat(pipeline.pods()).isEmpty());
    pipeline.edit("suspend: false");
    assertKeepsWorking(pipeline);
    assertThat(pipeline.replay(0).phase).isEqualTo("Pending");
  }

  @Test
  @ResourceLock("third turn")
  void aRenamedStageRunsUntilItsSuccessorWorks() {
    var pipeline = CLUSTER.start(manifest("rename", "replicas: 1, group: renamed"));
    var old = pipeline.podNames();
    var renamed = pipeline.first().withStage("name: other");

    pipeline.apply(renamed.broken());
    pipeline.awaitFailedRollout();
    pipeline.assertStillRuns(old);
    assertKeepsWorking(pipeline);

    pipeline.apply(renamed);
    within(
        180,
        () -> assertThat(CLUSTER.kubernetes().find(pipeline.pathOfDeployment("work"))).isEmpty());
    assertKeepsWorking(pipeline);
  }

  @Test
  @ResourceLock("first turn")
  void aStageWithoutReplicasThatWasCreatedSuspendedStarts() {
    var running = manifest("suspended", "concurrency: 1");
    var pipeline = CLUSTER.start(running.with("suspend: true"));

    pipeline.apply(running);

    assertKeepsWorking(pipeline);
  }
}
