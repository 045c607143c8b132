package io.hamstring.e2e.scale;

import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.api.model.apps.DeploymentBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.informers.ResourceEventHandler;
import io.hamstring.contract.names.Incarnation;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

/**
 * Replaces the Deployment controller and the kubelet: creates one pod for every Deployment, and
 * reports all replicas as ready.
 */
public final class InstantDeployments implements ResourceEventHandler<Deployment>, AutoCloseable {

  private final KubernetesClient client;
  private final WorkerServers servers;
  private final ExecutorService threads = Executors.newFixedThreadPool(8);

  public InstantDeployments(KubernetesClient client) throws IOException {
    this.client = client;
    servers = new WorkerServers(new InetSocketAddress("127.0.0.1", 0));
  }

  @Override
  public void close() {
    threads.shutdownNow();
    servers.close();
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
    var id =
        new Incarnation(
            deployment.getMetadata().getNamespace(),
            "p",
            "s",
            deployment.getMetadata().getName() + "-0",
            1);
    var worker =
        new SimulatedWorker(
            id, "group", "in", new InetSocketAddress("127.0.0.1", servers.sharedPort()));
    servers.add(worker);
    var pod = worker.podFrom(deployment.getSpec().getTemplate());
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
