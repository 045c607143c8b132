package io.hamstring.e2e.scenario;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.hamstring.api.v1alpha1.StageStatus;
import io.hamstring.operator.telemetry.TimeScale;
import io.hamstring.stage.InputRecord;
import io.hamstring.stage.RecordOutput;
import io.hamstring.stage.StateStore;
import io.hamstring.stage.StatefulRecordProcessor;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.NewTopic;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Autoscales real workers whose state exceeds the 61 MiB of one default pod. The five-minute
 * scale-down delay lasts 10 seconds.
 */
@Tag("nightly")
class StateScalingScenarioTest {

  private static final Duration TIMEOUT = Duration.ofMinutes(2);
  private static final Duration LONGER_THAN_A_SCALE_DOWN = Duration.ofSeconds(40);
  private static final int KEYS_PER_MIB = 16;
  private static final int VALUE_BYTES = (1 << 20) / KEYS_PER_MIB;
  private static final int CYCLE_PARTITIONS = 4;

  private final List<String> expected = new ArrayList<>();
  private ScenarioPipeline pipeline;
  private int valuesPerPartition;

  /** Counts equal records in large values. */
  public static final class LargeCounter implements StatefulRecordProcessor {
    @Override
    public void process(InputRecord record, StateStore store, RecordOutput output) {
      var value = Objects.requireNonNullElse(store.get(record.text()), new byte[VALUE_BYTES]);
      output.send(null, record.text() + "=" + ++value[0]);
      store.put(record.text(), value);
    }
  }

  /** Resizes its partition's state to the record's number of values, and emits both sizes. */
  public static final class ResizedState implements StatefulRecordProcessor {
    @Override
    public void process(InputRecord record, StateStore store, RecordOutput output) {
      int wanted = Integer.parseInt(record.text());
      int size = 0;
      while (store.get("key-" + size) != null) {
        size++;
      }
      IntStream.range(size, wanted).forEach(key -> store.put("key-" + key, new byte[VALUE_BYTES]));
      IntStream.range(wanted, size).forEach(key -> store.delete("key-" + key));
      output.send(null, size + " to " + wanted);
    }
  }

  /** Each step is one record per partition, so the load never adds a worker. */
  @Test
  void workersFollowACycleOfStateWithoutBlocking(@TempDir Path folder) throws Exception {
    try (var scenario = ScenarioCluster.start(folder, new TimeScale(30))) {
      pipeline = scenario.pipeline("cycle");
      var input = new NewTopic(pipeline.input(), CYCLE_PARTITIONS, (short) 1);
      scenario.admin().createTopics(List.of(input)).all().get();
      pipeline.create(
          "kafka: {topics: {partitions: %d}}".formatted(CYCLE_PARTITIONS),
          "stage: {replicas: null, autoscaling: {minReplicas: 1, maxReplicas: 4}}",
          "stage: {processor: {className: %s}}".formatted(ResizedState.class.getName()));
      pipeline.awaitConditionFalse("TopicMissing");
      long limit = await().atMost(TIMEOUT).until(() -> stage().state, Objects::nonNull).limitBytes;

      resizeAndExpect(limit * 40 / 100, 1);
      resizeAndExpect(limit * 84 / 100, 2);
      await()
          .during(LONGER_THAN_A_SCALE_DOWN)
          .atMost(TIMEOUT)
          .failFast("two workers at 42% were not kept", () -> replicas() != 2)
          .until(() -> stage().warnings == null);
      resizeAndExpect(limit * 162 / 100, 4);
      resizeAndExpect(limit * 140 / 100, 2);
      resizeAndExpect(limit * 40 / 100, 1);
      resizeAndExpect(0, 1);
    }
  }

  /** The outputs arrive only if the workers from before this step can hold the new state. */
  private void resizeAndExpect(long bytes, int workers) {
    int before = replicas();
    int size = (int) (bytes / CYCLE_PARTITIONS / VALUE_BYTES);
    for (int partition = 0; partition < CYCLE_PARTITIONS; partition++) {
      pipeline.send(partition, Stream.of(Integer.toString(size)));
      expected.add(valuesPerPartition + " to " + size);
    }
    valuesPerPartition = size;
    awaitOutputs();
    await()
        .atMost(TIMEOUT)
        .failFast("an unexpected step", () -> !List.of(before, workers).contains(replicas()))
        .untilAsserted(
            () -> assertThat(replicas()).as("%s", stage().scaling.message).isEqualTo(workers));
    await()
        .atMost(TIMEOUT)
        .failFast("the number of workers flaps", () -> replicas() != workers)
        .until(() -> pipeline.podNames().size() == workers && hasSettledAt(workers));
  }

  private boolean hasSettledAt(int workers) {
    var stage = stage();
    return stage.readyReplicas == workers && stage.warnings == null;
  }

  @Test
  void quietStageKeepsItsWorkersAndWakesWithThem(@TempDir Path folder) throws Exception {
    try (var scenario = ScenarioCluster.start(folder, new TimeScale(30))) {
      create(scenario, 2);
      sendToEachPartition(0, 40, 1);
      awaitOutputs();

      pipeline.edit("stage: {autoscaling: {minReplicas: 1}}");
      await()
          .during(LONGER_THAN_A_SCALE_DOWN)
          .atMost(TIMEOUT)
          .failFast("a worker was removed", () -> replicas() < 2)
          .until(() -> replicas() == 2);

      pipeline.edit("stage: {autoscaling: {minReplicas: 0}}");
      await()
          .atMost(Duration.ofMinutes(1))
          .untilAsserted(
              () -> assertThat(pipeline.podNames()).as("%s", stage().scaling.message).isEmpty());
      scenario.cluster().stopOperator();
      scenario.cluster().startOperator();
      sendToEachPartition(0, 1, 2);

      assertThat(await().atMost(TIMEOUT).until(this::replicas, count -> count > 0)).isEqualTo(2);
      awaitOutputs();
    }
  }

  @Test
  void growingStateWarnsAndThenAddsAWorker(@TempDir Path folder) throws Exception {
    try (var scenario = ScenarioCluster.start(folder, new TimeScale(30))) {
      create(scenario, 1);
      sendToEachPartition(0, 26, 1);
      awaitOutputs();
      await()
          .atMost(TIMEOUT)
          .untilAsserted(
              () ->
                  assertThat(stage().warnings)
                      .singleElement()
                      .asString()
                      .contains("nearly full", "768Mi"));
      pipeline.awaitCondition("Healthy", "True", "NoSymptoms");

      sendToEachPartition(26, 40, 1);
      pipeline.awaitCondition("StateDegraded", "True", "StateMemoryFull", "768Mi");
      pipeline.edit("stage: {autoscaling: {maxReplicas: 2}}");

      awaitOutputs();
      assertThat(replicas()).isEqualTo(2);
      await().atMost(TIMEOUT).until(() -> stage().warnings == null);
    }
  }

  private void create(ScenarioCluster scenario, int workers) throws Exception {
    pipeline = scenario.pipeline("large");
    pipeline.createTopic(pipeline.input());
    pipeline.create(
        "stage: {replicas: null, autoscaling: {minReplicas: %d, maxReplicas: %<d}}"
            .formatted(workers),
        "stage: {processor: {className: %s}}".formatted(LargeCounter.class.getName()));
    pipeline.awaitConditionFalse("TopicMissing");
  }

  private void sendToEachPartition(int fromMebibyte, int toMebibyte, int expectedCount) {
    for (int partition : List.of(0, 1)) {
      var keys =
          IntStream.range(fromMebibyte * KEYS_PER_MIB, toMebibyte * KEYS_PER_MIB)
              .mapToObj(key -> partition + "/" + key)
              .toList();
      pipeline.send(partition, keys.stream());
      keys.forEach(key -> expected.add(key + "=" + expectedCount));
    }
  }

  private void awaitOutputs() {
    var outputs =
        await()
            .atMost(TIMEOUT)
            .pollInterval(Duration.ofSeconds(1))
            .until(pipeline::outputs, found -> found.size() >= expected.size());
    assertThat(outputs).containsExactlyInAnyOrderElementsOf(expected);
  }

  private StageStatus stage() {
    return pipeline.pipeline().getStatus().stages.get(0);
  }

  private int replicas() {
    return pipeline.deployment().getSpec().getReplicas();
  }
}
