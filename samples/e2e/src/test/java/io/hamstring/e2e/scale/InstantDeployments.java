package io.hamstring.e2e.scale;

import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.api.model.apps.DeploymentBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.informers.ResourceEventHandler;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

/**
 * Replaces the Deployment controller and the kubelet: creates one pod for every Deployment, and
 * reports all replicas as ready.
 */
public final class InstantDeployments implements ResourceEventHandler<Deployment>, AutoCloseable {

  private final KubernetesClient client;
  private final int reportPort;
  private final ExecutorService threads = Executors.newFixedThreadPool(8);

  /**
   * @param reportPort port of the {@link ReportServer} that answers for all workers
   */
  public InstantDeployments(KubernetesClient client, int reportPort) {
    this.client = client;
    this.reportPort = reportPort;
  }

  @Override
  public void close() {
    threads.shutdownNow();
  }

  @Override
  public void onAdd(Deployment deployment) {
    threads.execute(
        () -> {
          createPod(deployment);
          markReady(deployment);
        });
  }

  @Override
  public void onUpdate(Deployment before, Deployment after) {
    if (!after.getMetadata().getGeneration().equals(before.getMetadata().getGeneration())) {
      threads.execute(() -> markReady(after));
    }
  }

  @Override
  public void onDelete(Deployment deployment, boolean finalStateUnknown) {
    // The tests delete no Deployments.
  }

  private void createPod(Deployment deployment) {
    var template = deployment.getSpec().getTemplate();
    var pod =
        new PodBuilder()
            .withNewMetadata()
            .withName(deployment.getMetadata().getName() + "-0")
            .withNamespace(deployment.getMetadata().getNamespace())
            .withLabels(template.getMetadata().getLabels())
            .withAnnotations(template.getMetadata().getAnnotations())
            .endMetadata()
            .withSpec(template.getSpec())
            .editSpec()
            .editMatchingContainer(container -> container.getName().equals("worker"))
            .editFirstPort()
            .withContainerPort(reportPort)
            .endPort()
            .endContainer()
            .endSpec()
            .withNewStatus()
            .withPhase("Running")
            .withPodIP("127.0.0.1")
            .addNewCondition()
            .withType("Ready")
            .withStatus("True")
            .endCondition()
            .endStatus()
            .build();
    var created = client.resource(pod).create();
    pod.getMetadata().setResourceVersion(created.getMetadata().getResourceVersion());
    client.resource(pod).updateStatus();
  }

  private void markReady(Deployment deployment) {
    int replicas = deployment.getSpec().getReplicas();
    client
        .apps()
        .deployments()
        .inNamespace(deployment.getMetadata().getNamespace())
        .withName(deployment.getMetadata().getName())
        .unlock()
        .editStatus(
            live ->
                new DeploymentBuilder(live)
                    .withNewStatus()
                    .withObservedGeneration(deployment.getMetadata().getGeneration())
                    .withReplicas(replicas)
                    .withUpdatedReplicas(replicas)
                    .withReadyReplicas(replicas)
                    .endStatus()
                    .build());
  }
}
