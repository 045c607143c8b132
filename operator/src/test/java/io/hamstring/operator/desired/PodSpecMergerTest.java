package io.hamstring.operator.desired;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.EnvVar;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.hamstring.operator.spec.Pipeline;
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

  @ParameterizedTest(name = "{0}")
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          override refers to a new variable | URL=db         | USER=ada URL=$(USER)    | USER URL
          order of one template is kept     | URL=db         | URL=$(USER) USER=ada    | URL USER
          override refers to a later one    | URL=db USER=a  | URL=$(USER)             | USER URL
          pipeline refers to the stage      | URL=$(USER)    | USER=ada                | USER URL
          chain                             | C=1 B=1        | A=1 B=$(A) C=$(B)       | A B C
          moved variable keeps its readers  | A=1 B=$(A)     | X=1 A=$(X)              | X A B
          reader is listed before it        | A=1 B=1        | X=1 B=$(A) A=$(X)       | X A B
          repeated in one template          | Z=1            | A=1 B=1 A=$(B)          | Z B A
          escaped dollar before a reference | URL=db         | USER=ada URL=$$$(USER)  | USER URL
          no reference                      | A=1 B=1        | C=1 A=2                 | A B C
          reference is in order             | A=1 B=1 C=1    | B=$(A)                  | A B C
          escaped reference                 | URL=db         | USER=ada URL=$$(USER)   | URL USER
          reference to envFrom              | A=1 B=1        | A=$(OTHER)              | A B
          value of envFrom is saved         | OLD=$(A) A=new | B=1                     | OLD A B
          moved variable reads envFrom      | A=$(X)$(B) B=1 | X=1                     | X A B
          reference to itself               | A=1 B=1        | A=$(A)                  | A B
          cycle                             | A=1 B=$(A) C=1 | A=$(B)                  | A B C
          """)
  void variableMovesOnlyToFollowThoseThatItRefersTo(
      String name, String ofPipeline, String ofStage, String order) {
    var spec =
        """
        kafka: {bootstrapServers: 'kafka:9092'}
        template: {env: %s}
        stages: [{name: in, type: logserver, outputs: {topics: [out]}, template: {env: %s}}]
        """
            .formatted(variables(ofPipeline), variables(ofStage));

    var worker = pod(TestSpecs.resolve(spec).pipeline().orElseThrow()).getContainers().getFirst();

    assertThat(worker.getEnv())
        .extracting(EnvVar::getName)
        .filteredOn(variable -> !variable.startsWith("HAMSTRING_"))
        .containsExactly(order.split(" "));
  }

  private static String variables(String assignments) {
    return "[" + assignments.replaceAll("(\\w+)=(\\S+)", "{name: $1, value: '$2'},") + "]";
  }

  private static PodSpec pod(String settings) {
    return pod(
        TestSpecs.with("/stages", "[{name: in, type: logserver, " + settings + "}]")
            .pipeline()
            .orElseThrow());
  }

  private static PodSpec pod(Pipeline pipeline) {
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
