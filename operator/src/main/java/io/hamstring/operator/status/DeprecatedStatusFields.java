package io.hamstring.operator.status;

import io.hamstring.api.v1alpha1.HamstringPipelineStatus;
import io.hamstring.api.v1alpha1.StageStatus;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.TreeSet;

/** Fills in the deprecated fields of a status, which users' scripts may still read. */
@SuppressWarnings("deprecation")
public final class DeprecatedStatusFields {

  private DeprecatedStatusFields() {}

  /** Derives the fields from a complete status and the condition types of its active symptoms. */
  public static void addTo(HamstringPipelineStatus status, Collection<String> activeSymptoms) {
    List<StageStatus> stages = Objects.requireNonNullElse(status.stages, List.of());
    for (var stage : stages) {
      if (stage.replicas != null) {
        stage.workers = ratio(stage.readyReplicas, stage.replicas);
        stage.standby = ratio(stage.readyStandbyReplicas, stage.standbyReplicas);
      }
    }
    status.summary.stages =
        stages.stream().filter(DeprecatedStatusFields::isComplete).count() + "/" + stages.size();
    status.summary.symptoms = String.join(",", new TreeSet<>(activeSymptoms));
  }

  private static boolean isComplete(StageStatus stage) {
    return stage.replicas != null
        && orZero(stage.readyReplicas) + orZero(stage.readyStandbyReplicas)
            >= stage.replicas + orZero(stage.standbyReplicas);
  }

  private static String ratio(Integer ready, Integer wanted) {
    return wanted == null ? null : orZero(ready) + "/" + wanted;
  }

  private static int orZero(Integer count) {
    return count == null ? 0 : count;
  }
}
