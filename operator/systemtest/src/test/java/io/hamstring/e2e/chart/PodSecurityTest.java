package io.hamstring.e2e.chart;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.ContainerBuilder;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import io.hamstring.api.v1alpha1.HamstringPipeline;
import io.hamstring.operator.desired.DesiredResources;
import io.hamstring.operator.desired.WorkerImage;
import io.hamstring.operator.spec.PipelineIdentity;
import io.hamstring.operator.spec.SpecResolver;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Checks that all pods can run in a namespace that enforces the Pod Security Standard "restricted".
 */
class PodSecurityTest {

  private static final KubernetesSerialization YAML = new KubernetesSerialization();

  @Test
  void operatorAndHelmTestsAreRestricted() {
    var rendered = Chart.render("{webhook: {enabled: true}, test: {bootstrapServers: 'k:1'}}");
    var operator =
        (Deployment) KubernetesObjectParser.parse(Chart.findOnly(rendered, "Deployment"));
    var tests =
        Chart.findAll(rendered, "Pod")
            .map(pod -> ((Pod) KubernetesObjectParser.parse(pod)).getSpec());
    var pods = Stream.concat(Stream.of(operator.getSpec().getTemplate().getSpec()), tests).toList();

    assertThat(pods).hasSize(3).allSatisfy(PodSecurityTest::assertRestricted);
  }

  @Test
  void sampleBrokerIsRestricted() throws IOException {
    var broker =
        Chart.findOnly(Files.readString(Path.of("../../samples/kafka.yaml")), "Deployment");

    assertRestricted(
        ((Deployment) KubernetesObjectParser.parse(broker)).getSpec().getTemplate().getSpec());
  }

  static Stream<Path> samples() throws IOException {
    try (var files = Files.list(Path.of("../../samples"))) {
      return files
          .filter(file -> file.toString().endsWith("-pipeline.yaml"))
          .sorted()
          .toList()
          .stream();
    }
  }

  /** Includes a stage with its own container. */
  @ParameterizedTest
  @MethodSource("samples")
  void workersOfAllSamplesAreRestricted(Path sample) throws IOException {
    var spec = YAML.unmarshal(Files.readString(sample), HamstringPipeline.class).getSpec().toJson();
    var identity = new PipelineIdentity("security", "sample", "uid");
    var pipeline = SpecResolver.resolve(spec, identity).pipeline().orElseThrow();

    var pods =
        DesiredResources.of(pipeline, WorkerImage.of("worker"), Optional.empty()).stream()
            .filter(Deployment.class::isInstance)
            .map(object -> ((Deployment) object).getSpec().getTemplate().getSpec())
            .toList();

    assertThat(pods).isNotEmpty().allSatisfy(PodSecurityTest::assertRestricted);
  }

  private static void assertRestricted(PodSpec pod) {
    assertThat(PodSecurity.violations(pod)).isEmpty();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          {}                                                       | a: runAsNonRoot != true
          {hostNetwork: true}                                      | host namespaces
          {volumes: [{name: v, hostPath: {path: /}}]}              | volume v
          {securityContext: {runAsNonRoot: true, runAsUser: 0}}    | a: runAsUser=0
          {securityContext: {seccompProfile: {type: Unconfined}}}  | a: seccompProfile
          """)
  void reportsViolations(String pod, String violation) throws IOException {
    var spec = Chart.YAML.readValue(pod, PodSpec.class);
    spec.setContainers(List.of(new ContainerBuilder().withName("a").build()));

    assertThat(PodSecurity.violations(spec))
        .contains(
            violation, "a: allowPrivilegeEscalation != false", "a: unrestricted capabilities");
  }
}
