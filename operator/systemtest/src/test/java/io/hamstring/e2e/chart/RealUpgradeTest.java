package io.hamstring.e2e.chart;

import static org.assertj.core.api.Assumptions.assumeThat;

import io.fabric8.kubernetes.client.KubernetesClient;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;

/** Runs the upgrade tests with Helm and a kube-apiserver. Skipped if none is installed. */
@Tag("slow")
class RealUpgradeTest extends UpgradeContract {

  @TempDir private static Path folder;

  private static RealApiServer server;
  private static Path kubeconfig;
  private static KubernetesClient client;

  @Override
  @BeforeEach
  void install() throws IOException {
    assumeThat(RealApiServer.isAvailable()).as("an API server of this kind").isTrue();
    if (server == null) {
      server = RealApiServer.start();
      client = server.client();
      kubeconfig = Files.writeString(folder.resolve("kubeconfig"), server.kubeconfig());
    }
    super.install();
  }

  @Override
  @AfterEach
  void removeAll() {
    if (server != null) {
      super.removeAll();
    }
  }

  @AfterAll
  static void stop() {
    if (server != null) {
      client.close();
      server.close();
    }
  }

  @Override
  KubernetesClient client() {
    return client;
  }

  @Override
  void helmUpgradeInstall(Path chart) {
    Chart.upgradeInstall(chart, kubeconfig);
  }

  @Override
  void helmUninstall() {
    Chart.uninstall(kubeconfig);
  }
}
