package io.hamstring.e2e.chart;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;
import static org.assertj.core.api.Assumptions.assumeThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.KubernetesResourceList;
import io.fabric8.kubernetes.api.model.NamespaceBuilder;
import io.fabric8.kubernetes.api.model.apiextensions.v1.CustomResourceDefinition;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.FieldValidateable.Validation;
import io.fabric8.kubernetes.client.dsl.MixedOperation;
import io.fabric8.kubernetes.client.dsl.Resource;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.hamstring.api.v1alpha1.HamstringPipeline;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.stream.Stream;
import org.awaitility.core.ThrowingRunnable;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** Tests how an API server handles the CRD of HamstringPipeline. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
abstract class CrdContract {

  private static final Path CRD = Path.of("../../crds/hamstringpipelines.hamstring.io-v1.yml");
  private static final Path SAMPLES = Path.of("../../samples");

  String namespace;

  /** Returns a client with all permissions. */
  abstract KubernetesClient client();

  /** Whether this kind of server is available. Otherwise all tests are skipped. */
  boolean isAvailable() {
    return true;
  }

  @BeforeAll
  void createCrd() throws IOException {
    if (!isAvailable()) {
      return;
    }
    try (var yaml = Files.newInputStream(CRD)) {
      client()
          .resource(
              client().getKubernetesSerialization().unmarshal(yaml, CustomResourceDefinition.class))
          .create();
    }
    eventually(() -> assertThat(pipelines().list().getItems()).isEmpty());
    // Untyped requests use discovery, which can list the CRD later than the server serves it.
    eventually(
        () ->
            assertThat(client().getApiResources("hamstring.io/v1alpha1").getResources())
                .isNotEmpty());
  }

  @BeforeEach
  void createNamespace() {
    assumeThat(isAvailable()).as("an API server of this kind").isTrue();
    namespace = "n" + Long.toString(System.nanoTime(), 36);
    client()
        .resource(
            new NamespaceBuilder().withNewMetadata().withName(namespace).endMetadata().build())
        .create();
  }

  MixedOperation<
          HamstringPipeline, KubernetesResourceList<HamstringPipeline>, Resource<HamstringPipeline>>
      pipelines() {
    return client().resources(HamstringPipeline.class);
  }

  static void eventually(ThrowingRunnable assertion) {
    await().atMost(Duration.ofSeconds(60)).ignoreExceptions().untilAsserted(assertion);
  }

  HamstringPipeline create(String more) {
    return client()
        .resource(
            client()
                .getKubernetesSerialization()
                .unmarshal(
                    """
                    apiVersion: hamstring.io/v1alpha1
                    kind: HamstringPipeline
                    metadata: {name: dns, namespace: %s}
                    spec:
                      kafka: {bootstrapServers: "127.0.0.1:1", autoOffsetReset: latest}
                      stages:
                        - {name: alerter, type: alerter, inputs: {topics: [in]}, replicas: 2}
                    %s
                    """
                        .formatted(namespace, more.indent(2)),
                    HamstringPipeline.class))
        .create();
  }

  HamstringPipeline pipeline() {
    return pipelines().inNamespace(namespace).withName("dns").get();
  }

  void edit(String json) {
    pipelines()
        .inNamespace(namespace)
        .withName("dns")
        .patch(PatchContext.of(PatchType.JSON_MERGE), json);
  }

  @Test
  void statusIsWrittenOnlyThroughItsSubresource() {
    var initial = create("").getStatus();

    edit("{\"status\":{\"observedGeneration\":7}}");
    assertThat(pipeline().getStatus()).usingRecursiveComparison().isEqualTo(initial);

    pipelines()
        .inNamespace(namespace)
        .withName("dns")
        .subresource("status")
        .patch(
            PatchContext.of(PatchType.JSON_MERGE),
            "{\"status\":{\"observedGeneration\":7},\"spec\":{\"suspend\":true}}");
    assertThat(pipeline().getStatus().observedGeneration).isEqualTo(7);
    assertThat(pipeline().getSpec().toJson().path("suspend").asBoolean()).isFalse();
  }

  @Test
  void serverAppliesDefaults() {
    create("");

    JsonNode stored = pipeline().getSpec().toJson();

    assertThat(stored.at("/kafka/groupProtocol").asText()).isEqualTo("consumer");
    assertThat(stored.at("/timeouts/transaction").asText()).isEqualTo("30s");
    assertThat(stored.at("/batch/size").asInt()).isEqualTo(50);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          timeouts: {message: 30s, transaction: 30s} | timeouts.message is 30s, but must be shorter than timeouts.transaction, which is 30s
          timeouts: {transaction: 10s}               | timeouts.message is 20s, but must be shorter than timeouts.transaction, which is 10s; decrease message or increase transaction
          timeouts: {maxPollInterval: 10s}           | timeouts.transactionApi is 15s, but must be shorter than timeouts.maxPollInterval, which is 10s
          timeouts: {maxPollInterval: 999ms}         | from 1s to 24h
          batch: {size: 0}                           | should be greater than or equal to 1
          """)
  void serverReportsTheMessageOfAViolatedRule(String spec, String message) {
    assertThatThrownBy(() -> create(spec))
        .isInstanceOfSatisfying(
            KubernetesClientException.class, e -> assertThat(e.getCode()).isEqualTo(422))
        .hasMessageContaining(message);
  }

  static Stream<Path> samples() throws IOException {
    try (var files = Files.walk(SAMPLES, 2)) {
      return files
          .filter(file -> file.toString().matches(".*(pipeline|kafka)\\.yaml"))
          .sorted()
          .toList()
          .stream();
    }
  }

  @ParameterizedTest
  @MethodSource("samples")
  void serverSideDryRunAcceptsEverySample(Path sample) throws IOException {
    try (var yaml = Files.newInputStream(sample)) {
      for (var object : client().load(yaml).items()) {
        object.getMetadata().setNamespace(namespace);
        dryRun(object);
      }
    }
  }

  private void dryRun(HasMetadata object) {
    client().resource(object).dryRun().fieldValidation(Validation.STRICT).create();
  }

  /** Older servers also name the value or its type, which the test ignores. */
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          timeouts: {session: 1d} | [{name: a, type: logserver}] | spec.timeouts.session: Invalid value: use a whole number and a unit from 1s to 30m, for example 30s
          suspend: false | [] | spec.stages: Invalid value: add at least one stage
          suspend: false | [{name: a, type: logserver}, {name: b, type: collector, inputs: {stages: [c]}}] | spec: Invalid value: inputs.stages must contain names of stages in this pipeline
          suspend: false | [{name: a, type: logserver}, {name: a, type: logserver}] | spec.stages[1]: Duplicate value: {"name":"a"}
          """)
  void eachMistakeHasOneMessage(String section, String stages, String message) {
    var pipeline =
        """
        apiVersion: hamstring.io/v1alpha1
        kind: HamstringPipeline
        metadata: {name: wrong, namespace: %s}
        spec:
          kafka: {bootstrapServers: 'kafka:9092'}
          %s
          stages: %s
        """
            .formatted(namespace, section, stages);

    var rejection =
        catchThrowableOfType(
            KubernetesClientException.class, () -> dryRun(client().resource(pipeline).item()));

    assertThat(rejection.getStatus().getMessage().replaceFirst("(Invalid value: )\"\\w+\": ", "$1"))
        .isEqualTo("HamstringPipeline.hamstring.io \"wrong\" is invalid: " + message);
  }
}
