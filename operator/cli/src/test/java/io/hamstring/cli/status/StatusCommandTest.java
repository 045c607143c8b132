package io.hamstring.cli.status;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.hamstring.api.v1alpha1.HamstringPipeline;
import io.hamstring.cli.apiserver.LocalApiServer;
import io.hamstring.cli.cluster.ClusterOptions;
import io.hamstring.cli.validation.PipelineChecker;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

class StatusCommandTest {

  private final LocalApiServer api = LocalApiServer.start();
  private final KubernetesClient client = api.client();
  private final Map<String, String> variables = new HashMap<>();

  @TempDir private Path home;

  @BeforeEach
  void writeKubeconfig() {
    variables.put("HOME", home.toString());
    variables.put("KUBECONFIG", "absent:" + api.writeKubeconfig(home.resolve("kubeconfig")));
    api.createNamespace("shop");
  }

  @AfterEach
  void stop() {
    client.close();
    api.close();
  }

  @Test
  void showsTheOnlyPipelineOfANamespaceWithItsVersions() throws IOException {
    createPipelines("pay");

    create(
        "{apiVersion: v1, kind: ConfigMap, metadata: {name: pay-a.rollout}, data: {accepted: old}}");

    assertThat(status(0, "-n", "shop"))
        .startsWith("Pipeline pay in namespace shop: ready and healthy")
        .containsPattern("a +1/2 +7 +- +- +new \\(on trial; proven: old\\)");
  }

  @Test
  void theDeploymentsCorrectAnOutdatedStatus() throws IOException {
    createPipelines("pay", "ship");
    setReadyWorkers("pay", 0);
    client.apps().deployments().inNamespace("shop").withName("ship-a").delete();

    assertThat(status(0, "-n", "shop", "pay"))
        .startsWith("Pipeline pay in namespace shop: unknown")
        .contains(
            "Stage a has 0/2 workers ready, but the status reports 1/2.",
            "Check that the operator is running")
        .containsPattern("a +0/2 +7");
    assertThat(status(0, "-n", "shop")).containsPattern("pay +unknown.*\nship +unknown");
  }

  @Test
  void listsSeveralPipelines() throws IOException {
    createPipelines("pay", "ship");

    assertThat(status(0, "-n", "shop"))
        .containsPattern("pay +ready and healthy +Unknown\nship +ready");
    assertThat(status(0, "-n", "shop", "ship")).startsWith("Pipeline ship");
  }

  @Test
  void listsAllNamespaces() throws IOException {
    createPipelines("pay");

    assertThat(status(0, "-A")).containsPattern("NAMESPACE +PIPELINE .* ROLLOUT\nshop +pay +ready");
  }

  @Test
  void waitsUntilTheTimeoutForAnUnobservedEdit() throws IOException {
    createPipelines("pay");
    client
        .resources(HamstringPipeline.class)
        .inNamespace("shop")
        .withName("pay")
        .patch(PatchContext.of(PatchType.JSON_MERGE), "{\"spec\": {\"suspend\": true}}");

    assertThat(status(5, "-A", "--wait", "--timeout=1s"))
        .contains("Timed out after 1s", "shop/pay: Pending");
    assertThat(status(5, "-n", "shop", "pay", "--wait", "--timeout=0s")).contains("Pending");
  }

  @Test
  void untestedStagesAreNamedAndAcceptedOnRequest() throws IOException {
    createPipelines("pay");
    var status =
        """
        {"status": {"stages": [{"name": "a", "versionState": "OnTrial"}], "conditions": [
          {"type": "Ready", "status": "True", %1$s}, {"type": "Progressing", "status": "False", %1$s}]}}
        """
            .formatted(
                "\"reason\": \"Settled\", \"message\": \"m\", \"lastTransitionTime\": \"2026-01-01T00:00:00Z\"");
    client
        .resources(HamstringPipeline.class)
        .inNamespace("shop")
        .withName("pay")
        .subresource("status")
        .patch(PatchContext.of(PatchType.JSON_MERGE), status);

    assertThat(status(3, "-A", "--wait", "--timeout=0s")).contains("Timed out");
    assertThat(status(0, "-A", "--wait", "--timeout=0s", "--allow-untested"))
        .contains("shop/pay: Untested: unproven stages: a")
        .doesNotContain("Timed out");
  }

  @Test
  void rejectsInvalidOptions() {
    assertThat(status(2, "--allow-untested")).contains("--allow-untested requires --wait");
    assertThat(status(2, "-A", "pay")).contains("cannot be combined");
    assertThat(status(2, "--timeout=1s")).contains("requires --wait");
    for (var timeout : List.of("", "5", "-1s", "99999999999999999999h")) {
      assertThat(status(2, "--wait", "--timeout=" + timeout)).contains("must be a duration");
    }
  }

  @Test
  void anotherNamespaceOrNameGetsASuggestion() throws IOException {
    createPipelines("pay");

    assertThat(status(1)).contains("namespace default has no pipeline; try '-n shop pay'");
    assertThat(status(1, "-n", "shop", "py")).contains("no pipeline 'py'; try '-n shop pay'");
  }

  @Test
  void aClusterWithoutTheOperatorIsExplained() {
    assertThat(status(1, "pay")).contains("install the operator");
  }

  @Test
  void withoutAServerInAKubeconfigNothingIsAsked() throws IOException {
    assertThat(status(1, "--context", "prod")).contains("has no context 'prod'");
    variables.remove("KUBECONFIG");
    assertThat(status(1)).contains("there is no kubeconfig at " + home.resolve(".kube/config"));
    var file = Files.writeString(home.resolve("other"), "apiVersion: v1\nkind: Config\n");
    assertThat(status(1, "--kubeconfig", file.toString())).contains("has no current context");
    Files.writeString(file, "token: [secret");
    assertThat(status(1, "--kubeconfig", file.toString()))
        .contains("is not a readable kubeconfig")
        .doesNotContain("secret");
  }

  private void createPipelines(String... names) throws IOException {
    try (var crd = PipelineChecker.openCrd()) {
      api.createCrd(crd);
    }
    for (var name : names) {
      var pipeline =
          """
          apiVersion: hamstring.io/v1alpha1
          kind: HamstringPipeline
          metadata: {name: %s}
          spec:
            kafka: {bootstrapServers: "kafka:9092"}
            stages: [{name: a, type: alerter, inputs: {topics: [in]}}]
          status:
            observedGeneration: 1
            stages: [{name: a, replicas: 2, readyReplicas: 1, lag: 7}]
            conditions:
              - {type: Ready, status: "True", reason: R, message: m, lastTransitionTime: "2026-01-01T00:00:00Z"}
          """
              .formatted(name);
      create(pipeline);
      client.resource(pipeline).inNamespace("shop").updateStatus();
      create(deployment(name, 1));
      setReadyWorkers(name, 1);
    }
  }

  private void setReadyWorkers(String pipeline, int ready) {
    client.resource(deployment(pipeline, ready)).inNamespace("shop").updateStatus();
  }

  private static String deployment(String pipeline, int ready) {
    return """
        apiVersion: apps/v1
        kind: Deployment
        metadata: {name: %s-a}
        spec:
          replicas: 2
          template: {metadata: {labels: {hamstring.io/template: new}, annotations: {hamstring.io/template: new}}}
        status: {readyReplicas: %d}
        """
        .formatted(pipeline, ready);
  }

  private void create(String object) {
    client.resource("---\n" + object).inNamespace("shop").create();
  }

  private String status(int expectedCode, String... arguments) {
    var printed = new ByteArrayOutputStream();
    var out = new PrintStream(printed, true, UTF_8);
    int code =
        new CommandLine(
                new StatusCommand(
                    out, new ClusterOptions(variables, ProcessBuilder.Redirect.DISCARD)))
            .setErr(new PrintWriter(out, true, UTF_8))
            .execute(arguments);
    assertThat(code).as(printed.toString(UTF_8)).isEqualTo(expectedCode);
    return printed.toString(UTF_8);
  }
}
