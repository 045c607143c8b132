package io.hamstring.e2e.chart;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assumptions.assumeThat;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.FieldValidateable.Validation;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.hamstring.api.v1alpha1.HamstringPipeline;
import io.hamstring.api.v1alpha1.StageSpec;
import io.hamstring.e2e.compatibility.Release;
import io.hamstring.operator.HamstringOperator;
import io.hamstring.operator.controller.OperatorSettings;
import io.hamstring.operator.desired.WorkerImage;
import io.hamstring.operator.spec.SpecResolver;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Resources that a kube-apiserver stored under a released CRD keep working under the current one.
 */
@Tag("slow")
class StoredResourcesTest {

  private static final PatchContext MERGE = PatchContext.of(PatchType.JSON_MERGE);

  private static final String FIRST_STATUS =
      """
      {"status": {"observedGeneration": 1, "memory": {"stages": {"alerter": {}}},
        "summary": {"stages": "1/1", "symptoms": ""}, "stages": [{"name": "alerter", "workers": "1/1"}],
        "conditions": [{"type": "Ready", "status": "True"}]}}
      """;

  private static RealApiServer server;
  private static KubernetesClient client;

  @BeforeAll
  static void start() {
    assumeThat(RealApiServer.isAvailable()).as("kube-apiserver is installed").isTrue();
    server = RealApiServer.start();
    client = server.client();
  }

  @AfterEach
  void deletePipelines() {
    client.resources(HamstringPipeline.class).inNamespace("default").delete();
  }

  @AfterAll
  static void stop() {
    if (server != null) {
      client.close();
      server.close();
    }
  }

  @ParameterizedTest
  @EnumSource
  void samplesResolveAsReleasedWhetherStoredBeforeOrAfterTheUpgrade(Release release)
      throws IOException {
    install(release);
    // Under other names, so that the unchanged samples can be created too.
    for (var sample : release.samples()) {
      client.resource(named(sample)).create();
    }

    upgrade();

    for (var sample : release.samples()) {
      var stored = client.resource(named(sample)).patch(MERGE, "{\"spec\": {\"suspend\": true}}");
      stored.setMetadata(sample.in("default").getMetadata());
      sample.assertResolvesAsReleased(stored);
      sample.assertResolvesAsReleased(dryRun(sample.in("default")));
    }
  }

  @Test
  @SuppressWarnings("try")
  void operatorTakesOverAResourceOfTheFirstRelease() throws IOException {
    install(Release.FIRST);
    try (var silentBroker = new ServerSocket(0, 50, InetAddress.getByName("127.0.0.1"))) {
      var pipeline =
          client.resource(pipeline(silentBroker.getLocalPort(), "guard: {enabled: false}"));
      pipeline.create();
      pipeline.subresource("status").patch(MERGE, FIRST_STATUS);

      upgrade();
      var edited = pipeline.patch(MERGE, "{\"spec\": {\"batch\": {\"size\": 7}}}");

      assertThat(SpecResolver.resolve(edited).pipeline().orElseThrow().fencing().enabled())
          .isFalse();
      try (var operatorClient = server.client();
          var operator =
              HamstringOperator.start(
                  operatorClient, OperatorSettings.embedded(WorkerImage.of("worker:test")))) {
        CrdContract.eventually(
            () -> {
              var status = pipeline.get().getStatus();
              assertThat(status.observedGeneration).isEqualTo(2);
              assertThat(status.stages.get(0).replicas).isEqualTo(1);
              assertThat(status.summary.workers).isEqualTo("0/1");
            });
      }
    }
  }

  /** Helm and Flux wait while the observed generation differs, but not if there is none. */
  @Test
  void newResourceIsMarkedAsNotObserved() throws IOException {
    upgrade();

    assertThat(client.resource(pipeline(1, "")).create().getStatus().observedGeneration)
        .isEqualTo(-1);
  }

  private static HamstringPipeline named(Release.Sample sample) {
    var pipeline = sample.in("default");
    pipeline.getMetadata().setName(sample.file());
    return pipeline;
  }

  /** The server needs a moment to use a changed CRD. Its defaults show which one it uses. */
  private static void install(Release release) {
    client.resource(release.text("crd.yaml")).forceConflicts().serverSideApply();
    CrdContract.eventually(
        () -> {
          assertThat(dryRun(pipeline(1, "")).getSpec().toJson().has("guard"))
              .isEqualTo(release == Release.FIRST);
          if (release.compareTo(Release.SEVENTH) < 0) {
            assertThatThrownBy(() -> dryRun(withOldAndNewFields()))
                .hasMessageContaining("unknown field");
          } else {
            assertThat(
                    dryRun(withOldAndNewFields()).getSpec().stages.get(0).onPoison.maxConsecutive)
                .isEqualTo(100);
          }
        });
  }

  private static void upgrade() throws IOException {
    client
        .resource(Files.readString(Path.of("../../crds/hamstringpipelines.hamstring.io-v1.yml")))
        .forceConflicts()
        .serverSideApply();
    CrdContract.eventually(() -> dryRun(withOldAndNewFields()));
  }

  private static HamstringPipeline withOldAndNewFields() {
    var pipeline = pipeline(1, "guard: {}\n  fencing: {}");
    // The newest field: no CRD before 0.2.0 has it.
    var onPoison = new StageSpec.PoisonSpec();
    onPoison.maxConsecutive = 100;
    pipeline.getSpec().stages.get(0).onPoison = onPoison;
    pipeline.getMetadata().setName("probe");
    return pipeline;
  }

  private static HamstringPipeline dryRun(HamstringPipeline pipeline) {
    return client.resource(pipeline).dryRun().fieldValidation(Validation.STRICT).create();
  }

  private static HamstringPipeline pipeline(int brokerPort, String more) {
    var yaml =
        """
        metadata: {name: stored, namespace: default}
        spec:
          kafka: {bootstrapServers: "127.0.0.1:%d", autoOffsetReset: latest}
          stages: [{name: alerter, type: alerter, inputs: {topics: [in]}, replicas: 1}]
          %s
        """;
    return client
        .getKubernetesSerialization()
        .unmarshal(yaml.formatted(brokerPort, more), HamstringPipeline.class);
  }
}
