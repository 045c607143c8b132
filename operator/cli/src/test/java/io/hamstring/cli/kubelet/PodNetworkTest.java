package io.hamstring.cli.kubelet;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import io.hamstring.broker.ServerProcess;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** {@code .ci/package-test} runs a pipeline in a network that has only 127.0.0.1. */
class PodNetworkTest {

  private final Pod pod =
      new KubernetesSerialization()
          .unmarshal(
              """
              apiVersion: v1
              kind: Pod
              spec:
                containers:
                  - name: worker
                    env: [{name: HAMSTRING_HTTP_PORT, value: "8080"}]
                    ports: [{name: http, containerPort: 8080}]
                  - name: processor
                    ports: [{name: http, containerPort: 9000}]
              """,
              Pod.class);

  @Test
  void withOneAddressEachWorkerListensOnAPortOfItsOwn() {
    var network = new PodNetwork(false);
    var placed = new ArrayList<Pod>();

    // Enough pods that random ports would collide.
    while (placed.size() < 500) {
      var placement = network.place(pod, placed);
      assertThat(placement.address()).isEqualTo("127.0.0.1");
      placed.add(placement.pod());
    }

    assertThat(placed).map(one -> port(one, 0)).doesNotHaveDuplicates();
    assertThat(placed).map(one -> port(one, 1)).containsOnly(9000);
    assertThat(placed.get(0).getSpec().getContainers().get(0).getEnv().get(0).getValue())
        .isEqualTo(String.valueOf(port(placed.get(0), 0)));
    assertThat(port(pod, 0)).isEqualTo(8080);
  }

  @Test
  void withManyAddressesPodsKeepTheirPorts() {
    assumeTrue(ServerProcess.isFree("127.0.254.254", 0), "127.0.0.1 is the only loopback address");
    var network = new PodNetwork(true);

    var first = network.place(pod, List.of());
    var second = network.place(pod, List.of(first.pod()));

    assertThat(first.address()).isNotEqualTo(second.address());
    assertThat(List.of(first.pod(), second.pod())).containsOnly(pod);
  }

  private static int port(Pod pod, int container) {
    return pod.getSpec().getContainers().get(container).getPorts().get(0).getContainerPort();
  }
}
