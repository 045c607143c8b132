package io.hamstring.e2e.cluster;

import static io.hamstring.e2e.cluster.Waits.within;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.parallel.ExecutionMode.CONCURRENT;

import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.parallel.Execution;

/**
 * A {@code repartition} stage merges two partitions into one key, a {@code sort} stage restores the
 * time order, and {@link TimeOrderStage} dead-letters a record if that order or its own state is
 * wrong. The other partition of the {@code sort} stage stays empty.
 */
@Tag("nightly")
@Tag("event-time")
@Execution(CONCURRENT)
class SortedChainTest {

  @RegisterExtension static final TestCluster CLUSTER = new TestCluster();

  private static final List<String> STAGES = List.of("merge", "sorted", "work");

  private static Manifest chain(String name, Class<?> reader) {
    return Manifest.of(name, 2)
        .with(
            """
              kafka: {topics: {prefix: %4$s-}},
              stages: [
                {name: merge, type: repartition, replicas: 1, template: {%1$s},
                 inputs: {topics: [%4$s-in]}, config: {key: /qtype_name}},
                {name: sorted, type: sort, replicas: 1, template: {%1$s},
                 inputs: {stages: [merge]}, config: {lateness: 5s, late: forward}},
                {name: work, type: custom, processor: {className: %3$s}, replicas: 1, template: {%1$s, %2$s},
                 inputs: {stages: [sorted]}, outputs: {topics: [%4$s-out]},
                 onPoison: {deadLetterTopic: %4$s-dead}}]
              """
                .formatted(
                    "env: [{name: VERSION, value: first}]",
                    Manifest.STAGE_JARS,
                    reader.getName(),
                    name));
  }

  @Test
  void aSortedChainStaysExactThroughAKillAndARolloutOfEachStage() {
    var pipeline = CLUSTER.start(chain("chain", TimeOrderStage.class));
    pipeline.assertContinuesExactly("the start");

    for (var stage : STAGES) {
      pipeline.killWorker(stage);
      pipeline.assertContinuesExactly("a kill of " + stage);
    }
    for (var stage : STAGES) {
      rollOut(pipeline, stage);
      pipeline.assertContinuesExactly("a rollout of " + stage);
    }

    // The last records leave the buffer without further input.
    pipeline.traffic().drain();
    RecordChecks.assertOneOutputEach(pipeline.traffic().counts());
    TestCluster.report(pipeline.name(), pipeline.traffic().counts());
  }

  @Test
  void eachTimerFiresOnceThroughAKillAndARolloutOfItsStage() {
    var pipeline = CLUSTER.start(chain("timers", DelayStage.class));
    pipeline.assertContinuesExactly("the start");

    pipeline.killWorker("work");
    pipeline.assertContinuesExactly("a kill");
    rollOut(pipeline, "work");
    pipeline.assertContinuesExactly("a rollout");

    // The last timers fire without further input.
    pipeline.traffic().drain();
    RecordChecks.assertOneOutputEach(pipeline.traffic().counts());
    TestCluster.report(pipeline.name(), pipeline.traffic().counts());
  }

  private static void rollOut(TestPipeline pipeline, String stage) {
    var old = pipeline.worker(stage).name();
    pipeline.replace("stages/" + STAGES.indexOf(stage) + "/template/env/0/value", "second");
    within(180, () -> assertThat(pipeline.worker(stage).name()).isNotEqualTo(old));
    pipeline.awaitSettled(120);
  }
}
