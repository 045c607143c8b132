package io.hamstring.operator.desired;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.hamstring.operator.spec.TestSpecs;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** How the pod settings of a spec combine with the operator's defaults. */
class PodSpecMergerTest {

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          {limits: {cpu: 500m}}     | {memory=384Mi}           | {cpu=500m, memory=384Mi}
          {limits: {cpu: 50m}}      | {memory=384Mi}           | {cpu=50m, memory=384Mi}
          {requests: {cpu: 2}}      | {cpu=2, memory=384Mi}    | {memory=384Mi}
          {limits: {memory: 256Mi}} | {cpu=100m}               | {memory=256Mi}
          {requests: {memory: 1Gi}} | {cpu=100m, memory=1Gi}   | {}
          {limits: {a.io/gpu: 1}}   | {cpu=100m, memory=384Mi} | {a.io/gpu=1, memory=384Mi}
          {}                        | {}                       | {}
          """)
  void resourcesThatTheSpecDoesNotNameKeepTheirDefaults(
      String own, String requests, String limits) {
    var resources = pod("template: {resources: " + own + "}").getContainers().get(0).getResources();

    assertThat(new TreeMap<>(resources.getRequests())).hasToString(requests);
    assertThat(new TreeMap<>(resources.getLimits())).hasToString(limits);
  }

  @ParameterizedTest
  @CsvSource({
    "'{limits: {memory: 1Gi}}', false",
    "'{requests: {memory: 1Gi}}', true",
    "'{}', true"
  })
  void workerWithoutAMemoryLimitBeginsWithASmallHeap(String own, boolean isSmall) {
    var variables = pod("template: {resources: " + own + "}").getContainers().get(0).getEnv();

    assertThat(variables.stream().anyMatch(each -> each.getName().equals("_JAVA_OPTIONS")))
        .isEqualTo(isSmall);
  }

  @Test
  void processorWithRestartPolicyAlwaysIsTheLastInitContainer() {
    var pod =
        pod(
            "processor: {container: {image: a, restartPolicy: Always}},"
                + " template: {initContainers: [{name: fetch, image: b}]}");

    assertThat(pod.getContainers()).extracting("name").containsExactly("worker");
    assertThat(pod.getInitContainers()).extracting("name").containsExactly("fetch", "processor");
    assertThat(pod.getInitContainers().get(1))
        .isEqualTo(
            pod("processor: {container: {image: a}}")
                .getContainers()
                .get(1)
                .edit()
                .withRestartPolicy("Always")
                .build());
  }

  private static PodSpec pod(String settings) {
    var pipeline =
        TestSpecs.with("/stages", "[{name: in, type: logserver, " + settings + "}]")
            .pipeline()
            .orElseThrow();
    return DesiredResources.of(pipeline, WorkerImage.of("worker"), Optional.empty()).stream()
        .filter(Deployment.class::isInstance)
        .map(Deployment.class::cast)
        .findFirst()
        .orElseThrow()
        .getSpec()
        .getTemplate()
        .getSpec();
  }
}
