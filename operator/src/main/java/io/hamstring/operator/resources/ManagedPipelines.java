package io.hamstring.operator.resources;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.hamstring.api.v1alpha1.HamstringPipeline;
import io.hamstring.operator.telemetry.PipelineKey;
import io.javaoperatorsdk.operator.api.reconciler.EventSourceContext;
import io.javaoperatorsdk.operator.api.reconciler.IndexedResourceCache;
import io.javaoperatorsdk.operator.processing.event.ResourceID;
import io.javaoperatorsdk.operator.processing.event.source.EventSource;
import io.javaoperatorsdk.operator.processing.event.source.ResourceEventAware;
import io.javaoperatorsdk.operator.processing.event.source.inbound.SimpleInboundEventSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * All stored pipelines, from the informer's cache. As an event source, it triggers reconciliations
 * and reports deleted pipelines.
 */
public final class ManagedPipelines extends SimpleInboundEventSource<HamstringPipeline>
    implements ResourceEventAware<HamstringPipeline> {

  private final Consumer<PipelineKey> whenGone;
  private final Map<PipelineKey, String> goneUids = new ConcurrentHashMap<>();
  private volatile IndexedResourceCache<HamstringPipeline> cache;

  public ManagedPipelines(Consumer<PipelineKey> whenGone) {
    super("poll results");
    this.whenGone = whenGone;
  }

  /**
   * Connects to the framework's cache, which exists once the reconciler is registered.
   *
   * @param onChanged is called for each change of the cache, and must return at once
   */
  public EventSource<?, HamstringPipeline> eventSource(
      EventSourceContext<HamstringPipeline> context, Consumer<PipelineKey> onChanged) {
    cache = context.getPrimaryCache();
    // Unlike an event, an indexer runs before any pipeline of the same list is reconciled.
    context
        .getPrimaryCache()
        .addIndexer(
            "changes",
            pipeline -> {
              onChanged.accept(keyOf(pipeline));
              return List.of();
            });
    return this;
  }

  public static PipelineKey keyOf(HasMetadata pipeline) {
    return new PipelineKey(pipeline.getMetadata().getNamespace(), pipeline.getMetadata().getName());
  }

  public Stream<HamstringPipeline> all() {
    return cache == null ? Stream.empty() : cache.list();
  }

  /** Takes the API server's word for a deletion that the informer has yet to see. */
  public void markGone(PipelineKey pipeline) {
    goneUids.compute(
        pipeline,
        (key, earlier) -> get(key).map(cached -> cached.getMetadata().getUid()).orElse(null));
  }

  /** The pipelines that are not known to be deleted. */
  public Set<PipelineKey> existing() {
    return all()
        .filter(pipeline -> !pipeline.getMetadata().getUid().equals(goneUids.get(keyOf(pipeline))))
        .map(ManagedPipelines::keyOf)
        .collect(Collectors.toSet());
  }

  public Optional<HamstringPipeline> get(PipelineKey key) {
    return cache.get(new ResourceID(key.name(), key.namespace()));
  }

  public void reconcile(PipelineKey pipeline) {
    propagateEvent(new ResourceID(pipeline.name(), pipeline.namespace()));
  }

  /** Forgets a pipeline if it is gone, because informers can miss the event of a deletion. */
  public void forgetIfGone(PipelineKey pipeline) {
    if (get(pipeline).isEmpty()) {
      whenGone.accept(pipeline);
    }
  }

  @Override
  public void onResourceDeleted(HamstringPipeline pipeline) {
    goneUids.remove(keyOf(pipeline));
    whenGone.accept(keyOf(pipeline));
  }
}
