package io.hamstring.operator.controller;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Test;

class OperatorSettingsTest {

  @Test
  void missingSettingsHaveDefaults() {
    var settings =
        OperatorSettings.of(
            Map.of(
                "HAMSTRING_WORKER_IMAGE", "example/worker:1",
                "HAMSTRING_POD_NAMESPACE", "ops",
                "HAMSTRING_POD_NAME", "operator-0"));

    assertThat(settings.namespaces()).isEmpty();
    assertThat(settings.pollInterval()).isEqualTo(Duration.ofSeconds(5));
    assertThat(settings.httpServer()).isEqualTo(new InetSocketAddress("0.0.0.0", 8080));
    assertThat(settings.statusPagePort()).isEmpty();
    assertThat(settings.leaseHolder()).isEqualTo("operator-0");
    assertThat(settings.namespace()).isEqualTo("ops");
  }

  @Test
  void allSettingsAreRead() {
    var settings =
        OperatorSettings.of(
            Map.of(
                "HAMSTRING_WORKER_IMAGE", "example/worker:1",
                "HAMSTRING_WORKER_IMAGE_PULL_SECRETS", "a, b",
                "HAMSTRING_WATCH_NAMESPACES", "security, ,dns",
                "HAMSTRING_POLL_INTERVAL", "1s500ms",
                "HAMSTRING_HTTP_PORT", "0",
                "HAMSTRING_HTTP_ADDRESS", "127.0.0.1",
                "HAMSTRING_STATUS_PAGE_PORT", "8090",
                "HAMSTRING_OPENSHIFT", "on",
                "HAMSTRING_LEADER_ELECTION", "off"));

    assertThat(settings.namespaces()).containsExactlyInAnyOrder("security", "dns");
    assertThat(settings.workerImage().pullSecrets()).containsExactly("a", "b");
    assertThat(settings.workerImage().clusterAssignsUser()).isTrue();
    assertThat(settings.pollInterval()).isEqualTo(Duration.ofMillis(1500));
    assertThat(settings.httpServer()).isEqualTo(new InetSocketAddress("127.0.0.1", 0));
    assertThat(settings.statusPagePort()).hasValue(8090);
    assertThat(settings.leaseHolder()).isEmpty();
  }

  @Test
  void webhookIsOptional() {
    var asked =
        Map.of(
            "HAMSTRING_WORKER_IMAGE", "example/worker:1",
            "HAMSTRING_LEADER_ELECTION", "off",
            "HAMSTRING_WEBHOOK", "on",
            "HAMSTRING_POD_NAMESPACE", "ops",
            "HAMSTRING_WEBHOOK_SERVICE", "hook");

    var webhook = OperatorSettings.of(asked).webhook();

    assertThat(webhook.isOn()).isTrue();
    assertThat(webhook.port()).isEqualTo(9443);
    assertThat(webhook.secret()).isEqualTo("hamstring-operator-webhook");
    assertThat(webhook.names())
        .containsExactlyInAnyOrder("hook.ops.svc", "hook.ops.svc.cluster.local", "hook.ops");
    assertThat(
            OperatorSettings.of(
                    Map.of(
                        "HAMSTRING_WORKER_IMAGE", "a",
                        "HAMSTRING_LEADER_ELECTION", "off"))
                .webhook()
                .isOn())
        .isFalse();
    assertThatThrownBy(() -> OperatorSettings.of(Map.of("HAMSTRING_WEBHOOK", "maybe")))
        .hasMessageContaining("HAMSTRING_WEBHOOK must be on or off, was 'maybe'")
        .hasMessageContaining("HAMSTRING_WEBHOOK requires HAMSTRING_POD_NAMESPACE");
  }

  @Test
  void everyProblemIsReported() {
    assertThatThrownBy(
            () ->
                OperatorSettings.of(
                    Map.of("HAMSTRING_POLL_INTERVAL", "5", "HAMSTRING_HTTP_PORT", "70000")))
        .hasMessageContaining("HAMSTRING_WORKER_IMAGE is required")
        .hasMessageContaining("HAMSTRING_POLL_INTERVAL: '5' is not a valid duration")
        .hasMessageContaining("from 0 to 65535, was '70000'")
        .hasMessageContaining("HAMSTRING_LEADER_ELECTION requires");
  }
}
