package io.hamstring.cli.kubelet;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.ContainerBuilder;
import io.fabric8.kubernetes.api.model.EnvVar;
import io.fabric8.kubernetes.api.model.EnvVarSourceBuilder;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.hamstring.contract.names.WorkerPodConstants;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PodEnvironmentTest {

  @Test
  void containersOfAPodShareAUniqueSidecarPort() {
    var pod = pod(true);
    var first = environment(pod);
    var second = environment(pod);

    assertThat(of(first, pod, 0))
        .isEqualTo(of(first, pod, 1))
        .containsKey(WorkerPodConstants.SIDECAR_PORT_VARIABLE)
        .doesNotContainEntry(WorkerPodConstants.SIDECAR_PORT_VARIABLE, "8090")
        .isNotEqualTo(of(second, pod, 0));
  }

  @Test
  void aReferenceToTheSidecarPortIsTheAssignedPort() {
    var pod = pod(true);
    var reference = "$(" + WorkerPodConstants.SIDECAR_PORT_VARIABLE + ")";
    pod.getSpec().getContainers().get(1).getEnv().add(new EnvVar("PORT", reference, null));
    var environment = environment(pod);

    assertThat(of(environment, pod, 1))
        .containsEntry("PORT", Integer.toString(environment.sidecarPort()));
  }

  @Test
  void podWithoutASidecarHasNoSidecarPort() {
    var pod = pod(false);

    assertThat(of(environment(pod), pod, 0)).isEmpty();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          $(A)/$(a.b-c)   | one/two
          $$(A)           | $(A)
          $$$(A)          | $one
          pa$$word        | pa$word
          $(LATER) $A $   | $(LATER) $A $
          $($$) $(A $$    | $($$) $(A $
          $(ESCAPED)      | $(A)
          """)
  void valuesAreExpandedAsInKubernetes(String value, String expected) {
    var container =
        new ContainerBuilder()
            .withEnv(
                new EnvVar("A", "one", null),
                new EnvVar("a.b-c", "two", null),
                new EnvVar("ESCAPED", "$$(A)", null),
                new EnvVar("RESULT", value, null),
                new EnvVar("LATER", "three", null))
            .build();

    assertThat(environment(pod(false)).of(container)).containsEntry("RESULT", expected);
  }

  @Test
  void aValueFromAnotherSourceIsNotExpanded() {
    var text = "pa$$word$(A)";
    var pod = pod(false).edit().withNewMetadata().withName(text).endMetadata().build();
    var source = new EnvVarSourceBuilder().withNewFieldRef("v1", "metadata.name").build();
    var container =
        new ContainerBuilder()
            .withEnv(new EnvVar("A", "one", null), new EnvVar("RESULT", null, source))
            .build();

    assertThat(environment(pod).of(container)).containsEntry("RESULT", text);
  }

  private static Map<String, String> of(PodEnvironment environment, Pod pod, int container) {
    return environment.of(pod.getSpec().getContainers().get(container));
  }

  private static PodEnvironment environment(Pod pod) {
    return PodEnvironment.of(pod, "127.0.0.9", null);
  }

  private static Pod pod(boolean sidecar) {
    var pod = new PodBuilder().withNewSpec().addNewContainer().withName("worker").endContainer();
    if (sidecar) {
      pod.addNewContainer()
          .withName("processor")
          .addNewEnv()
          .withName(WorkerPodConstants.SIDECAR_PORT_VARIABLE)
          .withValue("8090")
          .endEnv()
          .endContainer();
    }
    return pod.endSpec().build();
  }
}
