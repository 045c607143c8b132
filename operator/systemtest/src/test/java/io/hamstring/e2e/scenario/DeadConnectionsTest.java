package io.hamstring.e2e.scenario;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.client.ConfigBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.fabric8.kubernetes.client.informers.impl.cache.Reflector;
import io.hamstring.api.v1alpha1.HamstringPipeline;
import io.hamstring.broker.TcpRelay;
import io.hamstring.cli.apiserver.LocalApiServer;
import io.hamstring.operator.HamstringOperator;
import io.hamstring.operator.KubernetesClientFactory;
import io.hamstring.operator.controller.OperatorSettings;
import io.hamstring.operator.desired.WorkerImage;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests the operator when its connections to the API server are closed or become unresponsive. */
@Tag("nightly")
class DeadConnectionsTest {

  private static final String CRD_RESOURCE =
      "/io/hamstring/api/hamstringpipelines.hamstring.io-v1.yml";

  private static LocalApiServer api;
  private static KubernetesClient userClient;
  private static TcpRelay proxy;
  private static KubernetesClient operatorClient;
  private static HamstringOperator operator;

  @BeforeAll
  static void start() throws Exception {
    api = LocalApiServer.start();
    try (var definition = DeadConnectionsTest.class.getResourceAsStream(CRD_RESOURCE)) {
      api.createCrd(definition);
    }
    userClient = api.client();
    var url = URI.create(api.url());
    proxy = new TcpRelay(work -> new Thread(work).start()).forwardTo(url.getAuthority());
    operatorClient =
        KubernetesClientFactory.create(
            new ConfigBuilder(api.config())
                .withMasterUrl("http://127.0.0.1:" + proxy.port() + url.getPath())
                .withRequestTimeout(5000)
                .build());
    // The client renews each watch after 5 to 10 minutes, which is too long for a test.
    var field = Reflector.class.getDeclaredField("MIN_TIMEOUT");
    field.setAccessible(true);
    var original = field.getLong(null);
    field.setLong(null, 2);
    operator =
        HamstringOperator.start(
            operatorClient, OperatorSettings.embedded(WorkerImage.of("worker:test")));
    field.setLong(null, original);
  }

  @AfterAll
  static void stop() throws Exception {
    operator.close();
    operatorClient.close();
    proxy.close();
    userClient.close();
    api.close();
  }

  @AfterEach
  void assertOperatorReady() throws Exception {
    assertThat(get("/readyz")).isEqualTo("ok\n");
  }

  private static void create(String name) {
    var pipeline = new GenericKubernetesResource();
    pipeline.setApiVersion("hamstring.io/v1alpha1");
    pipeline.setKind("HamstringPipeline");
    pipeline.setMetadata(new ObjectMetaBuilder().withNamespace("default").withName(name).build());
    pipeline.setAdditionalProperty(
        "spec",
        Map.of(
            "kafka", Map.of("bootstrapServers", "127.0.0.1:1", "autoOffsetReset", "latest"),
            "stages",
                List.of(
                    Map.of(
                        "name",
                        "a",
                        "type",
                        "alerter",
                        "inputs",
                        Map.of("topics", List.of("in")),
                        "replicas",
                        1))));
    userClient.resource(pipeline).create();
    awaitReplicas(name, 1);
  }

  private static void edit(String name, int replicas) {
    userClient
        .resources(HamstringPipeline.class)
        .inNamespace("default")
        .withName(name)
        .patch(
            PatchContext.of(PatchType.JSON),
            "[{\"op\":\"replace\",\"path\":\"/spec/stages/0/replicas\",\"value\":%d}]"
                .formatted(replicas));
  }

  private static void awaitReplicas(String name, int replicas) {
    await()
        .atMost(Duration.ofMinutes(2))
        .untilAsserted(
            () ->
                assertThat(
                        userClient
                            .apps()
                            .deployments()
                            .inNamespace("default")
                            .withName(name + "-a")
                            .get())
                    .isNotNull()
                    .extracting(deployment -> deployment.getSpec().getReplicas())
                    .isEqualTo(replicas));
    await()
        .ignoreExceptionsInstanceOf(NullPointerException.class)
        .atMost(Duration.ofMinutes(2))
        .untilAsserted(
            () ->
                assertThat(
                        userClient
                            .resources(HamstringPipeline.class)
                            .inNamespace("default")
                            .withName(name)
                            .get()
                            .getStatus()
                            .summary
                            .workers)
                    .isEqualTo("0/" + replicas));
  }

  @Test
  void seesChangesMadeWhileConnectionsAreClosed() {
    create("cut");

    proxy.closeConnections();
    edit("cut", 5);

    awaitReplicas("cut", 5);
  }

  @Test
  void seesChangesMadeWhileConnectionsAreUnresponsive() {
    create("dead");

    proxy.dropData();
    edit("dead", 5);

    awaitReplicas("dead", 5);
  }

  @Test
  void seesChangesMadeWhileTheWatchExpires() {
    create("old");

    proxy.dropData();
    edit("old", 5);
    api.compact();

    awaitReplicas("old", 5);
  }

  /** The operator misses the delete event and only sees that the next list lacks the pipeline. */
  @Test
  void removesMetricsOfAPipelineWhoseDeletionWasMissed() {
    create("gone");
    await().atMost(Duration.ofMinutes(2)).until(() -> metrics().contains("pipeline=\"gone\""));

    proxy.dropData();
    userClient.resources(HamstringPipeline.class).inNamespace("default").withName("gone").delete();
    api.compact();

    await().atMost(Duration.ofMinutes(2)).until(() -> !metrics().contains("pipeline=\"gone\""));
  }

  private static String metrics() throws Exception {
    return get("/metrics");
  }

  private static String get(String path) throws Exception {
    var uri = URI.create("http://127.0.0.1:" + operator.httpPort() + path);
    return HttpClient.newHttpClient()
        .send(HttpRequest.newBuilder(uri).build(), BodyHandlers.ofString())
        .body();
  }
}
