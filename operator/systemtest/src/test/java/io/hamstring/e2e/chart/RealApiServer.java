package io.hamstring.e2e.chart;

import io.fabric8.kubeapitest.KubeAPIServer;
import io.fabric8.kubeapitest.KubeAPIServerConfigBuilder;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import java.nio.file.Files;
import java.nio.file.Path;

/** Starts the kube-apiserver and etcd that {@code .ci/tools} installs. */
final class RealApiServer implements AutoCloseable {

  static final Path FOLDER = Path.of("../../target/tools").toAbsolutePath().normalize();

  /** The start took 17 s on two busy cores. */
  private static final int START_TIMEOUT_MILLIS = 180_000;

  private final KubeAPIServer server =
      new KubeAPIServer(
          KubeAPIServerConfigBuilder.anAPIServerConfig()
              .withTestDir(FOLDER.toString())
              .withOfflineMode(true)
              .withStartupTimeout(START_TIMEOUT_MILLIS)
              .build());

  private RealApiServer() {
    server.start();
  }

  static RealApiServer start() {
    return new RealApiServer();
  }

  /** Whether the programs are installed. */
  static boolean isAvailable() {
    return Files.isDirectory(FOLDER.resolve("k8s"));
  }

  /** Creates a client with all permissions. The caller closes it. */
  KubernetesClient client() {
    return new KubernetesClientBuilder().withConfig(Config.fromKubeconfig(kubeconfig())).build();
  }

  String kubeconfig() {
    return server.getKubeConfigYaml();
  }

  @Override
  public void close() {
    server.stop();
  }
}
