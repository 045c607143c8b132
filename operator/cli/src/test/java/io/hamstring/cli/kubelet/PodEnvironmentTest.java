package io.hamstring.cli.kubelet;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.hamstring.contract.names.WorkerPodConstants;
import java.util.Map;
import org.junit.jupiter.api.Test;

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
  void podWithoutASidecarHasNoSidecarPort() {
    var pod = pod(false);

    assertThat(of(environment(pod), pod, 0)).isEmpty();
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
