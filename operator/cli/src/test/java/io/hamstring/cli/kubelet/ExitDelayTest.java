package io.hamstring.cli.kubelet;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.fabric8.kubernetes.api.model.ContainerStatus;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.hamstring.broker.ChildProcess;
import io.hamstring.cli.apiserver.LocalApiServer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
class ExitDelayTest {

  private static final Duration DELAY = Duration.ofSeconds(2);

  @TempDir Path folder;

  @Test
  void kubeletReportsTheEndOfAProcessLater() {
    var settings = KubeletSettings.of(folder, ProbedChild.command()).withExitDelay(DELAY);
    try (var api = LocalApiServer.start();
        var client = api.client();
        var kubelet = LocalKubelet.start(client, settings)) {
      client.resource(TestDeployment.settings()).create();
      client.resource(TestDeployment.of(1)).create();
      await()
          .atMost(60, SECONDS)
          .until(() -> worker(client).filter(ContainerStatus::getReady).isPresent());

      long killedAt = System.nanoTime();
      kubelet.signal("default", kubelet.pods().get(0).name(), ChildProcess::kill);
      await()
          .atMost(60, SECONDS)
          .until(
              () ->
                  worker(client)
                      .filter(worker -> worker.getLastState().getTerminated() != null)
                      .isPresent());

      assertThat(Duration.ofNanos(System.nanoTime() - killedAt)).isGreaterThanOrEqualTo(DELAY);
    }
  }

  private static Optional<ContainerStatus> worker(KubernetesClient client) {
    return client.pods().list().getItems().stream()
        .flatMap(pod -> Optional.ofNullable(pod.getStatus()).stream())
        .flatMap(status -> status.getContainerStatuses().stream())
        .findFirst();
  }
}
