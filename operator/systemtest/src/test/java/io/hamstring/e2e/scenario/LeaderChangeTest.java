package io.hamstring.e2e.scenario;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.api.model.coordination.v1.Lease;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.hamstring.api.v1alpha1.HamstringPipeline;
import io.hamstring.cli.apiserver.LocalApiServer;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.awaitility.core.ThrowingRunnable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests leader election between operators in separate processes. */
@Tag("slow")
class LeaderChangeTest {

  private static final String CRD_RESOURCE =
      "/io/hamstring/api/hamstringpipelines.hamstring.io-v1.yml";

  private static final Duration TIMEOUT = Duration.ofSeconds(90);
  private static final int EXIT_CODE_SIGTERM = 143;

  @TempDir private Path folder;

  private final List<Process> processes = new ArrayList<>();
  private LocalApiServer api;
  private KubernetesClient client;

  @BeforeEach
  void startApi() throws IOException {
    api = LocalApiServer.start();
    try (var definition = LeaderChangeTest.class.getResourceAsStream(CRD_RESOURCE)) {
      api.createCrd(definition);
    }
    client = api.client();
  }

  @AfterEach
  void stop() {
    processes.forEach(Process::destroyForcibly);
    client.close();
    api.close();
  }

  private Process startOperator(String name) throws IOException {
    var process =
        OperatorProcess.start(
            api.writeKubeconfig(folder.resolve("kubeconfig")),
            name,
            0,
            folder.resolve(name + ".log"));
    processes.add(process);
    return process;
  }

  private static void awaitAssertion(ThrowingRunnable assertion) {
    await().atMost(TIMEOUT).ignoreExceptions().untilAsserted(assertion);
  }

  private Lease lease() {
    return client.leases().inNamespace("default").withName("hamstring-operator").get();
  }

  private void awaitLeader(String name) {
    awaitAssertion(() -> assertThat(lease().getSpec().getHolderIdentity()).isEqualTo(name));
  }

  private void create() {
    var pipeline = new GenericKubernetesResource();
    pipeline.setApiVersion("hamstring.io/v1alpha1");
    pipeline.setKind("HamstringPipeline");
    pipeline.setMetadata(new ObjectMetaBuilder().withNamespace("default").withName("dns").build());
    pipeline.setAdditionalProperty(
        "spec",
        client
            .getKubernetesSerialization()
            .unmarshal(
                """
                kafka: {bootstrapServers: '127.0.0.1:1', autoOffsetReset: latest}
                stages: [{name: a, type: alerter, inputs: {topics: [in]}, replicas: 1}]
                """,
                Map.class));
    client.resource(pipeline).create();
  }

  private void edit(int replicas) {
    client
        .resources(HamstringPipeline.class)
        .inNamespace("default")
        .withName("dns")
        .patch(
            PatchContext.of(PatchType.JSON),
            "[{\"op\":\"replace\",\"path\":\"/spec/stages/0/replicas\",\"value\":%d}]"
                .formatted(replicas));
  }

  private void awaitReplicas(int replicas) {
    awaitAssertion(
        () ->
            assertThat(
                    client
                        .apps()
                        .deployments()
                        .inNamespace("default")
                        .withName("dns-a")
                        .get()
                        .getSpec()
                        .getReplicas())
                .isEqualTo(replicas));
  }

  @Test
  void nextOperatorTakesOverWhenTheLeaderIsStopped() throws Exception {
    var one = startOperator("one");
    awaitLeader("one");
    create();
    awaitReplicas(1);
    startOperator("two");
    awaitAssertion(
        () ->
            assertThat(folder.resolve("two.log"))
                .content()
                .contains("default\\/hamstring-operator", "each release in its own namespace"));
    assertThat(folder.resolve("one.log")).content().doesNotContain("another pod holds");

    one.destroy();

    assertThat(one.waitFor(20, TimeUnit.SECONDS)).as("ends within its grace period").isTrue();
    assertThat(one.exitValue()).isEqualTo(EXIT_CODE_SIGTERM);
    awaitLeader("two");
    edit(3);
    awaitReplicas(3);
  }

  @Test
  @Tag("nightly")
  void operatorExitsWhenItLosesTheLease() throws Exception {
    var one = startOperator("one");
    awaitLeader("one");

    client
        .leases()
        .inNamespace("default")
        .withName("hamstring-operator")
        .patch(
            PatchContext.of(PatchType.JSON_MERGE), "{\"spec\":{\"holderIdentity\":\"another\"}}");

    assertThat(one.waitFor(TIMEOUT.toSeconds(), TimeUnit.SECONDS)).isTrue();
    assertThat(one.exitValue()).isEqualTo(1);
    assertThat(lease().getSpec().getHolderIdentity()).isEqualTo("another");
  }
}
