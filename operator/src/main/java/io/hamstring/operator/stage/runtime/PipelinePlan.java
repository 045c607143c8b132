package io.hamstring.operator.stage.runtime;

import io.hamstring.operator.stage.StagePlan;
import io.hamstring.operator.stage.StageRequest.Source;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** The stage plans of a reconciliation with their inputs. Immutable. */
public final class PipelinePlan {

  public static final PipelinePlan NONE = new PipelinePlan(List.of());

  private final List<StageInputs> inputs;
  private final Map<String, StagePlan> plans;

  public PipelinePlan(List<PlannedStage> stages) {
    inputs = stages.stream().map(PlannedStage::inputs).toList();
    plans =
        stages.stream()
            .collect(Collectors.toUnmodifiableMap(one -> one.stage().name(), PlannedStage::plan));
  }

  List<StageInputs> inputs() {
    return inputs;
  }

  Optional<ProvenTemplate> provenOf(String stage) {
    return inputs.stream()
        .filter(one -> one.stage().name().equals(stage))
        .flatMap(one -> one.proven().stream())
        .findFirst();
  }

  /** The plans by stage name. */
  public Map<String, StagePlan> plans() {
    return plans;
  }

  /** Whether a Kubernetes object has to change for the {@code later} plans of the same inputs. */
  public boolean isOutdatedBy(Map<String, StagePlan> later) {
    return inputs.stream()
        .filter(one -> one.source() != Source.PAUSED)
        .map(one -> one.stage().name())
        .anyMatch(stage -> !later.get(stage).hasSameEffectAs(plans.get(stage)));
  }

  /** Whether the reconciliation handled a spec edit. */
  public boolean isOfEdit() {
    return inputs.stream().anyMatch(one -> one.source() == Source.EDIT);
  }

  /**
   * Whether a Secret or ConfigMap that a proven version requires is missing. The caller must check
   * again later, because no watch event signals that the object has been created.
   */
  public boolean lacksObject() {
    return inputs.stream()
        .flatMap(one -> one.proven().stream())
        .anyMatch(proven -> proven.fallback().missing().isPresent());
  }
}
