package io.hamstring.e2e.chart;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.hamstring.cli.apiserver.LocalApiServer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;

/** Runs the tests with the API server of the local run. */
@Tag("slow")
class LocalApiServerContractTest extends ApiServerContract {

  private final LocalApiServer server = LocalApiServer.start();
  private final KubernetesClient client = server.client();

  @AfterAll
  void stop() {
    client.close();
    server.close();
  }

  @Override
  KubernetesClient client() {
    return client;
  }

  @Override
  boolean checksPermissions() {
    return false;
  }

  @Override
  void compact() {
    server.compact();
  }
}
