package io.hamstring.e2e.chart;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.ListOptionsBuilder;
import io.fabric8.kubernetes.api.model.ManagedFieldsEntry;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.SecretBuilder;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.api.model.coordination.v1.LeaseBuilder;
import io.fabric8.kubernetes.client.ConfigBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.Watcher;
import io.fabric8.kubernetes.client.WatcherException;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.hamstring.api.v1alpha1.HamstringPipeline;
import io.hamstring.operator.HamstringOperator;
import io.hamstring.operator.controller.OperatorSettings;
import io.hamstring.operator.desired.WorkerImage;
import io.hamstring.operator.spec.PipelinePolicy;
import io.hamstring.operator.telemetry.TimeScale;
import io.hamstring.operator.webhook.WebhookSettings;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/**
 * Tests that the operator works with an API server. Subclasses run them with the local server and a
 * real one.
 */
abstract class ApiServerContract extends CrdContract {

  private static final String OPERATOR = "hamstring-operator";

  /**
   * Removes the history of changes, so that a watch from the first version fails. Does nothing if
   * such a watch fails anyway.
   */
  abstract void compact();

  /** Whether the server checks the permissions of clients. The local one does not. */
  abstract boolean checksPermissions();

  Deployment deployment() {
    return client().apps().deployments().inNamespace(namespace).withName("dns-alerter").get();
  }

  private HamstringOperator operator(KubernetesClient client) {
    return operator(client, "");
  }

  private HamstringOperator operator(KubernetesClient client, String leaseHolder) {
    return HamstringOperator.start(client, settings(leaseHolder, WebhookSettings.OFF));
  }

  HamstringOperator operatorWithWorkerImage(String image) {
    return HamstringOperator.start(client(), settings("", WebhookSettings.OFF, image));
  }

  private OperatorSettings settings(String leaseHolder, WebhookSettings webhook) {
    return settings(leaseHolder, webhook, "hamstring-worker:test");
  }

  private OperatorSettings settings(String leaseHolder, WebhookSettings webhook, String image) {
    return new OperatorSettings(
        Set.of(namespace),
        WorkerImage.of(image),
        Duration.ofMillis(500),
        TimeScale.REAL_TIME,
        new InetSocketAddress("127.0.0.1", 0),
        leaseHolder,
        webhook,
        namespace,
        OptionalInt.empty(),
        PipelinePolicy.NONE,
        /* disruptionBudgets= */ true);
  }

  private static boolean ownsField(HasMetadata object, String manager, String field) {
    return object.getMetadata().getManagedFields().stream()
        .filter(entry -> manager.equals(entry.getManager()))
        .map(ManagedFieldsEntry::getFieldsV1)
        .anyMatch(fields -> fields.getAdditionalProperties().containsKey(field));
  }

  @Test
  void operatorOwnsTheStatusButNotTheSpec() {
    try (var operator = operator(client())) {
      create("");
      eventually(() -> assertThat(pipeline().getStatus().conditions).isNotEmpty());
      eventually(() -> assertThat(deployment().getSpec().getReplicas()).isEqualTo(2));

      var pipeline = pipeline();
      assertThat(operator.httpPort()).isPositive();
      assertThat(pipeline.getMetadata().getGeneration()).isEqualTo(1);
      assertThat(ownsField(pipeline, OPERATOR, "f:status")).isTrue();
      assertThat(ownsField(pipeline, OPERATOR, "f:spec")).isFalse();
      assertThat(ownsField(deployment(), OPERATOR, "f:spec")).isTrue();
    }
  }

  @Test
  void operatorKeepsFieldsOfOthersAndRemovesItsOwn() {
    try (var operator = operator(client())) {
      create("");
      eventually(() -> assertThat(deployment()).isNotNull());
      client()
          .apps()
          .deployments()
          .inNamespace(namespace)
          .withName("dns-alerter")
          .patch(
              new PatchContext.Builder()
                  .withPatchType(PatchType.SERVER_SIDE_APPLY)
                  .withFieldManager("someone")
                  .build(),
              """
              {"apiVersion": "apps/v1", "kind": "Deployment",
               "metadata": {"name": "dns-alerter", "annotations": {"example.org/note": "kept"}}}
              """);
      edit(
          "{\"spec\":{\"stages\":[{\"name\":\"alerter\",\"type\":\"alerter\",\"inputs\":"
              + "{\"topics\":[\"in\"]},\"replicas\":3,\"template\":{\"labels\":{\"a\":\"b\"}}}]}}");
      eventually(() -> assertThat(templateLabels()).contains("a"));

      edit(
          "{\"spec\":{\"stages\":[{\"name\":\"alerter\",\"type\":\"alerter\",\"inputs\":"
              + "{\"topics\":[\"in\"]},\"replicas\":3}]}}");

      eventually(() -> assertThat(templateLabels()).doesNotContain("a"));
      assertThat(deployment().getSpec().getReplicas()).isEqualTo(3);
      assertThat(deployment().getMetadata().getAnnotations())
          .containsEntry("example.org/note", "kept");
      assertThat(operator.httpPort()).isPositive();
    }
  }

  private Set<String> templateLabels() {
    return deployment().getSpec().getTemplate().getMetadata().getLabels().keySet();
  }

  @Test
  void secondUpdateOfTheSameVersionIsAConflict() {
    var lease =
        client()
            .resource(
                new LeaseBuilder()
                    .withNewMetadata()
                    .withName("hamstring-operator")
                    .withNamespace(namespace)
                    .endMetadata()
                    .withNewSpec()
                    .withHolderIdentity("one")
                    .endSpec()
                    .build())
            .create();
    var second = new LeaseBuilder(lease).editSpec().withHolderIdentity("two").endSpec().build();
    var third = new LeaseBuilder(lease).editSpec().withHolderIdentity("three").endSpec().build();

    client().resource(second).lockResourceVersion().update();

    assertThatThrownBy(() -> client().resource(third).lockResourceVersion().update())
        .isInstanceOfSatisfying(
            KubernetesClientException.class, e -> assertThat(e.getCode()).isEqualTo(409));
  }

  @Test
  void creatingAnExistingObjectIsAConflict() {
    var map =
        new ConfigMapBuilder()
            .withNewMetadata()
            .withName("twice")
            .withNamespace(namespace)
            .endMetadata()
            .build();
    client().resource(map).create();

    assertThatThrownBy(() -> client().resource(map).create())
        .isInstanceOfSatisfying(
            KubernetesClientException.class, e -> assertThat(e.getCode()).isEqualTo(409));
  }

  /**
   * If the server does not check permissions, this still tests that the operator starts as an
   * impersonated user.
   */
  @Test
  void operatorNeedsOnlyThePermissionsOfTheChart() {
    createChartRoles("");
    try (var client = operatorClient();
        var operator = operator(client)) {
      create("");

      eventually(() -> assertThat(pipeline().getStatus().conditions).isNotEmpty());
      eventually(() -> assertThat(deployment()).isNotNull());
      eventually(
          () ->
              assertThat(client().v1().events().inNamespace(namespace).list().getItems())
                  .isNotEmpty());
      assertThat(operator.httpPort()).isPositive();
      if (checksPermissions()) {
        assertThatThrownBy(() -> client.secrets().inNamespace(namespace).list())
            .hasMessageContaining("forbidden");
        assertThatThrownBy(() -> client.namespaces().list()).hasMessageContaining("forbidden");
      }
    }
  }

  /**
   * Covers leader election, Secrets that a pipeline refers to, standby workers and the webhook's
   * certificate.
   */
  @Test
  void chartGrantsThePermissionsThatItsOptionsNeed() {
    createChartRoles(
        """
        replicaCount: 2
        webhook: {enabled: true}
        rbac: {standby: true, secrets: {%s: [dns]}}
        """
            .formatted(namespace));
    client()
        .resource(
            new SecretBuilder()
                .withNewMetadata()
                .withName("dns")
                .withNamespace(namespace)
                .endMetadata()
                .addToData("password", "c2VjcmV0")
                .build())
        .create();
    var name = OPERATOR + "-webhook";
    var settings =
        settings(
            "one",
            new WebhookSettings("127.0.0.1", 0, namespace, name, name, namespace + "-" + name));
    try (var client = operatorClient();
        var operator = HamstringOperator.start(client, settings)) {
      awaitLeaseHolder("one");
      create("");
      edit(
          """
          {"spec": {
            "kafka": {"authentication": {"type": "plain", "username": "dns",
              "passwordSecret": {"name": "dns", "key": "password"}}},
            "stages": [{"name": "alerter", "type": "alerter", "inputs": {"topics": ["in"]},
              "replicas": 2, "standby": 1}]}}
          """);

      eventually(() -> assertThat(deployment().getSpec().getReplicas()).isEqualTo(3));
      eventually(() -> assertThat(secret("hamstring-operator-roles")).isNotNull());
      eventually(() -> assertThat(secret(name)).isNotNull());
      assertThat(operator.webhookPort()).isPresent();
    }
  }

  private Secret secret(String name) {
    return client().secrets().inNamespace(namespace).withName(name).get();
  }

  /** Creates a client with only the permissions of the operator's service account. */
  private KubernetesClient operatorClient() {
    var config =
        new ConfigBuilder(client().getConfiguration())
            .withImpersonateUsername("system:serviceaccount:" + namespace + ":" + OPERATOR)
            .withImpersonateGroups("system:serviceaccounts", "system:authenticated")
            .build();
    return new KubernetesClientBuilder().withConfig(config).build();
  }

  private void createChartRoles(String values) {
    if (!checksPermissions()) {
      return;
    }
    var rendered =
        Chart.render(
            "hamstring",
            namespace,
            Chart.WITHOUT_CRD + "watchNamespaces: [" + namespace + "]\n" + values);
    for (var object : Chart.objects(rendered)) {
      if (object.path("kind").asText().matches("(Cluster)?Role(Binding)?")) {
        client()
            .resource(
                client().getKubernetesSerialization().<HasMetadata>unmarshal(Chart.toYaml(object)))
            .create();
      }
    }
  }

  @Test
  void watchFromACompactedVersionIsGone() {
    create("");
    compact();
    var ended = new CompletableFuture<WatcherException>();

    try (var watch =
        pipelines()
            .inNamespace(namespace)
            .watch(
                new ListOptionsBuilder().withResourceVersion("1").build(),
                new Watcher<>() {
                  @Override
                  public void eventReceived(Action action, HamstringPipeline pipeline) {
                    // Events are ignored.
                  }

                  @Override
                  public void onClose(WatcherException cause) {
                    ended.complete(cause);
                  }
                })) {
      assertThat(watch).isNotNull();
      assertThat(ended).succeedsWithin(Duration.ofSeconds(30));
    }

    assertThat(ended.join().isHttpGone()).isTrue();
  }

  @Test
  void leaderHoldsTheLeaseAndReleasesIt() {
    try (var operator = operator(client(), "one")) {
      assertThat(operator.httpPort()).isPositive();
      awaitLeaseHolder("one");
    }
    awaitLeaseHolder("");

    try (var next = operator(client(), "two")) {
      assertThat(next.httpPort()).isPositive();
      awaitLeaseHolder("two");
    }
  }

  private void awaitLeaseHolder(String identity) {
    eventually(() -> assertThat(leaseHolder()).contains(identity));
  }

  /** Returns the holder of the lease, "" if it was released, or empty if there is no lease. */
  private Optional<String> leaseHolder() {
    return Optional.ofNullable(client().leases().inNamespace(namespace).withName(OPERATOR).get())
        .map(lease -> Optional.ofNullable(lease.getSpec().getHolderIdentity()).orElse(""));
  }
}
