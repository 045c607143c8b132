package io.hamstring.operator.stage.runtime;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.hamstring.api.v1alpha1.HamstringPipeline;
import io.hamstring.operator.resources.OwnedResourceCache;
import io.hamstring.operator.resources.WorkerPodCache;
import io.hamstring.operator.spec.DropRecordsEntry;
import io.hamstring.operator.spec.Pipeline;
import io.hamstring.operator.spec.PipelineAnnotations;
import io.hamstring.operator.spec.PipelineStage;
import io.hamstring.operator.spec.SpecProblem;
import io.hamstring.operator.spec.SpecResolution;
import io.hamstring.operator.telemetry.KnownStageState;
import io.hamstring.operator.telemetry.Partition;
import io.hamstring.operator.telemetry.PersistedWindow;
import io.hamstring.operator.telemetry.PipelineKey;
import io.hamstring.operator.telemetry.TelemetryStore;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Lets no records behind when an edit changes the stages of a pipeline. A removed stage keeps its
 * workers, and a stage with another input also reads its former one, until the records that wait in
 * the topics between the stages are processed. What ran before the edit is read from the
 * Deployments and ConfigMaps, so a restarted operator continues.
 *
 * <p>A Deployment notes the used entry of {@code drop-records} in {@code
 * hamstring.io/drop-records-used}, because the operator never edits the pipeline.
 */
public final class DrainPlanner {

  /** Annotation of a Deployment: its input topics that other stages of the pipeline write. */
  public static final String TOPICS = "hamstring.io/topics-between-stages";

  private static final Logger LOG = LoggerFactory.getLogger(DrainPlanner.class);

  private final OwnedResourceCache ownedResourceCache;
  private final WorkerPodCache workerPodCache;
  private final TelemetryStore telemetryStore;
  private final GroupCheck groupChanges;
  private final AtomicReference<Drain> currentDrain = new AtomicReference<>();

  /** By the name of a Deployment, the value of {@link DropRecordsEntry#USED} that it gets. */
  private volatile Map<String, String> usedDrops = Map.of();

  /** Finds the stages that would not continue where their predecessors stopped. */
  @FunctionalInterface
  public interface GroupCheck {
    List<String> problemsOf(
        Pipeline pipeline,
        Map<String, List<PipelineStage>> predecessors,
        Function<PipelineStage, KnownStageState> pasts,
        PipelineAnnotations annotations);
  }

  public DrainPlanner(
      OwnedResourceCache ownedResourceCache,
      WorkerPodCache workerPodCache,
      TelemetryStore telemetryStore,
      GroupCheck groupChanges) {
    this.ownedResourceCache = ownedResourceCache;
    this.workerPodCache = workerPodCache;
    this.telemetryStore = telemetryStore;
    this.groupChanges = groupChanges;
  }

  /** A topic that a stage only reads until no record waits there. */
  private record FormerTopic(String stage, String topic) {}

  /**
   * @param ends where the topics ended when they were empty in the last poll; null if they were not
   */
  private record Drain(Set<FormerTopic> topics, Map<Partition, Long> ends, boolean isDone) {}

  /**
   * What runs before the spec is applied.
   *
   * @param deployments by their names
   * @param removed the stages that the spec no longer has
   */
  private record Running(Map<String, Deployment> deployments, List<PipelineStage> removed) {}

  /**
   * Adds removed stages and former topics that still have records. A stage that would read records
   * again in another consumer group or Kafka cluster, or would leave its state behind, is a problem
   * of the spec.
   */
  public SpecResolution complete(HamstringPipeline resource, SpecResolution resolved) {
    if (resolved.pipeline().isEmpty()) {
      return resolved;
    }
    var pipeline = resolved.pipeline().get();
    var running = runningOf(resource, pipeline);
    var problems = problemsOf(pipeline, running, annotationsOf(resource));
    var warnings = new ArrayList<>(resolved.specWarnings());
    Consumer<String> warn = text -> warnings.add(SpecProblem.ofPipeline(text));
    return problems.isEmpty()
        ? SpecResolution.of(withFormerTopics(resource, pipeline, running, warn), warnings)
        : SpecResolution.invalid(problems.stream().map(SpecProblem::ofPipeline).toList(), warnings);
  }

  private List<String> problemsOf(
      Pipeline pipeline, Running running, PipelineAnnotations annotations) {
    Function<PipelineStage, KnownStageState> pasts = former -> pastOf(pipeline, former);
    var stages = running.deployments().values().stream().flatMap(one -> stageOf(one).stream());
    var moved =
        new MovedInputs(pipeline, stages.toList(), former -> pasts.apply(former).needsChangelog());
    return Stream.concat(
            groupChanges
                .problemsOf(pipeline, predecessors(pipeline, running), pasts, annotations)
                .stream(),
            moved.problems(annotations).stream())
        .toList();
  }

  /** Adds removed stages and former topics to a pipeline that was applied before. */
  public Pipeline restore(HamstringPipeline resource, Pipeline applied) {
    return withFormerTopics(resource, applied, runningOf(resource, applied), warning -> {});
  }

  private static PipelineAnnotations annotationsOf(HamstringPipeline resource) {
    return PipelineAnnotations.of(resource.getMetadata().getAnnotations());
  }

  private Running runningOf(HamstringPipeline resource, Pipeline pipeline) {
    var live = new HashMap<String, Deployment>();
    ownedResourceCache
        .deploymentsOf(resource)
        .forEach(deployment -> live.put(deployment.getMetadata().getName(), deployment));
    var current = pipeline.stages().stream().map(PipelineStage::objectName).toList();
    var removed =
        live.values().stream()
            .filter(deployment -> !current.contains(deployment.getMetadata().getName()))
            .flatMap(deployment -> stageOf(deployment).stream())
            .toList();
    return new Running(live, removed);
  }

  private Pipeline withFormerTopics(
      HamstringPipeline resource, Pipeline pipeline, Running running, Consumer<String> warnings) {
    var former = formerTopics(pipeline, running);
    dropRecords(annotationsOf(resource), pipeline, running, former, warnings);
    if (isDrained(former)) {
      former.clear();
    }
    var stages = new ArrayList<PipelineStage>();
    for (var stage : pipeline.stages()) {
      stages.add(stage.withFormerInputs(topicsOf(stage, former).toList()));
    }
    for (var stage : running.removed()) {
      var inputs = topicsOf(stage, former).toList();
      if (!inputs.isEmpty()) {
        stages.add(stage.withInputs(inputs));
      }
    }
    return pipeline.with(stages);
  }

  private Optional<PipelineStage> stageOf(Deployment deployment) {
    return ownedResourceCache
        .settingsOf(
            deployment.getMetadata().getNamespace(), deployment.getSpec().getTemplate().getSpec())
        .map(PipelineStage::removed);
  }

  /** By name, the stage as it runs; or for a new one, the removed stages that read its inputs. */
  private Map<String, List<PipelineStage>> predecessors(Pipeline pipeline, Running running) {
    var predecessors = new HashMap<String, List<PipelineStage>>();
    for (var stage : pipeline.stages()) {
      var live = running.deployments().get(stage.objectName());
      var formers = live == null ? running.removed().stream() : stageOf(live).stream();
      predecessors.put(
          stage.name(),
          formers
              .filter(former -> !Collections.disjoint(former.inputTopics(), stage.inputTopics()))
              .toList());
    }
    return predecessors;
  }

  /** The cluster that a stage leaves may be gone, so only what the operator has seen counts. */
  private KnownStageState pastOf(Pipeline pipeline, PipelineStage former) {
    var key = PipelineKey.of(pipeline).stage(former.name());
    var withOffsets = new HashSet<Partition>();
    telemetryStore
        .of(key)
        .ifPresent(
            window ->
                window
                    .latest()
                    .partitions()
                    .forEach(
                        (partition, offsets) -> {
                          if (offsets.committed().toOptional().orElse(-1) >= 0) {
                            withOffsets.add(partition);
                          }
                        }));
    return new KnownStageState(
        new RolloutConfigMap(workerPodCache.rolloutEntriesOf(key)).hasHadWorkers(),
        withOffsets,
        telemetryStore.persistedWindowOf(key).filter(PersistedWindow::needsChangelog).isPresent());
  }

  /** The topics between the stages that were read before and that no stage continues to read. */
  private static Set<FormerTopic> formerTopics(Pipeline pipeline, Running running) {
    var former = new HashSet<FormerTopic>();
    Stream.concat(pipeline.stages().stream(), running.removed().stream())
        .filter(stage -> running.deployments().containsKey(stage.objectName()))
        .forEach(
            stage ->
                topicsBetweenStages(running.deployments().get(stage.objectName()))
                    .filter(topic -> !isRead(pipeline, stage.group(), topic))
                    .forEach(topic -> former.add(new FormerTopic(stage.name(), topic))));
    return former;
  }

  /** Removes from {@code former} the topics whose records the user gives up. */
  private void dropRecords(
      PipelineAnnotations annotations,
      Pipeline pipeline,
      Running running,
      Set<FormerTopic> former,
      Consumer<String> warnings) {
    var used = new HashMap<String, String>();
    for (var stage :
        Stream.concat(pipeline.stages().stream(), running.removed().stream()).toList()) {
      var entry = DropRecordsEntry.of(annotations, stage.name()).orElse(null);
      if (entry == null) {
        continue;
      }
      var live = running.deployments().get(stage.objectName());
      if (live == null || annotationOf(live, DropRecordsEntry.USED).equals(entry.text())) {
        used.put(stage.objectName(), entry.text());
        topicsOf(stage, former).findAny().ifPresent(topic -> warnings.accept(entry.usedWarning()));
      } else if (former.removeIf(topic -> topic.stage().equals(stage.name()))) {
        used.put(stage.objectName(), entry.text());
      } else {
        warnings.accept(entry.unusedWarning());
      }
    }
    usedDrops = used;
  }

  /** Whether a stage still reads a topic that the spec no longer gives it. */
  public boolean isActive() {
    var drain = currentDrain.get();
    return drain != null && !drain.isDone();
  }

  /** Whether these topics are known to be empty. If not, the next polls check them. */
  private boolean isDrained(Set<FormerTopic> former) {
    var drain = currentDrain.get();
    if (former.isEmpty()) {
      currentDrain.set(null);
    } else if (drain != null && drain.isDone() && drain.topics().containsAll(former)) {
      return true;
    } else if (drain == null || !drain.topics().equals(former)) {
      currentDrain.set(new Drain(Set.copyOf(former), null, false));
    }
    return false;
  }

  private static boolean isRead(Pipeline pipeline, String group, String topic) {
    return pipeline.stages().stream()
        .anyMatch(stage -> stage.group().equals(group) && stage.inputTopics().contains(topic));
  }

  private static Stream<String> topicsBetweenStages(Deployment deployment) {
    return Stream.of(annotationOf(deployment, TOPICS).split(",")).filter(topic -> !topic.isEmpty());
  }

  private static String annotationOf(Deployment deployment, String key) {
    return Optional.ofNullable(deployment.getMetadata().getAnnotations())
        .map(annotations -> annotations.get(key))
        .orElse("");
  }

  private static Stream<String> topicsOf(PipelineStage stage, Set<FormerTopic> former) {
    return former.stream()
        .filter(topic -> topic.stage().equals(stage.name()))
        .map(FormerTopic::topic)
        .sorted();
  }

  /** Notes on each Deployment which of its input topics are written by the pipeline. */
  public List<HasMetadata> annotate(Pipeline pipeline, List<HasMetadata> desired) {
    var written = new HashSet<String>();
    pipeline.stages().forEach(stage -> written.addAll(stage.outputTopics()));
    Optional.ofNullable(currentDrain.get())
        .ifPresent(drain -> drain.topics().forEach(former -> written.add(former.topic())));
    var topics = new HashMap<String, String>();
    for (var stage : pipeline.stages()) {
      topics.put(
          stage.objectName(),
          stage.inputTopics().stream().filter(written::contains).collect(Collectors.joining(",")));
    }
    for (var object : desired) {
      var ofStage = topics.getOrDefault(object.getMetadata().getName(), "");
      if (object instanceof Deployment && !ofStage.isEmpty()) {
        object.getMetadata().getAnnotations().put(TOPICS, ofStage);
      }
      var usedDrop = usedDrops.get(object.getMetadata().getName());
      if (object instanceof Deployment && usedDrop != null) {
        object.getMetadata().getAnnotations().put(DropRecordsEntry.USED, usedDrop);
      }
    }
    return desired;
  }

  /**
   * Checks after a poll whether the former topics are empty; returns true once they are.
   *
   * @param pipeline the running pipeline with its removed stages
   */
  public boolean onPolled(Pipeline pipeline) {
    var key = PipelineKey.of(pipeline);
    var drain = currentDrain.get();
    if (drain == null || drain.isDone()) {
      return false;
    }
    // A pod that an edit replaces may still write to a former topic.
    var ends = workerPodCache.hasOutdatedPods(pipeline) ? null : endsIfEmpty(key, drain.topics());
    // What another stage wrote before the first of two polls is part of the second.
    var isDone = ends != null && ends.equals(drain.ends());
    currentDrain.compareAndSet(drain, new Drain(drain.topics(), ends, isDone));
    if (isDone) {
      LOG.atInfo()
          .addKeyValue("namespace", key.namespace())
          .addKeyValue("pipeline", key.name())
          .addKeyValue("topics", drain.topics().stream().map(FormerTopic::topic).sorted().toList())
          .log("finished draining the topics that were removed from the pipeline spec");
    }
    return isDone;
  }

  /** The ends of all topics, or null if a record waits or the lag is unknown. */
  private Map<Partition, Long> endsIfEmpty(PipelineKey key, Set<FormerTopic> topics) {
    var ends = new HashMap<Partition, Long>();
    for (var former : topics) {
      var window = telemetryStore.of(key.stage(former.stage()));
      if (window.isEmpty()) {
        return null;
      }
      var latest = window.get().latest();
      var isKnown = false;
      for (var partition : latest.partitions().keySet()) {
        if (partition.topic().equals(former.topic())) {
          var offsets = latest.partitions().get(partition);
          if (latest.lagOf(partition).toOptional().orElse(1) > 0
              || offsets.blockedByTransaction().toOptional().orElse(1) > 0) {
            return null;
          }
          isKnown = true;
          ends.put(partition, offsets.logEnd().value());
        }
      }
      if (!isKnown) {
        return null;
      }
    }
    return ends;
  }
}
