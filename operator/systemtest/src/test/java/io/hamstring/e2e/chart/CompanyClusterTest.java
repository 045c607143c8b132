package io.hamstring.e2e.chart;

import static io.hamstring.e2e.chart.CrdContract.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assumptions.assumeThat;

import io.fabric8.kubernetes.api.model.Event;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.api.model.policy.v1.PodDisruptionBudget;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.hamstring.api.v1alpha1.HamstringPipeline;
import io.hamstring.broker.BrokerOptions;
import io.hamstring.broker.BrokerProcess;
import io.hamstring.operator.HamstringOperator;
import io.hamstring.operator.controller.OperatorSettings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Pipelines on a kube-apiserver with admission policies, and with the objects of other teams. */
@Tag("nightly")
class CompanyClusterTest {

  private static final String NO_KAFKA =
      "kafka: {bootstrapServers: '127.0.0.1:1', autoOffsetReset: latest}\n";
  private static final String ONE_STAGE =
      NO_KAFKA + "stages: [{name: a, type: alerter, inputs: {topics: [in]}, replicas: 2}]\n";
  private static final String ACCOUNT =
      "{apiVersion: v1, kind: ServiceAccount, metadata: {name: dns-workers}}";

  private static RealApiServer server;
  private static KubernetesClient client;
  private static int namespaces;

  private String namespace;
  private HamstringOperator operator;

  @BeforeAll
  static void startServer() throws IOException {
    assumeThat(RealApiServer.isAvailable()).as("a kube-apiserver").isTrue();
    server = RealApiServer.start();
    client = server.client();
    client
        .resource(Files.readString(Path.of("../../crds/hamstringpipelines.hamstring.io-v1.yml")))
        .create();
    eventually(() -> assertThat(client.resources(HamstringPipeline.class).list()).isNotNull());
  }

  @AfterAll
  static void stopServer() {
    if (server != null) {
      client.close();
      server.close();
    }
  }

  @BeforeEach
  void createNamespace() {
    namespace = "team-" + ++namespaces;
    client
        .resource(parse("{apiVersion: v1, kind: Namespace, metadata: {name: NAMESPACE}}"))
        .create();
  }

  @AfterEach
  void stopOperator() {
    if (operator != null) {
      operator.close();
    }
  }

  @Test
  void aPipelineMayNameAnExistingAccountThatHasTheDefaultName() {
    var theirs = client.resource(parse(ACCOUNT)).inNamespace(namespace).create();
    restartOperator(Map.of());

    apply("dns", ONE_STAGE + "template: {serviceAccountName: dns-workers}");

    assertThat(conditions("dns")).doesNotContain("cannot apply");
    assertThat(accountOf("dns-a")).isEqualTo("dns-workers");
    assertThat(client.resource(theirs).get()).isEqualTo(theirs);
  }

  @Test
  void ourOwnAccountIsStillAppliedIfThePipelineNamesIt() {
    restartOperator(Map.of());
    var spec = ONE_STAGE + "template: {serviceAccountName: dns-workers}\n";
    apply("dns", spec);

    apply("dns", spec + "serviceAccount: {annotations: {role: reader}}");

    assertThat(account().getMetadata().getAnnotations()).containsEntry("role", "reader");
  }

  @Test
  void noStageGetsAForeignAccountByDefault() {
    var theirs = client.resource(parse(ACCOUNT)).inNamespace(namespace).create();
    restartOperator(
        Map.of(
            "HAMSTRING_WORKER_RESTRICTIONS",
            "{\"enabled\": true, \"allowedServiceAccounts\": [\"allowed\"]}"));

    apply(
        "dns",
        NO_KAFKA
            + """
            stages:
              - {name: a, type: alerter, inputs: {topics: [in]}}
              - {name: b, type: alerter, inputs: {topics: [in]}, template: {serviceAccountName: allowed}}
            """);

    assertThat(deployment("dns-a")).isNull();
    assertThat(accountOf("dns-b")).isEqualTo("allowed");
    assertThat(conditions("dns"))
        .contains("Deployment/dns-a", "ServiceAccount/dns-workers", "template.serviceAccountName");
    client.resource(theirs).delete();
    eventually(() -> assertThat(accountOf("dns-a")).isEqualTo("dns-workers"));
  }

  @Test
  void aDeploymentWhoseTemplateIsWithheldStillScalesAndStaysHalted() {
    client.resource(parse(ACCOUNT)).inNamespace(namespace).create();
    restartOperator(Map.of());
    apply("dns", ONE_STAGE + "template: {serviceAccountName: allowed}");

    apply("dns", ONE_STAGE.replace("replicas: 2", "replicas: 3"));
    assertThat(accountOf("dns-a")).isEqualTo("allowed");
    assertThat(deployment("dns-a").getSpec().getReplicas()).isEqualTo(3);

    client
        .resource(deployment("dns-a"))
        .patch(
            PatchContext.of(PatchType.JSON_MERGE),
            """
            {"metadata": {"annotations": {"hamstring.io/halted": "true"}}, "spec": {"paused": true}}
            """);
    apply("dns", ONE_STAGE + "suspend: true");
    assertThat(deployment("dns-a").getSpec().getReplicas()).isZero();
    assertThat(deployment("dns-a").getSpec().getPaused()).isTrue();
  }

  @Test
  void labelsOfTheTemplatesSatisfyAPolicy() {
    enforce(
        "deployments, poddisruptionbudgets, configmaps, serviceaccounts, secrets",
        "object.metadata.name == 'hamstring-operator-roles'"
            + " || has(object.metadata.labels) && 'team' in object.metadata.labels");
    restartOperator(Map.of());

    apply(
        "dns",
        ONE_STAGE.replace("replicas: 2", "replicas: 2, standby: 1, template: {labels: {team: b}}")
            + "template: {labels: {team: a, site: x}}");

    assertThat(conditions("dns")).doesNotContain("cannot apply", "cannot create");
    assertThat(deployment("dns-a").getMetadata().getLabels())
        .containsAllEntriesOf(Map.of("team", "b", "site", "x"));
    assertThat(deployment("dns-a").getSpec().getSelector().getMatchLabels())
        .isEqualTo(budgets().get(0).getSpec().getSelector().getMatchLabels())
        .doesNotContainKeys("team", "site");
    assertThat(account().getMetadata().getLabels()).containsEntry("team", "a");
    assertThat(client.secrets().inNamespace(namespace).withLabel("team", "a").list().getItems())
        .hasSize(1);
  }

  @Test
  void withoutBudgetsAPipelineRunsWhereTheyAreForbidden() {
    restartOperator(Map.of());
    apply("earlier", ONE_STAGE);
    assertThat(budgets()).hasSize(1);
    enforce("poddisruptionbudgets", "false");

    restartOperator(Map.of("HAMSTRING_WORKER_DISRUPTION_BUDGETS", "off"));
    apply("dns", ONE_STAGE);

    assertThat(conditions("dns")).doesNotContain("cannot apply");
    eventually(() -> assertThat(budgets()).isEmpty());
    assertThat(deployment("dns-a")).isNotNull();
    assertThat(deployment("earlier-a")).isNotNull();
  }

  @Test
  void onlyItsOwnPipelineGrowsATopicBetweenStages(@TempDir Path folder) throws Exception {
    var inner = "pipeline-logserver_to_collector-b";
    var owner =
        """
        kafka: {bootstrapServers: '%s', topics: {partitions: %d, replicationFactor: 1}}
        stages:
          - {name: a, type: logserver}
          - {name: b, type: collector, inputs: {stages: [a]}, outputs: {topics: [out]}}
        """;
    var reader =
        """
        kafka: {bootstrapServers: '%s', topics: {partitions: %d, replicationFactor: 1, growExisting: true}}
        stages: [{name: a, type: logserver, inputs: {topics: [%s, free]}, outputs: {topics: [copy]}}]
        """;
    try (var broker = BrokerProcess.start(BrokerOptions.forTests(folder));
        var admin = Admin.create(Map.of("bootstrap.servers", broker.bootstrapServers()))) {
      var otherAddress = broker.bootstrapServers().replace("127.0.0.1", "localhost");
      admin.createTopics(List.of(new NewTopic("free", 2, (short) 1))).all().get();
      restartOperator(Map.of());
      apply("owner", owner.formatted(broker.bootstrapServers(), 2));
      eventually(() -> assertThat(partitions(admin, inner)).isEqualTo(2));

      apply("reader", reader.formatted(otherAddress, 5, inner));
      eventually(() -> assertThat(partitions(admin, "free")).isEqualTo(5));
      assertThat(partitions(admin, inner)).isEqualTo(2);
      eventually(
          () ->
              assertThat(client.v1().events().inNamespace(namespace).list().getItems())
                  .filteredOn(event -> event.getInvolvedObject().getName().equals("reader"))
                  .extracting(Event::getMessage)
                  .anySatisfy(text -> assertThat(text).contains(inner, "another pipeline")));

      restartOperator(Map.of());
      apply("reader", reader.formatted(broker.bootstrapServers(), 6, inner));
      eventually(() -> assertThat(partitions(admin, "free")).isEqualTo(6));
      apply("owner", owner.formatted(broker.bootstrapServers(), 3));
      eventually(() -> assertThat(partitions(admin, inner)).isEqualTo(3));
      assertThat(deployment("reader-a").getSpec().getReplicas()).isOne();
    }
  }

  private static int partitions(Admin admin, String topic) throws Exception {
    return admin
        .describeTopics(List.of(topic))
        .allTopicNames()
        .get()
        .get(topic)
        .partitions()
        .size();
  }

  private void restartOperator(Map<String, String> more) {
    stopOperator();
    var variables = new HashMap<>(more);
    variables.put("HAMSTRING_WORKER_IMAGE", "hamstring-worker:test");
    variables.put("HAMSTRING_WATCH_NAMESPACES", namespace);
    variables.put("HAMSTRING_POD_NAMESPACE", namespace);
    variables.put("HAMSTRING_LEADER_ELECTION", "off");
    variables.put("HAMSTRING_POLL_INTERVAL", "500ms");
    variables.put("HAMSTRING_HTTP_ADDRESS", "127.0.0.1");
    variables.put("HAMSTRING_HTTP_PORT", "0");
    operator = HamstringOperator.start(client, OperatorSettings.of(variables));
  }

  /** Returns when the policy is in force. It must refuse a budget without labels. */
  private void enforce(String resources, String rule) {
    var policy =
        """
        apiVersion: admissionregistration.k8s.io/v1
        kind: ValidatingAdmissionPolicy
        metadata: {name: NAMESPACE}
        spec:
          matchConstraints:
            namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: NAMESPACE}}
            resourceRules: [{apiGroups: ['*'], apiVersions: ['*'], operations: [CREATE, UPDATE], resources: [%s]}]
          validations: [{expression: "%s"}]
        """;
    var binding =
        """
        apiVersion: admissionregistration.k8s.io/v1
        kind: ValidatingAdmissionPolicyBinding
        metadata: {name: NAMESPACE}
        spec: {policyName: NAMESPACE, validationActions: [Deny]}
        """;
    client.resource(parse(policy.formatted(resources, rule))).create();
    client.resource(parse(binding)).create();
    var probe = parse("{apiVersion: policy/v1, kind: PodDisruptionBudget, metadata: {name: p}}");
    eventually(
        () ->
            assertThatThrownBy(
                    () -> client.resource(probe).inNamespace(namespace).dryRun().create())
                .hasMessageContaining("ValidatingAdmissionPolicy"));
  }

  /** Returns when the status is about this spec, which must be valid. */
  private void apply(String name, String spec) {
    var head = "apiVersion: hamstring.io/v1alpha1\nkind: HamstringPipeline\nmetadata: {name: %s}\n";
    var stored =
        client
            .resource(parse(head.formatted(name) + "spec:\n" + spec.indent(2)))
            .inNamespace(namespace)
            .serverSideApply();
    eventually(
        () ->
            assertThat(pipeline(name).getStatus().observedGeneration)
                .isEqualTo(stored.getMetadata().getGeneration()));
    assertThat(conditions(name)).contains("SpecValid=True");
  }

  private HasMetadata parse(String yaml) {
    return client
        .getKubernetesSerialization()
        .unmarshal("---\n" + yaml.replace("NAMESPACE", namespace));
  }

  private HamstringPipeline pipeline(String name) {
    return client.resources(HamstringPipeline.class).inNamespace(namespace).withName(name).get();
  }

  private String conditions(String name) {
    return pipeline(name).getStatus().conditions.stream()
        .map(condition -> condition.type + "=" + condition.status + " " + condition.message)
        .collect(Collectors.joining("\n"));
  }

  private Deployment deployment(String name) {
    return client.apps().deployments().inNamespace(namespace).withName(name).get();
  }

  private String accountOf(String deployment) {
    return deployment(deployment).getSpec().getTemplate().getSpec().getServiceAccountName();
  }

  private HasMetadata account() {
    return client.serviceAccounts().inNamespace(namespace).withName("dns-workers").get();
  }

  private List<PodDisruptionBudget> budgets() {
    return client.resources(PodDisruptionBudget.class).inNamespace(namespace).list().getItems();
  }
}
