package io.hamstring.e2e.chart;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import java.io.IOException;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Runs the tests with a kube-apiserver. Skipped if none is installed. */
@Tag("slow")
class RealApiServerContractTest extends ExtremeObjectsContract {

  private RealApiServer server;
  private KubernetesClient client;

  @Override
  @BeforeAll
  void createCrd() throws IOException {
    if (!isAvailable()) {
      return;
    }
    server = RealApiServer.start();
    client = server.client();
    super.createCrd();
  }

  @Override
  boolean isAvailable() {
    return RealApiServer.isAvailable();
  }

  @AfterAll
  void stop() {
    if (client != null) {
      client.close();
    }
    if (server != null) {
      server.close();
    }
  }

  @Override
  KubernetesClient client() {
    return client;
  }

  @Override
  String kubeconfig() {
    return server.kubeconfig();
  }

  @Override
  boolean checksPermissions() {
    return true;
  }

  @Override
  void compact() {
    // Not necessary: the server's history starts when the CRD is created.
  }

  @Test
  void deploymentWhoseTemplateIsRefusedStillStopsStartsAndScales() {
    try (var operator = operatorWithWorkerImage("hamstring-worker:old")) {
      assertThat(operator.httpPort()).isPositive();
      create("");
      eventually(() -> assertThat(pipeline().getStatus().observedGeneration).isEqualTo(1));
    }
    var template = deployment().getSpec().getTemplate();
    installPolicy();
    patchDeployment(
        """
        {"metadata": {"annotations": {"hamstring.io/halted": "true"}}, "spec": {"paused": true}}
        """);

    try (var upgraded = operatorWithWorkerImage("hamstring-worker:new")) {
      assertThat(upgraded.httpPort()).isPositive();
      awaitStalled("no new template");

      editAndExpect("\"suspend\": true", "in", 2, 0);
      editAndExpect("\"suspend\": false", "in", 2, 2);
      editAndExpect("\"suspend\": false", "in", 3, 3);

      editAndExpect("\"suspend\": true", "other", 3, 0);
      editAndExpect("\"suspend\": false", "other", 3, 0);
      awaitStalled("stays at 0 replicas");
      editAndExpect(
          "\"replays\": [{\"stage\": \"alerter\", \"id\": \"a\", \"action\": \"fromBeginning\"}]",
          "in",
          3,
          0);
      editAndExpect("\"replays\": null", "in", 4, 4);

      editAndExpect("\"suspend\": true", "in", 4, 4);
      awaitStalled("cannot stop Deployment/dns-alerter", "four workers must stay");
      assertThat(deployment().getSpec().getTemplate()).isEqualTo(template);
      assertThat(deployment().getSpec().getPaused()).isTrue();
    }
  }

  private void installPolicy() {
    var policy =
        """
        apiVersion: admissionregistration.k8s.io/v1
        kind: ValidatingAdmissionPolicy
        metadata: {name: %1$s}
        spec:
          matchConstraints:
            namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: %1$s}}
            resourceRules:
              - {apiGroups: [apps], apiVersions: [v1], operations: [UPDATE], resources: [deployments]}
          validations:
            - expression: object.spec.template == oldObject.spec.template
              message: no new template
            - expression: oldObject.spec.replicas != 4 || object.spec.replicas == 4
              message: four workers must stay
        ---
        apiVersion: admissionregistration.k8s.io/v1
        kind: ValidatingAdmissionPolicyBinding
        metadata: {name: %1$s}
        spec: {policyName: %1$s, validationActions: [Deny]}
        """;
    client.resourceList(policy.formatted(namespace)).create();
    var changed = deployment();
    changed.getSpec().getTemplate().getMetadata().getLabels().put("a", "b");
    eventually(
        () ->
            assertThatThrownBy(() -> client.resource(changed).dryRun().update())
                .hasMessageContaining("no new template"));
  }

  private void patchDeployment(String json) {
    client.resource(deployment()).patch(PatchContext.of(PatchType.JSON_MERGE), json);
  }

  private void editAndExpect(String field, String input, int replicas, int expectedReplicas) {
    edit(
        """
        {"spec": {%s, "stages":
          [{"name": "alerter", "type": "alerter", "inputs": {"topics": ["%s"]}, "replicas": %d}]}}
        """
            .formatted(field, input, replicas));
    var generation = pipeline().getMetadata().getGeneration();
    eventually(() -> assertThat(pipeline().getStatus().observedGeneration).isEqualTo(generation));
    assertThat(deployment().getSpec().getReplicas()).as(field).isEqualTo(expectedReplicas);
  }

  private void awaitStalled(String... phrases) {
    eventually(
        () ->
            assertThat(pipeline().getStatus().conditions)
                .filteredOn(condition -> condition.type.equals("Stalled"))
                .singleElement()
                .satisfies(
                    stalled -> {
                      assertThat(stalled.reason).isEqualTo("ApplyFailed");
                      assertThat(stalled.message).contains(phrases);
                    }));
  }
}
