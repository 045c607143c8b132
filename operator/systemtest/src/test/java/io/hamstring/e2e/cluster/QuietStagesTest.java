package io.hamstring.e2e.cluster;

import static io.hamstring.e2e.cluster.Waits.throughout;
import static io.hamstring.e2e.cluster.Waits.within;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.parallel.ExecutionMode.CONCURRENT;

import io.hamstring.e2e.drill.CountingStage;
import io.hamstring.e2e.drill.FaultyStage;
import java.util.concurrent.Semaphore;
import org.junit.jupiter.api.MethodOrderer.OrderAnnotation;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.parallel.Execution;

/** Edits and upgrades meet stages that are idle or asleep, and the autoscaler meets quiet ones. */
@Tag("nightly")
@Tag("quiet")
@Execution(CONCURRENT)
@TestMethodOrder(OrderAnnotation.class)
class QuietStagesTest {

  @RegisterExtension
  static final TestCluster CLUSTER = new TestCluster("watchNamespaces: [default]");

  /** The last release has an operator of its own, so that no other case waits for its upgrade. */
  private static final String RELEASED = "released";

  private static final String RELEASED_VALUES =
      "crds: {install: false}, watchNamespaces: [" + RELEASED + "]";

  private static final Meeting INSTALLATION = new Meeting(QuietStagesTest::installLastRelease);

  /** The pull secret makes a new version also for a stage with its own image. */
  private static final Meeting UPGRADE =
      new Meeting(
          () ->
              TestOperator.install(
                  CLUSTER.kubernetes(),
                  RELEASED,
                  TestOperator.CHART,
                  RELEASED_VALUES + ", imagePullSecrets: [{name: unused}]"));

  /** Two cores are too few for several trials at once. */
  private static final Semaphore TRIAL = new Semaphore(1, true);

  private static final String SLEEPS = "autoscaling: {minReplicas: 0, maxReplicas: 1}";
  private static final String GROWS = "autoscaling: {maxReplicas: 2}";

  /** The stage gives up each record whose ID ends with 99. */
  private static final String ONE_PERCENT_BAD = "config: {rejected: '99[.]example'}";

  private static void installLastRelease() {
    var chart = TestOperator.releasedChart();
    TestOperator.install(CLUSTER.kubernetes(), RELEASED, chart, RELEASED_VALUES);
    CLUSTER.createStages(RELEASED);
  }

  private static Manifest manifest(String name, Class<?> stage, String... fields) {
    return Manifest.of(name, 4)
        .with("alerts: {deadLetterPercent: 5}")
        .withClass(stage)
        .withStage(String.join(", ", fields));
  }

  /** The operator counts recent failures over five minutes. */
  @Test
  void theShareOfBadRecordsOutlastsIdleness() {
    var pipeline =
        CLUSTER.start(
            manifest("idle", CountingStage.class, "replicas: 1", ONE_PERCENT_BAD)
                .withDeadLetters());
    becomesQuiet(pipeline);
    var pods = pipeline.podNames();
    throughout(320, () -> pipeline.assertStillRuns(pods));

    pipeline.rollOut(
        pipeline.first().withStage("config: {unused: changed}, trial: {duration: 30s}"));
    pipeline.assertRemembersFailureRate(100);
    passesTrial(pipeline);
  }

  @Test
  void theShareOfBadRecordsOutlastsSleepAndACrashOfTheOperator() {
    var pipeline =
        CLUSTER.start(
            manifest("asleep", FaultyStage.class, SLEEPS, ONE_PERCENT_BAD).withDeadLetters());
    fallsAsleep(pipeline);
    CLUSTER.operator().killAndAwaitReturn();

    // The same image under another name.
    pipeline.apply(
        pipeline.first().withStage("template: {image: 'hamstring-worker:" + Images.VERSION + "'}"));

    within(180, () -> assertThat(pipeline.stage().readyReplicas).isEqualTo(1));
    pipeline.assertRemembersFailureRate(100);
    passesTrial(pipeline);
  }

  @Test
  void aStageSleepsThroughAnUpgradeAndPassesItsTrial() {
    passesTrial(
        sleepsThroughUpgrade(manifest("upgrade", CountingStage.class, SLEEPS, ONE_PERCENT_BAD)));
  }

  @Test
  void aStageWithTheImageOfTheLastReleasePassesItsTrialAfterAnUpgrade() {
    var image = "template: {image: 'hamstring-worker:released'}";
    passesTrial(
        sleepsThroughUpgrade(
            manifest("old-image", CountingStage.class, SLEEPS, ONE_PERCENT_BAD, image)));
  }

  @Test
  void theFirstWakeAfterAnUpgradeMayWaitForANode() {
    var kubernetes = CLUSTER.kubernetes();
    kubernetes.kubectl("label node node pool=spare");
    var pipeline =
        sleepsThroughUpgrade(
            manifest("node", FaultyStage.class, SLEEPS, "template: {nodeSelector: {pool: spare}}"));

    kubernetes.kubectl("label node node pool-");
    pipeline.traffic().resume();
    within(90, () -> pipeline.assertReplicas(1));
    throughout(170, () -> assertNoProblem(pipeline));
    assertThat(pipeline.condition("Ready").message).contains("cannot be scheduled");

    kubernetes.kubectl("label node node pool=spare");
    Waits.until(
        120,
        "the version is proven",
        () -> {
          assertNoProblem(pipeline);
          return "Proven".equals(pipeline.stage().versionState);
        });
    pauseAndCount(pipeline);
    assertThat(pipeline.events("RolloutFailed")).isEmpty();
  }

  /** The records 600 to 999 take two minutes together. */
  @Test
  void aStageGrowsForSlowRecordsAndShrinksAfterThem() {
    var slow = "concurrency: 1, batch: {size: 5}, config: {slow: 'r[6-9][0-9][0-9][.]example'}";
    var pipeline =
        CLUSTER.start(manifest("slow", FaultyStage.class, GROWS, slow).withDeadLetters());

    within(240, () -> pipeline.assertReplicas(2));
    pipeline.traffic().awaitResultsUpTo(999, 180);
    pipeline.traffic().awaitNoBacklog(60);

    within(540, () -> pipeline.assertReplicas(1));
    pauseAndCount(pipeline);
  }

  @Test
  void recordsThatFillABatchAddNoWorker() {
    var batch = "batch: {size: 1000, timeout: 20s}";
    var pipeline =
        CLUSTER.start(manifest("filling", FaultyStage.class, GROWS, batch).withDeadLetters());

    throughout(240, () -> pipeline.assertReplicas(1));

    pauseAndCount(pipeline);
  }

  /** Seven cases run at a time, and this short one follows the first that ends. */
  @Test
  @Order(Order.DEFAULT + 1)
  void aBlockedPartitionAddsNoWorker() {
    var bad = "config: {rejected: 'r99[.]example'}";
    var pipeline = CLUSTER.start(manifest("blocked", FaultyStage.class, GROWS, bad));
    pipeline.awaitReason("PoisonRecords", "PartitionBlocked", 90);

    throughout(240, () -> pipeline.assertReplicas(1));

    var counts = pipeline.traffic().counts();
    assertThat(counts.firstWaiting()).isEqualTo(99);
    assertThat(counts.waiting()).isLessThanOrEqualTo(counts.sent() / 3);
  }

  /** A problem stays active for at least ten seconds, so the polls miss none. */
  private static void assertNoProblem(TestPipeline pipeline) {
    var health = pipeline.condition("Healthy");
    assertThat(health.status).as(health.message).isNotEqualTo("False");
  }

  /** Each record has one result, and exactly the bad ones are dead letters. */
  private static void pauseAndCount(TestPipeline pipeline) {
    pipeline.traffic().drain();
    var counts = pipeline.traffic().counts();
    boolean hasBadRecords = pipeline.first().resource().at("/spec/stages/0/config").has("rejected");
    RecordChecks.assertOneResultEach(hasBadRecords ? counts.sent() / 100 : 0, counts);
    TestCluster.report(pipeline.name(), counts);
  }

  private static void becomesQuiet(TestPipeline pipeline) {
    pipeline.traffic().awaitSent(200, 90);
    pauseAndCount(pipeline);
  }

  private static void fallsAsleep(TestPipeline pipeline) {
    becomesQuiet(pipeline);
    within(410, () -> assertThat(pipeline.scaling().reason).isEqualTo("Sleeping"));
    within(60, () -> assertThat(pipeline.pods()).isEmpty());
  }

  private static TestPipeline sleepsThroughUpgrade(Manifest manifest) {
    try (var upgrade = UPGRADE.join()) {
      INSTALLATION.join().attend();
      var pipeline = CLUSTER.start(manifest.withDeadLetters().in(RELEASED));
      fallsAsleep(pipeline);
      upgrade.attend();
      within(300, () -> assertThat(pipeline.stage().versionState).isEqualTo("OnTrial"));
      pipeline.assertReplicas(0);
      return pipeline;
    }
  }

  private static void passesTrial(TestPipeline pipeline) {
    assertThat(pipeline.stage().versionState).isEqualTo("OnTrial");
    int sent = pipeline.traffic().sent();
    TRIAL.acquireUninterruptibly();
    try {
      pipeline.traffic().resume();
      within(120, () -> assertThat(pipeline.stage().versionState).isEqualTo("Proven"));
    } finally {
      TRIAL.release();
    }
    pipeline
        .traffic()
        .await(60, counts -> assertThat(counts.sent()).isGreaterThanOrEqualTo(sent + 200));
    pauseAndCount(pipeline);
    assertThat(pipeline.events("RolloutFailed")).isEmpty();
  }
}
