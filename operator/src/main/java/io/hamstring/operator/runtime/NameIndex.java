package io.hamstring.operator.runtime;

import io.hamstring.operator.spec.ExclusiveResources;
import io.hamstring.operator.telemetry.PipelineKey;
import java.util.Collection;
import java.util.List;
import java.util.Set;

/**
 * Finds the pipelines that may use a consumer group or another {@link ExclusiveResources exclusive
 * name}, so that callers do not have to check all pipelines. A name leads to each pipeline that
 * owns, requests or previously owned it. Names include their Kafka cluster's address, and can be
 * looked up with or without that address. Thread-safe.
 *
 * <p>A name stays in the index until its pipeline is deleted, because a worker of an earlier spec
 * can restart.
 */
public final class NameIndex {

  private final Index<String, PipelineKey> index = new Index<>();

  public void add(PipelineKey pipeline, Collection<String> names) {
    index.add(pipeline, names);
    index.add(pipeline, ExclusiveResources.withoutAddresses(names));
  }

  public void remove(PipelineKey pipeline) {
    index.replace(pipeline, Set.of());
  }

  /** The pipelines that may use one of these names, in the order of their keys. */
  public List<PipelineKey> candidatesFor(Collection<String> names) {
    return names.stream()
        .flatMap(name -> index.valuesOf(name).stream())
        .distinct()
        .sorted()
        .toList();
  }
}
