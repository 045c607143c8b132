package io.hamstring.e2e.cluster;

import static io.hamstring.e2e.cluster.Waits.throughout;
import static io.hamstring.e2e.cluster.Waits.within;
import static org.assertj.core.api.Assertions.assertThat;

import io.hamstring.e2e.drill.FaultyStage;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Upgrades from the last release and returns to it, while records arrive. */
@Tag("nightly")
@Tag("cluster-upgrade")
class PreviousReleaseTest {

  @RegisterExtension
  static final TestCluster CLUSTER = TestCluster.withLastRelease("sweepInterval: 5s");

  private static final String CURRENT_WORKER = "hamstring-worker:" + Images.VERSION;
  private static final String RELEASED_WORKER = "hamstring-worker:released";
  private static final String REJECTION = "the record is bad";

  private static Manifest plain(String name) {
    return Manifest.of(name, 2).withDeadLetters().withClass(FaultyStage.class);
  }

  private static Manifest rejectingAll(TestPipeline pipeline) {
    return pipeline.first().withStage("config: {rejected: '.'}");
  }

  /**
   * Two stateful stages. The {@code feed} stage writes Avro keys without a mapping, and feeds the
   * lookup table of the {@code work} stage. A wrong result blocks the only partition.
   */
  private static Manifest chain(String name, String inputsOfWork) {
    var registry = Images.program(32, "registry", "8081", "[\"null\",\"string\"]");
    return Manifest.of(name, 1)
        .with(
            """
            template: {%2$s}, schemaRegistry: {url: "http://127.0.0.1:8081"},
            stages: [
              {name: feed, type: custom, processor: {className: %3$s}, template: {containers: [%4$s]},
               inputs: {topics: [%1$s-in]},
               outputs: {topics: [%1$s-table, %1$s-avro], schemas: [{topic: %1$s-avro, key: {version: 1}}]}},
              {name: work, type: custom, processor: {className: %3$s},
               inputs: {topics: [%5$s]}, outputs: {topics: [%1$s-out]},
               config: {table: rows}, lookupTables: [{name: rows, topic: %1$s-table}]}]
            """
                .formatted(
                    name,
                    Manifest.STAGE_JARS,
                    UpgradeCheckStage.class.getName(),
                    registry.put("name", "registry"),
                    inputsOfWork));
  }

  /**
   * The {@code followed} pipeline follows the changelog's steps. The {@code ignored} pipeline sets
   * no mapping, and keeps a stateful stage with two inputs. The {@code pinned} pipeline stays on
   * the released worker, as with a custom image. Of the other two, one fixes a failed spec before
   * the return, and one only after it.
   */
  @Test
  void eachRecordHasOneCorrectResultThroughTheUpgradeAndTheReturn() throws IOException {
    var followed = CLUSTER.start(chain("followed", "followed-avro"));
    var ignored = CLUSTER.start(chain("ignored", "ignored-avro, ignored-unused"));
    var pinned =
        CLUSTER.start(plain("pinned").withStage("template: {image: '" + RELEASED_WORKER + "'}"));
    var prepared = CLUSTER.start(plain("prepared"));
    var unprepared = CLUSTER.start(plain("unprepared"));
    Stream.of(followed, ignored).forEach(chain -> chain.traffic().awaitResultsOfNext(10, 120));
    var refusedToUpgrade = podsOf(ignored, "work").get(0).name();

    setTheMapping(followed);
    upgrade();

    Stream.of(followed, prepared, unprepared).forEach(one -> awaitProven(one, CURRENT_WORKER));
    within(300, () -> assertProven(ignored, "feed", CURRENT_WORKER));
    ignored.awaitMessage("SpecValid", "mapping", 30);
    ignored.awaitReason("Stalled", "RolloutFailed", 240);
    ignored.awaitMessage("Stalled", "do not share their state", 60);
    ignored.assertStillRuns(List.of(refusedToUpgrade));
    Stream.of(followed, ignored).forEach(chain -> chain.traffic().assertCatchesUp());
    rollOutWithTheReleasedWorker(pinned);
    Stream.of(prepared, unprepared).forEach(one -> one.apply(rejectingAll(one)));
    prepared.awaitFailedRollout();
    assertReportRequiresItsToken(prepared);
    unprepared.awaitFailedRollout();
    useALookupTable(prepared);
    prepared.rollOut(prepared.first().withStage("batch: {size: 40}"));
    awaitProven(prepared, CURRENT_WORKER);
    var lastGood = unprepared.podNames().get(0);

    run(ManualCommand.find("upgrade.md", "helm rollback", prepared));

    Stream.of(prepared, followed, ignored).forEach(one -> awaitProven(one, RELEASED_WORKER));
    unprepared.awaitReason("Stalled", "RolloutFailed", 240);
    throughout(60, () -> unprepared.assertStillRuns(List.of(lastGood)));
    unprepared.apply(unprepared.first());
    awaitProven(unprepared, RELEASED_WORKER);
    for (var pipeline : List.of(followed, ignored, pinned, prepared, unprepared)) {
      pipeline.traffic().drain();
      RecordChecks.assertOneOutputEach(pipeline.traffic().counts());
    }
  }

  private static void setTheMapping(TestPipeline pipeline) {
    var pods = pipeline.podNames();
    pipeline.edit("schemaRegistry: {mapping: v1}");
    pipeline.awaitSettled(60);
    assertThat(pipeline.podNames()).containsExactlyInAnyOrderElementsOf(pods);
  }

  /** Helm refuses the removed value, until it is renamed as the changelog says. */
  private static void upgrade() throws IOException {
    var upgrade = "helm upgrade hamstring " + TestOperator.CHART + " --namespace hamstring --wait";
    assertThat(ManualCommand.start(CLUSTER, upgrade + " --reset-then-reuse-values").awaitExit(1))
        .contains("sweepInterval");
    var values = run("helm get values hamstring --namespace hamstring --output yaml");
    var file = CLUSTER.folder().resolve("values.yaml");
    Files.writeString(file, values.replace("sweepInterval", "pollInterval"));
    run(upgrade + " --reset-values -f '" + file + "'");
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

  /** The table is the other pipeline's output. The stage loads it, but looks nothing up. */
  private static void useALookupTable(TestPipeline pipeline) {
    pipeline.apply(
        pipeline.first().withStage("lookupTables: [{name: rows, topic: unprepared-out}]"));
    within(180, () -> assertThat(pipeline.stage().lookupTables).isNotEmpty());
    awaitProven(pipeline, CURRENT_WORKER);
  }

  private static void awaitProven(TestPipeline pipeline, String image) {
    within(480, () -> pipeline.stages().forEach(one -> assertProven(pipeline, one.name, image)));
    pipeline.awaitSettled(180);
    TestCluster.report(pipeline.name(), image + " is proven");
  }

  private static void assertProven(TestPipeline pipeline, String stage, String image) {
    assertThat(podsOf(pipeline, stage))
        .extracting(pod -> pod.pod().getSpec().getContainers().get(0).getImage())
        .singleElement()
        .asString()
        .endsWith(image);
    assertThat(pipeline.stages())
        .filteredOn(status -> status.name.equals(stage))
        .singleElement()
        .satisfies(status -> assertThat(status.versionState).isEqualTo("Proven"));
  }

  private static List<TestPod> podsOf(TestPipeline pipeline, String stage) {
    var prefix = pipeline.name() + "-" + stage + "-";
    return pipeline.pods().stream().filter(pod -> pod.name().startsWith(prefix)).toList();
  }

  private static String run(String commands) throws IOException {
    return ManualCommand.start(CLUSTER, commands).awaitSuccess();
  }
}
