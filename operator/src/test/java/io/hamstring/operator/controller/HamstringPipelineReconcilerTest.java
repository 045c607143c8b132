package io.hamstring.operator.controller;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.ServiceAccount;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.api.model.policy.v1.PodDisruptionBudget;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.hamstring.operator.HamstringOperator;
import io.hamstring.operator.resources.ResourceApplier;
import io.hamstring.operator.spec.TestSpecs;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import org.awaitility.core.ThrowingRunnable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The operator with a mock Kubernetes API and an unreachable Kafka cluster. */
@Tag("slow")
class HamstringPipelineReconcilerTest {

  private static final String SPEC =
      """
      kafka: {bootstrapServers: '127.0.0.1:1'}
      stages:
        - name: alerter
          type: alerter
          inputs: {topics: [pipeline-detector_to_alerter-generic]}
          replicas: 2
          template: {resources: {requests: {cpu: 1000m, memory: 2.85Gi}}}
      """;

  /** The CRD allows these settings, but the operator does not. */
  private static final String INVALID_SPEC =
      SPEC.replace(
          "'127.0.0.1:1'",
          "'127.0.0.1:1', consumerConfig: {group.id: mine}, producerConfig: {acks: 1}");

  private static final String TWO_STAGES =
      SPEC
          + """
            - name: second
              type: alerter
              inputs: {topics: [pipeline-detector_to_alerter-other]}
          """;

  private static MockApiServer api;
  private static HamstringOperator operator;

  private String name;

  @BeforeAll
  static void start() {
    api = new MockApiServer();
    operator = HamstringOperator.start(api.client, MockApiServer.settings());
  }

  @AfterAll
  static void stop() {
    operator.close();
    api.close();
  }

  @BeforeEach
  void nameOfThisTest() {
    name = "p" + Long.toString(System.nanoTime(), 36);
  }

  @AfterEach
  void delete() {
    api.find(name).ifPresent(pipeline -> api.client.resource(pipeline).delete());
  }

  private static void eventually(ThrowingRunnable assertion) {
    await().atMost(Duration.ofSeconds(30)).untilAsserted(assertion);
  }

  private static ConfigMap configMap(String name) {
    return api.client.configMaps().inNamespace(MockApiServer.NAMESPACE).withName(name).get();
  }

  private String child() {
    return name + "-alerter";
  }

  private void create(String spec) {
    api.apply(name, spec);
    eventually(() -> assertThat(api.condition(name, "SpecValid")).startsWith("True"));
  }

  @Test
  void pipelineOwnsItsResources() {
    create(SPEC);

    var uid = api.pipeline(name).getMetadata().getUid();
    for (var kind :
        Map.of(
                ConfigMap.class, api.configsOf(child()).get(0).getMetadata().getName(),
                Deployment.class, child(),
                PodDisruptionBudget.class, child(),
                ServiceAccount.class, name + "-workers")
            .entrySet()) {
      var child =
          api.client
              .resources(kind.getKey())
              .inNamespace(MockApiServer.NAMESPACE)
              .withName(kind.getValue())
              .get();
      assertThat(child).as(kind.getKey().getSimpleName()).isNotNull();
      assertThat(child.getMetadata().getOwnerReferences())
          .singleElement()
          .matches(owner -> owner.getUid().equals(uid));
    }
    assertThat(api.deployment(child()).getSpec().getReplicas()).isEqualTo(2);
    assertThat(api.condition(name, "Progressing")).isEqualTo("True RolloutInProgress");
    assertThat(api.condition(name, "Ready")).isEqualTo("False WorkersNotReady");
  }

  @Test
  void originalJsonIsKept() {
    create(SPEC);

    var pipeline = api.pipeline(name);
    assertThat(pipeline.getMetadata().getGeneration()).isEqualTo(1);
    assertThat(pipeline.getMetadata().getFinalizers()).isEmpty();
    assertThat(pipeline.getSpec().toJson())
        .isEqualTo(api.client.getKubernetesSerialization().unmarshal(SPEC, JsonNode.class));
    assertThat(pipeline.getStatus().observedGeneration).isEqualTo(1);
  }

  @Test
  void changedReplicasChangeOnlyTheDeployment() {
    create(SPEC);
    var before = api.deployment(child());

    api.apply(name, SPEC.replace("replicas: 2", "replicas: 5"));

    eventually(() -> assertThat(api.deployment(child()).getSpec().getReplicas()).isEqualTo(5));
    assertThat(api.deployment(child()).getSpec().getTemplate())
        .isEqualTo(before.getSpec().getTemplate());
    eventually(() -> assertThat(api.workers(name)).isEqualTo("0/5"));
  }

  @Test
  void invalidChangeKeepsWorkersAndReportsEveryProblem() {
    create(SPEC);
    var before = api.deployment(child());

    api.apply(name, INVALID_SPEC);
    eventually(() -> assertThat(api.condition(name, "SpecValid")).isEqualTo("False SpecInvalid"));

    assertThat(api.full(name, "SpecValid").message)
        .contains(
            "spec.kafka.consumerConfig[\"group.id\"]",
            "spec.kafka.producerConfig.acks",
            "running workers continue");
    assertThat(api.pipeline(name).getStatus().observedGeneration).isEqualTo(2);
    assertThat(api.condition(name, "Ready")).isEqualTo("False SpecInvalid");
    assertThat(api.deployment(child())).isEqualTo(before);

    api.apply(name, SPEC.replace("replicas: 2", "replicas: 3"));
    eventually(() -> assertThat(api.condition(name, "SpecValid")).startsWith("True"));
    assertThat(api.deployment(child()).getSpec().getReplicas()).isEqualTo(3);
  }

  @Test
  void pipelineThatWasNeverValidHasAStatusAndNoResources() {
    api.apply(name, INVALID_SPEC);

    eventually(() -> assertThat(api.condition(name, "SpecValid")).isEqualTo("False SpecInvalid"));
    assertThat(api.deployment(child())).isNull();
    eventually(
        () ->
            assertThat(api.events(name))
                .anyMatch(
                    event ->
                        event.getType().equals("Warning")
                            && event.getMessage().contains("spec.kafka.producerConfig.acks")));
  }

  @Test
  void changedFieldsAreRestoredAndForeignFieldsKept() {
    create(SPEC);

    api.unlockedDeployment(child())
        .edit(
            deployment -> {
              deployment.getSpec().setReplicas(9);
              deployment.getMetadata().getAnnotations().put("somebody.else/note", "kept");
              return deployment;
            });

    eventually(() -> assertThat(api.deployment(child()).getSpec().getReplicas()).isEqualTo(2));
    assertThat(api.deployment(child()).getMetadata().getAnnotations())
        .containsEntry("somebody.else/note", "kept");
    eventually(
        () ->
            assertThat(api.events(name))
                .extracting(event -> event.getReason() + " " + event.getMessage())
                .filteredOn(event -> event.startsWith("ChangeReverted"))
                .singleElement()
                .asString()
                .contains("an external edit changed spec.replicas of Deployment/" + child()));
  }

  @Test
  void deletedResourceIsCreatedAgain() {
    create(SPEC);

    api.client.resource(api.deployment(child())).delete();

    eventually(() -> assertThat(api.deployment(child())).isNotNull());
  }

  @Test
  void removedStageDeletesItsResources() {
    create(TWO_STAGES);
    assertThat(api.deployment(name + "-second")).isNotNull();

    api.apply(name, SPEC);

    eventually(() -> assertThat(api.deployment(name + "-second")).isNull());
    assertThat(api.deployment(child())).isNotNull();
    eventually(() -> assertThat(api.pipeline(name).getStatus().stages).hasSize(1));
  }

  @Test
  void removedStageStopsAlthoughAnotherResourceIsRejected() {
    create(TWO_STAGES);
    api.dispatcher.refuse("/deployments/" + child());
    try {
      api.apply(name, SPEC.replace("replicas: 2", "replicas: 3"));

      eventually(() -> assertThat(api.deployment(name + "-second")).isNull());
      assertThat(api.deployment(child()).getSpec().getReplicas()).isEqualTo(2);
      assertThat(api.configsOf(name + "-second"))
          .as("a Deployment that could not be changed may need its ConfigMap")
          .hasSize(1);
    } finally {
      api.dispatcher.refuse("");
    }
    api.apply(name, SPEC.replace("replicas: 2", "replicas: 4"));

    eventually(() -> assertThat(api.configsOf(name + "-second")).isEmpty());
  }

  @Test
  void resourceOfAnotherOwnerIsNotDeleted() {
    create(SPEC);
    var foreign = api.configsOf(child()).get(0);
    foreign.getMetadata().setName(name + "-foreign");
    foreign.getMetadata().setResourceVersion(null);
    foreign.getMetadata().getOwnerReferences().get(0).setUid("an earlier pipeline of this name");
    api.client.resource(foreign).create();

    api.apply(name, TWO_STAGES);
    eventually(() -> assertThat(api.deployment(name + "-second")).isNotNull());
    api.apply(name, SPEC);
    eventually(() -> assertThat(api.deployment(name + "-second")).isNull());

    assertThat(configMap(name + "-foreign")).isNotNull();
  }

  @Test
  void valuesNormalizedByTheServerAreNoDifference() {
    create(SPEC);
    api.unlockedDeployment(child())
        .edit(
            deployment -> {
              var resources =
                  deployment
                      .getSpec()
                      .getTemplate()
                      .getSpec()
                      .getContainers()
                      .get(0)
                      .getResources();
              var requests = new HashMap<>(resources.getRequests());
              requests.put("cpu", new Quantity("1"));
              requests.put("memory", new Quantity("3060164198400m"));
              resources.setRequests(requests);
              return deployment;
            });
    var stored = api.deployment(child());

    api.apply(name, SPEC.replace("stages:", "suspend: false\nstages:"));
    eventually(() -> assertThat(api.pipeline(name).getStatus().observedGeneration).isEqualTo(2));

    assertThat(api.deployment(child())).isEqualTo(stored);
  }

  @Test
  void replicasMissingInTheSpecAreNotWritten() {
    create(SPEC.replace("replicas: 2", "concurrency: 1"));
    assertThat(api.deployment(child()).getSpec().getReplicas()).isNull();

    api.client.apps().deployments().inNamespace(MockApiServer.NAMESPACE).withName(child()).scale(4);
    api.edit(name, "{\"spec\":{\"timeouts\":{\"shutdown\":\"20s\"}}}");

    eventually(() -> assertThat(api.pipeline(name).getStatus().observedGeneration).isEqualTo(2));
    assertThat(api.deployment(child()).getSpec().getReplicas()).isEqualTo(4);
  }

  @Test
  void rejectedWriteIsReportedAndDoesNotStopOthers() {
    api.dispatcher.refuse("/deployments/" + child());
    try {
      api.apply(name, SPEC);

      eventually(
          () -> assertThat(api.condition(name, "Progressing")).isEqualTo("False ApplyFailed"));
      assertThat(api.full(name, "Progressing").message)
          .contains("Deployment/" + child(), "exceeded quota");
      assertThat(api.configsOf(child())).hasSize(1);
    } finally {
      api.dispatcher.refuse("");
    }

    eventually(() -> assertThat(api.deployment(child())).isNotNull());
  }

  @Test
  void everyConditionIsPresentFromTheFirstObservation() {
    create(SPEC);

    assertThat(api.pipeline(name).getStatus().conditions)
        .extracting(condition -> condition.type)
        .startsWith("Ready", "Healthy", "Progressing", "Stalled", "SpecValid")
        .contains("RepeatedMembershipLoss", "InputWithoutOutput");
    assertThat(api.condition(name, "InputWithoutOutput")).startsWith("Unknown");
    assertThat(api.deployment(child()).getMetadata().getAnnotations())
        .containsKey(ResourceApplier.APPLIED_HASH);
  }

  @Test
  void pipelineScaledToZeroIsReady() {
    create(SPEC.replace("replicas: 2", "replicas: 0"));

    eventually(() -> assertThat(api.condition(name, "Ready")).isEqualTo("True ScaledToZero"));
    assertThat(api.condition(name, "Healthy")).isEqualTo("True ScaledToZero");
  }

  @Test
  void suspendedPipelineReportsThatItHasNoWorkers() {
    create("suspend: true\n" + SPEC);

    assertThat(api.deployment(child()).getSpec().getReplicas()).isZero();
    eventually(() -> assertThat(api.condition(name, "Ready")).isEqualTo("True Suspended"));
    eventually(
        () -> assertThat(api.condition(name, "InputWithoutOutput")).isEqualTo("Unknown Suspended"));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"replicas: 2", "autoscaling: {minReplicas: 2, maxReplicas: 3}", "standby: 0"})
  void stageSuspensionAndMaxWaitChangeOnlyTheReplicasOfThatStage(String scaling) {
    create(TWO_STAGES.replace("replicas: 2", scaling));
    api.unlockedDeployment(child())
        .patch(PatchContext.of(PatchType.JSON_MERGE), "{\"spec\": {\"replicas\": 2}}");
    var before = api.deployment(child()).getSpec();
    var other = api.deployment(name + "-second").getSpec();
    var stages = TestSpecs.tree(TWO_STAGES.replace("replicas: 2", scaling)).get("stages");
    var stage = (ObjectNode) stages.get(0);

    stage.put("suspend", true).put("maxWait", "1m");
    api.edit(name, "{\"spec\": {\"stages\": " + stages + "}}");
    eventually(() -> assertThat(api.deployment(child()).getSpec().getReplicas()).isZero());
    assertThat(api.deployment(name + "-second").getSpec()).isEqualTo(other);
    assertThat(api.pipeline(name).getSpec().stages).hasSize(2);

    stage.remove("suspend");
    api.edit(name, "{\"spec\": {\"stages\": " + stages + "}}");
    eventually(() -> assertThat(api.deployment(child()).getSpec()).isEqualTo(before));
  }
}
