package io.hamstring.e2e.chart;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.hamstring.api.v1alpha1.HamstringPipeline;
import io.hamstring.api.v1alpha1.PipelineCondition;
import io.hamstring.cli.cluster.ClusterOptions;
import io.hamstring.cli.status.StatusCommand;
import io.hamstring.operator.HamstringOperator;
import io.hamstring.operator.KubernetesClientFactory;
import io.hamstring.operator.controller.OperatorSettings;
import io.hamstring.operator.desired.WorkerImage;
import io.hamstring.operator.spec.PipelinePolicy;
import io.hamstring.operator.telemetry.TimeScale;
import io.hamstring.operator.webhook.WebhookSettings;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.OptionalInt;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

/** Adds the tests with objects that only a real API server can store. */
abstract class ExtremeObjectsContract extends ApiServerContract {

  abstract String kubeconfig();

  @Test
  void objectsBeyondTheParsersLimitsAffectOnlyTheirOwnPipeline(@TempDir Path folder)
      throws IOException {
    try (var client = KubernetesClientFactory.create(client().getConfiguration())) {
      try (var operator = start(client)) {
        assertThat(operator.httpPort()).isPositive();
        create("");
        eventually(() -> assertThat(specValid(client).status).isEqualTo("True"));

        storeConfig("{\"" + "k".repeat(60_000) + "\": 1}");
        awaitProblem(client, "spec.stages[0].config: has a key of more than 50000 bytes");

        storeConfig(nested(1_200));
        awaitProblem(client, "spec.stages[0].config.a: is nested more than 900 levels deep");
      }
      storeConfigMapWithDeepManagedFields();
      patch(pipelinePath() + "/status", "{\"status\": {\"stages\": [%s]}}".formatted(hugeStage()));
      assertThat(status(folder)).contains("alerter", "900 levels");

      // A new operator gets these objects from lists, and supervises the earlier spec.
      try (var operator = start(client)) {
        assertThat(operator.httpPort()).isPositive();
        eventually(() -> assertThat(read(client).getStatus().stages.get(0).replicas).isEqualTo(2));
        assertThat(specValid(client).status).isEqualTo("False");

        storeStage(
            "\"type\": \"custom\", \"processor\": {\"className\": \"org.example.Own\"}",
            nested(890));
        eventually(
            () ->
                assertThat(specValid(client).status)
                    .as(specValid(client).message)
                    .isEqualTo("True"));
      }
    }
  }

  private HamstringOperator start(KubernetesClient client) {
    return HamstringOperator.start(
        client,
        new OperatorSettings(
            Set.of(namespace),
            WorkerImage.of("hamstring-worker:test"),
            Duration.ofMillis(500),
            TimeScale.REAL_TIME,
            new InetSocketAddress("127.0.0.1", 0),
            "",
            WebhookSettings.OFF,
            namespace,
            OptionalInt.empty(),
            PipelinePolicy.NONE,
            /* disruptionBudgets= */ true));
  }

  private static String nested(int levels) {
    return "{\"a\":".repeat(levels) + "1" + "}".repeat(levels);
  }

  private static String hugeStage() {
    return "{\"name\": \"alerter\", \"replicas\": 3000000000}";
  }

  private HamstringPipeline read(KubernetesClient client) {
    return client.resources(HamstringPipeline.class).inNamespace(namespace).withName("dns").get();
  }

  private PipelineCondition specValid(KubernetesClient client) {
    return read(client).getStatus().conditions.stream()
        .filter(condition -> condition.type.equals("SpecValid"))
        .findFirst()
        .orElseThrow();
  }

  private void awaitProblem(KubernetesClient client, String problem) {
    eventually(() -> assertThat(specValid(client).message).contains(problem));
    assertThat(specValid(client).status).isEqualTo("False");
  }

  private String status(Path folder) throws IOException {
    var file = Files.writeString(folder.resolve("kubeconfig"), kubeconfig());
    var out = new ByteArrayOutputStream();
    var command =
        new StatusCommand(new PrintStream(out, true, StandardCharsets.UTF_8), new ClusterOptions());
    assertThat(new CommandLine(command).execute("--kubeconfig=" + file, "-n", namespace)).isZero();
    return out.toString(StandardCharsets.UTF_8);
  }

  private String pipelinePath() {
    return "apis/hamstring.io/v1alpha1/namespaces/" + namespace + "/hamstringpipelines/dns";
  }

  private void storeConfig(String config) {
    storeStage("\"type\": \"alerter\"", config);
  }

  private void storeStage(String kind, String config) {
    patch(
        pipelinePath(),
        """
        {"spec": {"stages": [{"name": "alerter", %s, "inputs": {"topics": ["in"]},
          "replicas": 2, "config": %s}]}}
        """
            .formatted(kind, config));
  }

  private void storeConfigMapWithDeepManagedFields() {
    client()
        .resource(
            new ConfigMapBuilder()
                .withNewMetadata()
                .withName("deep")
                .withNamespace(namespace)
                .addToLabels("app.kubernetes.io/managed-by", "hamstring-operator")
                .endMetadata()
                .build())
        .create();
    var fields = "{\"f:a\":".repeat(1_200) + "{}" + "}".repeat(1_200);
    var stored =
        patch(
            "api/v1/namespaces/" + namespace + "/configmaps/deep",
            """
            {"metadata": {"managedFields": [{"manager": "someone", "operation": "Update",
              "apiVersion": "v1", "fieldsType": "FieldsV1", "fieldsV1": %s}]}}
            """
                .formatted(fields));
    assertThat(stored).contains(fields);
  }

  /** Sends a merge patch as it is, because the client would parse it first. */
  private String patch(String path, String json) {
    var http = client().getHttpClient();
    var request =
        http.newHttpRequestBuilder()
            .uri(client().getMasterUrl() + path)
            .patch("application/merge-patch+json", json)
            .build();
    var response = http.sendAsync(request, String.class).join();
    assertThat(response.code()).as(response::body).isEqualTo(200);
    return response.body();
  }
}
