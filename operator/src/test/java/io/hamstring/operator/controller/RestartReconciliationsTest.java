package io.hamstring.operator.controller;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.fabric8.kubernetes.api.model.SecretBuilder;
import io.hamstring.operator.HamstringOperator;
import io.hamstring.operator.telemetry.StageObservations.Report;
import java.time.Duration;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Neither the informers' first lists nor the operator's own writes count as changes. */
@Tag("slow")
class RestartReconciliationsTest {

  private static final ConditionFactory EVENTUALLY = await().atMost(Duration.ofSeconds(60));
  private static final int PIPELINES = 12;

  /** No Kafka client can be created for this protocol, so each poll ends immediately. */
  private static final String SPEC =
      """
      kafka: {bootstrapServers: '127.0.0.1:1', tls: {}, consumerConfig: {ssl.protocol: none}}
      stages:
        - name: a
          type: alerter
          inputs: {topics: [in]}
          replicas: 1
          template: {envFrom: [{secretRef: {name: %s}}]}
      """;

  @Test
  void restartAndEditReconcileEachPipelineOnce() throws Exception {
    try (var api = new MockApiServer();
        var worker = new FakeWorker(Report.of("w", 1).report())) {
      try (var _ = HamstringOperator.start(api.client, MockApiServer.settings())) {
        for (int i = 0; i < PIPELINES; i++) {
          var name = "p" + i;
          var secret = new SecretBuilder().withNewMetadata().withName(name).endMetadata().build();
          api.client.secrets().inNamespace(MockApiServer.NAMESPACE).resource(secret).create();
          api.applyConfirmed(name, SPEC.formatted(name), "a");
          EVENTUALLY.until(() -> !api.condition(name, "Ready").isEmpty());
        }
        api.pod("p0-a", "w", worker.port());
        awaitPolls(worker);
      }

      try (var restarted = HamstringOperator.start(api.client, MockApiServer.settings())) {
        EVENTUALLY.until(() -> reconciliationsOf(restarted) >= PIPELINES);
        awaitPolls(worker);

        assertThat(reconciliationsOf(restarted)).isEqualTo(PIPELINES);

        api.apply("p1", SPEC.formatted("p1").replace("replicas: 1", "replicas: 2"));
        EVENTUALLY.until(() -> api.deployment("p1-a").getSpec().getReplicas() == 2);
        awaitPolls(worker);

        assertThat(reconciliationsOf(restarted)).isEqualTo(PIPELINES + 1);
      }
    }
  }

  private static void awaitPolls(FakeWorker worker) {
    int before = worker.requestCount();
    EVENTUALLY.until(() -> worker.requestCount() >= before + 6);
  }

  private static double reconciliationsOf(HamstringOperator operator) throws Exception {
    return OperatorHttp.metrics(operator)
        .lines()
        .filter(line -> line.startsWith("operator_sdk_reconciliations_success_total"))
        .mapToDouble(line -> Double.parseDouble(line.substring(line.lastIndexOf(' '))))
        .sum();
  }
}
