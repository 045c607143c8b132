package io.hamstring.e2e.scale;

import io.fabric8.kubernetes.api.model.apps.DeploymentStatusBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.hamstring.api.v1alpha1.HamstringPipeline;
import io.hamstring.api.v1alpha1.StageStatus;
import io.hamstring.contract.names.Incarnation;
import io.hamstring.contract.names.KubernetesNames;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Creates pipelines, and stands in for the Deployment controller and the kubelets. */
record SimulatedFleet(
    KubernetesClient client, FleetSpecs specs, WorkerServers servers, GroupJoiner groups) {

  private static final Logger LOG = LoggerFactory.getLogger(SimulatedFleet.class);
  private static final int DEATHS = 10;

  /** Creates the pipelines with these numbers, and starts their workers. */
  void add(int from, int to) {
    for (int number = from; number < to; number++) {
      var name = FleetSpecs.nameOf(number);
      client.resource(FleetSpecs.secret(name, FleetSpecs.passwordOf(name))).create();
      client.resource(specs.pipeline(name)).create();
    }
    IntStream.range(from, to).parallel().forEach(this::startWorkers);
  }

  /** Edits the replicas of a pipeline's first stage. */
  void scale(int number, int replicas) {
    var name = FleetSpecs.nameOf(number);
    client
        .resources(HamstringPipeline.class)
        .inNamespace(FleetSpecs.NAMESPACE)
        .withName(name)
        .patch(
            PatchContext.of(PatchType.JSON),
            "[{\"op\":\"replace\",\"path\":\"/spec/stages/0/replicas\",\"value\":%d}]"
                .formatted(replicas));
  }

  void awaitScaled(int number, int replicas) {
    var name = FleetSpecs.nameOf(number);
    var deployment =
        client
            .apps()
            .deployments()
            .inNamespace(FleetSpecs.NAMESPACE)
            .withName(KubernetesNames.of(name, FleetSpecs.STAGES.getFirst()));
    Waiting.until(
        "the edit of " + name,
        Duration.ofMillis(20),
        () -> deployment.get().getSpec().getReplicas() == replicas);
  }

  private void startWorkers(int number) {
    var pipeline =
        client
            .resources(HamstringPipeline.class)
            .inNamespace(FleetSpecs.NAMESPACE)
            .withName(FleetSpecs.nameOf(number));
    var stages =
        Waiting.forValue(
            "the stages of pipeline " + number,
            Duration.ofSeconds(1),
            () -> Optional.ofNullable(pipeline.get().getStatus()).map(status -> status.stages));
    var workers = stages.stream().map(stage -> workerOf(number, stage)).toList();
    groups.join(workers);
    workers.forEach(servers::add);
    workers.forEach(this::startPod);
    LOG.info("pipeline {} has its workers", number);
  }

  private SimulatedWorker workerOf(int number, StageStatus stage) {
    var pipeline = FleetSpecs.nameOf(number);
    var pod = KubernetesNames.of(pipeline, stage.name) + "-0";
    int position = FleetSpecs.STAGES.indexOf(stage.name) + 1;
    var isKillable = position == 1 && number % Math.max(1, specs.options().pipelines / DEATHS) == 0;
    return new SimulatedWorker(
        new Incarnation(FleetSpecs.NAMESPACE, pipeline, stage.name, pod, 1),
        stage.group,
        stage.topics.getFirst(),
        new InetSocketAddress(
            "127.%d.%d.%d".formatted(1 + number / 256, number % 256, position),
            servers.sharedPort() + (isKillable ? 1 : 0)));
  }

  private void startPod(SimulatedWorker worker) {
    var name = KubernetesNames.of(worker.id().pipeline(), worker.id().stage());
    var stored = client.apps().deployments().inNamespace(FleetSpecs.NAMESPACE).withName(name);
    var deployment =
        Waiting.forValue(name, Duration.ofSeconds(1), () -> Optional.ofNullable(stored.get()));
    var wanted = worker.podFrom(deployment.getSpec().getTemplate());
    var pod = client.resource(wanted).create();
    wanted.getStatus().setQosClass(pod.getStatus().getQosClass());
    pod.setStatus(wanted.getStatus());
    client.resource(pod).updateStatus();
    var status =
        new DeploymentStatusBuilder()
            .withObservedGeneration(deployment.getMetadata().getGeneration())
            .withReplicas(1)
            .withUpdatedReplicas(1)
            .withReadyReplicas(1)
            .withAvailableReplicas(1)
            .build();
    client
        .resource(deployment)
        .subresource("status")
        .patch(
            PatchContext.of(PatchType.JSON_MERGE),
            client.getKubernetesSerialization().asJson(Map.of("status", status)));
  }
}
