package io.hamstring.operator.resources;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.hamstring.operator.telemetry.PipelineKey;
import java.util.Optional;

/** The operator's view of the pipelines' Kubernetes objects, which can lag behind the cluster. */
public interface ObjectCache {

  /** Reads each object of the pipeline with this UID once. */
  PipelineObjects objectsOf(PipelineKey pipeline, String uid);

  /**
   * Adds the operator's own write to the cache before the watch event arrives.
   *
   * @param before the cached object that the write has replaced
   */
  <R extends HasMetadata> void recordWrite(R written, Optional<R> before);

  /** False as soon as the operator stops, which empties the cache. */
  boolean isRunning();
}
