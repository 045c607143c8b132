package io.hamstring.operator.controller;

import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.Event;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.api.model.apiextensions.v1.CustomResourceDefinition;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.api.model.apps.DeploymentStatus;
import io.fabric8.kubernetes.api.model.apps.DeploymentStatusBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.NonDeletingOperation;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.fabric8.kubernetes.client.server.mock.KubernetesMockServer;
import io.fabric8.mockwebserver.Context;
import io.fabric8.mockwebserver.MockWebServer;
import io.hamstring.api.v1alpha1.HamstringPipeline;
import io.hamstring.api.v1alpha1.PipelineCondition;
import io.hamstring.contract.names.Incarnation;
import io.hamstring.contract.names.WorkerPodConstants;
import io.hamstring.operator.desired.WorkerImage;
import io.hamstring.operator.spec.PipelineAnnotations;
import io.hamstring.operator.spec.PipelinePolicy;
import io.hamstring.operator.spec.PipelineStage;
import io.hamstring.operator.spec.SpecResolver;
import io.hamstring.operator.telemetry.TimeScale;
import io.hamstring.operator.webhook.WebhookSettings;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.logging.Level;
import java.util.logging.Logger;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A Kubernetes API server in this JVM with the CRD of HamstringPipeline, but without controllers.
 */
final class MockApiServer implements AutoCloseable {

  static final Duration POLL_INTERVAL = Duration.ofMillis(250);
  static final String NAMESPACE = "security";

  private static final String DEFINITION =
      "/io/hamstring/api/hamstringpipelines.hamstring.io-v1.yml";

  // The mock logs every request.
  private static final Logger QUIET = Logger.getLogger("io.fabric8.mockwebserver");

  final ServerSideApplyDispatcher dispatcher = new ServerSideApplyDispatcher();
  final KubernetesClient client;
  private final KubernetesMockServer server;

  MockApiServer() {
    QUIET.setLevel(Level.WARNING);
    server =
        new KubernetesMockServer(
            new Context(), new MockWebServer(), new HashMap<>(), dispatcher, false);
    server.init(InetAddress.getLoopbackAddress(), 0);
    client = server.createClient();
    try (var definition = MockApiServer.class.getResourceAsStream(DEFINITION)) {
      client
          .resource(
              client
                  .getKubernetesSerialization()
                  .unmarshal(definition, CustomResourceDefinition.class))
          .create();
    } catch (IOException unreadable) {
      throw new UncheckedIOException(unreadable);
    }
  }

  static OperatorSettings settings() {
    return settings(Set.of(NAMESPACE));
  }

  static OperatorSettings settings(Set<String> namespaces) {
    return settings(namespaces, "hamstring-worker:test");
  }

  static OperatorSettings settings(Set<String> namespaces, String workerImage) {
    return new OperatorSettings(
        namespaces,
        WorkerImage.of(workerImage),
        POLL_INTERVAL,
        TimeScale.REAL_TIME,
        new InetSocketAddress("127.0.0.1", 0),
        "",
        WebhookSettings.OFF,
        "default",
        OptionalInt.of(0),
        PipelinePolicy.NONE,
        /* disruptionBudgets= */ true);
  }

  /** If the address has no broker, new stages are confirmed, because they would wait for one. */
  void apply(String name, String spec) {
    if (spec.contains("'127.0.0.1:1'") || spec.contains("'kafka:9092'")) {
      applyConfirmed(name, spec);
    } else {
      applyUnconfirmed(name, spec);
    }
  }

  void applyUnconfirmed(String name, String spec) {
    apply(resourceOf(name, spec), Set.of());
  }

  /** Confirms the stages of a new pipeline, or those that an edit adds without removing any. */
  void applyConfirmed(String name, String spec) {
    var resource = resourceOf(name, spec);
    var before = find(name).map(MockApiServer::groupsByStage).orElse(Map.of());
    var added = groupsByStage(resource);
    var removesNone = added.keySet().containsAll(before.keySet());
    added.keySet().removeIf(stage -> !removesNone || before.containsKey(stage));
    apply(resource, added.values());
  }

  /** Creates a pipeline that starts although Kafka cannot confirm the input of {@code stage}. */
  void applyConfirmed(String name, String spec, String stage) {
    apply(resourceOf(name, spec), Set.of(Incarnation.consumerGroup(NAMESPACE, name, stage)));
  }

  private static Map<String, String> groupsByStage(HamstringPipeline resource) {
    return SpecResolver.resolve(resource).pipeline().stream()
        .flatMap(pipeline -> pipeline.stages().stream())
        .collect(Collectors.toMap(PipelineStage::name, PipelineStage::group));
  }

  private HamstringPipeline resourceOf(String name, String spec) {
    var yaml =
        """
        apiVersion: hamstring.io/v1alpha1
        kind: HamstringPipeline
        metadata: {name: %s, namespace: %s}
        spec:
        %s\
        """
            .formatted(name, NAMESPACE, spec.indent(2));
    return client.getKubernetesSerialization().unmarshal(yaml, HamstringPipeline.class);
  }

  private void apply(HamstringPipeline resource, Collection<String> confirmed) {
    var name = resource.getMetadata().getName();
    var stored = find(name);
    var present = stored.map(one -> one.getMetadata().getAnnotations()).orElse(Map.of());
    var entries =
        Stream.concat(
            Stream.ofNullable(present.get(PipelineAnnotations.NEW_GROUP)), confirmed.stream());
    var annotations =
        Map.of(PipelineAnnotations.NEW_GROUP, entries.collect(Collectors.joining(",")));
    if (stored.isPresent()) {
      if (!confirmed.isEmpty()) {
        var patch = Map.of("metadata", Map.of("annotations", annotations));
        edit(name, client.getKubernetesSerialization().asJson(patch));
      }
      // Without a resource version, because the operator can write the status at any time.
      client
          .resources(HamstringPipeline.class)
          .inNamespace(NAMESPACE)
          .withName(name)
          .patch(
              PatchContext.of(PatchType.JSON),
              "[{\"op\":\"replace\",\"path\":\"/spec\",\"value\":%s}]"
                  .formatted(client.getKubernetesSerialization().asJson(resource.getSpec())));
    } else {
      resource.getMetadata().setAnnotations(confirmed.isEmpty() ? null : annotations);
      client.resource(resource).create();
    }
  }

  void edit(String name, String json) {
    client
        .resources(HamstringPipeline.class)
        .inNamespace(NAMESPACE)
        .withName(name)
        .patch(PatchContext.of(PatchType.JSON_MERGE), json);
  }

  Optional<HamstringPipeline> find(String name) {
    return Optional.ofNullable(
        client.resources(HamstringPipeline.class).inNamespace(NAMESPACE).withName(name).get());
  }

  HamstringPipeline pipeline(String name) {
    return find(name).orElseThrow();
  }

  /** Status and reason of a condition, or an empty string. */
  String condition(String name, String type) {
    return find(name).map(HamstringPipeline::getStatus).stream()
        .flatMap(status -> status.conditions.stream())
        .filter(condition -> condition.type.equals(type))
        .map(condition -> condition.status + " " + condition.reason)
        .findFirst()
        .orElse("");
  }

  PipelineCondition full(String name, String type) {
    return pipeline(name).getStatus().conditions.stream()
        .filter(condition -> condition.type.equals(type))
        .findFirst()
        .orElseThrow();
  }

  /** Ready and wanted workers of the first stage, such as 1/2. */
  String workers(String name) {
    var stage = pipeline(name).getStatus().stages.get(0);
    return stage.readyReplicas + "/" + stage.replicas;
  }

  Deployment deployment(String name) {
    return client.apps().deployments().inNamespace(NAMESPACE).withName(name).get();
  }

  /** A Deployment to edit without a resource version, because the operator writes it too. */
  NonDeletingOperation<Deployment> unlockedDeployment(String name) {
    return client.resource(deployment(name)).unlock();
  }

  void setStatus(String deployment, DeploymentStatus status) {
    unlockedDeployment(deployment).editStatus(live -> live.edit().withStatus(status).build());
  }

  /** The ConfigMaps with configurations of a Deployment's workers. */
  List<ConfigMap> configsOf(String deployment) {
    return client.configMaps().inNamespace(NAMESPACE).list().getItems().stream()
        .filter(map -> map.getMetadata().getName().matches(deployment + "\\.[0-9a-f]+"))
        .toList();
  }

  /** Sets all replicas to ready, like the Deployment controller. */
  void rollOut(String name, int ready) {
    var deployment = deployment(name);
    setStatus(
        name,
        new DeploymentStatusBuilder()
            .withObservedGeneration(deployment.getMetadata().getGeneration())
            .withReplicas(deployment.getSpec().getReplicas())
            .withUpdatedReplicas(deployment.getSpec().getReplicas())
            .withReadyReplicas(ready)
            .build());
  }

  /** Creates a running worker pod that answers on a loopback port. */
  void pod(String deployment, String name, int port) {
    var template = deployment(deployment).getSpec().getTemplate();
    client
        .resource(
            new PodBuilder()
                .withNewMetadata()
                .withName(name)
                .withNamespace(NAMESPACE)
                .withLabels(template.getMetadata().getLabels())
                .withAnnotations(template.getMetadata().getAnnotations())
                .endMetadata()
                .withNewSpec()
                .addNewContainer()
                .withName(WorkerPodConstants.CONTAINER)
                .addNewPort()
                .withName(WorkerPodConstants.PORT_NAME)
                .withContainerPort(port)
                .endPort()
                .endContainer()
                .endSpec()
                .withNewStatus()
                .withPhase("Running")
                .withPodIP("127.0.0.1")
                .endStatus()
                .build())
        .create();
  }

  /** Reports a ready container, like the kubelet. */
  void ready(String pod) {
    var running =
        client
            .pods()
            .inNamespace(NAMESPACE)
            .withName(pod)
            .get()
            .edit()
            .editStatus()
            .addNewCondition()
            .withType("Ready")
            .withStatus("True")
            .endCondition()
            .addNewContainerStatus()
            .withName(WorkerPodConstants.CONTAINER)
            .withReady(true)
            .withNewState()
            .withNewRunning("2026-01-01T00:00:00Z")
            .endState()
            .endContainerStatus()
            .endStatus()
            .build();
    client.resource(running).updateStatus();
  }

  /** Reports a restarted container, like the kubelet. */
  void restarted(String pod, String terminationMessage) {
    var running =
        client
            .pods()
            .inNamespace(NAMESPACE)
            .withName(pod)
            .get()
            .edit()
            .editStatus()
            .addNewContainerStatus()
            .withName(WorkerPodConstants.CONTAINER)
            .withReady(false)
            .withRestartCount(1)
            .withNewState()
            .withNewRunning("2026-01-01T00:00:00Z")
            .endState()
            .withNewLastState()
            .withNewTerminated()
            .withExitCode(137)
            .withMessage(terminationMessage)
            .endTerminated()
            .endLastState()
            .endContainerStatus()
            .endStatus()
            .build();
    client.resource(running).updateStatus();
  }

  List<Event> events(String pipeline) {
    return client.v1().events().inNamespace(NAMESPACE).list().getItems().stream()
        .filter(event -> pipeline.equals(event.getInvolvedObject().getName()))
        .toList();
  }

  @Override
  public void close() {
    client.close();
    server.destroy();
  }
}
