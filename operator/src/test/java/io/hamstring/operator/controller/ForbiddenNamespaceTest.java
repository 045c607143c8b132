package io.hamstring.operator.controller;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.hamstring.api.v1alpha1.HamstringPipeline;
import io.hamstring.operator.HamstringOperator;
import java.time.Duration;
import java.util.Set;
import org.awaitility.core.ThrowingRunnable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The operator has no permissions in one of several watched namespaces. */
@Tag("nightly")
class ForbiddenNamespaceTest {

  private static final String CLOSED = "closed";

  private static final String SPEC =
      """
      kafka: {bootstrapServers: '127.0.0.1:1'}
      stages:
        - {name: alerter, type: alerter, inputs: {topics: [in]}, replicas: 2}
      """;

  private MockApiServer api;
  private HamstringOperator operator;

  @BeforeEach
  void start() {
    api = new MockApiServer();
    api.client.resource(inTheClosedNamespace()).create();
    api.dispatcher.forbid(CLOSED);
    operator =
        HamstringOperator.start(
            api.client, MockApiServer.settings(Set.of(MockApiServer.NAMESPACE, CLOSED)));
  }

  @AfterEach
  void stop() throws Exception {
    operator.close();
    api.close();
  }

  private HamstringPipeline inTheClosedNamespace() {
    return api.client
        .getKubernetesSerialization()
        .unmarshal(
            """
            apiVersion: hamstring.io/v1alpha1
            kind: HamstringPipeline
            metadata:
              name: shut
              namespace: %s
              annotations: {hamstring.io/new-group: hamstring_%<s_shut_alerter}
            spec:
            %s\
            """
                .formatted(CLOSED, SPEC.indent(2)),
            HamstringPipeline.class);
  }

  private String unwatchable(String namespace) throws Exception {
    var series = "hamstring_operator_unwatched_namespace{namespace=\"" + namespace + "\"} ";
    return OperatorHttp.metrics(operator)
        .lines()
        .filter(line -> line.startsWith(series))
        .map(line -> line.substring(series.length()))
        .findFirst()
        .orElseThrow();
  }

  private static void eventually(ThrowingRunnable assertion) {
    await().atMost(Duration.ofMinutes(2)).untilAsserted(assertion);
  }

  @Test
  void forbiddenNamespaceIsReportedAndWatchedOnceItIsAllowed() throws Exception {
    api.apply("open", SPEC);

    eventually(() -> assertThat(api.deployment("open-alerter")).isNotNull());
    assertThat(OperatorHttp.get(operator, "/readyz").statusCode()).isEqualTo(200);
    eventually(() -> assertThat(unwatchable(CLOSED)).isEqualTo("1.0"));
    assertThat(unwatchable(MockApiServer.NAMESPACE)).isEqualTo("0.0");
    assertThat(OperatorHttp.get(operator, "/livez").statusCode()).isEqualTo(200);

    api.dispatcher.forbid("");

    eventually(
        () ->
            assertThat(
                    api.client
                        .apps()
                        .deployments()
                        .inNamespace(CLOSED)
                        .withName("shut-alerter")
                        .get())
                .isNotNull());
    eventually(() -> assertThat(unwatchable(CLOSED)).isEqualTo("0.0"));
  }
}
