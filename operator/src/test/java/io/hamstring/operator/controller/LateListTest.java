package io.hamstring.operator.controller;

import static io.hamstring.operator.controller.MockApiServer.NAMESPACE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import io.hamstring.operator.HamstringOperator;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A new operator gets the list of one kind of object only after its start, as in a large fleet. */
@Tag("nightly")
class LateListTest {

  private static final ConditionFactory EVENTUALLY = await().atMost(Duration.ofMinutes(1));

  private static final String FIRST_STAGE =
      """
      kafka: {bootstrapServers: '127.0.0.1:1'}
      stages:
        - {name: first, type: alerter, inputs: {topics: [in]}, outputs: {topics: [between]}}
      """;

  private static final String LAST_STAGE =
      "  - {name: last, type: alerter, inputs: {topics: [between]}}\n";

  private static final Set<String> ALL_NAMESPACES = Set.of();

  private final MockApiServer api = new MockApiServer();
  private HamstringOperator operator;

  /** The removed stage keeps draining, because Kafka does not answer. */
  @BeforeEach
  void removeStageAndStopOperator() {
    operator = HamstringOperator.start(api.client, MockApiServer.settings());
    api.apply("dns", FIRST_STAGE + LAST_STAGE);
    awaitGeneration(1);
    api.apply("dns", FIRST_STAGE);
    awaitGeneration(2);
    assertThat(api.deployment("dns-last")).isNotNull();
    operator.close();
  }

  @AfterEach
  void stop() {
    operator.close();
    api.close();
  }

  @ParameterizedTest
  @ValueSource(strings = {"deployments", "configmaps", "pods"})
  void nothingIsWrittenUntilTheListHasArrived(String kind) {
    editAndStartWithout(kind, api.client, ALL_NAMESPACES);
    assertNothingIsWritten();

    allowLists();
    assertEditIsAppliedAndDrainContinues();
  }

  @Test
  void namespaceWaitsForItsOwnListAlthoughAnotherIsListed() {
    editAndStartWithout(NAMESPACE + "/deployments", api.client, Set.of(NAMESPACE, "other"));
    EVENTUALLY.untilAsserted(
        () -> assertThat(OperatorHttp.get(operator, "/readyz").statusCode()).isEqualTo(200));
    assertNothingIsWritten();

    allowLists();
    assertEditIsAppliedAndDrainContinues();
  }

  @Test
  void listedObjectsCountBeforeTheirEventsArrive() {
    try (var withSlowEvents =
        new KubernetesClientBuilder()
            .withConfig(api.client.getConfiguration())
            .withTaskExecutor(CompletableFuture.delayedExecutor(2, TimeUnit.SECONDS))
            .build()) {
      editAndStartWithout("deployments", withSlowEvents, ALL_NAMESPACES);

      allowLists();
      assertEditIsAppliedAndDrainContinues();
    }
  }

  private void editAndStartWithout(String list, KubernetesClient client, Set<String> namespaces) {
    api.apply("dns", FIRST_STAGE.replace("name: first", "name: first, replicas: 3"));
    api.dispatcher.writes().clear();
    api.dispatcher.failNext("GET", "/" + list + "?", 403, Integer.MAX_VALUE);
    operator = HamstringOperator.start(client, MockApiServer.settings(namespaces));
  }

  private void assertNothingIsWritten() {
    await()
        .during(Duration.ofSeconds(3))
        .untilAsserted(() -> assertThat(api.dispatcher.writes()).isEmpty());
  }

  private void allowLists() {
    api.dispatcher.failNext("", "", 0, 0);
  }

  private void assertEditIsAppliedAndDrainContinues() {
    awaitGeneration(3);
    assertThat(api.deployment("dns-first").getSpec().getReplicas()).isEqualTo(3);
    assertThat(api.dispatcher.writes()).noneMatch(write -> write.startsWith("DELETE"));
    assertThat(api.pipeline("dns").getStatus().stages)
        .extracting(stage -> stage.name)
        .containsExactly("first", "last");
  }

  private void awaitGeneration(long generation) {
    EVENTUALLY.untilAsserted(
        () -> assertThat(api.condition("dns", "SpecValid")).startsWith("True"));
    EVENTUALLY.untilAsserted(
        () -> assertThat(api.pipeline("dns").getStatus().observedGeneration).isEqualTo(generation));
  }
}
