package io.hamstring.e2e.scenario;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.hamstring.api.v1alpha1.StageStatus;
import io.hamstring.broker.CommittedRecords;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringSerializer;

/** A pipeline that runs {@link PaymentStage} on one partition, with its traffic and its service. */
final class PaymentPipeline implements AutoCloseable {

  static final String FIRST_PASSWORD = "first";

  private static final String STAGE =
      """
      stage:
        processor: {className: %s}
        config: {service: '%s'}
        onPoison: {deadLetterTopic: %s-dead}
        template:
          env: [{name: PASSWORD, valueFrom: {secretKeyRef: {name: %s, key: password}}}]
      """;

  private static final Duration BETWEEN_RECORDS = Duration.ofMillis(250);
  private static final Duration TIMEOUT = Duration.ofMinutes(8);

  private final ScenarioPipeline resource;
  private final Path service;
  private final KafkaProducer<String, String> producer;
  private final List<String> sent = new ArrayList<>();

  /** Creates the pipeline, and waits until it is ready. */
  PaymentPipeline(ScenarioCluster cluster, String name) throws IOException {
    service = Files.createDirectory(cluster.cluster().folder().resolve(name + "-service"));
    resource =
        cluster
            .pipeline(name)
            .setPassword(FIRST_PASSWORD)
            .create(
                "kafka: {topics: {partitions: 1}}",
                STAGE.formatted(PaymentStage.class.getName(), service, name, name))
            .awaitCondition("Ready", "True", "AllStagesReady");
    producer =
        new KafkaProducer<>(
            Map.of("bootstrap.servers", cluster.cluster().bootstrapServers()),
            new StringSerializer(),
            new StringSerializer());
  }

  ScenarioPipeline resource() {
    return resource;
  }

  StageStatus status() {
    return resource.pipeline().getStatus().stages.get(0);
  }

  boolean isIn(String... versionStates) {
    return List.of(versionStates).contains(status().versionState);
  }

  /** An entry of the stage's rollout ConfigMap, or an empty text. */
  String rolloutEntry(String key) {
    return resource
        .client()
        .configMaps()
        .inNamespace(ScenarioPipeline.NAMESPACE)
        .withName(resource.name() + "-work.rollout")
        .get()
        .getData()
        .getOrDefault(key, "");
  }

  void send(String kind) {
    var value = kind + "-" + sent.size();
    sent.add(value);
    producer.send(new ProducerRecord<>(resource.input(), 0, null, value));
  }

  void send(int count, String kind) {
    IntStream.range(0, count).forEach(any -> send(kind));
  }

  /** Sends four records per second, with these kinds in turn, until the condition holds. */
  void sendUntil(BooleanSupplier isDone, String... kinds) {
    await()
        .atMost(TIMEOUT)
        .pollInterval(BETWEEN_RECORDS)
        .pollInSameThread()
        .until(
            () -> {
              send(kinds[sent.size() % kinds.length]);
              return isDone.getAsBoolean();
            });
  }

  void sendOrdersFor(int seconds) {
    long end = System.nanoTime() + Duration.ofSeconds(seconds).toNanos();
    sendUntil(() -> System.nanoTime() - end >= 0, "order");
  }

  /** Lets all calls of the service time out, while orders keep arriving. */
  void timeOutFor(int seconds) throws IOException {
    var outage = Files.createFile(service.resolve(PaymentStage.OUTAGE));
    sendOrdersFor(seconds);
    Files.delete(outage);
  }

  void revoke(String password) throws IOException {
    Files.createFile(service.resolve(password));
  }

  /** Waits until each bad record is a dead letter and each payment is an output, exactly once. */
  void assertResults() {
    var bad = sent.stream().filter(value -> value.startsWith("bad")).toList();
    var valid = sent.stream().filter(value -> value.matches("(order|refund).*")).toList();
    await()
        .atMost(Duration.ofMinutes(2))
        .pollInterval(Duration.ofSeconds(1))
        .until(() -> resource.outputs().size() + deadLetters().size() >= bad.size() + valid.size());
    assertThat(deadLetters()).as("dead letters").isEqualTo(bad);
    assertThat(resource.outputs()).isEqualTo(valid);
  }

  private List<String> deadLetters() {
    return CommittedRecords.of(resource.cluster().bootstrapServers(), resource.name() + "-dead")
        .stream()
        .map(record -> new String(record.value(), UTF_8))
        .toList();
  }

  @Override
  public void close() {
    producer.close();
    resource.delete();
  }
}
