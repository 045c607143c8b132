package io.hamstring.operator.resources;

import io.hamstring.operator.telemetry.StageKey;
import io.hamstring.operator.telemetry.StagePods;
import java.util.Optional;

/** Finds the pods of stages with standby workers, from the informers' caches. */
public interface StagePodSource {

  /** The pods of a stage; empty if it has no Deployment. */
  Optional<StagePods> withStandbys(StageKey stage, String deploymentName, int standby);

  /**
   * Sets a pod's {@code pod-deletion-cost} annotation; may be slow.
   *
   * @param cost Kubernetes deletes pods with the lowest cost first
   */
  void setDeletionCost(String namespace, String pod, int cost);
}
