package io.hamstring.operator.runtime;

import io.hamstring.operator.telemetry.PipelineKey;
import io.hamstring.operator.telemetry.StageKey;
import io.hamstring.operator.telemetry.StagePodLabels;
import io.hamstring.operator.telemetry.WorkerPod;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/** The stages that a controller watches, each with its settings. Not thread-safe. */
public final class StageIndex<C> {

  private final Function<C, StageKey> keyOf;
  private final Map<PipelineKey, List<C>> byPipeline = new HashMap<>();
  private final Map<StagePodLabels, C> byLabels = new HashMap<>();

  public StageIndex(Function<C, StageKey> keyOf) {
    this.keyOf = keyOf;
  }

  /** Watches only these stages of the pipeline, and returns those that it no longer watches. */
  public List<StageKey> replace(PipelineKey pipeline, List<C> stages) {
    var before = of(pipeline).stream().map(keyOf).toList();
    before.forEach(stage -> byLabels.remove(StagePodLabels.of(stage)));
    stages.forEach(stage -> byLabels.put(StagePodLabels.of(keyOf.apply(stage)), stage));
    byPipeline.compute(pipeline, (_, _) -> stages.isEmpty() ? null : stages);
    return before.stream().filter(stage -> find(stage).isEmpty()).toList();
  }

  public List<C> of(PipelineKey pipeline) {
    return byPipeline.getOrDefault(pipeline, List.of());
  }

  public Optional<C> find(StageKey key) {
    return of(key.pipeline()).stream().filter(stage -> keyOf.apply(stage).equals(key)).findFirst();
  }

  public Optional<C> stageOf(WorkerPod pod) {
    return Optional.ofNullable(byLabels.get(pod.labels()));
  }

  /** Whether the stage is still watched with these settings. */
  public boolean contains(C stage) {
    return of(keyOf.apply(stage).pipeline()).contains(stage);
  }

  public Stream<C> all() {
    return byPipeline.values().stream().flatMap(List::stream);
  }
}
