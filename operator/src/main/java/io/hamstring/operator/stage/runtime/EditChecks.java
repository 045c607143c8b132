package io.hamstring.operator.stage.runtime;

import io.hamstring.operator.resources.PipelineObjects;
import io.hamstring.operator.spec.Pipeline;
import io.hamstring.operator.spec.PipelineAnnotations;
import io.hamstring.operator.spec.PipelineStage;
import io.hamstring.operator.telemetry.KnownStageState;
import io.hamstring.operator.telemetry.Partition;
import io.hamstring.operator.telemetry.PersistedWindow;
import io.hamstring.operator.telemetry.PipelineKey;
import io.hamstring.operator.telemetry.TelemetryStore;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Finds the stages of a spec that would read records again in another consumer group or Kafka
 * cluster, or would leave their state behind.
 */
public record EditChecks(TelemetryStore telemetry, GroupCheck groupChanges) {

  /** Finds the stages that would not continue where their predecessors stopped. */
  @FunctionalInterface
  public interface GroupCheck {
    List<String> problemsOf(
        Pipeline pipeline,
        Map<String, List<PipelineStage>> predecessors,
        Function<PipelineStage, KnownStageState> pasts,
        PipelineAnnotations annotations);
  }

  /** The problems of a spec, given what runs. */
  public List<String> problemsOf(
      PipelineSnapshot snapshot, Pipeline pipeline, PipelineAnnotations annotations) {
    var objects = snapshot.objects();
    Function<PipelineStage, KnownStageState> pasts = former -> pastOf(snapshot, pipeline, former);
    var running =
        objects.deployments().stream()
            .flatMap(deployment -> objects.settingsOf(deployment).stream())
            .map(PipelineStage::removed)
            .toList();
    var moved = new MovedInputs(pipeline, running, former -> pasts.apply(former).needsChangelog());
    return Stream.concat(
            groupChanges
                .problemsOf(pipeline, predecessors(pipeline, objects), pasts, annotations)
                .stream(),
            moved.problems(annotations).stream())
        .toList();
  }

  /** By name, the stage as it runs; or for a new one, the removed stages that read its inputs. */
  private static Map<String, List<PipelineStage>> predecessors(
      Pipeline pipeline, PipelineObjects objects) {
    var removed = DrainPlanner.removedStages(pipeline, objects);
    var predecessors = new HashMap<String, List<PipelineStage>>();
    for (var stage : pipeline.stages()) {
      var formers =
          objects.deployments().stream()
              .filter(live -> live.getMetadata().getName().equals(stage.objectName()))
              .findFirst()
              .map(live -> objects.settingsOf(live).map(PipelineStage::removed).stream())
              .orElseGet(removed::stream);
      predecessors.put(
          stage.name(),
          formers
              .filter(former -> !Collections.disjoint(former.inputTopics(), stage.inputTopics()))
              .toList());
    }
    return predecessors;
  }

  /** The cluster that a stage leaves may be gone, so only what the operator has seen counts. */
  private KnownStageState pastOf(
      PipelineSnapshot snapshot, Pipeline pipeline, PipelineStage former) {
    var key = PipelineKey.of(pipeline).stage(former.name());
    var withOffsets = new HashSet<Partition>();
    snapshot
        .windowOf(former.name())
        .ifPresent(
            window ->
                window
                    .latest()
                    .partitions()
                    .forEach(
                        (partition, offsets) -> {
                          if (offsets.committed().toOptional().orElse(-1) >= 0) {
                            withOffsets.add(partition);
                          }
                        }));
    return new KnownStageState(
        snapshot.configMapOf(former.name()).hasHadWorkers(),
        withOffsets,
        telemetry.persistedWindowOf(key).filter(PersistedWindow::needsChangelog).isPresent());
  }
}
