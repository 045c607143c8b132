package io.hamstring.e2e.scale;

import io.fabric8.kubernetes.client.ConfigBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import io.hamstring.cli.apiserver.LocalApiServer;
import java.time.Duration;

/**
 * Runs the Kubernetes API server in its own process. The argument is the port of the workers'
 * reports. Prints the server's URL, and ends when standard input is closed.
 */
public final class ScaleApiMain {

  private static final String CRD_RESOURCE =
      "/io/hamstring/api/hamstringpipelines.hamstring.io-v1.yml";

  private ScaleApiMain() {}

  public static void main(String[] arguments) throws Exception {
    try (var api = LocalApiServer.start();
        var definition = ScaleApiMain.class.getResourceAsStream(CRD_RESOURCE);
        var client = client(api);
        var deployments = new InstantDeployments(client, Integer.parseInt(arguments[0]))) {
      api.createCrd(definition);
      client.apps().deployments().inAnyNamespace().inform(deployments);
      System.out.println(api.url());
      while (System.in.read() >= 0) {
        // Waits until the parent process closes standard input.
      }
    }
    System.exit(0);
  }

  private static KubernetesClient client(LocalApiServer api) {
    return new KubernetesClientBuilder()
        .withConfig(
            new ConfigBuilder(api.config())
                // After a timeout the client repeats the request, which would cause a conflict.
                .withRequestTimeout((int) Duration.ofMinutes(1).toMillis())
                .build())
        .build();
  }
}
