package io.hamstring.operator.stage.runtime;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.hamstring.operator.resources.PipelineObjects;
import io.hamstring.operator.spec.DropRecordsEntry;
import io.hamstring.operator.spec.Pipeline;
import io.hamstring.operator.spec.PipelineAnnotations;
import io.hamstring.operator.spec.PipelineStage;
import io.hamstring.operator.spec.SortedChains;
import io.hamstring.operator.stage.runtime.Drain.FormerTopic;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Lets no records behind when an edit changes the stages of a pipeline. A removed stage keeps its
 * workers, and a stage with another input also reads its former one, until the records that wait in
 * the topics between the stages are processed. It is a pure function of the spec and of the
 * Deployments and ConfigMaps, so a restarted operator continues.
 *
 * <p>A Deployment notes the used entry of {@code drop-records} in {@code
 * hamstring.io/drop-records-used}, because the operator never edits the pipeline.
 */
public final class DrainPlanner {

  /** Annotation of a Deployment: its input topics that other stages of the pipeline write. */
  public static final String TOPICS = "hamstring.io/topics-between-stages";

  private DrainPlanner() {}

  /**
   * A pipeline with the removed stages and former topics that still have records.
   *
   * @param usedDrops by the name of a Deployment, its value of {@link DropRecordsEntry#USED}
   */
  public record Result(
      Pipeline pipeline, Drain drain, Map<String, String> usedDrops, List<String> warnings) {

    /** Notes on each Deployment which of its input topics are written by the pipeline. */
    void annotate(Pipeline current, List<HasMetadata> desired) {
      var written = new HashSet<String>();
      current.stages().forEach(stage -> written.addAll(stage.outputTopics()));
      drain.topics().forEach(former -> written.add(former.topic()));
      var deployments =
          byName(desired.stream().filter(Deployment.class::isInstance).map(Deployment.class::cast));
      for (var stage : current.stages()) {
        var annotations = deployments.get(stage.objectName()).getMetadata().getAnnotations();
        var topics = stage.inputTopics().stream().filter(written::contains).toList();
        if (!topics.isEmpty()) {
          annotations.put(TOPICS, String.join(",", topics));
        }
        Optional.ofNullable(usedDrops.get(stage.objectName()))
            .ifPresent(used -> annotations.put(DropRecordsEntry.USED, used));
      }
    }
  }

  /**
   * Adds removed stages and former topics to a pipeline.
   *
   * @param running the stages that have a Deployment
   * @param before the drain of the running pipeline
   */
  public static Result plan(
      Pipeline pipeline,
      List<PipelineStage> running,
      PipelineAnnotations annotations,
      PipelineObjects objects,
      Drain before) {
    var deployments = byName(objects.deployments().stream());
    var removed = removedStages(pipeline, running);
    var former = new HashSet<FormerTopic>();
    var usedDrops = new HashMap<String, String>();
    var warnings = new ArrayList<String>();
    for (var stage : Stream.concat(pipeline.stages().stream(), removed.stream()).toList()) {
      var live = Optional.ofNullable(deployments.get(stage.objectName()));
      var topics = formerTopics(pipeline, stage, live);
      var drop = DropRecordsEntry.of(annotations, stage.name()).orElse(null);
      if (drop == null) {
        former.addAll(topics);
      } else if (live.isEmpty() || annotationOf(live, DropRecordsEntry.USED).equals(drop.text())) {
        usedDrops.put(stage.objectName(), drop.text());
        if (former.addAll(topics)) {
          warnings.add(drop.usedWarning());
        }
      } else if (topics.isEmpty()) {
        warnings.add(drop.unusedWarning());
      } else {
        // The user gives up the records of these topics.
        usedDrops.put(stage.objectName(), drop.text());
      }
    }
    var drain = before.continuedFor(former);
    var remaining = drain.isDone() ? Set.<FormerTopic>of() : former;
    var stages = new ArrayList<PipelineStage>();
    for (var stage : pipeline.stages()) {
      stages.add(stage.withFormerInputs(topicsOf(stage, remaining)));
    }
    for (var stage : removed) {
      var inputs = topicsOf(stage, remaining);
      if (!inputs.isEmpty()) {
        stages.add(stage.withInputs(inputs));
      }
    }
    return new Result(pipeline.with(stages), drain, Map.copyOf(usedDrops), List.copyOf(warnings));
  }

  private static Map<String, Deployment> byName(Stream<Deployment> deployments) {
    return deployments.collect(Collectors.toMap(one -> one.getMetadata().getName(), one -> one));
  }

  /** The stages that have a Deployment although the spec no longer has them. */
  private static List<PipelineStage> removedStages(Pipeline pipeline, List<PipelineStage> running) {
    var current = pipeline.stages().stream().map(PipelineStage::objectName).toList();
    return running.stream()
        .filter(stage -> !current.contains(stage.objectName()))
        .sorted(Comparator.comparing(PipelineStage::name))
        .toList();
  }

  /**
   * The topics between the stages that a stage has read, and that its group no longer reads. For a
   * removed sort, a source topic counts too, because it buffers records that it has committed.
   */
  private static List<FormerTopic> formerTopics(
      Pipeline pipeline, PipelineStage stage, Optional<Deployment> live) {
    var topics =
        stage.isDraining() && SortedChains.isSort(stage)
            ? stage.inputTopics()
            : List.of(annotationOf(live, TOPICS).split(","));
    return topics.stream()
        .filter(topic -> !topic.isEmpty() && !isRead(pipeline, stage.group(), topic))
        .map(topic -> new FormerTopic(stage.name(), topic))
        .toList();
  }

  private static boolean isRead(Pipeline pipeline, String group, String topic) {
    return pipeline.stages().stream()
        .anyMatch(stage -> stage.group().equals(group) && stage.inputTopics().contains(topic));
  }

  private static String annotationOf(Optional<Deployment> deployment, String key) {
    return deployment
        .map(live -> live.getMetadata().getAnnotations())
        .map(annotations -> annotations.get(key))
        .orElse("");
  }

  private static List<String> topicsOf(PipelineStage stage, Set<FormerTopic> former) {
    return former.stream()
        .filter(topic -> topic.stage().equals(stage.name()))
        .map(FormerTopic::topic)
        .sorted()
        .toList();
  }
}
