package io.hamstring.operator.resources;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.apps.DeploymentStatus;
import io.hamstring.operator.desired.StagePhase;
import io.hamstring.operator.spec.Pipeline;
import io.hamstring.operator.spec.PipelineStage;
import io.hamstring.operator.telemetry.StageWorkerStatus;
import io.hamstring.operator.telemetry.StartProblem;
import io.hamstring.operator.telemetry.WorkerPod;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Counts the wanted and the ready workers of a stage. */
final class WorkerCounts {

  private WorkerCounts() {}

  static StageWorkerStatus of(PipelineObjects objects, Pipeline pipeline, PipelineStage stage) {
    var live = objects.deploymentOf(stage.name());
    if (live.isEmpty()) {
      return withoutDeployment(pipeline, stage);
    }
    var predecessors =
        Stream.ofNullable(objects.rolloutEntriesOf(stage.name()).get(WorkerPodCache.PREDECESSOR))
            .flatMap(former -> staying(objects.podsOf(former)))
            .map(WorkerPodReader::read)
            .toList();
    return of(stage, live.get(), objects.podsOf(stage.name()))
        .withPredecessors(
            predecessors.size(), (int) predecessors.stream().filter(WorkerPod::ready).count());
  }

  private static StageWorkerStatus withoutDeployment(Pipeline pipeline, PipelineStage stage) {
    return new StageWorkerStatus(
        stage.name(),
        pipeline.isSuspended(stage) ? 0 : stage.podsFor(stage.replicaPolicy().wanted().orElse(1)),
        0,
        pipeline.isSuspended(stage) ? 0 : stage.standby(),
        stage.isDraining() ? StagePhase.DRAINING : StagePhase.ROLLING_OUT,
        null,
        "its Deployment does not exist yet; creating it requires a valid spec that is not paused");
  }

  private static StageWorkerStatus of(PipelineStage stage, StageDeployment live, List<Pod> pods) {
    var deployment = live.object();
    var status = Optional.ofNullable(deployment.getStatus());
    int wanted = live.replicas();
    // A rollout has one more pod.
    int ready = Math.min(wanted, status.map(s -> s.getReadyReplicas()).orElse(0));
    int updated = status.map(s -> s.getUpdatedReplicas()).orElse(0);
    int all = status.map(s -> s.getReplicas()).orElse(0);
    long observed = status.map(s -> s.getObservedGeneration()).orElse(0L);
    long generation =
        Optional.ofNullable(deployment.getMetadata().getGeneration()).orElse(observed);
    var settled = observed >= generation && updated >= wanted && all <= wanted;
    var refused = status.flatMap(StageDeployment::refusal).map(StartProblem::reason);
    return new StageWorkerStatus(
        stage.name(),
        wanted,
        ready,
        wanted - stage.activeOf(wanted),
        stage.isDraining()
            ? StagePhase.DRAINING
            : settled ? StagePhase.RUNNING : StagePhase.ROLLING_OUT,
        status.map(WorkerCounts::progressedAt).orElse(null),
        ready >= wanted ? "" : refused.orElseGet(() -> failureReasonOf(pods)),
        ready < wanted && refused.isEmpty() && hasNoPodWithError(pods),
        List.of());
  }

  /** Kubernetes updates this time whenever a pod is created, becomes ready, or is deleted. */
  private static Instant progressedAt(DeploymentStatus status) {
    return status.getConditions().stream()
        .filter(c -> "Progressing".equals(c.getType()) && "True".equals(c.getStatus()))
        .flatMap(c -> Timestamps.parse(c.getLastUpdateTime()).stream())
        .findFirst()
        .orElse(null);
  }

  private static String failureReasonOf(List<Pod> pods) {
    return staying(pods)
        .flatMap(pod -> WorkerPodReader.failureReasonOf(pod).stream())
        .findFirst()
        .orElse("");
  }

  private static boolean hasNoPodWithError(List<Pod> pods) {
    return staying(pods)
        .flatMap(pod -> WorkerPodReader.startProblemOf(pod).stream())
        .allMatch(StartProblem::isOnlyWaiting);
  }

  private static Stream<Pod> staying(List<Pod> pods) {
    return pods.stream().filter(pod -> pod.getMetadata().getDeletionTimestamp() == null);
  }
}
