package io.hamstring.operator.controller;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.fabric8.kubernetes.api.model.coordination.v1.LeaseBuilder;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import io.hamstring.operator.HamstringOperator;
import io.hamstring.operator.spec.PipelinePolicy;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What the operator says about itself. */
@Tag("slow")
class OperatorHealthTest {

  private static final Duration PATIENCE = Duration.ofSeconds(60);

  private final MockApiServer api = new MockApiServer();
  private final List<Socket> sockets = new ArrayList<>();
  private HamstringOperator operator;

  @AfterEach
  void stop() throws IOException {
    for (var socket : sockets) {
      socket.close();
    }
    operator.close();
    api.close();
  }

  private void awaitLiveness(int code) {
    await()
        .atMost(PATIENCE)
        .ignoreExceptions()
        .until(() -> OperatorHttp.get(operator, "/livez").statusCode() == code);
  }

  @Test
  void unfinishedRequestsDoNotBlockTheProbes() throws IOException {
    operator = HamstringOperator.start(api.client, MockApiServer.settings());

    for (int i = 0; i < 80; i++) {
      sockets.add(new Socket(InetAddress.getLoopbackAddress(), operator.httpPort()));
      sockets.get(i).getOutputStream().write("GET /metr".getBytes(StandardCharsets.US_ASCII));
    }

    awaitLiveness(200);
  }

  @Test
  void operatorIsNotLiveAfterItsWatchesHaveEndedForGood() {
    try (var client =
        new KubernetesClientBuilder().withConfig(api.client.getConfiguration()).build()) {
      operator = HamstringOperator.start(client, MockApiServer.settings());
      awaitLiveness(200);
    }

    awaitLiveness(503);
  }

  @Test
  void followerIsActiveOnlyWhenItHasTheLease() throws Exception {
    var lease =
        api.client
            .resource(
                new LeaseBuilder()
                    .withNewMetadata()
                    .withNamespace("default")
                    .withName("hamstring-operator")
                    .endMetadata()
                    .withNewSpec()
                    .withHolderIdentity("leader")
                    .withLeaseDurationSeconds(3600)
                    .withLeaseTransitions(0)
                    .withAcquireTime(ZonedDateTime.now(ZoneOffset.UTC))
                    .withRenewTime(ZonedDateTime.now(ZoneOffset.UTC).plusHours(1))
                    .endSpec()
                    .build())
            .create();
    var usual = MockApiServer.settings();
    operator =
        HamstringOperator.start(
            api.client,
            new OperatorSettings(
                usual.namespaces(),
                usual.workerImage(),
                usual.pollInterval(),
                usual.timeScale(),
                usual.httpServer(),
                "follower",
                usual.webhook(),
                usual.namespace(),
                usual.statusPagePort(),
                PipelinePolicy.NONE,
                /* disruptionBudgets= */ true));

    assertThat(OperatorHttp.statusPage(operator, "p")).contains("\"active\":false");
    awaitLiveness(200);

    api.client.resource(lease).delete();
    await()
        .atMost(PATIENCE)
        .until(() -> OperatorHttp.statusPage(operator, "p").contains("\"active\":true"));
  }
}
