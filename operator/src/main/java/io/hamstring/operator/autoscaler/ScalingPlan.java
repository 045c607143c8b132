package io.hamstring.operator.autoscaler;

import io.hamstring.operator.spec.Pipeline;
import io.hamstring.operator.spec.PipelineStage;
import io.hamstring.operator.spec.ReplicaPolicy;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** The numbers of workers that the autoscaler asks for, by stage. Immutable. */
public record ScalingPlan(Map<String, ScalingDecision> scaling) {

  public static final ScalingPlan NONE = new ScalingPlan(Map.of());

  public ScalingPlan {
    scaling = Map.copyOf(scaling);
  }

  public Pipeline applyTo(Pipeline pipeline) {
    return pipeline.with(pipeline.stages().stream().map(this::planned).toList());
  }

  private PipelineStage planned(PipelineStage stage) {
    var decision = scaling.get(stage.name());
    return stage.replicaPolicy() instanceof ReplicaPolicy.Autoscaled autoscaled && decision != null
        ? stage.with(autoscaled.decided(decision.replicas(), decision.stateWorkers()))
        : stage;
  }

  /** This plan; decisions of {@code others} fill missing stages. */
  public ScalingPlan withDefaultsFrom(ScalingPlan others) {
    var all = new HashMap<>(others.scaling);
    all.putAll(scaling);
    all.keySet().retainAll(others.scaling.keySet());
    return new ScalingPlan(all);
  }

  /** The same plan with all stages awake. */
  public ScalingPlan afterEdit(Instant now) {
    var all = new HashMap<>(scaling);
    all.replaceAll((stage, decision) -> decision.afterEdit(now));
    return new ScalingPlan(all);
  }

  /** Whether both plans lead to the same Kubernetes resources. */
  public boolean hasSameEffectAs(ScalingPlan other) {
    return numbers().equals(other.numbers());
  }

  private Map<String, Integer> numbers() {
    return scaling.entrySet().stream()
        .collect(Collectors.toMap(Map.Entry::getKey, entry -> entry.getValue().replicas()));
  }

  public Optional<ScalingDecision> scalingOf(String stage) {
    return Optional.ofNullable(scaling.get(stage));
  }
}
