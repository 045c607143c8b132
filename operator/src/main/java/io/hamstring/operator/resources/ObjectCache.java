package io.hamstring.operator.resources;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.hamstring.operator.telemetry.PipelineKey;
import java.util.function.UnaryOperator;

/** The operator's view of the pipelines' Kubernetes objects, which can lag behind the cluster. */
public interface ObjectCache {

  /** Reads each object of the pipeline with this UID once. */
  PipelineObjects objectsOf(PipelineKey pipeline, String uid);

  /**
   * Sends a write and caches its response, so that the next step sees it before the watch event
   * arrives. That event triggers no reconciliation.
   */
  <R extends HasMetadata> R write(R object, UnaryOperator<R> request);

  /** False as soon as the operator stops, which empties the cache. */
  boolean isRunning();
}
