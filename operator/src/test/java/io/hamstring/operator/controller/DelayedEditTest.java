package io.hamstring.operator.controller;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.fabric8.kubernetes.client.http.HttpRequest;
import io.hamstring.broker.BrokerOptions;
import io.hamstring.broker.BrokerProcess;
import io.hamstring.operator.HamstringOperator;
import io.hamstring.operator.stage.runtime.DrainPlanner;
import io.hamstring.operator.telemetry.StageObservations.Report;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.atomic.AtomicReference;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Removes a stage while the API server delays the first write of that edit. */
@Tag("slow")
class DelayedEditTest {

  private static final ConditionFactory EVENTUALLY = await().atMost(Duration.ofSeconds(60));
  private static final String PIPELINE = "orders";
  private static final String CUSTOM = "type: custom, processor: {className: a.B}, replicas: 1";

  private final AtomicReference<Runnable> beforeNextWrite = new AtomicReference<>();

  @Test
  void removedStageRunsAsLongAsAnOldPodOfItsWriter(@TempDir Path folder) throws Exception {
    try (var broker = BrokerProcess.start(BrokerOptions.forTests(folder));
        var api = new MockApiServer();
        var worker = new FakeWorker(Report.of("old", 1).report());
        var _ =
            HamstringOperator.start(
                new WriteInterceptor(this::delay).addTo(api.client), MockApiServer.settings())) {
      var first =
          """
          kafka: {bootstrapServers: '%s', topics: {partitions: 1, replicationFactor: 1}}
          stages:
            - {name: first, inputs: {topics: [in]}, %s}
          """
              .formatted(broker.bootstrapServers(), CUSTOM);
      api.apply(PIPELINE, first + stage("middle", "first") + stage("last", "middle"));
      EVENTUALLY.until(() -> api.deployment("orders-last") != null);
      api.pod("orders-first", "old", worker.port());
      EVENTUALLY.ignoreExceptions().until(() -> lagOf(api, "middle") == 0);
      var topic = inputOf(api, "middle");

      beforeNextWrite.set(() -> awaitPolls(worker, 4));
      api.apply(PIPELINE, first + stage("last", "first"));
      EVENTUALLY.until(() -> api.pipeline(PIPELINE).getStatus().observedGeneration == 2);
      awaitPolls(worker, 6);
      assertThat(api.deployment("orders-middle")).isNotNull();

      produce(broker, topic, 7);
      api.client.pods().inNamespace(MockApiServer.NAMESPACE).withName("old").delete();
      EVENTUALLY.until(() -> lagOf(api, "middle") == 7);
      try (var admin = Admin.create(Map.of("bootstrap.servers", broker.bootstrapServers()))) {
        var offsets = Map.of(new TopicPartition(topic, 0), new OffsetAndMetadata(7));
        admin.alterConsumerGroupOffsets("hamstring_security_orders_middle", offsets).all().get();
      }
      EVENTUALLY.until(() -> api.deployment("orders-middle") == null);
    }
  }

  private void delay(HttpRequest write) {
    if (write.uri().getPath().contains("configmaps") && beforeNextWrite.get() != null) {
      beforeNextWrite.getAndSet(null).run();
    }
  }

  private static String stage(String name, String writer) {
    return "  - {name: %s, inputs: {stages: [%s]}, %s}\n".formatted(name, writer, CUSTOM);
  }

  private static void awaitPolls(FakeWorker worker, int count) {
    int before = worker.requestCount();
    EVENTUALLY.until(() -> worker.requestCount() >= before + count);
  }

  private static String inputOf(MockApiServer api, String stage) {
    var annotations = api.deployment(PIPELINE + "-" + stage).getMetadata().getAnnotations();
    return annotations.get(DrainPlanner.TOPICS);
  }

  private static long lagOf(MockApiServer api, String name) {
    return api.pipeline(PIPELINE).getStatus().stages.stream()
        .filter(stage -> stage.name.equals(name) && stage.lag != null)
        .mapToLong(stage -> stage.lag)
        .findFirst()
        .orElse(-1);
  }

  private static void produce(BrokerProcess broker, String topic, int records) {
    try (var producer =
        new KafkaProducer<>(
            Map.of("bootstrap.servers", broker.bootstrapServers()),
            new ByteArraySerializer(),
            new ByteArraySerializer())) {
      for (int i = 0; i < records; i++) {
        producer.send(new ProducerRecord<>(topic, new byte[] {1}));
      }
    }
  }
}
