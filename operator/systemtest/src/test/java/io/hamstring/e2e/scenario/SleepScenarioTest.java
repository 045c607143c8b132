package io.hamstring.e2e.scenario;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.fabric8.kubernetes.api.model.Event;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.hamstring.e2e.drill.CountingStage;
import io.hamstring.operator.spec.PipelineAnnotations;
import io.hamstring.operator.telemetry.TimeScale;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.NewPartitions;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringSerializer;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A stage with state sleeps and wakes with real workers. Its five idle minutes last 15 seconds. */
@Tag("nightly")
class SleepScenarioTest {

  private static final ConditionFactory EVENTUALLY =
      await().atMost(Duration.ofMinutes(2)).pollInterval(Duration.ofMillis(500));

  private static final Duration LONGER_THAN_THE_WAIT_FOR_LAG = Duration.ofSeconds(6);

  private static final Duration LONGER_THAN_THE_IDLE_TIME = Duration.ofSeconds(25);

  private ScenarioPipeline pipeline;

  @Test
  void stageSleepsAndWakesWithItsState(@TempDir Path folder) throws Exception {
    try (var scenario = ScenarioCluster.start(folder, new TimeScale(20))) {
      pipeline = scenario.pipeline("idle");
      pipeline.createTopic(pipeline.input());
      commitOneRecordAndAbortOne();
      pipeline.create(
          "fencing: {enabled: true}",
          "stage: {replicas: null, autoscaling: {minReplicas: 0, maxReplicas: 2}}",
          "stage: {processor: {className: %s}}".formatted(FragileCounter.class.getName()));
      awaitSleep();

      long generation = pipeline.deployment().getMetadata().getGeneration();
      scenario.cluster().stopOperator();
      scenario.cluster().startOperator();
      await()
          .during(LONGER_THAN_THE_WAIT_FOR_LAG)
          .atMost(Duration.ofMinutes(1))
          .untilAsserted(this::assertSleepsWithoutProblems);
      assertThat(pipeline.deployment().getMetadata().getGeneration()).isEqualTo(generation);

      setPaused(true);
      pipeline.awaitCondition("Progressing", "False", "Paused");
      pipeline.send(0, Stream.of("second"));
      pipeline.awaitCondition(
          "WorkersNotReady",
          "True",
          "PodsNotReady",
          "has not scaled its Deployment up; fix the problem reported in the Progressing"
              + " condition");
      setPaused(false);
      EVENTUALLY.untilAsserted(
          () -> assertThat(pipeline.outputs()).containsExactlyInAnyOrder("1", "2"));
      awaitSleep();

      pipeline.edit("stage: {batch: {size: 7}}");
      awaitWorker();
      awaitSleep();
      assertThat(pipeline.pipeline().getStatus().stages.get(0).versionState).isEqualTo("OnTrial");

      scenario
          .admin()
          .createPartitions(Map.of(pipeline.input(), NewPartitions.increaseTo(3)))
          .all()
          .get();
      awaitWorker();
      pipeline.send(0, Stream.of("third"));
      pipeline.awaitCondition(
          "StateDegraded",
          "True",
          "StatePartitionsAdded",
          "%1$s-0, %1$s-1, %1$s-2".formatted(pipeline.input()));
      assertThat(pipeline.outputs()).hasSize(2);

      pipeline.edit("replays: [{stage: work, id: grown, action: keepState}]");
      EVENTUALLY.untilAsserted(
          () -> assertThat(pipeline.outputs()).containsExactlyInAnyOrder("1", "2", "3"));
    }
  }

  @Test
  void usualBadRecordsDoNotFailAnEditAfterASleep(@TempDir Path folder) throws Exception {
    try (var scenario = ScenarioCluster.start(folder, new TimeScale(20))) {
      var records = IntStream.range(0, 1200).mapToObj(id -> "r" + id).toList();
      pipeline = scenario.pipeline("quiet");
      pipeline.createTopic(pipeline.input());
      pipeline.send(0, records.stream().limit(200));
      pipeline.create(
          "alerts: {deadLetterPercent: 5}",
          "stage: {replicas: null, autoscaling: {minReplicas: 0, maxReplicas: 1}}",
          "stage: {config: {rejected: '99$'}, onPoison: {deadLetterTopic: quiet-dead}}",
          "stage: {processor: {className: %s}}".formatted(CountingStage.class.getName()));
      awaitSleep();
      scenario.cluster().stopOperator();
      scenario.cluster().startOperator();

      pipeline.edit("stage: {config: {unused: changed}}");
      awaitWorker();
      pipeline.send(0, records.stream().skip(200));

      var good = records.stream().filter(record -> !record.endsWith("99")).toList();
      EVENTUALLY.untilAsserted(
          () ->
              assertThat(pipeline.pipeline().getStatus().stages.get(0).versionState)
                  .isEqualTo("OnTrial"));
      EVENTUALLY.untilAsserted(
          () -> assertThat(pipeline.outputs()).containsExactlyInAnyOrderElementsOf(good));
      assertThat(
              pipeline
                  .client()
                  .v1()
                  .events()
                  .inNamespace(ScenarioPipeline.NAMESPACE)
                  .list()
                  .getItems())
          .extracting(Event::getReason)
          .isNotEmpty()
          .doesNotContain("RolloutFailed");
    }
  }

  @Test
  void feedersSleepOnlyWhileTheReaderOfTheirTableHasNoWorkers(@TempDir Path folder)
      throws Exception {
    try (var scenario = ScenarioCluster.start(folder, new TimeScale(20))) {
      pipeline = scenario.pipeline("fed");
      pipeline.create(fedStages(false));
      EVENTUALLY.untilAsserted(this::assertAllAreAwake);
      await()
          .during(LONGER_THAN_THE_IDLE_TIME)
          .atMost(Duration.ofMinutes(1))
          .untilAsserted(this::assertAllAreAwake);

      pipeline.edit(fedStages(true));
      EVENTUALLY.untilAsserted(() -> assertThat(pipeline.podNames()).isEmpty());

      pipeline.edit(fedStages(false));
      EVENTUALLY.untilAsserted(this::assertAllAreAwake);
    }
  }

  private static String fedStages(boolean isReaderSuspended) {
    var custom =
        "type: custom, processor: {className: %s}".formatted(CountingStage.class.getName());
    return """
        stages:
          - {name: parse, %1$s, %2$s, inputs: {topics: [changes]}}
          - {name: feed, %1$s, %2$s, inputs: {stages: [parse]}, outputs: {topics: [rows]}}
          - {name: work, %1$s, replicas: 1, suspend: %3$s, inputs: {topics: [fed-in]},
             outputs: {topics: [fed-out]}, lookupTables: [{name: rows}]}
        """
        .formatted(custom, "autoscaling: {minReplicas: 0, maxReplicas: 1}", isReaderSuspended);
  }

  private void assertAllAreAwake() {
    var status = pipeline.pipeline().getStatus();
    assertThat(status).isNotNull();
    assertThat(status.stages).extracting(stage -> stage.readyReplicas).containsExactly(1, 1, 1);
  }

  /** One partition then ends with markers and an aborted record, and the other one is empty. */
  private void commitOneRecordAndAbortOne() {
    Map<String, Object> settings =
        Map.of(
            "bootstrap.servers",
            pipeline.cluster().bootstrapServers(),
            "transactional.id",
            "source");
    try (var producer =
        new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer())) {
      producer.initTransactions();
      producer.beginTransaction();
      producer.send(new ProducerRecord<>(pipeline.input(), 0, null, "first"));
      producer.commitTransaction();
      producer.beginTransaction();
      producer.send(new ProducerRecord<>(pipeline.input(), 0, null, "aborted"));
      producer.flush();
      producer.abortTransaction();
    }
  }

  private void setPaused(boolean isPaused) {
    var patch = "{\"metadata\": {\"annotations\": {\"%s\": \"%s\"}}}";
    pipeline
        .client()
        .resource(pipeline.pipeline())
        .patch(
            PatchContext.of(PatchType.JSON_MERGE),
            patch.formatted(PipelineAnnotations.PAUSE, isPaused));
  }

  private void awaitWorker() {
    EVENTUALLY.untilAsserted(() -> assertThat(pipeline.podNames()).hasSize(1));
  }

  private void awaitSleep() {
    EVENTUALLY.untilAsserted(this::assertSleepsWithoutProblems);
  }

  private void assertSleepsWithoutProblems() {
    var status = pipeline.pipeline().getStatus();
    assertThat(status).isNotNull();
    assertThat(status.conditions)
        .extracting(one -> one.type + "=" + one.status + ": " + one.message)
        .contains(
            "Ready=True: all stages are ready; sleeping until records arrive: work",
            "Healthy=True: no problem is known",
            "Progressing=False: all workers run the current spec");
    assertThat(status.stages.get(0).scaling.reason).isEqualTo("Sleeping");
    assertThat(pipeline.podNames()).isEmpty();
  }
}
