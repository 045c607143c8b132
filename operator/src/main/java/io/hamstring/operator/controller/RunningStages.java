package io.hamstring.operator.controller;

import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.hamstring.contract.settings.WorkerSettings;
import io.hamstring.operator.continuity.RunningStage;
import io.hamstring.operator.spec.Pipeline;
import io.hamstring.operator.spec.PipelineStage;
import io.hamstring.operator.stage.runtime.PipelineSnapshot;
import io.hamstring.operator.telemetry.KnownStageState;
import io.hamstring.operator.telemetry.PersistedWindow;
import io.hamstring.operator.telemetry.PipelineKey;
import io.hamstring.operator.telemetry.TelemetryStore;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** Describes the stages that a pipeline's Deployments run, for the check of an edit. */
record RunningStages(PipelineKey pipeline, TelemetryStore telemetry) {

  /**
   * Reads each stage from its ConfigMap.
   *
   * @param applied supplies the settings of a stage whose ConfigMap was deleted or damaged
   */
  List<RunningStage> in(PipelineSnapshot snapshot, Supplier<Optional<Pipeline>> applied) {
    var stages = new ArrayList<RunningStage>();
    for (var deployment : snapshot.objects().deployments()) {
      int replicas = Objects.requireNonNullElse(deployment.getSpec().getReplicas(), 1);
      snapshot
          .objects()
          .settingsOf(deployment)
          .or(() -> applied.get().flatMap(spec -> settingsIn(spec, deployment)))
          .map(PipelineStage::removed)
          .map(stage -> new RunningStage(stage, knownStateOf(stage.name(), snapshot), replicas))
          .ifPresent(stages::add);
    }
    return List.copyOf(stages);
  }

  private static Optional<WorkerSettings> settingsIn(Pipeline applied, Deployment deployment) {
    return applied.stages().stream()
        .filter(stage -> stage.objectName().equals(deployment.getMetadata().getName()))
        .findAny()
        .map(PipelineStage::settings);
  }

  /** The cluster that a stage leaves may be gone, so only what the operator has seen counts. */
  private KnownStageState knownStateOf(String stage, PipelineSnapshot snapshot) {
    var withOffsets =
        snapshot.windowOf(stage).stream()
            .flatMap(window -> window.latest().partitions().entrySet().stream())
            .filter(partition -> partition.getValue().committed().toOptional().orElse(-1) >= 0)
            .map(Map.Entry::getKey)
            .collect(Collectors.toSet());
    var persisted = telemetry.persistedWindowOf(pipeline.stage(stage));
    return new KnownStageState(
        snapshot.hasHadWorkers(stage),
        withOffsets,
        persisted.filter(PersistedWindow::needsChangelog).isPresent());
  }
}
