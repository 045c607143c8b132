package io.hamstring.operator.resources;

import io.hamstring.operator.telemetry.StageKey;
import io.hamstring.operator.telemetry.WorkerPod;
import java.util.List;
import java.util.Optional;

/** Finds the pods of workers. */
public interface PodLookup {

  /** The pods of a stage from the informer's cache, including terminating and finished ones. */
  List<WorkerPod> podsOf(StageKey stage);

  /** Whether the cache still receives changes to the pods of this namespace. */
  boolean isWatching(String namespace);

  /**
   * Asks the API server for a pod; may be slow.
   *
   * @return empty if the pod is deleted
   * @throws KubernetesClientException if the API server does not answer
   */
  Optional<WorkerPod> find(String namespace, String pod);
}
