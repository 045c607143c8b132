package io.hamstring.operator.controller;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.hamstring.operator.HamstringOperator;
import java.time.Duration;
import java.util.List;
import java.util.function.UnaryOperator;
import org.awaitility.core.ThrowingRunnable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * A pipeline that is gone, or going, while the operator still has it in its cache: its objects
 * disappear one by one, and none may be created again.
 */
@Tag("slow")
class GonePipelineTest {

  private static final String PATH =
      "/apis/hamstring.io/v1alpha1/namespaces/" + MockApiServer.NAMESPACE + "/hamstringpipelines/p";
  private static final String TERMINATING =
      """
      "reason": "Forbidden",
      "message": "unable to create new content in namespace security because it is being terminated",
      "details": {"causes": [{"reason": "NamespaceTerminating", "field": "metadata.namespace"}]}
      """;

  private MockApiServer api;
  private HamstringOperator operator;

  @BeforeEach
  void runPipeline() {
    api = new MockApiServer();
    operator = HamstringOperator.start(api.client, MockApiServer.settings());
    api.apply(
        "p",
        """
        kafka: {bootstrapServers: '127.0.0.1:1'}
        stages:
          - {name: alerter, type: alerter, inputs: {topics: [in]}, replicas: 2}
        """);
    eventually(() -> assertThat(api.condition("p", "SpecValid")).startsWith("True"));
    eventually(() -> assertThat(api.deployment("p-alerter")).isNotNull());
    eventually(() -> assertThat(isWatched()).isTrue());
  }

  @AfterEach
  void stop() {
    operator.close();
    api.close();
  }

  private static void eventually(ThrowingRunnable assertion) {
    await().atMost(Duration.ofSeconds(30)).untilAsserted(assertion);
  }

  private boolean isWatched() throws Exception {
    return OperatorHttp.metrics(operator).contains("pipeline=\"p\"");
  }

  /** As the garbage collector does when the owner is gone. */
  private void collectChildren() {
    KubernetesClient client = api.client;
    client.apps().deployments().inNamespace(MockApiServer.NAMESPACE).delete();
    client.configMaps().inNamespace(MockApiServer.NAMESPACE).delete();
    client.serviceAccounts().inNamespace(MockApiServer.NAMESPACE).delete();
  }

  private void nothingIsCreatedAfter(UnaryOperator<JsonNode> change) {
    api.dispatcher.changeWithoutEvent(PATH, change);
    var before = api.dispatcher.writes().size();

    collectChildren();

    eventually(() -> assertThat(isWatched()).isFalse());
    assertThat(writesSince(before)).allMatch(write -> write.startsWith("DELETE"));
    assertThat(api.deployment("p-alerter")).isNull();
  }

  private List<String> writesSince(int before) {
    return api.dispatcher.writes().subList(before, api.dispatcher.writes().size());
  }

  @Test
  void nothingIsCreatedForADeletedPipeline() {
    nothingIsCreatedAfter(pipeline -> null);
  }

  @Test
  void nothingIsCreatedForAPipelineThatIsBeingDeleted() {
    nothingIsCreatedAfter(
        pipeline -> {
          ((ObjectNode) pipeline.get("metadata")).put("deletionTimestamp", "2026-01-01T00:00:00Z");
          return pipeline;
        });
  }

  @Test
  void nothingIsCreatedOrReportedForAPipelineThatWasReplaced() {
    nothingIsCreatedAfter(
        pipeline -> {
          ((ObjectNode) pipeline.get("metadata")).put("uid", "another");
          return pipeline;
        });
  }

  @Test
  void terminatingNamespaceIsNoProblemOfThePipeline() {
    api.dispatcher.failNext("PATCH", "-alerter", 403, TERMINATING, Integer.MAX_VALUE);

    api.client.apps().deployments().inNamespace(MockApiServer.NAMESPACE).delete();

    eventually(() -> assertThat(isWatched()).isFalse());
    assertThat(api.condition("p", "Progressing")).doesNotContain("ApplyFailed");
    assertThat(api.events("p")).noneMatch(event -> event.getMessage().contains("terminated"));
  }
}
