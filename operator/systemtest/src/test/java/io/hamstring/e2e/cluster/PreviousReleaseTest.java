package io.hamstring.e2e.cluster;

import static io.hamstring.e2e.cluster.Waits.throughout;
import static io.hamstring.e2e.cluster.Waits.within;
import static org.assertj.core.api.Assertions.assertThat;

import io.hamstring.e2e.drill.CountingStage;
import io.hamstring.e2e.drill.FaultyStage;
import java.io.IOException;
import java.util.List;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Upgrades from the last release and returns to it, while records arrive. */
@Tag("nightly")
@Tag("cluster-upgrade")
class PreviousReleaseTest {

  @RegisterExtension static final TestCluster CLUSTER = TestCluster.withLastRelease();

  private static final String CURRENT_WORKER = "hamstring-worker:" + Images.VERSION;
  private static final String RELEASED_WORKER = "hamstring-worker:released";
  private static final String REJECTION = "the record is bad";
  private static final String UPGRADE =
      "helm upgrade hamstring %s --namespace hamstring --reset-then-reuse-values --wait"
          .formatted(TestOperator.CHART);
  private static final String ROWS = "SELECT count(*), count(DISTINCT value) FROM booked";
  private static final String FINGERPRINTS =
      "SELECT count(*) FROM hamstring_rejections WHERE topic_id LIKE '%:last'";

  private static Manifest plain(String name) {
    return Manifest.of(name, 2).withDeadLetters().withClass(FaultyStage.class);
  }

  private static Manifest rejectingAll(TestPipeline pipeline) {
    return pipeline.first().withStage("config: {rejected: '.'}");
  }

  /**
   * Two stateful stages. The {@code feed} stage writes Avro keys, and feeds the lookup table of the
   * {@code work} stage. A wrong result blocks the only partition.
   */
  private static Manifest chain(String name) {
    var registry = Images.program(32, "registry", "8081", "[\"null\",\"string\"]");
    return Manifest.of(name, 1)
        .with(
            """
            template: {%2$s}, schemaRegistry: {url: "http://127.0.0.1:8081", mapping: v1},
            stages: [
              {name: feed, type: custom, processor: {className: %3$s}, template: {containers: [%4$s]},
               inputs: {topics: [%1$s-in]},
               outputs: {topics: [%1$s-table, %1$s-avro], schemas: [{topic: %1$s-avro, key: {version: 1}}]}},
              {name: work, type: custom, processor: {className: %3$s},
               inputs: {topics: [%1$s-avro]}, outputs: {topics: [%1$s-out]},
               config: {table: rows}, lookupTables: [{name: rows, topic: %1$s-table}]}]
            """
                .formatted(
                    name,
                    Manifest.STAGE_JARS,
                    UpgradeCheckStage.class.getName(),
                    registry.put("name", "registry")));
  }

  /** A stateful stage whose annotation has remained from an earlier edit. */
  private static Manifest withLeftoverConfirmation(String name) {
    return Manifest.of(name, 1)
        .withClass(CountingStage.class)
        .withStage("group: " + name)
        .annotated("hamstring.io/new-group: " + name);
  }

  /** The {@code book} stage inserts each record into the table with the pipeline's name. */
  private static Manifest withSqlStage(String name) {
    return Manifest.of(name, 2)
        .with(
            """
            stages: [
              {name: work, type: logserver, inputs: {topics: [%1$s-in]}, outputs: {topics: [%1$s-out]}},
              {name: book, type: sql, inputs: {topics: [%1$s-in]},
               config: {url: "%2$s", username: %3$s, statement: "INSERT INTO %1$s VALUES (:value)"}}]
            """
                .formatted(name, NodeDatabase.URL, NodeDatabase.USER));
  }

  /**
   * The {@code pinned} pipeline stays on the released worker, as with a custom image. The {@code
   * failed} pipeline returns with a spec whose trial has failed.
   */
  @Test
  void eachRecordHasOneCorrectResultThroughTheUpgradeAndTheReturn() throws IOException {
    try (var database = NodeDatabase.start(CLUSTER.kubernetes(), CLUSTER.folder())) {
      // The table has no unique key, because a key would hide duplicates.
      database.query("CREATE TABLE booked (value text)");
      var stateful = CLUSTER.start(chain("stateful"));
      var booked = CLUSTER.start(withSqlStage("booked"));
      var leftover = CLUSTER.start(withLeftoverConfirmation("leftover"));
      var failed = CLUSTER.start(plain("failed"));
      var pinned =
          CLUSTER.start(plain("pinned").withStage("template: {image: '" + RELEASED_WORKER + "'}"));
      var all = List.of(stateful, booked, leftover, failed, pinned);
      all.forEach(one -> one.traffic().awaitResultsOfNext(10, 120));

      run(UPGRADE);

      awaitProvenWithoutRefusal(List.of(stateful, booked, leftover, failed), CURRENT_WORKER, all);
      within(60, () -> assertThat(database.query(FINGERPRINTS)).isEqualTo("2"));
      assertThatTheAnnotationConfirmsNoEdit(leftover);
      rollOutWithTheReleasedWorker(pinned);
      failed.apply(rejectingAll(failed));
      failed.awaitFailedRollout();
      assertReportRequiresItsToken(failed);
      var lastGood = failed.podNames().getFirst();

      run(ManualCommand.find("upgrade.md", "helm rollback", failed));

      awaitProvenWithoutRefusal(List.of(stateful, booked, leftover), RELEASED_WORKER, all);
      failed.awaitReason("Stalled", "RolloutFailed", 240);
      throughout(60, () -> failed.assertStillRuns(List.of(lastGood)));
      failed.apply(failed.first());
      awaitProven(failed, RELEASED_WORKER);
      for (var pipeline : all) {
        pipeline.traffic().drain();
        RecordChecks.assertOneOutputEach(pipeline.traffic().counts());
      }
      var oneRowEach = "%1$d|%1$d".formatted(booked.traffic().sent());
      within(60, () -> assertThat(database.query(ROWS)).isEqualTo(oneRowEach));
    }
  }

  /** Waits for the new workers, and checks that no running pipeline is refused or stopped. */
  private static void awaitProvenWithoutRefusal(
      List<TestPipeline> changing, String image, List<TestPipeline> running) {
    var waits = new TreeSet<String>();
    within(
        600,
        () -> {
          running.stream().flatMap(PreviousReleaseTest::waitsOf).forEach(waits::add);
          changing.forEach(pipeline -> assertProven(pipeline, image));
        });
    assertThat(waits).isEmpty();
    changing.forEach(pipeline -> awaitProven(pipeline, image));
  }

  private static Stream<String> waitsOf(TestPipeline pipeline) {
    var refusals =
        Stream.of(pipeline.condition("SpecValid"))
            .filter(condition -> !condition.status.equals("True"));
    var blocks =
        Stream.of("IdentityConflict", "DataLoss", "StateDegraded")
            .map(pipeline::condition)
            .filter(condition -> condition.status.equals("True"));
    var stops =
        pipeline.stages().stream()
            .filter(stage -> pipeline.deployment(stage.name).getSpec().getReplicas() == 0)
            .map(stage -> "stage " + stage.name + " has no replicas");
    return Stream.concat(Stream.concat(refusals, blocks).map(found -> found.message), stops)
        .map(text -> pipeline.name() + ": " + text);
  }

  private static void assertThatTheAnnotationConfirmsNoEdit(TestPipeline pipeline) {
    var pods = pipeline.podNames();
    pipeline.apply(pipeline.first().withStage("inputs: {topics: [another-input]}"));
    pipeline.awaitMessage("SpecValid", "new-group=" + pipeline.name() + "@2", 60);
    assertThat(pipeline.condition("SpecValid").status).isEqualTo("False");
    pipeline.traffic().awaitResultsOfNext(30, 120);
    pipeline.apply(pipeline.first());
    pipeline.awaitSettled(60);
    assertThat(pipeline.podNames()).isEqualTo(pods);
  }

  /** The new operator fails a bad version of the released worker, and proves a good one. */
  private static void rollOutWithTheReleasedWorker(TestPipeline pipeline) {
    awaitProven(pipeline, RELEASED_WORKER);
    pipeline.apply(rejectingAll(pipeline));
    pipeline.awaitFailedRollout();
    pipeline.rollOut(pipeline.first().withStage("batch: {size: 40}"));
    awaitProven(pipeline, RELEASED_WORKER);
  }

  /** The operator and the runbook's command see why the canary has failed, but no other caller. */
  private static void assertReportRequiresItsToken(TestPipeline pipeline) throws IOException {
    var canary = pipeline.podNames().get(1);
    var path = "/api/v1/namespaces/default/pods/%s:8080/proxy/report".formatted(canary);
    var withToken =
        ManualCommand.find("runbook.md", "report-token", pipeline)
            .replace("shop", "default")
            .replace("orders-totals", pipeline.name() + "-work")
            .replace("POD", canary);

    assertThat(CLUSTER.kubernetes().find(path).orElseThrow())
        .contains("TRIAL_FAILED")
        .doesNotContain(REJECTION);
    assertThat(run(withToken)).contains(REJECTION);
    assertThat(pipeline.condition("Stalled").message).contains(REJECTION);
  }

  private static void awaitProven(TestPipeline pipeline, String image) {
    within(480, () -> assertProven(pipeline, image));
    pipeline.awaitSettled(180);
    TestCluster.report(pipeline.name(), image + " is proven");
  }

  private static void assertProven(TestPipeline pipeline, String image) {
    for (var stage : pipeline.stages()) {
      assertThat(podsOf(pipeline, stage.name))
          .extracting(pod -> pod.pod().getSpec().getContainers().getFirst().getImage())
          .singleElement()
          .asString()
          .endsWith(image);
      assertThat(stage.versionState).as("%s/%s", pipeline.name(), stage.name).isEqualTo("Proven");
    }
  }

  private static List<TestPod> podsOf(TestPipeline pipeline, String stage) {
    var prefix = pipeline.name() + "-" + stage + "-";
    return pipeline.pods().stream().filter(pod -> pod.name().startsWith(prefix)).toList();
  }

  private static String run(String commands) throws IOException {
    return ManualCommand.start(CLUSTER, commands).awaitSuccess();
  }
}
