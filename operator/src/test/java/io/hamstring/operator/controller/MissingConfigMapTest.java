package io.hamstring.operator.controller;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.hamstring.operator.HamstringOperator;
import java.time.Duration;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** While the operator is down, a stage loses its ConfigMap, and the spec is edited. */
@Tag("slow")
class MissingConfigMapTest {

  private static final ConditionFactory EVENTUALLY = await().atMost(Duration.ofMinutes(2));
  private static final String PIPELINE = "orders";
  private static final String CUSTOM = "type: custom, processor: {className: a.B}";
  private static final String ALERTER = "{name: alerter, type: alerter, inputs: {topics: [in]}%s}";
  private static final String FIRST = "{name: first, inputs: {topics: [in]}, " + CUSTOM + "}";
  private static final String LAST = "{name: last, inputs: {stages: [first]}, " + CUSTOM + "}";

  private final MockApiServer api = new MockApiServer();
  private HamstringOperator operator = startOperator();

  @AfterEach
  void stop() {
    operator.close();
    api.close();
  }

  @Test
  void aChangeOfTheGroupIsNotApplied() {
    create(ALERTER.formatted(""));
    var template = api.deployment("orders-alerter").getSpec().getTemplate();

    restartAfterEdit("orders-alerter", ALERTER.formatted(", group: other"));

    assertThat(api.deployment("orders-alerter").getSpec().getTemplate()).isEqualTo(template);
  }

  @Test
  void aChangeOfTheReplicasIsApplied() {
    create(ALERTER.formatted(""));

    restartAfterEdit("orders-alerter", ALERTER.formatted(", replicas: 2"));

    assertThat(api.deployment("orders-alerter").getSpec().getReplicas()).isEqualTo(2);
    assertThat(api.configsOf("orders-alerter")).hasSize(1);
  }

  @Test
  void aRemovedStageKeepsItsWorkersToDrain() {
    create(FIRST + ", " + LAST);

    restartAfterEdit("orders-last", FIRST);

    assertThat(api.condition(PIPELINE, "SpecValid")).startsWith("True");
    assertThat(api.deployment("orders-last")).isNotNull();
  }

  private HamstringOperator startOperator() {
    return HamstringOperator.start(api.client, MockApiServer.settings());
  }

  private void create(String stages) {
    api.apply(PIPELINE, spec(stages));
    awaitGeneration(1);
    assertThat(api.condition(PIPELINE, "SpecValid")).startsWith("True");
  }

  private void restartAfterEdit(String deployment, String stages) {
    operator.close();
    api.client.resource(api.configsOf(deployment).getFirst()).delete();
    api.applyUnconfirmed(PIPELINE, spec(stages));
    operator = startOperator();
    awaitGeneration(2);
  }

  private void awaitGeneration(long generation) {
    EVENTUALLY
        .ignoreExceptions()
        .until(() -> api.pipeline(PIPELINE).getStatus().observedGeneration == generation);
  }

  private static String spec(String stages) {
    return """
    kafka: {bootstrapServers: '127.0.0.1:1', autoOffsetReset: latest, topics: {create: false}}
    stages: [%s]
    """
        .formatted(stages);
  }
}
