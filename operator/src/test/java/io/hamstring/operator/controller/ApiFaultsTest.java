package io.hamstring.operator.controller;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.ConfigBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import io.hamstring.operator.HamstringOperator;
import java.time.Duration;
import java.util.List;
import org.awaitility.core.ThrowingRunnable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The API server rejects requests or is overloaded while pipelines change. */
@Tag("slow")
class ApiFaultsTest {

  private static final String SPEC =
      """
      kafka: {bootstrapServers: '127.0.0.1:1'}
      stages:
        - {name: alerter, type: alerter, inputs: {topics: [in]}, replicas: 2}
      """;

  private static MockApiServer api;
  private static KubernetesClient client;
  private static HamstringOperator operator;

  private String name;

  @BeforeAll
  static void start() throws Exception {
    api = new MockApiServer();
    client = new KubernetesClientBuilder().withConfig(config()).build();
    operator = HamstringOperator.start(client, MockApiServer.settings());
  }

  private static Config config() {
    return new ConfigBuilder(Config.empty())
        .withMasterUrl(api.client.getMasterUrl().toString())
        .withNamespace(MockApiServer.NAMESPACE)
        .build();
  }

  @AfterAll
  static void stop() throws Exception {
    operator.close();
    client.close();
    api.close();
  }

  @BeforeEach
  void createPipeline() {
    name = "p" + Long.toString(System.nanoTime(), 36);
    api.apply(name, SPEC);
    eventually(() -> assertThat(api.condition(name, "SpecValid")).startsWith("True"));
    eventually(() -> assertThat(deployedReplicas()).isEqualTo(2));
  }

  @AfterEach
  void delete() {
    api.dispatcher.failNext("", "", 0, 0);
    api.find(name).ifPresent(pipeline -> api.client.resource(pipeline).delete());
  }

  private static void eventually(ThrowingRunnable assertion) {
    await().atMost(Duration.ofMinutes(3)).untilAsserted(assertion);
  }

  private int deployedReplicas() {
    return api.deployment(name + "-alerter").getSpec().getReplicas();
  }

  private void editReplicas(int replicas) {
    api.apply(name, SPEC.replace("replicas: 2", "replicas: " + replicas));
  }

  private void isAppliedAndSaid(int replicas) {
    eventually(() -> assertThat(deployedReplicas()).isEqualTo(replicas));
    eventually(
        () -> {
          var status = api.pipeline(name).getStatus();
          assertThat(status.observedGeneration).isEqualTo(2);
          assertThat(api.workers(name)).isEqualTo("0/" + replicas);
        });
  }

  private List<String> eventsOfApply() {
    return api.events(name).stream()
        .map(event -> event.getMessage())
        .filter(message -> message.contains("cannot apply"))
        .toList();
  }

  @ParameterizedTest(name = "{0} {1} answers {2}, {3} times")
  @CsvSource({
    "PATCH, /status, 409, 3",
    "PATCH, /status, 500, 3",
    "PATCH, /deployments/, 409, 3",
    "PATCH, /deployments/, 500, 12",
    "PATCH, /deployments/, 429, 3",
    "PATCH, /configmaps/, 503, 2"
  })
  void shortFaultsOfTheApiServerAreNotReported(String method, String path, int code, int times) {
    var before = api.dispatcher.writes().size();
    api.dispatcher.failNext(method, path, code, times);

    editReplicas(5);
    if (path.contains("configmaps")) {
      api.client.resource(api.configsOf(name + "-alerter").get(0)).delete();
    }

    isAppliedAndSaid(5);
    eventually(() -> assertThat(api.dispatcher.failuresLeft()).isZero());
    eventually(() -> assertThat(api.configsOf(name + "-alerter")).hasSize(1));
    assertThat(eventsOfApply()).isEmpty();
    assertThat(api.pipeline(name).getSpec().toJson().at("/stages/0/replicas").asInt()).isEqualTo(5);
    assertThat(api.dispatcher.writes().size() - before)
        .as("no hot loop: " + api.dispatcher.writes())
        .isLessThan(times + 20);
  }

  @Test
  void aStageWhoseConfigMapIsMissingIsNotCheckedAsANewOne() {
    api.dispatcher.refuse("/configmaps/" + name);
    api.client.resource(api.configsOf(name + "-alerter").getFirst()).delete();
    eventually(() -> assertThat(api.condition(name, "Stalled")).isEqualTo("True ApplyFailed"));

    editReplicas(5);
    eventually(() -> assertThat(api.pipeline(name).getStatus().observedGeneration).isEqualTo(2));

    assertThat(api.full(name, "Stalled").message).contains("exceeded quota");
    api.dispatcher.refuse("");
    isAppliedAndSaid(5);
    eventually(() -> assertThat(api.configsOf(name + "-alerter")).hasSize(1));
  }
}
