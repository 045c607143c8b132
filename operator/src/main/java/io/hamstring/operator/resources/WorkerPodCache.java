package io.hamstring.operator.resources;

import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.hamstring.api.v1alpha1.HamstringPipeline;
import io.hamstring.contract.names.KubernetesNames;
import io.hamstring.operator.spec.Pipeline;
import io.hamstring.operator.spec.PipelineStage;
import io.hamstring.operator.spec.ReservedPodNames;
import io.hamstring.operator.telemetry.PipelineKey;
import io.hamstring.operator.telemetry.StageKey;
import io.hamstring.operator.telemetry.StagePodLabels;
import io.hamstring.operator.telemetry.StagePods;
import io.hamstring.operator.telemetry.WorkerPod;
import io.javaoperatorsdk.operator.api.config.informer.InformerEventSourceConfiguration;
import io.javaoperatorsdk.operator.api.reconciler.Constants;
import io.javaoperatorsdk.operator.api.reconciler.EventSourceContext;
import io.javaoperatorsdk.operator.processing.event.source.EventSource;
import io.javaoperatorsdk.operator.processing.event.source.informer.InformerEventSource;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * The worker pods of all stages and their Deployments, from the caches of the informers. A changed
 * pod triggers no reconciliation.
 */
public final class WorkerPodCache implements ObjectCache, PodLookup, StagePodSource {

  /** Annotation: Kubernetes deletes pods with lower values first. */
  static final String DELETION_COST = "controller.kubernetes.io/pod-deletion-cost";

  /** Entry of a stage's rollout ConfigMap: the stage that it replaces under another name. */
  public static final String PREDECESSOR = "predecessor";

  private static final String BY_STAGE = "stage";
  private static final String BY_PIPELINE = "pipeline";

  private final KubernetesClient client;
  private final OwnedResourceCache ownedResourceCache;
  private volatile InformerEventSource<Pod, HamstringPipeline> source;
  private final List<WorkerPodListener> listeners = new CopyOnWriteArrayList<>();
  private final WatchGaps watchGaps = new WatchGaps(System::nanoTime);

  public WorkerPodCache(KubernetesClient client, OwnedResourceCache ownedResourceCache) {
    this.client = client;
    this.ownedResourceCache = ownedResourceCache;
  }

  /** Creates the informer. The framework asks once, before its threads start. */
  public EventSource<?, HamstringPipeline> eventSource(
      EventSourceContext<HamstringPipeline> context) {
    source =
        new InformerEventSource<>(
            InformerEventSourceConfiguration.from(Pod.class, HamstringPipeline.class)
                .withName("worker-pods")
                .withNamespacesInheritedFromController()
                .withLabelSelector(ReservedPodNames.NAME + "=" + ReservedPodNames.WORKER)
                .withItemStore(
                    OwnedResourceCache.itemStore(
                        context.getControllerConfiguration().getEffectiveNamespaces(), client))
                .withSecondaryToPrimaryMapper(pod -> Set.of())
                .build(),
            context) {
          @Override
          public void onUpdate(Pod before, Pod now) {
            super.onUpdate(before, now);
            var stateBefore = WorkerPodReader.read(before);
            var state = WorkerPodReader.read(now);
            listeners.forEach(listener -> listener.onPodChanged(stateBefore, state));
          }

          @Override
          public void onDelete(Pod last, boolean isStale) {
            super.onDelete(last, isStale);
            var state = WorkerPodReader.read(last);
            listeners.forEach(listener -> listener.onPodDeleted(state));
          }
        };
    source.addIndexers(
        Map.of(
            BY_STAGE,
            pod -> List.of(WorkerPodReader.labelsOf(pod).toString()),
            BY_PIPELINE,
            pod -> {
              var labels = WorkerPodReader.labelsOf(pod);
              return List.of(
                  OwnedResourceCache.indexKey(labels.namespace(), labels.pipelineLabel()));
            }));
    return source;
  }

  @Override
  public PipelineObjects objectsOf(PipelineKey pipeline, String uid) {
    var label = KubernetesNames.ofPipeline(pipeline.name());
    return new PipelineObjects(
        pipeline,
        uid,
        ownedResourceCache.objectsOf(pipeline, uid),
        source.byIndex(BY_PIPELINE, OwnedResourceCache.indexKey(pipeline.namespace(), label)));
  }

  @Override
  public <R extends HasMetadata> R write(R object, UnaryOperator<R> request) {
    return ownedResourceCache.write(object, request);
  }

  @Override
  public boolean isRunning() {
    return source.isRunning() && ownedResourceCache.isRunning();
  }

  /**
   * False while the API server refuses or does not answer the watch of this namespace's pods. The
   * cache then lacks new pods, and keeps deleted ones.
   */
  @SuppressWarnings("removal") // The framework offers no other way to see an interrupted watch.
  public boolean isWatching(String namespace) {
    // An informer that has yet to be created has not failed.
    if (source == null) {
      return true;
    }
    var informers = source.informerHealthIndicators();
    var watched = informers.containsKey(namespace) ? namespace : Constants.WATCH_ALL_NAMESPACES;
    var informer = informers.get(watched);
    return watchGaps.isWorking(watched, informer != null && informer.isWatching());
  }

  public void addListener(WorkerPodListener listener) {
    listeners.add(listener);
  }

  private List<Pod> allOf(StageKey stage) {
    return source.byIndex(BY_STAGE, StagePodLabels.of(stage).toString());
  }

  /** After a rename, the pods with the former name are in the stage's group until it is proven. */
  @Override
  public List<WorkerPod> podsOf(StageKey stage) {
    return Stream.concat(Stream.of(stage), predecessorOf(stage))
        .flatMap(
            one -> {
              var token = ReportTokens.in(rolloutEntriesOf(one)).orElse(null);
              return allOf(one).stream().map(pod -> WorkerPodReader.read(pod, token));
            })
        .toList();
  }

  private Stream<StageKey> predecessorOf(StageKey stage) {
    return Stream.ofNullable(rolloutEntriesOf(stage).get(PREDECESSOR)).map(stage.pipeline()::stage);
  }

  /** The entries of a stage's rollout ConfigMap; none if it does not exist. */
  private Map<String, String> rolloutEntriesOf(StageKey stage) {
    return ownedResourceCache
        .find(
            ConfigMap.class,
            stage.pipeline().namespace(),
            PipelineStage.rolloutStateName(objectNameOf(stage)))
        .map(ConfigMap::getData)
        .orElse(Map.of());
  }

  private static String objectNameOf(StageKey stage) {
    return KubernetesNames.of(stage.pipeline().name(), stage.stage());
  }

  @Override
  public Optional<WorkerPod> find(String namespace, String pod) {
    return Optional.ofNullable(client.pods().inNamespace(namespace).withName(pod).get())
        .map(WorkerPodReader::read);
  }

  @Override
  public Optional<StagePods> withStandbys(StageKey stage, String deploymentName, int standby) {
    return ownedResourceCache
        .find(Deployment.class, stage.pipeline().namespace(), deploymentName)
        .map(
            deployment -> {
              int replicas = Objects.requireNonNullElse(deployment.getSpec().getReplicas(), 1);
              return new StagePods(
                  PipelineStage.activeOf(replicas, standby),
                  replicas,
                  ReservedPodNames.templateOf(deployment.getSpec().getTemplate().getMetadata()),
                  allOf(stage).stream()
                      .filter(pod -> !ContainerEnds.hasFinished(pod))
                      .map(WorkerPodReader::read)
                      .toList());
            });
  }

  @Override
  public void setDeletionCost(String namespace, String pod, int cost) {
    client
        .pods()
        .inNamespace(namespace)
        .withName(pod)
        .patch(
            PatchContext.of(PatchType.JSON_MERGE),
            "{\"metadata\":{\"annotations\":{\""
                + DELETION_COST
                + "\":"
                + (cost == 0 ? "null" : "\"" + cost + "\"")
                + "}}}");
  }

  /** The Deployment of a stage with its pods; empty if there is none. */
  public Optional<StageDeployment> stageDeploymentOf(Pipeline pipeline, PipelineStage stage) {
    return objectsOf(PipelineKey.of(pipeline), pipeline.uid()).deploymentOf(stage.name());
  }

  /** See {@link PipelineObjects#namesOfEarlierWorkers}. */
  public Set<String> namesOfEarlierWorkers(HamstringPipeline owner) {
    return objectsOf(ManagedPipelines.keyOf(owner), owner.getMetadata().getUid())
        .namesOfEarlierWorkers();
  }
}
