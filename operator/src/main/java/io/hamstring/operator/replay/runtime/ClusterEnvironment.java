package io.hamstring.operator.replay.runtime;

import io.hamstring.operator.kafka.KafkaCluster;
import io.hamstring.operator.replay.PipelineReplays;
import io.hamstring.operator.replay.StageGroup;
import io.hamstring.operator.replay.StageWorkers;
import io.hamstring.operator.resources.WorkerPodCache;
import io.hamstring.operator.spec.Pipeline;
import io.hamstring.operator.spec.PipelineStage;
import io.hamstring.operator.telemetry.GroupHistory;
import io.hamstring.operator.telemetry.PipelineKey;
import io.hamstring.operator.telemetry.TelemetryStore;
import java.time.Clock;
import java.time.Instant;
import java.util.List;

/**
 * Provides replays with the pods from the informer caches, the latest worker reports, and access to
 * Kafka.
 */
public record ClusterEnvironment(WorkerPodCache pods, TelemetryStore telemetryStore, Clock clock)
    implements PipelineReplays.Environment {

  @Override
  public StageWorkers workersOf(Pipeline pipeline, PipelineStage stage) {
    var key = PipelineKey.of(pipeline).stage(stage.name());
    return new StageWorkers(
        pods.stageDeploymentOf(pipeline, stage)
            .filter(live -> live.replicas() == 0 && live.pods().isEmpty())
            .isPresent(),
        pods.podsOf(key).stream().anyMatch(pod -> pod.isRunning() || pod.phase().equals("Pending")),
        telemetryStore.of(key).map(window -> window.latest().reports().toList()).orElse(List.of()));
  }

  @Override
  public StageGroup groupOf(Pipeline pipeline, PipelineStage stage) {
    var key = PipelineKey.of(pipeline).stage(stage.name());
    return new KafkaStageGroup(
        KafkaCluster.of(pipeline),
        pipeline,
        stage,
        name ->
            telemetryStore.ownPodsOf(key).contains(name)
                || pods.podsOf(key).stream().anyMatch(pod -> pod.name().equals(name)));
  }

  @Override
  public GroupHistory historyOf(Pipeline pipeline, PipelineStage stage) {
    return telemetryStore.historyOf(PipelineKey.of(pipeline).stage(stage.name()));
  }

  @Override
  public Instant now() {
    return clock.instant();
  }
}
