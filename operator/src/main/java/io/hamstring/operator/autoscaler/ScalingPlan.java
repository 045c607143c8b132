package io.hamstring.operator.autoscaler;

import io.hamstring.operator.spec.Pipeline;
import io.hamstring.operator.spec.PipelineStage;
import io.hamstring.operator.spec.PipelineStage.Rollout;
import io.hamstring.operator.spec.ReplicaPolicy;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * The operator's own decisions for a pipeline: numbers of workers and halted rollouts. Immutable.
 */
public record ScalingPlan(
    Map<String, ScalingDecision> scaling, Map<String, String> rolloutHaltReasons) {

  public static final ScalingPlan NONE = new ScalingPlan(Map.of(), Map.of());

  public ScalingPlan {
    scaling = Map.copyOf(scaling);
    rolloutHaltReasons = Map.copyOf(rolloutHaltReasons);
  }

  public Pipeline applyTo(Pipeline pipeline) {
    return pipeline.with(pipeline.stages().stream().map(this::planned).toList());
  }

  private PipelineStage planned(PipelineStage stage) {
    if (stage.isDraining()) {
      return stage;
    }
    var planned = rolloutHaltReasons.containsKey(stage.name()) ? stage.with(Rollout.HALTED) : stage;
    return stage.replicaPolicy() instanceof ReplicaPolicy.Autoscaled autoscaled
            && scaling.containsKey(stage.name())
        ? planned.with(autoscaled.decided(scaling.get(stage.name()).replicas()))
        : planned;
  }

  /** This plan; decisions of {@code others} fill missing stages. */
  public ScalingPlan withDefaultsFrom(ScalingPlan others) {
    var all = new HashMap<>(others.scaling);
    all.putAll(scaling);
    all.keySet().retainAll(others.scaling.keySet());
    return new ScalingPlan(all, rolloutHaltReasons);
  }

  /** Whether both plans lead to the same Kubernetes resources. */
  public boolean hasSameEffectAs(ScalingPlan other) {
    return rolloutHaltReasons.keySet().equals(other.rolloutHaltReasons.keySet())
        && numbers().equals(other.numbers());
  }

  private Map<String, Integer> numbers() {
    return scaling.entrySet().stream()
        .collect(Collectors.toMap(Map.Entry::getKey, entry -> entry.getValue().replicas()));
  }

  public Optional<ScalingDecision> scalingOf(String stage) {
    return Optional.ofNullable(scaling.get(stage));
  }

  /** Why the rollout of a stage is halted; empty if it is not. */
  public String rolloutHaltReason(String stage) {
    return rolloutHaltReasons.getOrDefault(stage, "");
  }
}
