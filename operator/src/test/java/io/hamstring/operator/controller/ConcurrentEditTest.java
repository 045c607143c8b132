package io.hamstring.operator.controller;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.fabric8.kubernetes.api.model.Event;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.client.http.HttpRequest;
import io.hamstring.operator.HamstringOperator;
import io.hamstring.operator.spec.ReservedPodNames;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Edits a Deployment while a reconciliation is writing. */
@Tag("slow")
class ConcurrentEditTest {

  private static final ConditionFactory EVENTUALLY = await().atMost(Duration.ofSeconds(30));

  private static final String PIPELINE = "orders";
  private static final String STAGE = "orders-a";

  /** No Kafka client can be created for this protocol, so each poll ends immediately. */
  private static final String SPEC =
      """
      kafka: {bootstrapServers: '127.0.0.1:1', tls: {}, consumerConfig: {ssl.protocol: none}}
      stages:
        - {name: a, type: alerter, inputs: {topics: [in]}, replicas: 1, concurrency: %d}
      """;

  private final MockApiServer api = new MockApiServer();

  /** What to do before the next write of a kind of resource, by its name in the API. */
  private final Map<String, Runnable> beforeWrite = new ConcurrentHashMap<>();

  private final HamstringOperator operator =
      HamstringOperator.start(
          new WriteInterceptor(this::runEditsBefore).addTo(api.client), MockApiServer.settings());

  @AfterEach
  void stop() {
    operator.close();
    api.close();
  }

  @Test
  void undoDuringAReconciliationIsRevertedWithAnEvent() {
    apply(1);
    var old = api.deployment(STAGE);
    apply(2);
    var wanted = version();
    assertThat(revertedChanges()).isEmpty();

    beforeWrite.put("serviceaccounts", () -> undoTo(old));
    api.client.serviceAccounts().inNamespace(MockApiServer.NAMESPACE).delete();

    EVENTUALLY.untilAsserted(
        () -> assertThat(revertedChanges()).singleElement().asString().contains("rollout undo"));
    assertThat(version()).isEqualTo(wanted);
  }

  @Test
  void scalingAfterTheDeploymentWasComparedIsRevertedWithAnEvent() {
    apply(1);

    beforeWrite.put("poddisruptionbudgets", () -> scaleTo(9));
    api.client.policy().v1().podDisruptionBudget().inNamespace(MockApiServer.NAMESPACE).delete();

    EVENTUALLY.untilAsserted(
        () -> assertThat(revertedChanges()).singleElement().asString().contains("spec.replicas"));
    assertThat(replicas()).isOne();
  }

  @Test
  void revertedSpecEditIsNotAnExternalChange() {
    apply(1);
    var first = version();
    apply(2);
    apply(1);

    assertThat(version()).isEqualTo(first);
    assertThat(revertedChanges()).isEmpty();
  }

  private void undoTo(Deployment old) {
    api.unlockedDeployment(STAGE)
        .accept(
            undone -> {
              undone.getSpec().setTemplate(old.getSpec().getTemplate());
              undone.getMetadata().setAnnotations(old.getMetadata().getAnnotations());
            });
  }

  private void scaleTo(int count) {
    api.unlockedDeployment(STAGE).accept(scaled -> scaled.getSpec().setReplicas(count));
  }

  private int replicas() {
    return api.deployment(STAGE).getSpec().getReplicas();
  }

  private void runEditsBefore(HttpRequest write) {
    for (var kind : beforeWrite.keySet()) {
      if (write.uri().getPath().contains(kind)) {
        beforeWrite.remove(kind).run();
      }
    }
  }

  private void apply(int concurrency) {
    api.apply(PIPELINE, SPEC.formatted(concurrency));
    var generation = api.pipeline(PIPELINE).getMetadata().getGeneration();
    EVENTUALLY.untilAsserted(
        () ->
            assertThat(api.pipeline(PIPELINE).getStatus())
                .isNotNull()
                .hasFieldOrPropertyWithValue("observedGeneration", generation));
  }

  private List<String> revertedChanges() {
    return api.events(PIPELINE).stream()
        .filter(event -> event.getReason().equals("ChangeReverted"))
        .map(Event::getMessage)
        .toList();
  }

  private String version() {
    return ReservedPodNames.templateOf(api.deployment(STAGE).getSpec().getTemplate().getMetadata());
  }
}
