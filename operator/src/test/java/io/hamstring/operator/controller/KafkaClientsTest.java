package io.hamstring.operator.controller;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.hamstring.operator.HamstringOperator;
import java.time.Duration;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.awaitility.core.ThrowingRunnable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The operator shares Kafka clients and threads, and closes them. */
@Tag("slow")
class KafkaClientsTest {

  private static final String SPEC =
      """
      kafka: {bootstrapServers: '127.0.0.1:%d'}
      stages:
        - {name: alerter, type: alerter, inputs: {topics: [in]}, replicas: %d}
      """;

  /** The threads of two Kafka clients, for polls and for fencing. */
  private static final int THREADS_PER_CLUSTER = 2;

  private static MockApiServer api;

  private HamstringOperator operator;

  @BeforeAll
  static void startApi() {
    api = new MockApiServer();
  }

  @AfterAll
  static void stopApi() {
    api.close();
  }

  @BeforeEach
  void startOperator() {
    operator = HamstringOperator.start(api.client, MockApiServer.settings());
  }

  @AfterEach
  void stopOperator() {
    operator.close();
  }

  private static void eventually(ThrowingRunnable assertion) {
    await().atMost(Duration.ofMinutes(2)).untilAsserted(assertion);
  }

  /** Threads of Kafka clients. */
  private static Stream<String> threads() {
    return Thread.getAllStackTraces().keySet().stream()
        .map(Thread::getName)
        .filter(name -> name.startsWith("kafka-admin-client-thread | hamstring-operator"));
  }

  private static void apply(String name, int port, int replicas) {
    api.applyConfirmed(name, SPEC.formatted(port, replicas));
  }

  private static void isApplied(String name, int replicas) {
    eventually(
        () ->
            assertThat(api.deployment(name + "-alerter"))
                .isNotNull()
                .extracting(deployment -> deployment.getSpec().getReplicas())
                .isEqualTo(replicas));
  }

  private static String name(int number) {
    return "c" + number;
  }

  @Test
  void clientsOfAClusterAreSharedAndClosedWithTheLastPipeline() {
    var clusters = 2;
    var pipelines = 50;
    for (int i = 0; i < clusters; i++) {
      apply(name(i), 1 + i, 1);
    }
    eventually(() -> assertThat(threads()).hasSize(clusters * THREADS_PER_CLUSTER));

    for (int i = clusters; i < pipelines; i++) {
      apply(name(i), 1 + i % clusters, 1);
    }
    IntStream.range(0, pipelines).forEach(i -> isApplied(name(i), 1));
    assertThat(threads().count()).isEqualTo(clusters * THREADS_PER_CLUSTER);

    IntStream.range(1, pipelines).forEach(i -> delete(name(i)));
    eventually(() -> assertThat(threads().count()).isEqualTo(THREADS_PER_CLUSTER));

    delete(name(0));
    eventually(() -> assertThat(threads()).isEmpty());
  }

  @Test
  void repeatedReconcilesCreateNoClients() {
    apply("often", 1, 1);
    isApplied("often", 1);
    eventually(() -> assertThat(threads()).hasSize(THREADS_PER_CLUSTER));

    for (int i = 1; i <= 200; i++) {
      apply("often", 1, 1 + i % 7);
    }

    isApplied("often", 1 + 200 % 7);
    assertThat(threads().count()).isEqualTo(THREADS_PER_CLUSTER);
    delete("often");
    eventually(() -> assertThat(threads()).isEmpty());
  }

  private static void delete(String name) {
    api.client.resource(api.pipeline(name)).delete();
  }
}
