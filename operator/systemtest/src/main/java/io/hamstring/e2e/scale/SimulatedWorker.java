package io.hamstring.e2e.scale;

import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.api.model.PodStatus;
import io.fabric8.kubernetes.api.model.PodStatusBuilder;
import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import io.hamstring.contract.names.Incarnation;
import io.hamstring.contract.report.WorkerReport;
import io.hamstring.contract.report.WorkerRole;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;

/**
 * An idle worker without a process.
 *
 * @param address the address of the worker's HTTP endpoints, which the operator calls
 */
record SimulatedWorker(Incarnation id, String group, String input, InetSocketAddress address) {

  /** The worker's pod, with the status that a kubelet would report. */
  Pod podFrom(PodTemplateSpec template) {
    return new PodBuilder()
        .withNewMetadataLike(template.getMetadata())
        .withName(id.pod())
        .withNamespace(id.namespace())
        .endMetadata()
        .withNewSpecLike(template.getSpec())
        .editFirstContainer()
        .editFirstPort()
        .withContainerPort(address.getPort())
        .endPort()
        .endContainer()
        .endSpec()
        .withStatus(runningStatus(template.getSpec().getContainers().getFirst()))
        .build();
  }

  private PodStatus runningStatus(Container container) {
    var now = Instant.now().truncatedTo(ChronoUnit.SECONDS).toString();
    var status =
        new PodStatusBuilder()
            .withPhase("Running")
            .withPodIP(address.getHostString())
            .withStartTime(now);
    for (var type :
        List.of(
            "PodScheduled",
            "PodReadyToStartContainers",
            "Initialized",
            "ContainersReady",
            "Ready")) {
      status
          .addNewCondition()
          .withType(type)
          .withStatus("True")
          .withLastTransitionTime(now)
          .endCondition();
    }
    return status
        .addNewContainerStatus()
        .withName(container.getName())
        .withImage(container.getImage())
        .withResources(container.getResources())
        .withReady(true)
        .withRestartCount(0)
        .withNewState()
        .withNewRunning(now)
        .endState()
        .endContainerStatus()
        .build();
  }

  WorkerReport report() {
    var now = Instant.now();
    var partition =
        new WorkerReport.PartitionReport(input, 0, 1, null, 0, 0, 0, 0, false, null, null);
    return new WorkerReport(
        WorkerReport.VERSION,
        id.namespace(),
        id.pipeline(),
        id.stage(),
        id.pod(),
        id.restart(),
        id.instanceId(),
        id.transactionalId(),
        now,
        now.minusSeconds(60),
        WorkerReport.WorkerState.RUNNING,
        true,
        true,
        null,
        1,
        id.pod(),
        1,
        List.of(partition),
        new WorkerReport.Rebalances(1, 0, 0, now.minusSeconds(60), "assigned"),
        new WorkerReport.Latencies(
            Duration.ofMillis(20),
            Duration.ZERO,
            Duration.ZERO,
            Duration.ZERO,
            Duration.ZERO,
            Duration.ZERO),
        new WorkerReport.Counters(0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, Map.of()),
        now,
        List.of(),
        WorkerRole.ACTIVE,
        null,
        null,
        null,
        null,
        null);
  }
}
