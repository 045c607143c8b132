package io.hamstring.operator.resources;

import com.google.common.collect.Sets;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.api.model.OwnerReference;
import io.fabric8.kubernetes.api.model.ServiceAccount;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.api.model.policy.v1.PodDisruptionBudget;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.informers.cache.ItemStore;
import io.hamstring.api.v1alpha1.HamstringPipeline;
import io.hamstring.contract.names.KubernetesNames;
import io.hamstring.operator.spec.ReservedPodNames;
import io.hamstring.operator.telemetry.PipelineKey;
import io.javaoperatorsdk.operator.api.config.informer.InformerEventSourceConfiguration;
import io.javaoperatorsdk.operator.api.reconciler.EventSourceContext;
import io.javaoperatorsdk.operator.processing.event.ResourceID;
import io.javaoperatorsdk.operator.processing.event.source.EventSource;
import io.javaoperatorsdk.operator.processing.event.source.IndexerResourceCache;
import io.javaoperatorsdk.operator.processing.event.source.informer.InformerEventSource;
import io.javaoperatorsdk.operator.processing.event.source.informer.TransformingItemStore;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.NoSuchElementException;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * The resources that the operator created for pipelines, from one informer per kind. A change by
 * somebody else triggers a reconciliation. The informers' first lists, the operator's own writes
 * and changes of a status do not.
 */
public final class OwnedResourceCache {

  /** Changed by the Deployment controller with each rollout. */
  private static final String REVISION = "deployment.kubernetes.io/revision";

  private static final String BY_PIPELINE = "pipeline";

  private final Map<Class<? extends HasMetadata>, InformerEventSource<?, HamstringPipeline>>
      informers = new LinkedHashMap<>();
  private final List<Consumer<ResourceID>> statusListeners = new CopyOnWriteArrayList<>();

  /** The UIDs of the objects in the informers' first lists whose events have yet to arrive. */
  private final Set<String> firstListed = ConcurrentHashMap.newKeySet();

  /**
   * The names of the objects that the operator has created, until their events arrive. The
   * framework's own index of them hashes whole objects in each call.
   */
  private final Map<Children, Set<String>> created = new ConcurrentHashMap<>();

  /** The objects of one kind that have this owner. */
  private record Children(Class<?> kind, String ownerUid) {}

  /** Creates the informers. The framework asks once, before its threads start. */
  public List<EventSource<?, HamstringPipeline>> eventSources(
      EventSourceContext<HamstringPipeline> context) {
    add(ConfigMap.class, context);
    add(Deployment.class, context);
    add(PodDisruptionBudget.class, context);
    add(ServiceAccount.class, context);
    return List.copyOf(informers.values());
  }

  private <R extends HasMetadata> void add(
      Class<R> kind, EventSourceContext<HamstringPipeline> context) {
    informers.put(
        kind,
        new InformerEventSource<>(
            InformerEventSourceConfiguration.from(kind, HamstringPipeline.class)
                .withName("children-" + kind.getSimpleName().toLowerCase(Locale.ROOT))
                .withNamespacesInheritedFromController()
                .withLabelSelector(ReservedPodNames.MANAGED_BY + "=" + ReservedPodNames.OPERATOR)
                .withItemStore(
                    itemStore(
                        context.getControllerConfiguration().getEffectiveNamespaces(),
                        context.getClient()))
                .withOnAddFilter(added -> !firstListed.remove(added.getMetadata().getUid()))
                .withOnUpdateFilter((newer, older) -> !isOnlyStatusChanged(newer, older))
                .build(),
            context) {
          @Override
          public void onAdd(R added) {
            super.onAdd(added);
            forgetCreation(kind, added);
          }

          @Override
          public void onDelete(R last, boolean isStale) {
            super.onDelete(last, isStale);
            forgetCreation(kind, last);
          }

          /** Steps can outlast the informers, and a stopped informer throws an exception. */
          @Override
          public Optional<R> get(ResourceID id) {
            try {
              return super.get(id);
            } catch (NoSuchElementException unwatched) {
              if (isRunning()) {
                throw unwatched;
              }
              return Optional.empty();
            }
          }

          @Override
          public void onUpdate(R older, R newer) {
            super.onUpdate(older, newer);
            if (isOnlyStatusChanged(newer, older)) {
              statusChanged(newer);
            }
          }

          /**
           * Leaves out the operator's latest writes. The framework would scan those of all
           * pipelines in each call, and it keeps a write whose event has overtaken the response.
           */
          @Override
          public List<R> byIndex(String index, String key) {
            IndexerResourceCache<R> listed = manager();
            return listed.byIndex(index, key);
          }
        });
    informer(kind)
        .addIndexer(
            BY_PIPELINE,
            child -> {
              // Unlike an event, an indexer runs before the informer's start has ended.
              if (!informer(kind).isRunning()) {
                firstListed.add(child.getMetadata().getUid());
              }
              return pipelineKeysOf(child);
            });
  }

  /** The UIDs of an object's owners, and the pipeline in its labels, which can adopt it. */
  private static List<String> pipelineKeysOf(HasMetadata child) {
    var metadata = child.getMetadata();
    var label = metadata.getLabels().get(ReservedPodNames.INSTANCE);
    return Stream.concat(
            metadata.getOwnerReferences().stream().map(OwnerReference::getUid),
            Stream.of(indexKey(metadata.getNamespace(), label)))
        .toList();
  }

  static String indexKey(String namespace, String pipelineLabel) {
    return namespace + "/" + pipelineLabel;
  }

  /**
   * A store of {@link ObjectCompactor compact objects}; null for the framework's own store. If it
   * watches several namespaces, JOSDK has one informer for each and gives all of them the same
   * store, in which each deletes what is not in its own namespace.
   */
  public static <R extends HasMetadata> ItemStore<R> itemStore(
      Set<String> namespaces, KubernetesClient client) {
    return namespaces.size() > 1
        ? null
        : new TransformingItemStore<R>(
            new ObjectCompactor(client.getKubernetesSerialization())::compact);
  }

  /**
   * False as soon as the operator stops. The framework then empties the caches, one after another.
   */
  boolean isRunning() {
    return informers.values().stream().allMatch(InformerEventSource::isRunning);
  }

  public void addStatusListener(Consumer<ResourceID> listener) {
    statusListeners.add(listener);
  }

  private void statusChanged(HasMetadata child) {
    for (var owner : child.getMetadata().getOwnerReferences()) {
      var pipeline = new ResourceID(owner.getName(), child.getMetadata().getNamespace());
      statusListeners.forEach(listener -> listener.accept(pipeline));
    }
  }

  private static boolean isOnlyStatusChanged(HasMetadata newer, HasMetadata older) {
    return newer.getMetadata().getGeneration() != null
        && withoutServerFields(newer).equals(withoutServerFields(older));
  }

  /** The metadata that belong to the operator and to people; it contains the generation. */
  private static ObjectMeta withoutServerFields(HasMetadata object) {
    return new ObjectMetaBuilder(object.getMetadata())
        .withResourceVersion(null)
        .withManagedFields(List.of())
        .removeFromAnnotations(REVISION)
        .build();
  }

  <R extends HasMetadata> Optional<R> find(Class<R> kind, String namespace, String name) {
    return informer(kind).get(new ResourceID(name, namespace));
  }

  /** The objects that a pipeline owns, and those with its label. */
  List<HasMetadata> objectsOf(PipelineKey pipeline, String uid) {
    return informers.keySet().stream()
        .<HasMetadata>flatMap(kind -> objectsOf(pipeline, uid, kind))
        .toList();
  }

  private <R extends HasMetadata> Stream<R> objectsOf(
      PipelineKey pipeline, String uid, Class<R> kind) {
    // An object is in the index before it leaves this set, so the set is read first.
    var names = new LinkedHashSet<>(created.getOrDefault(new Children(kind, uid), Set.of()));
    var label = indexKey(pipeline.namespace(), KubernetesNames.ofPipeline(pipeline.name()));
    for (var key : List.of(uid, label)) {
      informer(kind)
          .byIndex(BY_PIPELINE, key)
          .forEach(child -> names.add(child.getMetadata().getName()));
    }
    return names.stream().flatMap(name -> find(kind, pipeline.namespace(), name).stream());
  }

  @SuppressWarnings("unchecked")
  <R extends HasMetadata> R write(R object, UnaryOperator<R> request) {
    var kind = (Class<R>) object.getClass();
    var metadata = object.getMetadata();
    boolean isNew = find(kind, metadata.getNamespace(), metadata.getName()).isEmpty();
    if (isNew) {
      for (var owner : metadata.getOwnerReferences()) {
        created.merge(
            new Children(kind, owner.getUid()),
            Set.of(metadata.getName()),
            (earlier, added) -> Set.copyOf(Sets.union(earlier, added)));
      }
    }
    try {
      return informer(kind).eventFilteringUpdateAndCacheResource(object, request);
    } catch (RuntimeException failed) {
      if (isNew) {
        forgetCreation(kind, object);
      }
      throw failed;
    }
  }

  private void forgetCreation(Class<?> kind, HasMetadata object) {
    var name = Set.of(object.getMetadata().getName());
    for (var owner : object.getMetadata().getOwnerReferences()) {
      created.computeIfPresent(
          new Children(kind, owner.getUid()),
          (_, names) -> names.equals(name) ? null : Set.copyOf(Sets.difference(names, name)));
    }
  }

  @SuppressWarnings("unchecked")
  private <R extends HasMetadata> InformerEventSource<R, HamstringPipeline> informer(
      Class<R> kind) {
    return (InformerEventSource<R, HamstringPipeline>) informers.get(kind);
  }
}
