package io.hamstring.cli.apiserver;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.Event;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.ServiceAccount;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.api.model.coordination.v1.Lease;
import io.fabric8.kubernetes.api.model.policy.v1.PodDisruptionBudget;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.ConfigBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.hamstring.api.v1alpha1.HamstringPipeline;
import io.hamstring.operator.KubernetesClientFactory;
import java.time.Duration;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Checks that the operator's client can handle all recorded responses of kube-apiserver 1.36. */
@Tag("slow")
class OperatorClientTest {

  /** The kinds that the operator reads, by their plural names. */
  private static final Map<String, Class<? extends HasMetadata>> KINDS =
      Map.of(
          "configmaps", ConfigMap.class,
          "deployments", Deployment.class,
          "events", Event.class,
          "hamstringpipelines", HamstringPipeline.class,
          "leases", Lease.class,
          "poddisruptionbudgets", PodDisruptionBudget.class,
          "pods", Pod.class,
          "secrets", Secret.class,
          "serviceaccounts", ServiceAccount.class);

  private static Stream<RecordedExchange> exchanges(String... files) {
    return Stream.of(files).flatMap(file -> RecordedExchange.of(file).stream());
  }

  static Stream<RecordedExchange> watches() {
    return exchanges(
            "delete",
            "expired",
            "pods",
            "watch-changes",
            "watch-idle",
            "watch-starts",
            "definition")
        .filter(exchange -> exchange.response().isWatch())
        .filter(exchange -> KINDS.containsKey(plural(exchange)));
  }

  private static String plural(RecordedExchange exchange) {
    return exchange.target().replaceAll(".*/([a-z]+)\\?.*", "$1");
  }

  @ParameterizedTest
  @MethodSource("watches")
  void informerContinuesAfterARecordedWatch(RecordedExchange exchange) throws Exception {
    var kind = KINDS.get(plural(exchange));
    try (var server = new RecordedServer(exchange.response(), object(kind));
        var client = client(server);
        var informer = client.resources(kind).inNamespace("default").inform()) {
      await()
          .atMost(Duration.ofSeconds(30))
          .untilAsserted(
              () ->
                  assertThat(informer.getStore().list())
                      .extracting(found -> found.getMetadata().getName())
                      .contains("after"));
      assertThat(informer.isRunning()).isTrue();
    }
  }

  private static ObjectNode object(Class<? extends HasMetadata> kind) {
    var object =
        Json.object()
            .put("apiVersion", HasMetadata.getApiVersion(kind))
            .put("kind", HasMetadata.getKind(kind));
    object
        .putObject("metadata")
        .put("name", "after")
        .put("namespace", "default")
        .put("uid", "1")
        .put("resourceVersion", "1000000");
    return object;
  }

  private static KubernetesClient client(RecordedServer server) {
    return KubernetesClientFactory.create(
        new ConfigBuilder(Config.empty()).withMasterUrl(server.url()).build());
  }

  static Stream<RecordedExchange> errors() {
    return exchanges(
            "apply",
            "busy",
            "definition",
            "delete",
            "expired",
            "forbidden",
            "invalid",
            "list",
            "terminating",
            "write")
        .filter(exchange -> exchange.response().status() >= 400);
  }

  /** The client retries errors that may be temporary. */
  @ParameterizedTest
  @MethodSource("errors")
  void recordedErrorsAreRetriedOrThrown(RecordedExchange exchange) throws Exception {
    var recorded = exchange.response();
    try (var server = new RecordedServer(recorded, object(ConfigMap.class));
        var client = client(server)) {
      var written =
          client.resource(
              new io.fabric8.kubernetes.api.model.ConfigMapBuilder()
                  .withNewMetadata()
                  .withName("after")
                  .withNamespace("default")
                  .endMetadata()
                  .build());
      if (recorded.status() == 429 || recorded.status() >= 500) {
        assertThat(written.serverSideApply().getMetadata().getName()).isEqualTo("after");
      } else {
        assertThatThrownBy(written::serverSideApply)
            .isInstanceOfSatisfying(
                KubernetesClientException.class,
                e -> assertThat(e.getCode()).isEqualTo(recorded.status()))
            .hasMessageContaining(recorded.body().path("message").asText());
      }
    }
  }
}
