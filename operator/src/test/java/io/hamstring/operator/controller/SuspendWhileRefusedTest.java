package io.hamstring.operator.controller;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.fabric8.kubernetes.api.model.Event;
import io.fabric8.kubernetes.api.model.SecretBuilder;
import io.hamstring.operator.HamstringOperator;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A refused spec can stop the workers of the running one, but cannot start them. */
@Tag("slow")
class SuspendWhileRefusedTest {

  private static final ConditionFactory EVENTUALLY = await().atMost(Duration.ofSeconds(30));
  private static final String PIPELINE = "orders";
  private static final String INVALID = ", producerConfig: {acks: 1}";

  /** No Kafka client can be created for this protocol, so each poll ends immediately. */
  private static final String SPEC =
      """
      suspend: %s
      kafka: {bootstrapServers: '127.0.0.1:1', tls: {}, consumerConfig: {ssl.protocol: none}%s}
      stages:
        - {name: a, type: alerter, inputs: {topics: [one]}, replicas: 2, suspend: %s}
        - {name: b, type: alerter, inputs: {topics: [other]}, replicas: 3}
      """;

  private final MockApiServer api = new MockApiServer();
  private HamstringOperator operator =
      HamstringOperator.start(api.client, MockApiServer.settings());

  @AfterEach
  void stop() {
    operator.close();
    api.close();
  }

  @Test
  void pipelineStopsWithARefusedSpecAndResumesOnlyWithAnAcceptedOne() {
    apply(SPEC.formatted(false, "", false));

    apply(SPEC.formatted(true, INVALID, false));
    assertThat(api.condition(PIPELINE, "SpecValid")).startsWith("False");
    assertThat(replicas()).containsExactly(0, 0);

    operator.close();
    operator = HamstringOperator.start(api.client, MockApiServer.settings());
    apply(SPEC.formatted(false, INVALID, false));
    assertThat(replicas()).containsExactly(0, 0);

    apply(SPEC.formatted(false, "", false));
    assertThat(replicas()).containsExactly(2, 3);
    assertThat(api.events(PIPELINE)).extracting(Event::getReason).doesNotContain("ChangeReverted");
  }

  @Test
  void stageStopsAloneAndNotWhileReconciliationIsPaused() {
    apply(SPEC.formatted(false, "", false));
    pause(true);
    api.apply(PIPELINE, SPEC.formatted(true, INVALID, false));
    EVENTUALLY.until(() -> api.condition(PIPELINE, "SpecValid").startsWith("False"));
    assertThat(replicas()).containsExactly(2, 3);

    api.apply(PIPELINE, SPEC.formatted(false, INVALID, true));
    pause(false);

    EVENTUALLY.untilAsserted(() -> assertThat(replicas()).containsExactly(0, 3));
  }

  @Test
  void pipelineWhoseKafkaSecretIsGoneCanBeSuspended() {
    var secret =
        api.client
            .secrets()
            .inNamespace(MockApiServer.NAMESPACE)
            .resource(
                new SecretBuilder()
                    .withNewMetadata()
                    .withName("login")
                    .endMetadata()
                    .addToData("password", "c2VjcmV0")
                    .build());
    secret.create();
    var login =
        ", authentication: {type: scram-sha-512, username: u, passwordSecret: {name: login, key: password}}";
    apply(SPEC.formatted(false, login, false));
    secret.delete();
    EVENTUALLY.until(() -> !api.condition(PIPELINE, "SpecValid").startsWith("True"));

    apply(SPEC.formatted(true, login, false));

    assertThat(replicas()).containsExactly(0, 0);
  }

  private void pause(boolean isPaused) {
    api.edit(
        PIPELINE,
        "{\"metadata\": {\"annotations\": {\"hamstring.io/pause-reconciliation\": \"%s\"}}}"
            .formatted(isPaused));
  }

  private void apply(String spec) {
    api.apply(PIPELINE, spec);
    var generation = api.pipeline(PIPELINE).getMetadata().getGeneration();
    EVENTUALLY.untilAsserted(
        () ->
            assertThat(api.pipeline(PIPELINE).getStatus())
                .isNotNull()
                .hasFieldOrPropertyWithValue("observedGeneration", generation));
  }

  private List<Integer> replicas() {
    return Stream.of("a", "b")
        .map(stage -> api.deployment(PIPELINE + "-" + stage).getSpec().getReplicas())
        .toList();
  }
}
