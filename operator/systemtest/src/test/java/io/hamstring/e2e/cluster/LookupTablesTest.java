package io.hamstring.e2e.cluster;

import static io.hamstring.e2e.cluster.Waits.within;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.parallel.ExecutionMode.CONCURRENT;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.parallel.Execution;

/**
 * A lookup table meets a failover, a bad rollout and a good one. The {@code feed} stage writes each
 * record to the table and to the {@code work} stage in one transaction, so a record that misses its
 * row becomes a dead letter.
 */
@Tag("nightly")
@Tag("rollouts")
@Execution(CONCURRENT)
class LookupTablesTest {

  @RegisterExtension static final TestCluster CLUSTER = new TestCluster();

  private static final int LONGEST_WAIT = 30;

  /** The input has one partition, so that each older record has been written to the table. */
  private static Manifest manifest(String topic, int batchSize) {
    return Manifest.of("rows", 1)
        .with(
            """
            template: {%s},
            stages: [
              {name: feed, type: custom, processor: {className: %2$s}, replicas: 1,
               inputs: {topics: [rows-in]}, outputs: {topics: [rows-table]}},
              {name: work, type: custom, processor: {className: %2$s}, replicas: 2,
               inputs: {stages: [feed]}, outputs: {topics: [rows-out]}, batch: {size: %4$d},
               onPoison: {deadLetterTopic: rows-dead},
               config: {table: rows}, lookupTables: [{name: rows, topic: %3$s}]}]
            """
                .formatted(Manifest.STAGE_JARS, RowCheckStage.class.getName(), topic, batchSize));
  }

  @Test
  void noRecordMissesItsRowThroughAFailoverAndRollouts() {
    var pipeline = CLUSTER.create(manifest("rows-table", 100));
    within(
        60,
        () ->
            assertThat(pipeline.stages().get(1).warnings)
                .isNotNull()
                .anyMatch(one -> one.contains("rows is empty")));
    pipeline.traffic().start();
    pipeline.traffic().awaitResultsOfNext(50, 120);
    int began = pipeline.traffic().mark();

    killTheOwner(pipeline);
    rejectAMissingTable(pipeline);
    rollOutAGoodChange(pipeline);

    pipeline.traffic().assertUndisturbed(began, LONGEST_WAIT);
    pipeline.traffic().drain();
    within(90, () -> assertStatusHasEachRow(pipeline));
    assertThat(pipeline.events("LookupTableNotCompacted")).isEmpty();
  }

  private static void killTheOwner(TestPipeline pipeline) {
    var owner =
        workers(pipeline).stream().filter(LookupTablesTest::hasPartition).findAny().orElseThrow();
    owner.signal("KILL");
    pipeline.traffic().awaitResultsOfNext(30, LONGEST_WAIT);
    within(
        120,
        () ->
            assertThat(CLUSTER.kubernetes().pod(owner.name())).matches(pod -> pod.isBackAfter(1)));
  }

  private static boolean hasPartition(TestPod worker) {
    var path = "/api/v1/namespaces/default/pods/%s:8080/proxy/report".formatted(worker.name());
    return !CLUSTER.kubernetes().get(path, JsonNode.class).path("partitions").isEmpty();
  }

  private static void rejectAMissingTable(TestPipeline pipeline) {
    var old = namesOfWorkers(pipeline);

    pipeline.apply(manifest("rows-typo", 100));

    pipeline.awaitReason("Stalled", "RolloutFailed", 120);
    assertThat(pipeline.condition("Stalled").message)
        .contains("rows-typo", "the old workers continue");
    pipeline.assertReason("TopicMissing", "TopicsExist");
    pipeline.assertStillRuns(old);
    assertThat(workers(pipeline))
        .filteredOn(pod -> !old.contains(pod.name()))
        .isNotEmpty()
        .allMatch(canary -> canary.restarts() == 0 && !canary.isReady());
  }

  private static void rollOutAGoodChange(TestPipeline pipeline) {
    var old = namesOfWorkers(pipeline);

    pipeline.apply(manifest("rows-table", 40));

    pipeline.awaitSettled(240);
    within(
        60, () -> assertThat(namesOfWorkers(pipeline)).hasSize(2).doesNotContainAnyElementsOf(old));
    pipeline.traffic().awaitResultsOfNext(30, LONGEST_WAIT);
  }

  private static void assertStatusHasEachRow(TestPipeline pipeline) {
    var stage = pipeline.stages().get(1);
    assertThat(stage.versionState).isEqualTo("Proven");
    assertThat(stage.warnings).isNull();
    assertThat(stage.lookupTables)
        .singleElement()
        .satisfies(table -> assertThat(table.rows).isEqualTo(pipeline.traffic().sent()));
  }

  private static List<TestPod> workers(TestPipeline pipeline) {
    return pipeline.pods().stream().filter(pod -> pod.name().startsWith("rows-work-")).toList();
  }

  private static List<String> namesOfWorkers(TestPipeline pipeline) {
    return workers(pipeline).stream().map(TestPod::name).toList();
  }
}
