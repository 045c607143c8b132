package io.hamstring.operator.validation;

import io.hamstring.api.v1alpha1.HamstringPipeline;
import io.hamstring.operator.resources.AppliedSpec;
import io.hamstring.operator.runtime.ErrorBoundary;
import io.hamstring.operator.runtime.NameIndex;
import io.hamstring.operator.spec.ContentHash;
import io.hamstring.operator.spec.ExclusiveResources;
import io.hamstring.operator.spec.SpecResolver;
import io.hamstring.operator.telemetry.PipelineKey;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import java.util.function.Function;

/**
 * Keeps the {@link NameIndex} in sync with the stored pipelines, even in an operator replica that
 * reconciles none of them. Changed pipelines are indexed before each lookup, so the informer is
 * never blocked. Thread-safe.
 */
public final class StoredNames {

  private final NameIndex index;
  private final Function<PipelineKey, Optional<HamstringPipeline>> stored;

  // The pipelines to reindex. Each change has a unique token, so that a change during a lookup is
  // not lost.
  private final ConcurrentMap<PipelineKey, Object> changes = new ConcurrentHashMap<>();
  private final ConcurrentMap<PipelineKey, Specs> indexed = new ConcurrentHashMap<>();

  /**
   * The hashes of a pipeline's latest and applied specs. Most changes only update figures in the
   * status, and leave both hashes unchanged.
   */
  private record Specs(String latestHash, Optional<String> appliedHash) {}

  public StoredNames(NameIndex index, Function<PipelineKey, Optional<HamstringPipeline>> stored) {
    this.index = index;
    this.stored = stored;
  }

  /** Called when a pipeline is created, changed or deleted. Does not block. */
  public void onChanged(PipelineKey pipeline) {
    changes.put(pipeline, new Object());
  }

  /** The stored pipelines that may use one of these names. */
  public List<HamstringPipeline> candidatesFor(Collection<String> names) {
    changes.forEach(
        (key, change) -> {
          ErrorBoundary.run(key, () -> indexed.compute(key, this::refresh));
          changes.remove(key, change);
        });
    return index.candidatesFor(names).stream().flatMap(key -> stored.apply(key).stream()).toList();
  }

  /**
   * Indexes further exclusive names of a pipeline that its stored specs may lack, such as those
   * that workers of an earlier spec still use.
   */
  void add(PipelineKey pipeline, Collection<String> names) {
    index.add(pipeline, names);
  }

  private Specs refresh(PipelineKey key, Specs before) {
    var resource = stored.apply(key).orElse(null);
    if (resource == null) {
      index.remove(key);
      return null;
    }
    var applied = AppliedSpec.in(resource);
    var specs =
        new Specs(
            ContentHash.of(
                resource.getSpec() == null ? "" : resource.getSpec().toJson().toString()),
            applied
                .filter(spec -> !spec.isCurrentIn(resource))
                .map(spec -> ContentHash.of(spec.spec())));
    if (applied.isEmpty()) {
      index.add(key, ReportedStages.exclusiveNames(resource));
    }
    if (!specs.equals(before)) {
      if (specs.appliedHash().isPresent()) {
        applied.get().restoreIn(resource).ifPresent(running -> index.add(key, namesIn(running)));
      }
      ErrorBoundary.run(key, () -> index.add(key, namesIn(resource)));
    }
    return specs;
  }

  /** The exclusive names in the resource's spec; empty if the spec is invalid. */
  static Set<String> namesIn(HamstringPipeline resource) {
    return SpecResolver.resolve(resource)
        .pipeline()
        .map(ExclusiveResources::of)
        .map(Set::copyOf)
        .orElse(Set.of());
  }
}
