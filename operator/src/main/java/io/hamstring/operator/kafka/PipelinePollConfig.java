package io.hamstring.operator.kafka;

import io.hamstring.contract.StageType;
import io.hamstring.contract.settings.WorkerSettings.GroupProtocol;
import io.hamstring.contract.settings.WorkerSettings.OffsetReset;
import io.hamstring.operator.spec.ExclusiveResources;
import io.hamstring.operator.spec.Pipeline;
import io.hamstring.operator.spec.PipelineStage;
import io.hamstring.operator.spec.RequiredTopic;
import io.hamstring.operator.telemetry.PipelineKey;
import io.hamstring.operator.telemetry.StageKey;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The part of a pipeline that polling needs.
 *
 * @param managedTopics topics that the operator creates; empty if it must not create any
 * @param lookupTopics the topics of all lookup tables, whose retention the operator checks
 */
public record PipelinePollConfig(
    PipelineKey key,
    KafkaCluster kafkaCluster,
    GroupProtocol groupProtocol,
    Duration transactionTimeout,
    List<RequiredTopic> managedTopics,
    List<StagePollConfig> stages,
    Set<String> lookupTopics,
    SortedTopics sortedTopics) {

  private static final Set<StageType> STATEFUL =
      Set.of(StageType.DETECTOR, StageType.ALERTER, StageType.SORT);

  /**
   * @param isApplied whether the spec was applied; else the operator creates no topics
   * @param windowLength how long the history of each stage must be
   */
  public static PipelinePollConfig of(Pipeline pipeline, boolean isApplied, Duration windowLength) {
    var key = PipelineKey.of(pipeline);
    return new PipelinePollConfig(
        key,
        KafkaCluster.of(pipeline),
        pipeline.kafka().groupProtocol(),
        pipeline.timeouts().transaction(),
        isApplied && pipeline.createTopics() ? pipeline.topics() : List.of(),
        pipeline.stages().stream()
            .map(stage -> stageOf(key, pipeline, stage, windowLength))
            .toList(),
        pipeline.stages().stream()
            .flatMap(stage -> stage.lookupTopics().stream())
            .collect(Collectors.toUnmodifiableSet()),
        SortedTopics.of(pipeline));
  }

  public PipelinePollConfig withManagedTopics(List<RequiredTopic> topics) {
    return new PipelinePollConfig(
        key,
        kafkaCluster,
        groupProtocol,
        transactionTimeout,
        topics,
        stages,
        lookupTopics,
        sortedTopics);
  }

  private static StagePollConfig stageOf(
      PipelineKey key, Pipeline pipeline, PipelineStage stage, Duration windowLength) {
    return new StagePollConfig(
        key.stage(stage.name()),
        stage.group(),
        pipeline.kafka().offsetReset(),
        stage.inputTopics(),
        outputs(stage),
        windowLength,
        STATEFUL.contains(stage.type()) && !stage.settings().stage().isCustom(),
        ExclusiveResources.inKafka(pipeline, stage));
  }

  private static List<String> outputs(PipelineStage stage) {
    return Stream.concat(
            stage.outputTopics().stream(),
            Stream.of(
                stage.settings().stage().onPoison().deadLetterTopic(),
                stage.settings().audit().topic()))
        .filter(Objects::nonNull)
        .toList();
  }

  public Set<StageKey> stageKeys() {
    return stages.stream().map(StagePollConfig::key).collect(Collectors.toSet());
  }

  /**
   * The part of a stage that polling needs.
   *
   * @param outputs output topics, including the dead-letter and audit topics
   * @param windowLength how long the stage's history must be
   * @param stateful whether the stage is known to have a state store before its workers report one
   * @param exclusiveNames its group and topics that no other pipeline may use
   */
  public record StagePollConfig(
      StageKey key,
      String group,
      OffsetReset offsetReset,
      List<String> inputs,
      List<String> outputs,
      Duration windowLength,
      boolean stateful,
      Set<String> exclusiveNames) {

    public Set<String> topics() {
      return Stream.concat(inputs.stream(), outputs.stream())
          .collect(Collectors.toCollection(LinkedHashSet::new));
    }
  }
}
