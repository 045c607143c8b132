package io.hamstring.cli.watch;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.dataformat.yaml.YAMLFactory;
import io.hamstring.contract.StageType;
import io.hamstring.contract.names.ChangelogTopics;
import io.hamstring.contract.settings.LookupTableSettings;
import io.hamstring.contract.settings.WorkerConfigFormat;
import io.hamstring.contract.settings.WorkerSettings;
import io.hamstring.contract.settings.WorkerSettings.Output;
import io.hamstring.contract.settings.WorkerSettings.Stage;
import io.hamstring.operator.spec.Pipeline;
import io.hamstring.operator.spec.PipelineStage;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * The settings that the operator gives to the workers of a pipeline.
 *
 * @param workers settings for the workers of each stage, in the order of the pipeline
 */
public record PipelineSettings(List<WorkerSettings> workers) {

  private static final ObjectMapper YAML = new ObjectMapper(new YAMLFactory());

  /** The settings that the workers of this pipeline will get. */
  public static PipelineSettings of(Pipeline pipeline) {
    return new PipelineSettings(pipeline.stages().stream().map(PipelineStage::settings).toList());
  }

  public static WorkerSettings parse(String yaml) {
    try {
      return WorkerConfigFormat.parse(YAML.readValue(yaml, Map.class), Map.of());
    } catch (IOException e) {
      throw new UncheckedIOException("a ConfigMap of the pipeline is not valid YAML", e);
    }
  }

  public List<Stage> stages() {
    return workers.stream().map(WorkerSettings::stage).toList();
  }

  public boolean has(StageType type) {
    return stages().stream().anyMatch(stage -> stage.type() == type);
  }

  public String bootstrapServers() {
    return workers.get(0).kafka().bootstrapServers();
  }

  public String auditTopic() {
    return workers.get(0).audit().topic();
  }

  /**
   * The first topic that the pipeline reads and does not write.
   *
   * @throws IllegalStateException if there is none
   */
  public String inputTopic() {
    return inputTopics().stream()
        .findFirst()
        .orElseThrow(
            () ->
                new IllegalStateException(
                    "every input of the pipeline is written by one of its own stages"));
  }

  /** The topics that the pipeline reads and does not write, in the order of its stages. */
  public List<String> inputTopics() {
    var outputs = topics(stage -> true);
    // The other stages write the monitoring topics, although these are not among their outputs.
    boolean onlyMonitors =
        stages().stream().allMatch(stage -> stage.type() == StageType.MONITORING);
    return stages().stream()
        .filter(stage -> onlyMonitors || stage.type() != StageType.MONITORING)
        .flatMap(stage -> stage.inputs().stream())
        .filter(topic -> !outputs.contains(topic))
        .distinct()
        .toList();
  }

  /** Whether there is an {@link #inputTopic}, and only HAMSTRING's DNS stages read it. */
  public boolean startsWithDnsStage() {
    return !inputTopics().isEmpty()
        && stages().stream()
            .filter(stage -> stage.inputs().contains(inputTopic()))
            .map(Stage::type)
            .noneMatch(type -> type.isGeneric() || type == StageType.MONITORING);
  }

  /** The lookup tables of all stages, without duplicates. */
  public List<LookupTableSettings> lookupTables() {
    return stages().stream().flatMap(stage -> stage.lookupTables().stream()).distinct().toList();
  }

  public List<String> lookupTopics() {
    return lookupTables().stream().map(LookupTableSettings::topic).distinct().toList();
  }

  /** All topics that the pipeline may use, including changelogs and the audit topic. */
  public Set<String> allTopics() {
    var topics = writtenTopics();
    Optional.ofNullable(auditTopic()).ifPresent(topics::add);
    topics.addAll(lookupTopics());
    for (var stage : stages()) {
      topics.addAll(stage.inputs());
      stage.inputs().forEach(input -> topics.add(ChangelogTopics.name(stage.group(), input)));
    }
    return topics;
  }

  /** The output topics and the dead-letter topics of all stages. */
  public Set<String> writtenTopics() {
    var topics = topics(stage -> true);
    stages().stream()
        .map(stage -> stage.onPoison().deadLetterTopic())
        .filter(Objects::nonNull)
        .forEach(topics::add);
    return topics;
  }

  /** Topics that a stage writes and no stage reads. */
  public Set<String> finalTopics() {
    var topics = topics(stage -> true);
    stages().forEach(stage -> topics.removeAll(stage.inputs()));
    lookupTopics().forEach(topics::remove);
    return topics;
  }

  /**
   * The topics with alerts: the outputs of alerters, or of detectors if there are no alerters.
   * Empty for a pipeline without detectors.
   */
  public Set<String> alertTopics() {
    if (!has(StageType.DETECTOR)) {
      return Set.of();
    }
    var ofAlerters = topics(stage -> stage.type() == StageType.ALERTER);
    // An alerter that reads alerts delivers them outside Kafka.
    stages().stream()
        .filter(stage -> stage.type() == StageType.ALERTER)
        .forEach(stage -> ofAlerters.removeAll(stage.inputs()));
    return ofAlerters.isEmpty() ? topics(stage -> stage.type() == StageType.DETECTOR) : ofAlerters;
  }

  private Set<String> topics(Predicate<Stage> writers) {
    return stages().stream()
        .filter(writers)
        .flatMap(stage -> stage.outputs().stream())
        .map(Output::topic)
        .collect(Collectors.toCollection(TreeSet::new));
  }
}
