package io.hamstring.operator.controller;

import io.hamstring.api.v1alpha1.HamstringPipeline;
import io.hamstring.operator.resources.ManagedPipelines;
import io.hamstring.operator.spec.Pipeline;
import io.hamstring.operator.status.PipelineState;
import io.hamstring.operator.statuspage.PipelineView;
import io.hamstring.operator.telemetry.PipelineKey;
import io.javaoperatorsdk.operator.processing.event.ResourceID;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import java.util.function.Function;
import java.util.stream.Stream;

/** The supervisors of all pipelines. A recreated pipeline gets a new one. */
public final class Supervisors {

  private final ConcurrentMap<PipelineKey, Supervised> pipelines = new ConcurrentHashMap<>();

  private record Supervised(String uid, PipelineSupervisor supervisor) {}

  /** The supervisor of a resource, which {@code factory} creates if there is none. */
  public PipelineSupervisor open(
      HamstringPipeline resource, Function<PipelineKey, PipelineSupervisor> factory) {
    var uid = resource.getMetadata().getUid();
    return pipelines
        .compute(
            ManagedPipelines.keyOf(resource),
            (key, known) -> {
              if (known != null) {
                if (Objects.equals(known.uid(), uid)) {
                  return known;
                }
                known.supervisor().close();
              }
              return new Supervised(uid, factory.apply(key));
            })
        .supervisor();
  }

  /**
   * Closes the supervisor of a deleted pipeline. A recreated pipeline cannot get its supervisor
   * until the old one is closed. Returns whether the pipeline had a supervisor.
   */
  public boolean close(PipelineKey pipeline) {
    var isSupervised = pipelines.containsKey(pipeline);
    pipelines.computeIfPresent(
        pipeline,
        (_, known) -> {
          known.supervisor().close();
          return null;
        });
    return isSupervised;
  }

  Optional<PipelineSupervisor> find(PipelineKey pipeline) {
    return Optional.ofNullable(pipelines.get(pipeline)).map(Supervised::supervisor);
  }

  /** A live view of the keys of the supervised pipelines. */
  public Set<PipelineKey> keys() {
    return Collections.unmodifiableSet(pipelines.keySet());
  }

  /** The current states of all reconciled pipelines. */
  public Map<PipelineKey, PipelineState> states() {
    var states = new HashMap<PipelineKey, PipelineState>();
    pipelines.forEach(
        (key, known) -> known.supervisor().state().ifPresent(state -> states.put(key, state)));
    return states;
  }

  Stream<Pipeline> runningPipelines() {
    return pipelines.values().stream().flatMap(known -> known.supervisor().running().stream());
  }

  /** The latest takeovers in a pipeline, the oldest first. */
  public List<PipelineView.Takeover> takeoversOf(PipelineKey pipeline) {
    return find(pipeline).map(supervisor -> supervisor.parts().takeovers().all()).orElse(List.of());
  }

  /** Called when the status of an owned object changes, such as a Deployment's replica counts. */
  public void onWorkersChanged(ResourceID pipeline) {
    find(new PipelineKey(pipeline.getNamespace().orElseThrow(), pipeline.getName()))
        .ifPresent(PipelineSupervisor::requestStep);
  }
}
