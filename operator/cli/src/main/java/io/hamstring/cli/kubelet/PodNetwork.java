package io.hamstring.cli.kubelet;

import io.fabric8.kubernetes.api.model.ContainerPort;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.hamstring.broker.ServerProcess;
import io.hamstring.contract.names.WorkerPodConstants;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;
import java.util.stream.Stream;

/**
 * Prevents port conflicts between local pods. On Linux, each pod gets a loopback address of its
 * own. Where only 127.0.0.1 exists, as on macOS, each worker gets a port of its own. Not
 * thread-safe.
 */
final class PodNetwork {

  private static final String SHARED_ADDRESS = "127.0.0.1";

  /**
   * The number of values used for each of the last two octets, which gives the addresses 127.0.1.1
   * to 127.0.254.254.
   */
  private static final int ADDRESSES_PER_BLOCK = 254;

  private static final int ADDRESSES = ADDRESSES_PER_BLOCK * ADDRESSES_PER_BLOCK;

  private final boolean hasManyAddresses;

  /** Starts at a random address, because other programs may also use such addresses. */
  private int nextAddress = ThreadLocalRandom.current().nextInt(ADDRESSES);

  /** The loopback address assigned to a pod, and the pod with the ports to use at that address. */
  record Placement(Pod pod, String address) {}

  PodNetwork(boolean hasManyAddresses) {
    this.hasManyAddresses = hasManyAddresses;
  }

  static PodNetwork ofThisMachine() {
    // Find out whether the whole loopback range is usable by binding its last address. The first
    // few addresses prove nothing, because a user may have configured them as aliases.
    return new PodNetwork(ServerProcess.isFree(address(ADDRESSES - 1), 0));
  }

  /**
   * Assigns a loopback address or a port to a new pod. The ports of the pods in {@code others} are
   * never assigned, even if they are unbound during a restart.
   */
  Placement place(Pod pod, List<Pod> others) {
    return hasManyAddresses
        ? new Placement(pod, freeAddress(pod))
        : new Placement(withWorkerPort(pod, freePort(others)), SHARED_ADDRESS);
  }

  private String freeAddress(Pod pod) {
    for (int attempt = 0; attempt < ADDRESSES; attempt++) {
      var address = address(nextAddress++ % ADDRESSES);
      if (portsOf(pod).allMatch(port -> ServerProcess.isFree(address, port))) {
        return address;
      }
    }
    throw new IllegalStateException("no loopback address is free for a pod");
  }

  private static String address(int number) {
    return "127.0." + (1 + number / ADDRESSES_PER_BLOCK) + "." + (1 + number % ADDRESSES_PER_BLOCK);
  }

  private static int freePort(List<Pod> others) {
    var taken = others.stream().flatMap(PodNetwork::portsOf).toList();
    return Stream.generate(() -> ServerProcess.freePorts(1)[0])
        .filter(port -> !taken.contains(port))
        .findFirst()
        .orElseThrow();
  }

  private static Stream<Integer> portsOf(Pod pod) {
    return PodRuntime.containersOf(pod)
        .flatMap(container -> container.getPorts().stream())
        .map(ContainerPort::getContainerPort);
  }

  /**
   * Returns a copy of the pod in which the worker listens on {@code port}. Only containers that
   * have the worker's HTTP port variable are changed.
   */
  private static Pod withWorkerPort(Pod pod, int port) {
    var changed = new PodBuilder(pod).build();
    for (var container : changed.getSpec().getContainers()) {
      for (var variable : container.getEnv()) {
        if (WorkerPodConstants.HTTP_PORT.equals(variable.getName())) {
          variable.setValue(Integer.toString(port));
          container.getPorts().stream()
              .filter(named -> WorkerPodConstants.PORT_NAME.equals(named.getName()))
              .forEach(named -> named.setContainerPort(port));
        }
      }
    }
    return changed;
  }
}
