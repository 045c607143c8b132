package io.hamstring.e2e.chart;

import io.fabric8.kubernetes.client.KubernetesClient;
import java.io.IOException;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;

/** Runs the tests with a kube-apiserver. Skipped if none is installed. */
@Tag("slow")
class RealApiServerContractTest extends ApiServerContract {

  private RealApiServer server;
  private KubernetesClient client;

  @Override
  @BeforeAll
  void createCrd() throws IOException {
    if (!isAvailable()) {
      return;
    }
    server = RealApiServer.start();
    client = server.client();
    super.createCrd();
  }

  @Override
  boolean isAvailable() {
    return RealApiServer.isAvailable();
  }

  @AfterAll
  void stop() {
    if (client != null) {
      client.close();
    }
    if (server != null) {
      server.close();
    }
  }

  @Override
  KubernetesClient client() {
    return client;
  }

  @Override
  boolean checksPermissions() {
    return true;
  }

  @Override
  void compact() {
    // Not necessary: the server's history starts when the CRD is created.
  }
}
