package io.hamstring.e2e.scenario;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.api.model.SecretBuilder;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.hamstring.api.v1alpha1.HamstringPipeline;
import io.hamstring.api.v1alpha1.PipelineCondition;
import io.hamstring.broker.CommittedRecords;
import io.hamstring.cli.runtime.LocalCluster;
import java.io.IOException;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.ByteArraySerializer;

/** A pipeline with one stage in a local cluster. */
record ScenarioPipeline(LocalCluster cluster, Admin admin, String name) {

  static final String NAMESPACE = "default";

  // Many workers start at the same time, and conditions about the last minute end only after a
  // minute.
  private static final Duration TIMEOUT = Duration.ofMinutes(5);

  private static final String SPEC =
      """
      kafka: {bootstrapServers: '%s', topics: {partitions: 2, replicationFactor: 1}}
      stages:
        - name: work
          type: custom
          processor: {className: io.hamstring.e2e.scenario.ScriptedProcessor}
          inputs: {topics: [%s-in]}
          outputs: {topics: [%s-out]}
          replicas: 1
      fencing: {enabled: false}
      """;

  KubernetesClient client() {
    return cluster.client();
  }

  String input() {
    return name + "-in";
  }

  /** The consumer group, unless the spec contains another one. */
  String group() {
    return "hamstring_" + NAMESPACE + "_" + name + "_work";
  }

  /** Creates or updates a Secret with the pipeline's name and this password. */
  ScenarioPipeline setPassword(String password) {
    client()
        .resource(
            new SecretBuilder()
                .withNewMetadata()
                .withName(name)
                .withNamespace(NAMESPACE)
                .endMetadata()
                .withData(
                    Map.of(
                        "password", Base64.getEncoder().encodeToString(password.getBytes(UTF_8))))
                .build())
        .serverSideApply();
    return this;
  }

  /** Creates the pipeline; {@code edits} are merged into the default spec. */
  ScenarioPipeline create(String... edits) {
    return create(Map.of(), edits);
  }

  /** Creates a pipeline that starts although the operator cannot read from its Kafka cluster. */
  ScenarioPipeline createConfirmed(String... edits) {
    return create(Map.of("hamstring.io/new-group", group()), edits);
  }

  private ScenarioPipeline create(Map<String, String> annotations, String... edits) {
    var spec = client().getKubernetesSerialization().unmarshal(defaultSpec(), Map.class);
    var object = new GenericKubernetesResource();
    object.setApiVersion("hamstring.io/v1alpha1");
    object.setKind("HamstringPipeline");
    object.setMetadata(new ObjectMetaBuilder().withName(name).withNamespace(NAMESPACE).build());
    object.getMetadata().setAnnotations(annotations);
    object.setAdditionalProperty("spec", spec);
    for (var edit : edits) {
      merge(object, edit);
    }
    client().resource(object).create();
    return this;
  }

  private String defaultSpec() {
    return SPEC.formatted(cluster.bootstrapServers(), name, name);
  }

  @SuppressWarnings("unchecked")
  private void merge(GenericKubernetesResource object, String edit) {
    var more = client().getKubernetesSerialization().unmarshal(edit, Map.class);
    merge((Map<String, Object>) object.getAdditionalProperties().get("spec"), more);
  }

  @SuppressWarnings("unchecked")
  private static void merge(Map<String, Object> into, Map<String, Object> more) {
    more.forEach(
        (key, value) -> {
          var existing = into.get(key);
          if (key.equals("stage")) {
            merge((Map<String, Object>) ((List<?>) into.get("stages")).get(0), cast(value));
          } else if (existing instanceof Map && value instanceof Map) {
            merge((Map<String, Object>) existing, cast(value));
          } else if (value == null) {
            into.remove(key);
          } else {
            into.put(key, value);
          }
        });
  }

  @SuppressWarnings("unchecked")
  private static Map<String, Object> cast(Object map) {
    return (Map<String, Object>) map;
  }

  /** Edits the spec, and retries if the operator wrote the status at the same time. */
  void edit(String edit) {
    await().atMost(TIMEOUT).ignoreExceptions().until(() -> tryEdit(edit));
  }

  private boolean tryEdit(String edit) {
    client()
        .genericKubernetesResources("hamstring.io/v1alpha1", "HamstringPipeline")
        .inNamespace(NAMESPACE)
        .withName(name)
        .edit(
            object -> {
              merge(object, edit);
              return object;
            });
    return true;
  }

  void delete() {
    client()
        .genericKubernetesResources("hamstring.io/v1alpha1", "HamstringPipeline")
        .inNamespace(NAMESPACE)
        .withName(name)
        .delete();
  }

  HamstringPipeline pipeline() {
    return client().resources(HamstringPipeline.class).inNamespace(NAMESPACE).withName(name).get();
  }

  Deployment deployment() {
    return client().apps().deployments().inNamespace(NAMESPACE).withName(name + "-work").get();
  }

  /** The names of the pipeline's pods. */
  List<String> podNames() {
    return client()
        .pods()
        .inNamespace(NAMESPACE)
        .withLabel("app.kubernetes.io/instance", name)
        .list()
        .getItems()
        .stream()
        .map(pod -> pod.getMetadata().getName())
        .toList();
  }

  /** The IDs of the group members that have a partition. Each contains the name of its pod. */
  List<String> partitionOwners() {
    var description = admin.describeConsumerGroups(List.of(group())).describedGroups().get(group());
    return description.toCompletionStage().toCompletableFuture().join().members().stream()
        .filter(member -> !member.assignment().topicPartitions().isEmpty())
        .map(member -> member.groupInstanceId().orElse(member.clientId()))
        .toList();
  }

  private Optional<PipelineCondition> condition(String type) {
    return Optional.ofNullable(pipeline()).map(HamstringPipeline::getStatus).stream()
        .flatMap(status -> status.conditions.stream())
        .filter(condition -> condition.type.equals(type))
        .findFirst();
  }

  private String describeConditions() {
    return Optional.ofNullable(pipeline()).map(HamstringPipeline::getStatus).stream()
        .flatMap(status -> status.conditions.stream())
        .map(c -> c.type + "=" + c.status + " " + c.reason + ": " + c.message)
        .reduce("", (a, b) -> a + "\n  " + b);
  }

  /**
   * Waits until a condition has this status and reason, and checks that its message contains {@code
   * words}.
   */
  ScenarioPipeline awaitCondition(String type, String status, String reason, String... words) {
    await()
        .atMost(TIMEOUT)
        .pollInterval(Duration.ofMillis(250))
        .untilAsserted(
            () ->
                assertThat(condition(type).map(c -> c.status + " " + c.reason))
                    .as(type + " of " + name + describeConditions())
                    .contains(status + " " + reason));
    for (var word : words) {
      assertThat(condition(type).orElseThrow().message).contains(word);
    }
    return this;
  }

  /** Waits until a condition is false. */
  ScenarioPipeline awaitConditionFalse(String type) {
    await()
        .atMost(TIMEOUT)
        .pollInterval(Duration.ofMillis(250))
        .untilAsserted(
            () ->
                assertThat(condition(type).map(c -> c.status))
                    .as(type + " of " + name + describeConditions())
                    .contains("False"));
    return this;
  }

  /** Waits until the operator's status page shows this problem of the pipeline's stage. */
  ScenarioPipeline awaitProblemOnStatusPage(String type, String message) {
    await()
        .atMost(TIMEOUT)
        .pollInterval(Duration.ofMillis(250))
        .untilAsserted(
            () ->
                assertThat(viewOnStatusPage().findPath("problems"))
                    .anySatisfy(
                        problem -> {
                          assertThat(problem.path("stage").asText()).isEqualTo("work");
                          assertThat(problem.path("type").asText()).isEqualTo(type);
                          assertThat(problem.path("message").asText()).contains(message);
                        }));
    return this;
  }

  private JsonNode viewOnStatusPage() throws IOException {
    var address = cluster.statusPage().resolve("pipelines/" + NAMESPACE + "/" + name);
    try (var answer = address.toURL().openStream()) {
      return new ObjectMapper().readTree(answer);
    }
  }

  /** Waits until the lag is zero. */
  void awaitNoLag() {
    await().atMost(TIMEOUT).until(() -> Long.valueOf(0).equals(pipeline().getStatus().summary.lag));
  }

  /** Creates a topic with two partitions. */
  void createTopic(String topic) throws Exception {
    admin.createTopics(List.of(new NewTopic(topic, 2, (short) 1))).all().get();
  }

  /** Sends records to a partition of its input. */
  void send(int partition, Stream<String> values) {
    try (var producer =
        new KafkaProducer<>(
            Map.of("bootstrap.servers", cluster.bootstrapServers()),
            new ByteArraySerializer(),
            new ByteArraySerializer())) {
      values.forEach(
          value -> producer.send(new ProducerRecord<>(input(), partition, null, value.getBytes())));
    }
  }

  /** Reads all committed records of the output topic. */
  List<String> outputs() {
    return CommittedRecords.of(cluster.bootstrapServers(), name + "-out").stream()
        .map(record -> new String(record.value(), UTF_8))
        .toList();
  }
}
